package dev.seaworthy.bench.node;

import dev.seaworthy.node.transport.HostPort;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A server process, which ends with this one. Its output goes to a file, and its standard input stays open.
 *
 * @param address the address at which it serves clients
 * @param log the file with its output
 */
record ServerProcess(List<String> command, Process process, HostPort address, Path log) implements AutoCloseable {
    private static final long TIMEOUT_SECONDS = 10;

    /** Starts a server. */
    static ServerProcess start(List<String> command, HostPort address, Path log) throws IOException {
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start();
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
        return new ServerProcess(command, process, address, log);
    }

    /** Starts the same command again, after this process has ended. */
    ServerProcess startAgain() throws IOException {
        return start(command, address, log);
    }

    long pid() {
        return process.pid();
    }

    /** Kills the process as {@code kill -9} does, and waits for its end. */
    @Override
    public void close() {
        process.destroyForcibly();
        try {
            if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                System.err.println("process " + pid() + " does not end");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

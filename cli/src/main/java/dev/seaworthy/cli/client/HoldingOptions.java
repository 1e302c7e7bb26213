package dev.seaworthy.cli.client;

import com.google.protobuf.ByteString;
import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.ClientOptions;
import dev.seaworthy.cli.common.DurationConverter;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.common.Json;
import dev.seaworthy.service.KvClient;
import dev.seaworthy.service.KvSession;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import picocli.CommandLine.Option;

/** Holds something with a session: until Ctrl-C, or while another program runs. */
final class HoldingOptions {
    @Option(
            names = "--ttl",
            paramLabel = "10s",
            converter = DurationConverter.class,
            description = "How long it stays held if this process dies or is cut off; at least 2s, default: 10s.")
    private Duration ttl = Duration.ofSeconds(10);

    /**
     * Waits until it is held, and releases it in any case at the end.
     *
     * @param program what to run meanwhile, with the variables SEAWORTHY_KEY and SEAWORTHY_REVISION; empty for nothing
     * @return the program's exit code; {@link ExitCode#UNAVAILABLE} if it is held no longer, in which case the program
     *     is ended
     */
    int hold(KvClient client, Function<KvSession, KvSession.Held> take, List<String> program, ClientOptions options) {
        KvSession session = client.session(ttl);
        AtomicReference<Process> running = new AtomicReference<>();
        Thread release = new Thread(() -> {
            end(running.get());
            session.close();
        });
        Runtime.getRuntime().addShutdownHook(release);
        try {
            KvSession.Held held = take.apply(session);
            if (program.isEmpty()) {
                String key = text(held.key());
                options.print(Json.object().put("key", key).put("revision", held.revision()), key);
                options.out().flush();
                session.end().join();
                return ExitCode.CLEAN;
            }
            Process process = start(program, held);
            running.set(process);
            CompletableFuture<Void> unused = session.end().whenComplete((closed, failure) -> process.destroy());
            int code = process.waitFor();
            return session.end().isCompletedExceptionally() ? lost(options.err()) : code;
        } catch (CompletionException lost) {
            return lost(options.err());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return ExitCode.UNAVAILABLE;
        } finally {
            session.close();
        }
    }

    /** Ends the program if this process is told to end: it must not go on when somebody else may hold the same. */
    private static void end(Process program) {
        if (program != null) {
            program.destroy();
            program.onExit().join();
        }
    }

    private static int lost(PrintWriter err) {
        err.println("seaworthy: the cluster could not be reached for the time to live: it is held no longer");
        return ExitCode.UNAVAILABLE;
    }

    private static Process start(List<String> program, KvSession.Held held) {
        ProcessBuilder builder = new ProcessBuilder(program).inheritIO();
        builder.environment().put("SEAWORTHY_KEY", text(held.key()));
        builder.environment().put("SEAWORTHY_REVISION", Long.toString(held.revision()));
        try {
            return builder.start();
        } catch (IOException e) {
            throw new BadInputException("cannot run " + program.get(0) + ": " + e.getMessage(), e);
        }
    }

    private static String text(ByteString bytes) {
        return bytes.toStringUtf8();
    }
}

package dev.seaworthy.cli.client;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.service.KvSession;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * A program that must run only while something is held, and whatever it has started and not left behind. Thread-safe.
 */
final class HeldProgram {
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private final Process process;
    /** Noted before the program is told to end, because nothing tells afterwards whose they were. */
    private final Set<ProcessHandle> descendants = ConcurrentHashMap.newKeySet();

    /** @throws BadInputException if it cannot be started */
    HeldProgram(List<String> command, KvSession.Held held) {
        ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
        builder.environment().put("SEAWORTHY_KEY", held.key().toStringUtf8());
        builder.environment().put("SEAWORTHY_REVISION", Long.toString(held.revision()));
        try {
            process = builder.start();
        } catch (IOException e) {
            throw new BadInputException("cannot run " + command.get(0) + ": " + e.getMessage(), e);
        }
    }

    /** Waits for its exit code, and for the end of a {@link #stop} that is under way. */
    int await() throws InterruptedException {
        process.waitFor();
        synchronized (this) {
            return process.exitValue();
        }
    }

    /** Tells the program to end, then what it has left running, and waits for all. */
    synchronized void stop() {
        process.descendants().forEach(descendants::add);
        process.destroy();
        process.onExit().join();
        descendants.forEach(ProcessHandle::destroy);
        // One that has ended counts as alive until somebody reaps it, which in a container nobody may do.
        while (descendants.stream()
                .anyMatch(it -> it.isAlive() && it.info().command().isPresent())) {
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    /** Kills all at once, because somebody else may hold the same by now. */
    void kill() {
        process.descendants().forEach(descendants::add);
        process.destroyForcibly();
        descendants.forEach(ProcessHandle::destroyForcibly);
    }
}

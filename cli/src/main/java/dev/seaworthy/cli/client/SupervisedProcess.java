package dev.seaworthy.cli.client;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.service.remote.KvSession;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** A program that must run only while something is held, and its descendants as far as they were seen. Thread-safe. */
final class SupervisedProcess {
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final List<String> command;
    /** Recorded while the program runs, because their parent cannot be determined afterwards. */
    private final Set<ProcessHandle> descendants = ConcurrentHashMap.newKeySet();

    private volatile Process process;
    private boolean stopped;

    SupervisedProcess(List<String> command) {
        this.command = command;
    }

    /**
     * Starts it; returns false instead if {@link #stop} was called.
     *
     * @throws BadInputException if it cannot be started
     */
    synchronized boolean start(KvSession.Held held) {
        if (stopped) {
            return false;
        }
        ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
        builder.environment().put("SEAWORTHY_KEY", held.key().toStringUtf8());
        builder.environment().put("SEAWORTHY_REVISION", Long.toString(held.revision()));
        try {
            process = builder.start();
            return true;
        } catch (IOException e) {
            throw new BadInputException("cannot run " + command.get(0) + ": " + e.getMessage(), e);
        }
    }

    /** Waits until the program, which has been started, and its descendants have ended. Returns its exit code. */
    int await() throws InterruptedException {
        while (!process.waitFor(POLL_NANOS, TimeUnit.NANOSECONDS)) {
            trackDescendants();
        }
        awaitDescendants();
        return process.exitValue();
    }

    /** Signals the program to terminate, then the processes it has left running, and waits for all of them. */
    synchronized void stop() {
        stopped = true;
        if (process != null) {
            trackDescendants();
            process.destroy();
            process.onExit().join();
            descendants.forEach(ProcessHandle::destroy);
            awaitDescendants();
        }
    }

    /**
     * Kills all processes at once, because another client may hold the lock or leadership by now. The program must have
     * been started.
     */
    void kill() {
        trackDescendants();
        process.destroyForcibly();
        descendants.forEach(ProcessHandle::destroyForcibly);
    }

    private void awaitDescendants() {
        for (trackDescendants(); !descendants.isEmpty(); trackDescendants()) {
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    private void trackDescendants() {
        if (process.isAlive()) {
            process.descendants().forEach(descendants::add);
        } else {
            List.copyOf(descendants).forEach(orphan -> orphan.descendants().forEach(descendants::add));
        }
        // An exited process counts as alive until it is reaped, which may never happen in a container.
        descendants.removeIf(it -> !it.isAlive() || it.info().commandLine().isEmpty());
    }
}

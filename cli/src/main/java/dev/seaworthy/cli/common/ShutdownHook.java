package dev.seaworthy.cli.common;

/** An action that runs if the JVM ends, as after a signal, before the hook is removed. */
public final class ShutdownHook {
    private final Thread thread;

    /** Registers the action. */
    public ShutdownHook(Runnable action) {
        thread = new Thread(action, "seaworthy-stop");
        Runtime.getRuntime().addShutdownHook(thread);
    }

    /** Has no effect once the JVM is ending. */
    public void remove() {
        try {
            Runtime.getRuntime().removeShutdownHook(thread);
        } catch (IllegalStateException endingAlready) {
            // The action runs, or has run.
        }
    }
}

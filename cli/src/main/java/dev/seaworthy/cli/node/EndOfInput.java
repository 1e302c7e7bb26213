package dev.seaworthy.cli.node;

import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.storage.concurrent.DaemonThreads;
import java.io.IOException;
import java.io.OutputStream;

/** Ends a process with the one that has started it, however that ends. */
public final class EndOfInput {
    private EndOfInput() {}

    /** Discards standard input in the background, and exits with success at its end. */
    public static void watch() {
        DaemonThreads.daemon("seaworthy-input", EndOfInput::awaitAndExit).start();
    }

    private static void awaitAndExit() {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException gone) {
            // As good as its end.
        }
        System.exit(ExitCode.CLEAN);
    }
}

package dev.seaworthy.engine.durable;

import java.io.IOException;

/** A checkpoint does not fit on the disk. The replica goes on, and may try again. */
public final class NoSpaceException extends IOException {
    private static final long serialVersionUID = 1L;

    /** @param message names the directory, the sizes and the remedy */
    public NoSpaceException(String message) {
        super(message);
    }
}

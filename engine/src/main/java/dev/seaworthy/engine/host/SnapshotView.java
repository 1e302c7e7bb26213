package dev.seaworthy.engine.host;

import java.io.IOException;
import java.io.OutputStream;

/**
 * The state of a state machine at one moment, unaffected by commands applied later. Captured on the replica's thread
 * and written on another.
 */
public interface SnapshotView {
    /**
     * Writes the whole state. Equal states write equal bytes. May be called again, for a backup or after a failure, and
     * must then write the same bytes.
     *
     * @param out may be closed, or left open
     * @throws IOException if {@code out} fails
     */
    void writeTo(OutputStream out) throws IOException;
}

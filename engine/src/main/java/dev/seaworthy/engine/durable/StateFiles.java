package dev.seaworthy.engine.durable;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The directories of a durable state machine. All methods may block, and are called by several threads. */
public interface StateFiles {
    /** Called first: completes an interrupted {@link #install}, and deletes the checkpoints of earlier processes. */
    void recover() throws IOException;

    /** The directory of the database. */
    Path current();

    /** The directory of the checkpoint that is being received. It survives restarts. */
    Path incoming();

    /** The directory of one of this member's own checkpoints. */
    Path checkpoint(long id);

    /** Everything below a directory, in order of names. */
    List<Manifest.Item> list(Path directory) throws IOException;

    /**
     * Reserves the space for a copy of the database in a directory.
     *
     * @param mayFillDisk whether the disk may be {@code FULL} afterwards
     */
    void reserveCopy(Path directory, boolean mayFillDisk) throws NoSpaceException;

    /** Reserves the space for so many bytes in the incoming directory, including those that it has. */
    void reserveIncoming(long bytes) throws NoSpaceException;

    /** Ends the reservation for a directory, if there is one. Does not block. */
    void release(Path directory);

    /** Leaves exactly these items in a directory, which it creates. Files are created empty, or cut to their size. */
    void allocate(Path directory, List<Manifest.Item> items) throws IOException;

    /** Reads part of a file. Returns fewer bytes if the file is shorter, and none if it does not exist. */
    byte[] read(Path file, long offset, int bytes) throws IOException;

    /** Overwrites part of a file. Throws {@link NoSpaceException} if another program has taken its space. */
    void write(Path file, long offset, byte[] content) throws IOException;

    /** Replaces the current directory by the incoming one, atomically and durably. */
    void install() throws IOException;

    /**
     * The same, but sets the current directory aside, in place of one that was set aside earlier.
     *
     * @return where it is now
     */
    Path installOverDamaged() throws IOException;

    /**
     * The last position that was {@linkplain #saveScrubPosition saved}; empty if there is none, or it is unreadable.
     */
    byte[] scrubPosition();

    /** Keeps a position for the next process, if the disk allows it. Losing it only repeats a part of a scrub. */
    void saveScrubPosition(byte[] position);

    /** Deletes a directory with everything in it, if it exists. */
    void delete(Path directory) throws IOException;
}

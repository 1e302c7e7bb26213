package dev.seaworthy.sweep;

import dev.seaworthy.sweep.fs.SimFileSystem;
import java.io.IOException;
import java.util.Random;
import java.util.function.Function;

/** One execution of a procedure, with its repetitions. Methods throw {@link AssertionError} for a wrong result. */
interface Trial {
    /** The files that a seed has built, and what is done with them. */
    record Setup(String description, SimFileSystem files, Function<Random, Trial> trials) {}

    /** Does what an operator does, from whatever state an earlier attempt has left. */
    void run(SimFileSystem files) throws IOException;

    /** Judges a copy of what an interruption has left. */
    default void checkInterrupted(SimFileSystem files) throws IOException {}

    /** Judges a copy in which the replica's log in LevelDB lacks a single byte, which may be reported as damage. */
    default void checkLostByte(SimFileSystem files) throws IOException {}

    /** Judges the result, after a power failure. */
    void check(SimFileSystem files) throws IOException;
}

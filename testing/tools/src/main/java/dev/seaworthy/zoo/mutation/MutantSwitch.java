package dev.seaworthy.zoo.mutation;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.BitSet;

/**
 * Which mutant is on, and which have been reached, in a file that all processes of a test map into their memory: the
 * number of the mutant in 32 bits, how often it has been reached in 32 bits, and a byte for each mutant. It is set only
 * between tests.
 */
public final class MutantSwitch {
    /** The variable of the environment that names the file. */
    static final String VARIABLE = "SEAWORTHY_MUTANT_SWITCH";

    static final int NONE = -1;

    private static final int COUNT = Integer.BYTES;
    private static final int REACHED = 2 * Integer.BYTES;

    /** Most endless loops go through the mutant, and are ended at less cost here than with their process. */
    private static final int COUNT_MAX = 1 << 30;

    private final ByteBuffer memory;

    /** Mapped only in processes with mutants. */
    private static final class Inherited {
        static final ByteBuffer MEMORY = map(Path.of(System.getenv(VARIABLE)));
    }

    MutantSwitch(Path file, int mutants) throws IOException {
        memory = map(Files.write(file, new byte[REACHED + mutants]));
        turnOn(NONE);
    }

    /**
     * Whether this mutant is on. Called by mutated code, on any thread.
     *
     * @throws AssertionError if it has been asked a billion times in one test
     */
    public static boolean isOn(int mutant) {
        ByteBuffer shared = Inherited.MEMORY;
        if (shared.getInt(0) != mutant) {
            shared.put(REACHED + mutant, (byte) 1);
            return false;
        }
        int count = shared.getInt(COUNT);
        if (count >= COUNT_MAX) {
            throw new AssertionError("the mutant loops for ever");
        }
        shared.putInt(COUNT, count + 1);
        return true;
    }

    /** Turns one mutant on, or {@link #NONE}, and forgets what has been reached. */
    void turnOn(int mutant) {
        memory.putInt(0, mutant).put(COUNT, new byte[memory.capacity() - COUNT]);
    }

    /** The mutants that were reached while they were off. */
    BitSet reached() {
        BitSet reached = new BitSet();
        for (int at = REACHED; at < memory.capacity(); at++) {
            reached.set(at - REACHED, memory.get(at) != 0);
        }
        return reached;
    }

    private static ByteBuffer map(Path file) {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            return channel.map(FileChannel.MapMode.READ_WRITE, 0, channel.size());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

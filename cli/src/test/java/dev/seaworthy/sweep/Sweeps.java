package dev.seaworthy.sweep;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.Digest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Random;
import java.util.function.LongConsumer;

/**
 * Runs all sweeps for a seed: several setups without an interruption, and one with them. {@code CoverageFloorsTest}
 * does that in every build, at a sample of the calls.
 */
public final class Sweeps implements LongConsumer {
    /** What a class loader with other production code must define, beside the simulator. */
    public static final List<String> PACKAGES =
            List.of("dev.seaworthy.service.", "dev.seaworthy.node.", "dev.seaworthy.sweep.");

    private static final int SETUPS_PER_SEED = 25;

    @Override
    public void accept(long seed) {
        try {
            for (Sweep sweep : Sweep.values()) {
                boolean ofHosts = sweep == Sweep.HOST_REPAIR || sweep == Sweep.GROUP_RESTORE;
                assertTrue(
                        sweep.run(seed, ofHosts ? 100 : 60) > 0 || sweep == Sweep.MEMBER_REPAIR, "no fault has struck");
            }
            Mistakes.makeAll(new Random(Digest.mix(seed)));
            for (long other = seed * SETUPS_PER_SEED; other < (seed + 1) * SETUPS_PER_SEED; other++) {
                Sweep.MEMBER_REPAIR.run(other, Sweep.UNDISTURBED);
                Sweep.HOST_REPAIR.run(other, Sweep.UNDISTURBED);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

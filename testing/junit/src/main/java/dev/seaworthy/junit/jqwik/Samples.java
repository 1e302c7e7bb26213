package dev.seaworthy.junit.jqwik;

import dev.seaworthy.sim.testing.Turn;
import java.util.Random;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.sessions.JqwikSession;

/** Takes the arguments of simulated calls from jqwik. Thread safe. */
public final class Samples {
    /** jqwik's hint for the size of strings, collections and numbers. */
    private static final int SIZE = 100;

    private Samples() {}

    /**
     * A value or an edge case, which depends only on the turn's next draw. Failures shrink to fewer calls, not to
     * smaller values.
     */
    public static synchronized <T> T draw(Arbitrary<T> arbitrary, Turn turn) {
        Random random = new Random(turn.below(Long.MAX_VALUE));
        if (JqwikSession.isActive()) {
            return arbitrary.generator(SIZE, true).next(random).value();
        }
        JqwikSession.start();
        try {
            return arbitrary.generator(SIZE, true).next(random).value();
        } finally {
            JqwikSession.finish();
        }
    }
}

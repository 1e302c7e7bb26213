package dev.seaworthy.sim.scenario;

import dev.seaworthy.sim.kernel.KeyedRandom;
import dev.seaworthy.sim.kernel.RandomStream;

/**
 * A sequence of draws for one part of a scenario. Each part has its own dice, so that a change to how one part is drawn
 * leaves the other parts of every seed's scenario unchanged. Not thread safe.
 */
final class Dice {
    /**
     * A part of a scenario that is drawn independently. Its code is part of the key of every draw and never changes.
     */
    enum Part {
        PROFILE(1),
        NODES(2),
        LIMITS(3),
        NETWORK(4),
        DISK(5),
        LOG_QUEUE(40),
        SEND_QUEUE(41),
        CLOCKS(6),
        WORKLOAD(7),
        DURATION(8),
        TIMED_FAULTS(9),
        TRIGGERED_FAULTS(10),
        SNAPSHOTS(11),
        ACTIONS(12),
        SESSIONS(13),
        LEASES(14),
        PRIORITIES(16),
        CACHE(17),
        SPARES(19),
        MUTATION(20),
        STORE(21),
        USERS(22),
        PHASES(23),
        RECIPE(24),
        LOCKS(25),
        LATENCY(26),
        SERVER(27),
        SERVED_WORKLOAD(28),
        SERVER_FAULTS(29),
        DATABASE(50),
        DATABASE_FAULTS(51),
        INTERNAL_LIMITS(30),
        LASTING_FAULTS(52),
        DEGRADED(53),
        MAINTENANCE(54),
        SERVED_MAINTENANCE(55),
        LOST_FILES(56),
        COINCIDENCES(57),
        SLOW_LEADER(58),
        DISASTER(59),
        TYPED_SERVICE(60),
        OVERLAPS(61),
        FRAMES_IN_FLIGHT(62),
        VARIATIONS(63),
        RESTARTED_TRANSFER(64),
        FAILED_HANDOVER(65),
        FLOODS(66),
        ONE_WAY_FAULT(67),
        SHARDS(68);

        private final int code;

        Part(int code) {
            this.code = code;
        }
    }

    private static final int PERCENT_PPM = KeyedRandom.CERTAIN_PPM / 100;

    private final KeyedRandom draws;
    private final Part part;
    private long drawn;

    Dice(KeyedRandom draws, Part part) {
        this.draws = draws;
        this.part = part;
    }

    /** Returns true with a probability of {@code percent}. */
    boolean chance(int percent) {
        return draws.chance(percent * PERCENT_PPM, RandomStream.SCENARIO, part.code, drawn++, 0);
    }

    /** A number from {@code min} to {@code max}, both inclusive, uniformly distributed. */
    long between(long min, long max) {
        return draws.between(min, max, RandomStream.SCENARIO, part.code, drawn++, 0);
    }

    /** A number from {@code min} to {@code max}, both inclusive, uniformly distributed. */
    int between(int min, int max) {
        return (int) between((long) min, max);
    }

    /** A number from {@code min} to {@code max}, both inclusive, with every order of magnitude equally likely. */
    long logUniform(long min, long max) {
        return draws.logUniform(min, max, RandomStream.SCENARIO, part.code, drawn++, 0);
    }

    /** A number from {@code min} to {@code max}, both inclusive, with every order of magnitude equally likely. */
    int logUniform(int min, int max) {
        return (int) logUniform((long) min, max);
    }

    /** One of the choices, all equally likely. A single choice takes no draw. */
    @SafeVarargs
    final <T> T oneOf(T... choices) {
        return choices.length == 1 ? choices[0] : choices[between(0, choices.length - 1)];
    }
}

package dev.seaworthy.sim.world;

import dev.seaworthy.sim.event.MachineEvent;
import dev.seaworthy.sim.kernel.LocalClock;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.scenario.MachineSpec;
import java.util.TreeMap;

/** The monotonic clock of one machine, and its faults. Not thread safe. */
public final class MachineClock {
    private static final long AWAKE = -1;

    // The last number of a draw's key: what is drawn.
    private static final int LEAP = 1;
    private static final int RESTART = 2;
    private static final int SKEW = 3;

    private static final long SKEW_MILLIS_MAX = 2_000;

    private static final long LEAP_MIN_NANOS = 1_000_000;
    private static final long LEAP_ELECTION_TIMEOUTS = 20;

    private final int node;
    private final World world;
    private LocalClock clock;

    /** By virtual time, how far it has jumped. */
    private final TreeMap<Long, Long> jumps = new TreeMap<>();

    /** The clock's reading when the machine fell asleep; {@link #AWAKE} while it is awake. */
    private long asleepSinceNanos = AWAKE;

    MachineClock(int node, World world) {
        this.node = node;
        this.world = world;
        MachineSpec spec = world.scenario().machines().get(node - 1);
        clock = new LocalClock(spec.offsetNanos(), spec.driftPpm());
    }

    /** The current reading, in nanoseconds. */
    public long now() {
        return clock.localAt(world.now());
    }

    /** The machine's wall clock. */
    public long epochMillis() {
        return LocalClock.START_EPOCH_MILLIS
                + world.now() / 1_000_000
                + world.draws().below(SKEW_MILLIS_MAX, RandomStream.CLOCK, node, 0, SKEW);
    }

    /** The earliest virtual time at which the clock shows at least {@code localNanos}, in nanoseconds. */
    public long trueAt(long localNanos) {
        return clock.trueAt(localNanos);
    }

    /** The most that a process can have seen it advance in so much virtual time until now. */
    public long advanceMax(long nanos) {
        long jumpedNanos = jumps.tailMap(world.now() - nanos).values().stream()
                .mapToLong(Long::longValue)
                .sum();
        return clock.localAt(world.now() + nanos) - now() + 1 + jumpedNanos;
    }

    /**
     * Restarts the clock, possibly at an earlier reading.
     *
     * @param cause keys the draw of the new reading
     */
    void restart(int cause) {
        long shows = now();
        long after = world.draws().below(2 * shows + 1, RandomStream.CLOCK, node, cause, RESTART);
        world.emit(() -> new MachineEvent.ClockRestarted(node, after - shows));
        clock = clock.stepped(after - shows);
    }

    /**
     * Makes the clock leap forward, and returns by how many nanoseconds.
     *
     * @param cause keys the draw of the distance
     */
    long jumpForward(int cause) {
        long mostNanos = LEAP_ELECTION_TIMEOUTS * world.scenario().limits().electionTimeoutMaxNanos();
        long nanos = world.draws()
                .logUniform(LEAP_MIN_NANOS, Math.max(LEAP_MIN_NANOS, mostNanos), RandomStream.CLOCK, node, cause, LEAP);
        world.emit(() -> new MachineEvent.ClockJumped(node, nanos));
        clock = clock.stepped(nanos);
        jumps.merge(world.now(), nanos, Long::sum);
        return nanos;
    }

    /** Stops the clock until {@link #resume}, as observed by later readings; false if it is already stopped. */
    boolean fallAsleep() {
        if (asleepSinceNanos != AWAKE) {
            return false;
        }
        asleepSinceNanos = now();
        return true;
    }

    /** Lets the clock continue from the reading at which it stopped. */
    void resume() {
        if (asleepSinceNanos != AWAKE) {
            clock = clock.stepped(asleepSinceNanos - now());
            asleepSinceNanos = AWAKE;
        }
    }

    /** The process that slept is gone; the next one sees a clock that has kept running. */
    void forgetSleep() {
        asleepSinceNanos = AWAKE;
    }
}

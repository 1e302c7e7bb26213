package dev.seaworthy.sim.group;

/** The faults that affect whole hosts or links. Bounds on time apply only when there has been none for a while. */
final class Disturbances {
    private final GroupWorld world;
    private int active;
    private long count;
    private long endedNanos;
    private long begunNanos;
    private long calmBeforeNanos;

    Disturbances(GroupWorld world) {
        this.world = world;
    }

    void begin() {
        calmBeforeNanos = calmNanos();
        begunNanos = world.now();
        active++;
        count++;
    }

    /** Ends one without counting that as another: the restart of a crashed host must not delay a failover. */
    void endSilently() {
        active--;
        endedNanos = world.now();
    }

    void end() {
        endSilently();
        count++;
    }

    /** One without a duration, such as the arrival of a late frame. */
    void occur() {
        begin();
        end();
    }

    /** Changes whenever one begins or ends. */
    long count() {
        return count;
    }

    /** How long there has been none. */
    long calmNanos() {
        return active > 0 ? 0 : world.now() - endedNanos;
    }

    /** The same, but without one that begins at this very moment. */
    long calmUntilNowNanos() {
        return active == 1 && begunNanos == world.now() ? calmBeforeNanos : calmNanos();
    }
}

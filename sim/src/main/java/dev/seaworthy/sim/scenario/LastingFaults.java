package dev.seaworthy.sim.scenario;

import java.util.List;

/** Draws faults that keep a minority of the voters broken until the heal, while the others have to serve. */
record LastingFaults(Dice random, FaultPlan plan) {
    private static final List<FaultKind> KINDS = List.of(
            FaultKind.CRASH,
            FaultKind.KILL,
            FaultKind.PAUSE,
            FaultKind.WIPE,
            FaultKind.PARTITION,
            FaultKind.PARTITION,
            FaultKind.LOSS,
            FaultKind.BANDWIDTH,
            FaultKind.STALL_DISK,
            FaultKind.SLOW_DISK,
            FaultKind.FULL_DISK,
            FaultKind.FILE_SHORTAGE,
            FaultKind.WRITE_ERROR);

    private static final int FLAPPING_PERCENT = 20;
    private static final int LEADER_PERCENT = 30;

    /** Breaks the largest minority, up to this time. */
    void add(long untilNanos) {
        int first = random.between(0, plan.voters() - 1);
        for (int i = 0; i < (plan.voters() - 1) / 2; i++) {
            FaultKind kind = KINDS.get(random.between(0, KINDS.size() - 1));
            PartitionShape shape = kind == FaultKind.PARTITION
                    ? random.oneOf(PartitionShape.MUTE, PartitionShape.DEAF, PartitionShape.ISOLATE_FROM_PEERS)
                    : null;
            long atNanos = random.between(1, untilNanos);
            int node = (first + i) % plan.voters() + 1;
            if (random.chance(FLAPPING_PERCENT) && !kind.losesData()) {
                flap(atNanos, kind, shape, node);
            } else if (random.chance(LEADER_PERCENT)) {
                plan.on(new Trigger(TriggerEvent.BECAME_LEADER, 0, i + 1, atNanos), kind, shape, plan.healNanos());
            } else {
                plan.at(atNanos, kind, shape, node, plan.healNanos());
            }
        }
    }

    /** Makes the links of the first leader slow or lossy. */
    void slowDownLeader() {
        plan.on(
                new Trigger(TriggerEvent.BECAME_LEADER, 0, 1, random.between(1, 2 * plan.electionNanos())),
                random.oneOf(FaultKind.LOSS, FaultKind.BANDWIDTH),
                null,
                plan.healNanos());
    }

    /** The disk of the first leader fills up, and the voter that it prefers as its successor is broken too. */
    void failHandover() {
        long atNanos = random.between(1, 2 * plan.electionNanos());
        Trigger elected = new Trigger(TriggerEvent.BECAME_LEADER, 0, 1, atNanos);
        plan.on(elected, FaultKind.LOW_SPACE, null, plan.healNanos());
        FaultKind kind = random.oneOf(FaultKind.LOSS, FaultKind.LOSS, FaultKind.STALL_DISK, FaultKind.SLOW_DISK);
        plan.on(elected, kind, null, 1, plan.healNanos());
    }

    private void flap(long fromNanos, FaultKind kind, PartitionShape shape, int node) {
        long periodNanos = random.between(plan.electionNanos(), 4 * plan.electionNanos());
        for (long atNanos = fromNanos; atNanos < plan.healNanos(); atNanos += periodNanos) {
            plan.at(atNanos, kind, shape, node, periodNanos * random.between(30, 95) / 100);
        }
    }
}

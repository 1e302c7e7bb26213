package dev.seaworthy.sim.scenario;

import java.util.ArrayList;
import java.util.List;

/** Draws faults that strike at times unrelated to the protocol. */
record TimedFaults(Dice random, FaultPlan plan) {

    /** Adds {@code count} faults of these kinds, some of which strike several nodes at once. */
    void add(int count, List<FaultKind> kinds) {
        for (int i = 0; i < count; i++) {
            // Use each kind once before any kind twice.
            FaultKind kind = i < kinds.size() ? kinds.get(i) : kinds.get(random.between(0, kinds.size() - 1));
            switch (kind) {
                case CRASH, KILL, PAUSE, UPGRADE, REBOOT, SUSPEND -> addProcessFault(kind);
                case CLOCK_JUMP -> plan.at(atNanos(), kind, null, node(), forNanos());
                case WIPE, LOSE_SUFFIX, BIT_ROT, HOLE -> plan.at(atNanos(), kind, null, node(), forNanos());
                case STALL_DISK ->
                    plan.at(
                            atNanos(),
                            kind,
                            null,
                            nodeOrAll(),
                            random.logUniform(plan.electionNanos() / 10, plan.stallNanos() * 4));
                case READ_ERROR, WRITE_ERROR, SNAPSHOT_ERROR, FILE_SHORTAGE ->
                    plan.at(
                            atNanos(),
                            kind,
                            null,
                            node(),
                            random.logUniform(plan.electionNanos(), plan.electionNanos() * 6));
                case MALFORMED_COMMANDS -> plan.at(atNanos(), kind, null, 0, 1);
                case STALL_DATABASE,
                        SLOW_DATABASE,
                        LOSE_FILES,
                        ROLLBACK,
                        DIVERGE,
                        DAMAGED_BLOCK,
                        SPLIT_BRAIN,
                        LOW_SPACE -> throw new IllegalArgumentException(kind + " has to be aimed");
                case FULL_DISK -> plan.at(atNanos(), kind, null, random.chance(15) ? 0 : node(), forNanos());
                case ECHO, IDLE, READ_ONLY, LULL -> throw new IllegalArgumentException(kind + " is a phase");
                case PARTITION -> addPartition();
                case LOSS, DUPLICATION, DELAY, SLOW_DISK, CLOG, BANDWIDTH, BIT_FLIP, RESET, STALE ->
                    plan.at(atNanos(), kind, null, nodeOrAll(), forNanos());
            }
        }
    }

    /** Adds {@linkplain FaultKind#isPhase phases}, or none. */
    void addPhases() {
        addPhases(FaultKind.ECHO, 20, 1, RandomDuration.elections(10, 40));
        addPhases(FaultKind.READ_ONLY, 15, 2, RandomDuration.elections(3, 8));
        addPhases(FaultKind.IDLE, 10, 2, RandomDuration.elections(2, 6));
        addPhases(FaultKind.LULL, 10, 2, RandomDuration.elections(5, 8));
    }

    /** With a probability of {@code percent}, one phase begins early in each of {@code count} parts of the storm. */
    private void addPhases(FaultKind kind, int percent, int count, RandomDuration length) {
        if (random.chance(percent)) {
            long partNanos = plan.healNanos() / count;
            for (int i = 0; i < count; i++) {
                plan.at(
                        i * partNanos + random.between(1, partNanos / 2),
                        kind,
                        null,
                        0,
                        Math.min(partNanos, length.drawNanos(random, plan)));
            }
        }
    }

    private void addProcessFault(FaultKind kind) {
        long atNanos = atNanos();
        if (!random.chance(20)) {
            plan.at(atNanos, kind, null, node(), forNanos());
            return;
        }
        // Strike several nodes at once, up to all of them; each returns in its own time.
        int first = node();
        int count = random.between(1, plan.nodes());
        for (int i = 0; i < count; i++) {
            plan.at(atNanos, kind, null, (first - 1 + i) % plan.nodes() + 1, forNanos());
        }
    }

    private void addPartition() {
        List<PartitionShape> shapes = shapes(plan.nodes());
        PartitionShape shape = shapes.get(random.between(0, shapes.size() - 1));
        plan.at(atNanos(), FaultKind.PARTITION, shape, shape.isAboutANode() ? node() : 0, forNanos());
    }

    /** The shapes that cut at least one link among this many nodes. */
    static List<PartitionShape> shapes(int nodes) {
        List<PartitionShape> shapes = new ArrayList<>();
        for (PartitionShape shape : PartitionShape.values()) {
            int needed = switch (shape) {
                case ISOLATE, MUTE, DEAF, CLIENTS -> 1;
                case ISOLATE_FROM_PEERS, SPLIT -> 2;
                case BRIDGE -> 3;
                case RING -> 4;
                // It may cut none.
                case LINKS -> Integer.MAX_VALUE;
            };
            if (nodes >= needed) {
                shapes.add(shape);
            }
        }
        return shapes;
    }

    private long atNanos() {
        return random.between(plan.healNanos() / 50, plan.healNanos() * 19 / 20);
    }

    /** Draws a duration, from much shorter than any timeout to several elections. */
    private long forNanos() {
        return random.logUniform(plan.electionNanos() / 60, plan.electionNanos() * 5);
    }

    private int node() {
        return random.between(1, plan.nodes());
    }

    private int nodeOrAll() {
        return random.chance(60) ? 0 : node();
    }
}

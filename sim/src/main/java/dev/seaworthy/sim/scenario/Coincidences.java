package dev.seaworthy.sim.scenario;

import dev.seaworthy.sim.kernel.KeyedRandom;
import java.util.EnumSet;
import java.util.List;
import java.util.function.IntFunction;

/** Draws faults and requests that meet an operation between its steps, and losses of one kind of files. */
final class Coincidences {
    private static final int LOST_FILES_PERCENT = 20;
    private static final int AIMED_PERCENT = 50;
    private static final int FORBIDDEN_PERCENT = 30;

    /** Together, so many repeat most frames. */
    private static final int STALE_FAULTS = 4;

    private static final int IN_FLIGHT_PERCENT = 25;
    private static final long RESET_NANOS = 100_000;

    private Coincidences() {}

    /** Lets some partitions and power failures take the frames in flight, such as those that have triggered them. */
    static void loseFramesInFlight(long seed, List<Fault> faults) {
        Dice dice = new Dice(new KeyedRandom(seed), Dice.Part.FRAMES_IN_FLIGHT);
        for (Fault it : dice.chance(IN_FLIGHT_PERCENT) ? List.copyOf(faults) : List.<Fault>of()) {
            if (EnumSet.of(FaultKind.PARTITION, FaultKind.CRASH, FaultKind.REBOOT)
                            .contains(it.kind())
                    && dice.chance(70)) {
                faults.add(new Fault(
                        faults.size() + 1,
                        FaultKind.RESET,
                        null,
                        it.node(),
                        it.atNanos(),
                        it.trigger(),
                        RESET_NANOS,
                        it.group()));
            }
        }
    }

    /** A member restarts while it receives a snapshot, and its earlier replies arrive during the second attempt. */
    static void restartTransfer(Dice dice, FaultPlan plan) {
        int node = dice.between(1, plan.voters());
        long timeoutNanos = plan.electionNanos();
        plan.at(dice.between(1, plan.healNanos() / 3), FaultKind.KILL, null, node, 3 * timeoutNanos);
        int chunks = dice.between(3, 5);
        IntFunction<Trigger> stored = nth -> new Trigger(TriggerEvent.CHUNK_STORED, node, nth, 0);
        for (int i = 0; i < STALE_FAULTS; i++) {
            plan.on(stored.apply(1), FaultKind.STALE, null, timeoutNanos / 4);
        }
        plan.on(stored.apply(chunks), FaultKind.KILL, null, timeoutNanos / 4);
        plan.on(
                stored.apply(chunks + 1),
                FaultKind.PARTITION,
                PartitionShape.DEAF,
                dice.between(2 * timeoutNanos, 6 * timeoutNanos));
    }

    static void addLostFiles(Dice dice, FaultPlan plan) {
        if (dice.chance(LOST_FILES_PERCENT)) {
            loseFiles(dice, plan);
        }
    }

    static void loseFiles(Dice dice, FaultPlan plan) {
        plan.at(
                dice.between(plan.healNanos() / 4, plan.healNanos()),
                FaultKind.LOSE_FILES,
                null,
                dice.between(1, plan.voters()),
                dice.between(1_000_000, plan.electionNanos()));
    }

    /** @param withFaults false for conflicting requests alone */
    static void aimAtCalls(Dice dice, FaultPlan plan, boolean withFaults) {
        if (dice.chance(plan.voters() <= 2 ? 2 * FORBIDDEN_PERCENT : FORBIDDEN_PERCENT)) {
            plan.addAction(
                    dice.between(plan.healNanos() / 4, plan.healNanos()), ActionKind.EXCEED_LIMITS, Manner.PATIENT);
        }
        for (TriggerEvent event : List.of(
                TriggerEvent.LOGIN_BEGUN,
                TriggerEvent.LOCK_REQUESTED,
                TriggerEvent.BACKUP_BEGUN,
                TriggerEvent.MEMBER_CHANGE_BEGUN,
                TriggerEvent.SNAPSHOT_INSTALLED)) {
            for (int left = dice.chance(AIMED_PERCENT) ? 2 : 0; left > 0; left--) {
                Trigger trigger = new Trigger(
                        event,
                        0,
                        dice.logUniform(1, 10),
                        event == TriggerEvent.LOGIN_BEGUN ? 0 : dice.logUniform(10_000L, plan.electionNanos() / 20));
                if (withFaults && dice.chance(30)) {
                    FaultKind kind = dice.oneOf(FaultKind.KILL, FaultKind.PAUSE, FaultKind.PARTITION);
                    plan.on(
                            trigger,
                            kind,
                            kind == FaultKind.PARTITION ? PartitionShape.DEAF : null,
                            dice.between(1_000_000, 3 * plan.electionNanos()));
                } else {
                    plan.actOn(trigger, ActionKind.INTERFERE, Manner.HASTY);
                }
            }
        }
    }
}

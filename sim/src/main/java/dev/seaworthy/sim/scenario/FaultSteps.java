package dev.seaworthy.sim.scenario;

import static dev.seaworthy.sim.scenario.FaultAction.*;
import static dev.seaworthy.sim.scenario.FaultKind.*;
import static dev.seaworthy.sim.scenario.Moment.*;
import static dev.seaworthy.sim.scenario.PartitionShape.*;
import static dev.seaworthy.sim.scenario.RandomDuration.*;
import static dev.seaworthy.sim.scenario.Step.*;
import static dev.seaworthy.sim.scenario.TriggerEvent.*;

import java.util.function.LongFunction;

/**
 * Steps that several templates share, and steps that are code, because they strike nodes other than the one that
 * reached a moment or because what comes later in them depends on what was drawn earlier.
 */
final class FaultSteps {
    /** A leader is cut off from its peers while it appends entries. */
    static final Step TAIL = on(soonAfter(40, LEADER_APPENDED), cut(timeouts(4), ISOLATE_FROM_PEERS));

    /** Takes down the first leaders, so that there are elections to disturb. */
    static final Step ELECTIONS =
            on(times(1, 3), each(BECAME_LEADER, upToElections(2)), either(50, halfTimeouts(3), CRASH, ISOLATE));

    private FaultSteps() {}

    /** Splits the cluster, so that an entry may reach a minority only. */
    static void split(Dice dice, FaultPlan plan, int nth) {
        long atNanos = dice.between(plan.healNanos() / 20, plan.healNanos() * 3 / 4);
        plan.at(atNanos, PARTITION, SPLIT, 0, elections(1, 3).drawNanos(dice, plan));
    }

    /** Cuts off a candidate after its vote requests have left, while the replies are in flight. */
    static void muteCandidate(Dice dice, FaultPlan plan, int nth) {
        Trigger standing = new Trigger(BECAME_CANDIDATE, 0, nth + 1, dice.logUniform(50_000, 20_000_000));
        plan.on(standing, PARTITION, MUTE, elections(1, 4).drawNanos(dice, plan));
    }

    static void crashLaterLeader(Dice dice, FaultPlan plan, int nth) {
        long afterNanos = dice.logUniform(500_000, plan.electionTimeoutMinNanos() / 2);
        Trigger elected = new Trigger(BECAME_LEADER, 0, dice.between(2, 7), afterNanos);
        plan.on(elected, CRASH, null, timeouts(5).drawNanos(dice, plan));
    }

    /** Adds a minority partition in which votes are duplicated. */
    static void duplicateInMinority(Dice dice, FaultPlan plan, int nth) {
        long atNanos = dice.between(plan.healNanos() / 20, plan.healNanos() * 4 / 5);
        long forNanos = elections(1, 6).drawNanos(dice, plan);
        plan.at(atNanos, PARTITION, SPLIT, 0, forNanos);
        plan.at(atNanos, DUPLICATION, null, 0, forNanos);
    }

    static void crashAll(Dice dice, FaultPlan plan, Trigger trigger) {
        for (int node = 1; node <= plan.nodes(); node++) {
            plan.on(trigger, CRASH, null, node, SHORT_WHILE.drawNanos(dice, plan));
        }
    }

    /**
     * One replica lags, another acknowledges entries and loses them, and the leader that counted on it fails. Not a row
     * of steps, because each fault's node and time follow from those of the one before.
     */
    static void loseWitnesses(Dice dice, FaultPlan plan, FaultKind loss) {
        int rounds = dice.between(1, 3);
        for (int i = 0; i < rounds; i++) {
            long laggard = dice.between(1, plan.voters());
            long atNanos = dice.between(plan.healNanos() / 20, plan.healNanos() * 3 / 4);
            long lagNanos = timeouts(2).drawNanos(dice, plan);
            plan.at(atNanos, PARTITION, ISOLATE, laggard, lagNanos);
            long witness = laggard % plan.voters() + 1;
            long lostAtNanos = dice.between(atNanos + lagNanos / 3, atNanos + lagNanos);
            long awayNanos = SHORT_WHILE.drawNanos(dice, plan);
            plan.at(lostAtNanos, loss, null, witness, awayNanos);
            for (long node = 1; node <= plan.voters(); node++) {
                if (node != laggard && node != witness && dice.chance(70)) {
                    long failedAtNanos = lostAtNanos + dice.between(0, awayNanos);
                    FaultKind failure = dice.oneOf(CRASH, PAUSE);
                    plan.at(failedAtNanos, failure, null, node, AN_ELECTION.drawNanos(dice, plan));
                }
            }
        }
        on(soonAfter(120, APPEND_ACKED), fault(SHORT_WHILE, loss)).add(dice, plan, 1);
    }

    static void loseSuffix(Dice dice, FaultPlan plan, int nth) {
        long node = dice.between(1, plan.voters());
        long atNanos = someTime(dice, plan);
        plan.at(atNanos, LOSE_SUFFIX, null, node, SHORT_WHILE.drawNanos(dice, plan));
    }

    /** Keeps a node away for so long that the others get far ahead of it. */
    static void leaveBehind(Dice dice, FaultPlan plan, int nth) {
        long node = dice.between(1, plan.nodes());
        long forNanos = elections(2, 8).drawNanos(dice, plan);
        long atNanos = dice.between(plan.healNanos() / 40, plan.healNanos() * 4 / 5);
        if (dice.chance(50)) {
            plan.at(atNanos, CRASH, null, node, forNanos);
        } else {
            plan.at(atNanos, PARTITION, ISOLATE, node, forNanos);
        }
    }

    /** Repeats and delays messages during the same time. */
    static void repeatLate(Dice dice, FaultPlan plan, Trigger trigger) {
        long forNanos = timeouts(5).drawNanos(dice, plan);
        plan.on(trigger, DUPLICATION, null, forNanos);
        plan.on(trigger, DELAY, null, forNanos);
    }

    /** Slows a disk down or stalls it, possibly for longer than the replica's stall timeout. */
    static void slowDisk(Dice dice, FaultPlan plan, int nth) {
        FaultKind kind = dice.oneOf(SLOW_DISK, STALL_DISK, STALL_DISK);
        Trigger trigger = soonAfter(80, LEADER_APPENDED, FOLLOWER_APPENDED)
                .or(4, BECAME_LEADER)
                .draw(dice, plan, nth);
        plan.on(trigger, kind, null, dice.logUniform(plan.electionNanos(), plan.stallNanos() * 3));
    }

    /** Kills all voters but one for a moment, so that the term ends whichever of them leads. */
    static void restartOthers(Dice dice, FaultPlan plan, Trigger trigger) {
        for (long node = 1; node <= plan.voters(); node++) {
            if (node != trigger.node()) {
                plan.on(trigger, KILL, null, node, SHORT_WHILE.drawNanos(dice, plan));
            }
        }
    }

    /** The writes of two terms queue up behind a sync that hangs, and find the disk full when it ends. */
    static void fillBehindStall(Dice dice, FaultPlan plan, int nth) {
        long node = dice.between(1, plan.voters());
        int occurrence = dice.logUniform(1, 60);
        LongFunction<Trigger> after = nanos -> new Trigger(FOLLOWER_APPENDED, node, occurrence, nanos);
        long stallNanos = elections(4, 6).drawNanos(dice, plan);
        plan.on(after.apply(0), STALL_DISK, null, stallNanos);
        restartOthers(dice, plan, after.apply(0));
        restartOthers(dice, plan, after.apply(stallNanos / 2));
        plan.on(after.apply(stallNanos - 1), FULL_DISK, null, AN_ELECTION.drawNanos(dice, plan));
    }

    /** For a while, no member can create a snapshot file, neither for its own state nor for its leader's. */
    static void lackDescriptors(Dice dice, FaultPlan plan, int nth) {
        plan.at(someTime(dice, plan), FaultKind.FILE_SHORTAGE, null, 0, AN_ELECTION.drawNanos(dice, plan));
    }

    static void crashVoter(Dice dice, FaultPlan plan, int nth) {
        long atNanos = someTime(dice, plan);
        long node = dice.between(1, plan.voters());
        plan.at(atNanos, CRASH, null, node, AN_ELECTION.drawNanos(dice, plan));
    }

    static void rebootVoter(Dice dice, FaultPlan plan, Trigger trigger) {
        long node = dice.between(1, plan.voters());
        plan.on(trigger, REBOOT, null, node, SHORT_WHILE.drawNanos(dice, plan));
    }

    static void echoThroughout(Dice dice, FaultPlan plan, int nth) {
        plan.at(1, FaultKind.ECHO, null, 0, plan.healNanos());
    }
}

package dev.seaworthy.sim.scenario;

import java.util.stream.Stream;

/** Draws operator actions that begin at times unrelated to the protocol. */
record TimedActions(Dice random, FaultPlan plan) {

    /** Adds {@code count} actions. */
    void add(int count) {
        for (int i = 0; i < count; i++) {
            ActionKind kind = random.oneOf(
                    Stream.of(ActionKind.values()).filter(ActionKind::isDirect).toArray(ActionKind[]::new));
            int percent = random.between(0, 99);
            Manner manner = percent < 65 ? Manner.PATIENT : percent < 88 ? Manner.HASTY : Manner.STALE;
            long node = random.chance(60) ? 0 : random.between(1, plan.nodes());
            int machines = kind == ActionKind.SWAP ? random.between(1, 3) : 1;
            plan.addAction(
                    random.between(plan.healNanos() / 50, plan.healNanos() * 9 / 10), kind, manner, node, machines);
        }
    }

    /** Adds replacements of all disks that are lost by then, so that lost disks do not stay lost in most runs. */
    void addRepairs(int count) {
        for (int i = 0; i < count; i++) {
            plan.addAction(
                    random.between(plan.healNanos() / 10, plan.healNanos() * 9 / 10),
                    ActionKind.REPLACE,
                    Manner.PATIENT);
        }
    }
}

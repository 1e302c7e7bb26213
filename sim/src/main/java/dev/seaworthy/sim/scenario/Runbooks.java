package dev.seaworthy.sim.scenario;

/** Draws the procedures of the manual that the operator follows. */
final class Runbooks {
    private static final int RESTART_PERCENT = 12;
    private static final int REPLACEMENT_PERCENT = 40;
    private static final int DISASTER_PERCENT = 18;
    private static final int LOW_SPACE_PERCENT = 12;

    private Runbooks() {}

    static void addRollingRestart(Dice dice, FaultPlan plan) {
        if (plan.voters() > 2 && dice.chance(RESTART_PERCENT) && plan.allows(FaultKind.UPGRADE)) {
            plan.addAction(dice.between(1, plan.healNanos() / 2), ActionKind.ROLLING_RESTART, Manner.PATIENT);
        }
    }

    /** For a run with servers. Afterwards the operator adds voters to the new cluster. */
    static void addDisaster(Dice dice, FaultPlan plan) {
        if (dice.chance(DISASTER_PERCENT)) {
            long atNanos = dice.between(plan.healNanos() / 4, 2 * plan.healNanos() / 3);
            plan.addAction(atNanos, dice.oneOf(ActionKind.RESTORE, ActionKind.RECOVER), Manner.PATIENT);
            for (int left = dice.between(0, 2); left > 0; left--) {
                plan.addAction(dice.between(atNanos, plan.healNanos()), ActionKind.PROMOTE, Manner.PATIENT);
            }
        }
    }

    /** For a degraded run with servers. Full disks take the place of its faults and actions. */
    static void addRepair(Dice dice, FaultPlan plan, Scenario scenario) {
        boolean hasReserve = scenario.disk().mergeBytesMax() != null;
        long atNanos = dice.between(plan.healNanos() / 6, plan.healNanos() / 3);
        if (hasReserve && dice.chance(LOW_SPACE_PERCENT) && plan.allows(FaultKind.LOW_SPACE)) {
            plan.faults().clear();
            plan.actions().clear();
            // With one of three voters down, the quorum needs even a single full disk.
            boolean lacksVoter = plan.voters() == 3 && plan.allows(FaultKind.CRASH) && dice.chance(60);
            if (lacksVoter) {
                plan.at(1 + atNanos / 3, FaultKind.CRASH, null, plan.voters(), plan.healNanos());
            }
            plan.at(atNanos, FaultKind.LOW_SPACE, null, lacksVoter ? 1 : 0, plan.healNanos());
            plan.addAction(atNanos, ActionKind.FREE_SPACE, Manner.PATIENT);
        } else if (plan.nodes() > plan.voters() && dice.chance(REPLACEMENT_PERCENT)) {
            plan.addAction(atNanos, ActionKind.REPLACE_UNREADY, Manner.PATIENT);
        }
    }
}

package dev.seaworthy.sim.event;

/** The operator of the simulated cluster does something. */
public sealed interface OperatorEvent extends RunEvent {
    @Override
    default String place() {
        return "op";
    }

    /**
     * The operator begins an action of the scenario.
     *
     * @param action the action's number; 0 for what the operator does by itself at the heal
     * @param what what it is going to do
     * @param manner how it waits for outcomes
     */
    record ActionBegun(int action, String what, String manner) implements OperatorEvent {
        @Override
        public String line() {
            return "starts to " + what + " (action " + action + ", " + manner + ")";
        }
    }

    /** The operator asks a node for a change. */
    record Asked(int node, String what) implements OperatorEvent {
        @Override
        public String line() {
            return "asks n" + node + " " + what;
        }
    }

    /** The operator gives up an action. */
    record ActionGivenUp(int action) implements OperatorEvent {
        @Override
        public String line() {
            return "gives up action " + action;
        }
    }

    /** A step of a scenario with hosts, or its result. */
    record HostsStep(String line) implements OperatorEvent {}
}

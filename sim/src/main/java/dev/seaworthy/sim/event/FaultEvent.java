package dev.seaworthy.sim.event;

import java.util.Locale;

/** A fault of the scenario begins or ends. */
public sealed interface FaultEvent extends RunEvent {
    @Override
    default String place() {
        return "fault";
    }

    /** A fault begins. */
    record Begun(Struck fault) implements FaultEvent {
        @Override
        public String line() {
            return fault + " begins";
        }
    }

    /** A fault ends. */
    record Ended(Struck fault) implements FaultEvent {
        @Override
        public String line() {
            return fault + " ends";
        }
    }

    /** All faults end permanently. */
    record Healed() implements FaultEvent {
        @Override
        public String line() {
            return "the cluster is healed";
        }
    }

    /**
     * A fault and its victim.
     *
     * @param id the fault's number in the scenario
     * @param kind its kind, in lower case
     * @param shape the shape of a partition, in lower case; empty for other faults
     * @param node the node that it strikes; 0 if it strikes all of them, or none in particular
     */
    record Struck(int id, String kind, String shape, int node) {
        /** Names the constants of a scenario, of which the shape may be null. */
        public static Struck of(int id, Enum<?> kind, Enum<?> shape, int node) {
            return new Struck(
                    id,
                    kind.name().toLowerCase(Locale.ROOT),
                    shape == null ? "" : shape.name().toLowerCase(Locale.ROOT),
                    node);
        }

        /** The target of the fault, such as {@code n2} or {@code every node}; empty if it has no specific target. */
        public String victim() {
            return node > 0 ? "n" + node : kind.equals("slow_disk") ? "every node" : "";
        }

        /** The fault without its number. */
        public String words() {
            return kind + (shape.isEmpty() ? "" : " " + shape) + (victim().isEmpty() ? "" : " of " + victim());
        }

        @Override
        public String toString() {
            return "f" + id + " " + words();
        }
    }
}

package dev.seaworthy.sim.event;

/** A message between members, and what becomes of it. */
public sealed interface MessageEvent extends RunEvent {
    /** @param why what the sender compared before it answered; null for a request */
    record Sent(int node, Packet message, DecisionReason why) implements MessageEvent, NodeEvent {
        @Override
        public String line() {
            return "sends " + message + because(why);
        }

        @Override
        public String brief() {
            return "sends to " + message.to().machine() + ": " + message.content() + because(why);
        }
    }

    /**
     * A message waits until the writes that it depends on are durable.
     *
     * @param io the last of these writes
     * @param why as in {@link Sent}
     */
    record Held(int node, Packet message, long io, DecisionReason why) implements MessageEvent, NodeEvent {
        @Override
        public String line() {
            return "holds " + message + " until io " + io + because(why);
        }

        @Override
        public String brief() {
            return "holds to " + message.to().machine() + ": " + message.content() + " until io " + io + because(why);
        }
    }

    /** A node handles a message. */
    record Received(int node, Packet message) implements MessageEvent, NodeEvent {
        @Override
        public String line() {
            return "gets " + message;
        }

        @Override
        public String brief() {
            return "gets from " + message.from().machine() + ": " + message.content();
        }
    }

    /** A node drops a message that it has received. */
    record Ignored(int node, Packet message, DecisionReason why) implements MessageEvent, NodeEvent {
        @Override
        public String line() {
            return "ignores " + message + because(why);
        }

        @Override
        public String brief() {
            return "ignores from " + message.from().machine() + ": " + message.content() + because(why);
        }
    }

    /** A node receives a frame whose checksum is wrong. */
    record DamageReceived(int node) implements MessageEvent, NodeEvent {
        @Override
        public String line() {
            return "receives a damaged frame";
        }
    }

    /** What the network does with a frame. */
    enum Fate {
        ARRIVES("delivers"),
        REPEATED("repeats"),
        LOST("loses"),
        CUT("cuts off");

        private final String verb;

        Fate(String verb) {
            this.verb = verb;
        }
    }

    /**
     * The message that a node just sent is on its way, or lost.
     *
     * @param frame its number
     * @param arrivesNanos when it arrives; -1 for never
     * @param againNanos when it arrives a second time; -1 for never
     */
    record Routed(int from, int to, long frame, Fate fate, long arrivesNanos, long againNanos) implements MessageEvent {
        @Override
        public String place() {
            return "net";
        }

        @Override
        public String line() {
            return fate == Fate.ARRIVES ? null : fate.verb + " what n" + from + " just sent to n" + to;
        }
    }

    /** The message that was just sent waits for its link. A {@link Routed} follows, unless the queue drops it. */
    record Queued(int from, int to, long frame) implements MessageEvent {
        @Override
        public String place() {
            return "n" + from;
        }
    }

    /** A frame is lost with the connection that it was sent over. */
    record LostWithConnection(int from, int to) implements MessageEvent {
        @Override
        public String place() {
            return "net";
        }

        @Override
        public String line() {
            return "loses what n" + from + " sent to n" + to + " over an earlier connection";
        }
    }

    /** The transport drops a frame, because one side lacks capabilities that the other's state requires. */
    record Incompatible(int from, int to) implements MessageEvent {
        @Override
        public String place() {
            return "net";
        }

        @Override
        public String line() {
            return "drops what n" + from + " sent to n" + to + ": one runs a release too old for the other's state";
        }
    }

    /** A frame reaches a node, which handles it next. */
    record Arrived(int node, long frame) implements MessageEvent, NodeEvent {}

    private static String because(DecisionReason why) {
        return why == null ? "" : ": " + why.words();
    }
}

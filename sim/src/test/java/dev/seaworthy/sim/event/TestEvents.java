package dev.seaworthy.sim.event;

import dev.seaworthy.sim.event.MessageEvent.Fate;
import java.util.List;

/** Creates events for tests, with what the tests do not care about filled in. */
public final class TestEvents {
    private TestEvents() {}

    public static RunEvent role(int node, String role, long term) {
        long leader = role.equals("LEADER") ? node : 0;
        return new ProtocolEvent.RoleChanged(
                node, role, term, leader, DecisionReason.of("BECAUSE", "a quorum said so"));
    }

    public static RunEvent started(int node, long term, long last) {
        return new MachineEvent.Started(node, term, 0, 0, 0, List.of(), last, false);
    }

    public static RunEvent appended(int node, long first, long last, long io) {
        return new ProtocolEvent.EntriesAppended(node, first, last, io);
    }

    public static RunEvent synced(int node, long io) {
        return new DiskEvent.Synced(node, io, 0, 0);
    }

    /** A batch without a hard state. */
    public static RunEvent batch(int node, long io, long truncateFrom, StoredEntry... entries) {
        return new DiskEvent.BatchSubmitted(node, io, -1, 0, truncateFrom, -1, 0, List.of(entries));
    }

    /** A commit that a node learns from its leader. */
    public static RunEvent committed(int node, long index) {
        return new ProtocolEvent.Committed(node, index, null);
    }

    /** A commit with enough copies, or with too few. */
    public static RunEvent committed(int node, long index, String copies, String voters, boolean isQuorum) {
        return new ProtocolEvent.Committed(node, index, count(QuorumCount.Of.COPIES, copies, voters, isQuorum));
    }

    public static QuorumCount count(QuorumCount.Of of, String counted, String voters, boolean isQuorum) {
        String needed = String.valueOf(voters.split(" ").length / 2 + 1);
        return new QuorumCount(of, counted, "voters " + voters, needed, 1, isQuorum, "", isQuorum ? "" : "; too few");
    }

    public static Members voters(int... nodes) {
        return new Members(
                java.util.Arrays.stream(nodes).mapToObj(Sentence::node).toList(), List.of(), List.of());
    }

    /** A request. */
    public static Packet request(MessageType type, int from, int to, long term) {
        return new Packet(type, Sentence.node(from), Sentence.node(to), term, false, 0, 0, 0, "last 0@0");
    }

    public static Packet reply(MessageType type, int from, int to, long term, boolean agrees, long index) {
        String rest = agrees ? "matches to " + index : "refused";
        return new Packet(type, Sentence.node(from), Sentence.node(to), term, agrees, index, 0, 0, rest);
    }

    /** An AppendEntries with {@code count} entries from {@code first} on. */
    public static Packet entries(int from, int to, long first, int count) {
        String rest = count == 0 ? "heartbeat" : "entries from " + first;
        return new Packet(
                MessageType.APPEND_ENTRIES, Sentence.node(from), Sentence.node(to), 1, false, first, count, 0, rest);
    }

    public static RunEvent sent(Packet message) {
        return sent(message, null);
    }

    public static RunEvent sent(Packet message, String why) {
        return new MessageEvent.Sent(
                nodeOf(message.from()), message, why == null ? null : DecisionReason.of("BECAUSE", why));
    }

    public static RunEvent held(Packet message, long io) {
        return new MessageEvent.Held(nodeOf(message.from()), message, io, null);
    }

    public static RunEvent received(Packet message) {
        return new MessageEvent.Received(nodeOf(message.to()), message);
    }

    /** The fate of the message that was sent just before. */
    public static RunEvent routed(int from, int to, long frame, long arrivesNanos) {
        Fate fate = arrivesNanos < 0 ? Fate.LOST : Fate.ARRIVES;
        return new MessageEvent.Routed(from, to, frame, fate, arrivesNanos, -1);
    }

    public static FaultEvent.Struck fault(int id, String kind, String shape, int node) {
        return new FaultEvent.Struck(id, kind, shape, node);
    }

    private static int nodeOf(Sentence.Name member) {
        return (int) member.ref().number();
    }
}

package dev.seaworthy.sim.oracle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Effect;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.Message;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.core.RoleName;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.entry.ConfigurationCodec;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.host.LogStart;
import dev.seaworthy.engine.host.Restored;
import dev.seaworthy.sim.event.Violated;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * A run of a small cluster, written event by event, legal or not, with the violations that the oracles report. Every
 * node has disk 0 until it is wiped.
 */
final class ScriptedRun {
    static final long ELECTION_TIMEOUT_NANOS = 100_000_000;

    final ScriptedDisks disks;
    final Oracles oracles;
    final Configuration configuration;
    private final TreeMap<String, LogEntry> appended = new TreeMap<>();
    private final List<Violated> violations = new ArrayList<>();

    ScriptedRun(int nodes) {
        this(nodes, nodes);
    }

    /** Creates a run in which the first {@code voters} machines are voters and the others are spare. */
    ScriptedRun(int machines, int voters) {
        disks = new ScriptedDisks(machines);
        List<Member> members = new ArrayList<>();
        for (int node = 1; node <= voters; node++) {
            members.add(new Member(node, 0));
        }
        configuration = Configuration.ofVoters(members);
        oracles = new Oracles(disks, configuration, ELECTION_TIMEOUT_NANOS, violations::add);
        for (int node = 1; node <= machines; node++) {
            start(node);
        }
    }

    static Member member(long node) {
        return new Member(node, 0);
    }

    static List<Member> members(long... nodes) {
        List<Member> members = new ArrayList<>();
        for (long node : nodes) {
            members.add(member(node));
        }
        return members;
    }

    static LogEntry entry(long index, long term) {
        return entry(index, term, "v" + term + "." + index);
    }

    static LogEntry entry(long index, long term, String payload) {
        return new LogEntry(index, term, EntryKind.COMMAND, payload.getBytes(StandardCharsets.UTF_8));
    }

    static LogEntry entry(long index, long term, Configuration configuration) {
        return new LogEntry(index, term, EntryKind.CONFIGURATION, ConfigurationCodec.encode(configuration));
    }

    /** A snapshot of a log whose first entry holds the configuration in force. */
    SnapshotMeta snapshot(long index, long term) {
        return snapshot(index, term, 1, configuration);
    }

    static SnapshotMeta snapshot(long index, long term, long configurationIndex, Configuration configuration) {
        return new SnapshotMeta(new EntryId(term, index), 0, configurationIndex, configuration, 10, index, index);
    }

    /** Starts the node from its disk. */
    ScriptedRun start(int node) {
        LogStart start = disks.start(node);
        List<LogEntry> entries = new ArrayList<>();
        for (long index = start == null ? 1 : start.base().index() + 1; disks.termAt(node, index) != 0; index++) {
            LogEntry plain = entry(index, disks.termAt(node, index));
            entries.add(appended.getOrDefault(key(plain), plain));
        }
        return start(node, disks.hardState(node), entries, start);
    }

    ScriptedRun start(int node, HardState state, List<LogEntry> entries, LogStart start) {
        return start(node, new Restored(configuration, state, start, entries));
    }

    ScriptedRun start(int node, Restored restored) {
        oracles.onStarted(node, restored);
        return this;
    }

    ScriptedRun crash(int node) {
        oracles.onCrashed(node);
        return this;
    }

    /** The node crashes, and its disk loses the entries from this index on. The node will know this when it starts. */
    ScriptedRun lose(int node, long fromIndex) {
        oracles.onCrashed(node);
        oracles.onLost(node, fromIndex);
        disks.removeFrom(node, fromIndex);
        disks.write(node, disks.hardState(node).afterLoss());
        return this;
    }

    /** The node crashes and gets an empty disk. */
    ScriptedRun wipe(int node, long freshDisk) {
        oracles.onCrashed(node);
        oracles.onWiped(node, new Member(node, freshDisk));
        disks.replace(node, new Member(node, freshDisk));
        return this;
    }

    /** Saves the vote in memory and, at once, on the disk; then sends it to the candidate. */
    ScriptedRun vote(int node, long term, long candidate) {
        voteInMemory(node, term, candidate).voteOnDisk(node, term, candidate);
        return candidate == 0 || candidate == node ? this : grant(node, candidate, term);
    }

    ScriptedRun voteInMemory(int node, long term, long candidate) {
        oracles.onEffect(node, new Effect.SaveHardState(state(node, term, candidate), 1));
        return this;
    }

    ScriptedRun voteOnDisk(int node, long term, long candidate) {
        disks.write(node, state(node, term, candidate));
        oracles.onDurable(node);
        return this;
    }

    private HardState state(int node, long term, long candidate) {
        HardState before = disks.hardState(node);
        Member votedFor = candidate == 0 ? null : disks.member((int) candidate);
        return new HardState(term, votedFor, before.incarnation(), before.recovering());
    }

    /** The node stops recovering, in memory and then on the disk. */
    ScriptedRun recover(int node) {
        HardState before = disks.hardState(node);
        HardState after = new HardState(before.term(), before.votedFor(), before.incarnation(), false);
        oracles.onEffect(node, new Effect.SaveHardState(after, 1));
        disks.write(node, after);
        oracles.onDurable(node);
        return this;
    }

    /** The node becomes leader with its own vote and those of {@code voters}. */
    ScriptedRun elect(int node, long term, int... voters) {
        vote(node, term, node);
        for (int voter : voters) {
            vote(voter, term, node);
        }
        return lead(node, term);
    }

    ScriptedRun lead(int node, long term) {
        return role(node, RoleName.LEADER, term, node);
    }

    ScriptedRun follow(int node, long term) {
        return role(node, RoleName.FOLLOWER, term, 0);
    }

    ScriptedRun role(int node, RoleName role, long term, long leader) {
        oracles.onEffect(node, new Effect.ChangeRole(role, term, leader, Reason.HIGHER_TERM));
        return this;
    }

    ScriptedRun append(int node, long index, long term) {
        return append(node, appended.getOrDefault(key(entry(index, term)), entry(index, term)));
    }

    ScriptedRun append(int node, LogEntry entry) {
        appended.putIfAbsent(key(entry), entry);
        oracles.onAppended(node, entry);
        return this;
    }

    ScriptedRun truncate(int node, long fromIndex) {
        oracles.onEffect(node, new Effect.TruncateLog(fromIndex, 1, 1));
        return this;
    }

    ScriptedRun onDisk(int node, long index, long term) {
        disks.write(node, index, term);
        oracles.onDurable(node);
        return this;
    }

    /** Appends the same entry to each node, in memory and on disk; the first node is the leader. */
    ScriptedRun replicate(long index, long term, int... nodes) {
        return replicate(appended.getOrDefault(key(entry(index, term)), entry(index, term)), nodes);
    }

    ScriptedRun replicate(LogEntry entry, int... nodes) {
        for (int node : nodes) {
            append(node, entry).onDisk(node, entry.index(), entry.term());
        }
        return this;
    }

    ScriptedRun activate(int node, long index, Configuration active) {
        oracles.onEffect(node, new Effect.ActivateConfiguration(index, active));
        return this;
    }

    ScriptedRun commit(int node, long index) {
        oracles.onEffect(node, new Effect.AdvanceCommit(index));
        return this;
    }

    ScriptedRun apply(int node, LogEntry entry, String result, long digest) {
        oracles.onApplied(node, entry, result.getBytes(StandardCharsets.UTF_8), digest, digest);
        return this;
    }

    /** The node commits and applies everything up to this index; the digest of each state is its index. */
    ScriptedRun applyTo(int node, long index) {
        commit(node, index);
        for (long at = 1; at <= index; at++) {
            apply(node, appended.get(key(entry(at, disks.termAt(node, at)))), "r", at);
        }
        return this;
    }

    /** The node saves a snapshot and compacts its log up to {@code base}, in memory and on disk. */
    ScriptedRun compact(int node, SnapshotMeta snapshot, EntryId base) {
        oracles.onSnapshotSaved(node, snapshot);
        oracles.onEffect(node, new Effect.CompactLog(snapshot, base, 1));
        disks.write(node, new LogStart(snapshot, base));
        oracles.onDurable(node);
        return this;
    }

    /** The node has received a snapshot and replaces its log with it, in memory. */
    ScriptedRun install(int node, SnapshotMeta snapshot) {
        oracles.onSnapshotReceived(node, snapshot, true);
        oracles.onEffect(node, new Effect.InstallSnapshot(snapshot, 1));
        return this;
    }

    ScriptedRun grant(int node, long candidate, long term) {
        return send(node, new Message.RequestVoteReply(disks.member(node), disks.member((int) candidate), term, true));
    }

    ScriptedRun acknowledge(int node, long leader, long term, long index) {
        return send(node, acknowledgement(node, leader, term, index));
    }

    /** The leader receives the node's acknowledgment. */
    ScriptedRun hear(int node, long leader, long term, long index) {
        oracles.onReceived((int) leader, acknowledgement(node, leader, term, index));
        return this;
    }

    private Message acknowledgement(int node, long leader, long term, long index) {
        return new Message.AppendEntriesReply(
                disks.member(node),
                disks.member((int) leader),
                term,
                true,
                index,
                EntryId.ZERO,
                0,
                disks.hardState(node).incarnation());
    }

    ScriptedRun send(int node, Message message) {
        oracles.onSent(node, message);
        return this;
    }

    /** The node's core emits the effect that sends the message. */
    ScriptedRun decide(int node, Message message) {
        oracles.onEffect(node, new Effect.Send(message, 0));
        return this;
    }

    /** n1 leads term 1, and all nodes hold, in memory and on disk, its first {@code entries} entries. */
    static ScriptedRun withLeader(int nodes, int entries) {
        ScriptedRun run = new ScriptedRun(nodes);
        run.electFirst();
        for (int index = 1; index <= entries; index++) {
            for (int node = 1; node <= nodes; node++) {
                run.append(node, index, 1).onDisk(node, index, 1);
            }
        }
        return run;
    }

    /**
     * n1 leads term 1. All voters hold its first {@code entries} entries, and have committed them; the first holds the
     * configuration. Spare machines have nothing.
     */
    static ScriptedRun withConfiguration(int machines, int voters, int entries) {
        ScriptedRun run = new ScriptedRun(machines, voters);
        run.electFirst();
        int[] nodes = new int[voters];
        for (int i = 0; i < voters; i++) {
            nodes[i] = i + 1;
        }
        run.replicate(entry(1, 1, run.configuration), nodes);
        for (int index = 2; index <= entries; index++) {
            run.replicate(index, 1, nodes);
        }
        for (int node : nodes) {
            run.commit(node, entries);
        }
        return run;
    }

    private void electFirst() {
        for (Member voter : configuration.voters()) {
            vote((int) voter.nodeId(), 1, 1).follow((int) voter.nodeId(), 1);
        }
        lead(1, 1);
    }

    void assertLegal() {
        assertEquals(List.of(), violations);
    }

    /**
     * Asserts that there is exactly one violation, that it is of this property, and that its story contains these
     * words.
     */
    void assertBroken(String property, String words) {
        assertEquals(1, violations.size(), () -> "violations: " + violations);
        String violation =
                violations.get(0).property() + ": " + violations.get(0).story();
        assertTrue(violation.startsWith(property + ": "), violation);
        assertTrue(violation.contains(words), violation);
    }

    void assertCode(String code) {
        assertEquals(List.of(code), violations.stream().map(Violated::code).toList());
    }

    private static String key(LogEntry entry) {
        return entry.index() + "." + entry.term();
    }
}

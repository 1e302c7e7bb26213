package dev.seaworthy.sim.explore;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Entries;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.Message;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.sim.oracle.ghost.LastEntry;
import dev.seaworthy.sim.schedule.Move;
import java.util.List;
import java.util.stream.Collectors;

/** The content of a message without sender and receiver. It identifies the message, in the search and in files. */
final class MessageContent {
    private String words;

    private MessageContent() {}

    static String of(Message message) {
        MessageContent rest = new MessageContent();
        rest.handle(message);
        return message.getClass().getSimpleName() + " term " + message.term() + " " + rest.words;
    }

    /** The move by which the message arrives. */
    static Move arrival(Message message) {
        return new Move(
                ClusterTemplate.node(message.to()),
                Move.Kind.RECEIVE,
                List.of(ClusterTemplate.node(message.from())),
                of(message),
                false);
    }

    private void handle(Message next) {
        switch (next) {
            case Message.PreVote m -> words = "last " + LastEntry.describe(m.last());
            case Message.PreVoteReply m -> words = m.granted() ? "granted" : "refused";
            case Message.RequestVote m ->
                words = "last " + LastEntry.describe(m.last()) + (m.transfer() ? " on transfer" : "");
            case Message.RequestVoteReply m -> words = m.granted() ? "granted" : "refused";
            case Message.AppendEntries m -> onAppendEntries(m);
            case Message.AppendEntriesReply m -> onAppendEntriesReply(m);
            case Message.InstallSnapshot m -> onInstallSnapshot(m);
            case Message.InstallSnapshotReply m ->
                words = "of " + LastEntry.describe(m.last()) + " offset " + m.offset()
                        + (m.installed() ? " installed" : "");
            case Message.TimeoutNow m -> words = "last " + LastEntry.describe(m.last());
            case Message.ReadIndex m -> words = "boot " + Long.toHexString(m.boot()) + read(m.sequence());
            case Message.ReadIndexReply m ->
                words = "boot " + Long.toHexString(m.boot()) + read(m.sequence()) + " index " + m.readIndex();
        }
    }

    private void onAppendEntries(Message.AppendEntries m) {
        StringBuilder all = new StringBuilder(
                "after " + LastEntry.describe(m.prev()) + " commit " + m.leaderCommit() + read(m.readSequence()));
        Entries entries = m.entries();
        for (int i = 0; i < entries.count(); i++) {
            all.append(", ")
                    .append(LastEntry.describe(
                            new EntryId(entries.term(i), m.prev().index() + 1 + i)));
            all.append(
                    switch (entries.kind(i)) {
                        case NOOP -> " noop";
                        case COMMAND -> " command";
                        case CONFIGURATION -> members(entries.configuration(i));
                    });
        }
        words = all.toString();
    }

    private void onAppendEntriesReply(Message.AppendEntriesReply m) {
        words = (m.success()
                        ? "matches to " + m.index()
                        : "refuses " + m.index() + " hint " + LastEntry.describe(m.hint()))
                + read(m.readSequence());
    }

    private void onInstallSnapshot(Message.InstallSnapshot m) {
        SnapshotMeta snapshot = m.snapshot();
        words = "of " + LastEntry.describe(snapshot.last()) + " offset " + m.offset()
                + members(snapshot.configuration()) + " since " + snapshot.configurationIndex();
    }

    private static String read(long sequence) {
        return sequence == 0 ? "" : " read " + sequence;
    }

    private static String members(Configuration all) {
        return members(" voters ", all.voters())
                + members(" outgoing ", all.outgoing())
                + members(" learners ", all.learners());
    }

    private static String members(String role, List<Member> members) {
        return members.isEmpty()
                ? ""
                : members.stream()
                        .map(member -> Long.toString(member.nodeId()))
                        .collect(Collectors.joining(",", role, ""));
    }
}

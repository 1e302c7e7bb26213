package dev.seaworthy.engine.trace;

import dev.seaworthy.engine.core.Message;

/** Adds the fields of a message to a line. */
record MessageFields(TraceEventBuilder line) {

    /** Creates a line about a message: its kind, sender, receiver and term, then the fields specific to its kind. */
    static TraceEventBuilder of(String name, Message message) {
        TraceEventBuilder line = new TraceEventBuilder(name)
                .with("message", kind(message))
                .with("from", message.from())
                .with("to", message.to())
                .with("term", message.term());
        new MessageFields(line).handle(message);
        return line;
    }

    /** The name of the message type, as in the paper. */
    static String kind(Message message) {
        return message.getClass().getSimpleName();
    }

    private void handle(Message next) {
        switch (next) {
            case Message.PreVote message -> line.with("last", message.last());
            case Message.PreVoteReply message -> line.with("granted", message.granted());
            case Message.RequestVote message ->
                line.with("last", message.last()).with("transfer", message.transfer());
            case Message.RequestVoteReply message -> line.with("granted", message.granted());
            case Message.AppendEntries message -> onAppendEntries(message);
            case Message.AppendEntriesReply message -> onAppendEntriesReply(message);
            case Message.InstallSnapshot message -> onInstallSnapshot(message);
            case Message.InstallSnapshotReply message -> onInstallSnapshotReply(message);
            case Message.TimeoutNow message -> line.with("last", message.last());
            case Message.ReadIndex message -> line.with("read", message.sequence());
            case Message.ReadIndexReply message ->
                line.with("read", message.sequence()).with("index", message.readIndex());
        }
    }

    private void onAppendEntries(Message.AppendEntries message) {
        line.with("prev", message.prev())
                .with("entries", message.entries().count())
                .with("commit", message.leaderCommit())
                .with("read", message.readSequence())
                .with("recovered", message.recovered());
    }

    private void onAppendEntriesReply(Message.AppendEntriesReply message) {
        line.with("success", message.success())
                .with("index", message.index())
                .with("hint", message.hint())
                .with("read", message.readSequence())
                .with("incarnation", message.incarnation());
    }

    private void onInstallSnapshot(Message.InstallSnapshot message) {
        line.with("snapshot", message.snapshot())
                .with("offset", message.offset())
                .with("bytes", message.chunk().bytes())
                .with("of", message.snapshot().bytes());
    }

    private void onInstallSnapshotReply(Message.InstallSnapshotReply message) {
        line.with("snapshot", message.last())
                .with("offset", message.offset())
                .with("installed", message.installed())
                .with("incarnation", message.incarnation());
    }
}

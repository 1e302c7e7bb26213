package dev.seaworthy.engine.core;

/**
 * Detects a split brain. Election Safety (§5.2) allows one leader per term, and Leader Completeness (§5.4.3) gives
 * every leader all committed entries. A message from a leader that breaks either of them proves that members do not
 * share one history: they began with different members, or one of them has lost its votes or entries. No later message
 * can repair that, and any answer of this replica may contradict what others have answered, so it halts.
 */
final class SplitBrainDetector {
    private static final String CAUSES = ". The usual causes are members that were formatted with different initial"
            + " members, and a data directory that was made anew or brought back from a copy under its old disk id."
            + " A restart does not help: save the data of both sides, and keep one; see"
            + " docs/operators/divergence.md#a-split-brain";

    private SplitBrainDetector() {}

    /** Halts because the sender leads the term in which this replica leads or follows another leader. */
    static void secondLeader(CoreState state, Message message) {
        String known = state.role instanceof Leader ? "this replica" : describe(state.role.leader());
        halt(
                state,
                message,
                Reason.SECOND_LEADER,
                describe(message.from()) + " leads term " + message.term() + ", and so does " + known);
    }

    /** Halts because the sender, the leader, has another entry at an index that is committed here. */
    static void otherEntry(CoreState state, Message message, long index) {
        halt(
                state,
                message,
                Reason.CONTRADICTS_COMMIT,
                describe(message.from()) + ", the leader of term " + message.term() + ", has another entry " + index
                        + " than this replica, which knows that entry as committed in term "
                        + state.log.termAt(index));
    }

    /** Halts because the sender, the leader, has a snapshot that does not continue what is committed here. */
    static void otherSnapshot(CoreState state, Message.InstallSnapshot message) {
        halt(
                state,
                message,
                Reason.CONTRADICTS_COMMIT,
                describe(message.from()) + ", the leader of term " + message.term() + ", has a snapshot up to entry "
                        + message.snapshot().last().index()
                        + " that does not include the entries that this replica knows as committed, up to "
                        + state.commitIndex);
    }

    /** Whether another entry than {@code entry} is committed at its index. Entries before the base are unknown. */
    static boolean isContradicted(CoreState state, EntryId entry) {
        return entry.index() >= Math.max(1, state.log.base().index())
                && entry.index() <= state.commitIndex
                && state.log.termAt(entry.index()) != entry.term();
    }

    /**
     * Whether the snapshot cannot continue the committed entries: its last entry is another one, or the members at the
     * last index that both cover are.
     */
    static boolean isContradicted(CoreState state, SnapshotMeta snapshot) {
        if (isContradicted(state, snapshot.last())) {
            return true;
        }
        long index = Math.min(state.commitIndex, snapshot.last().index());
        long configurationIndex = state.configurations.indexAt(index);
        // After a restart, the log may begin earlier than the history of its configurations.
        boolean isKnown = index >= Math.max(1, state.log.base().index()) && configurationIndex <= index;
        return isKnown
                && index >= snapshot.configurationIndex()
                && !(configurationIndex == snapshot.configurationIndex()
                        && state.configurations.at(index).equals(snapshot.configuration()));
    }

    private static void halt(CoreState state, Message message, Reason reason, String evidence) {
        // Nothing else that this message has caused may be carried out.
        state.effects.retract();
        state.ignore(message, reason);
        state.haltAfterEffects(HaltCode.SPLIT_BRAIN, evidence + CAUSES);
    }

    private static String describe(Member member) {
        return "node " + member.nodeId() + " (disk " + member.diskId() + ")";
    }
}

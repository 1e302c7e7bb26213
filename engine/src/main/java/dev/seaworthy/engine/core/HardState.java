package dev.seaworthy.engine.core;

/**
 * What a replica must never forget (figure 2, persistent state). Without it, the replica could vote twice in one term,
 * or acknowledge entries that its disk has lost.
 *
 * @param term the latest term the replica has seen; 0 at first
 * @param votedFor the member that got its vote in that term; null if none did
 * @param incarnation how often its disk was found to have lost acknowledged entries; 0 at first
 * @param recovering whether the replica has yet to receive again what its disk lost
 * @param halt why the replica has halted, if that {@linkplain HaltCode#survivesRestart survives a restart}; else null
 */
public record HardState(long term, Member votedFor, long incarnation, boolean recovering, HaltCode halt) {
    /** No node has this id. */
    public static final long NOBODY = 0;

    /** The hard state of a replica that has never run. */
    public static final HardState INITIAL = new HardState(0, null, 0, false);

    /** The hard state of a replica that may start. */
    public HardState(long term, Member votedFor, long incarnation, boolean recovering) {
        this(term, votedFor, incarnation, recovering, null);
    }

    public HardState {
        if (term < 0 || incarnation < 0) {
            throw new IllegalArgumentException(
                    "negative term or incarnation: term " + term + ", incarnation " + incarnation);
        }
        if (halt != null && !halt.survivesRestart()) {
            throw new IllegalArgumentException(halt + " does not survive a restart");
        }
    }

    /** Whether the replica has halted because it differs from the majority, and so must not start again. */
    public boolean diverged() {
        return halt == HaltCode.DIVERGED;
    }

    /** The hard state in a later term, in which the replica has not voted yet. */
    HardState inTerm(long laterTerm) {
        assert laterTerm > term : "term " + laterTerm + " is not above " + term;
        return new HardState(laterTerm, null, incarnation, recovering, halt);
    }

    HardState votingFor(Member candidate) {
        return new HardState(term, candidate, incarnation, recovering, halt);
    }

    HardState recovered() {
        return new HardState(term, votedFor, incarnation, false, halt);
    }

    /** The replica may have forgotten a vote in this term, so it spends that vote on itself. */
    HardState afterRollback(Member self, long lostIncarnation) {
        return new HardState(term, votedFor == null ? self : votedFor, lostIncarnation + 1, true, halt);
    }

    HardState withHalt(HaltCode code) {
        return new HardState(term, votedFor, incarnation, recovering, code);
    }

    /**
     * The hard state after the disk has lost entries that may have been acknowledged: the same term and vote in a new,
     * recovering incarnation. The store makes it durable before it starts the replica.
     */
    public HardState afterLoss() {
        return new HardState(term, votedFor, incarnation + 1, true, halt);
    }
}

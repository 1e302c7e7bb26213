package dev.seaworthy.engine.host;

import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.Reason;

/** The exact outcome of a proposal. A proposal that may have been executed is never reported as refused. */
public sealed interface ProposalOutcome {
    /**
     * The entry was committed and applied.
     *
     * @param id the entry
     * @param result the result of {@link StateMachine#apply}; empty for a membership change
     */
    record Committed(EntryId id, byte[] result) implements ProposalOutcome {
        @Override
        public String toString() {
            return "Committed[id=" + id + ", result of " + result.length + " bytes]";
        }
    }

    /**
     * The proposal was not executed and never will be.
     *
     * @param leaderId the current leader as far as known; 0 if unknown
     * @param detail what the reason does not say, such as sizes and limits; may be empty
     */
    record Refused(Reason reason, long leaderId, String detail) implements ProposalOutcome {
        /** Creates a refusal without details. */
        public Refused(Reason reason, long leaderId) {
            this(reason, leaderId, "");
        }

        /** The reason and the details in plain words, without a final period. */
        public String sentence() {
            return detail.isEmpty() ? reason.sentence() : reason.sentence() + ": " + detail;
        }
    }

    /** The proposal may have been executed, may yet be, or may never be. */
    record Unknown(Reason reason) implements ProposalOutcome {}

    /**
     * Called once with the outcome, on the replica's thread. Without a quorum this can take arbitrarily long. If the
     * process ends first, the listener is never called, which is equivalent to {@link Unknown}. It may call any public
     * method of the replica except {@link Replica#start} and {@link Replica#run}.
     */
    interface Listener {
        /** Receives the outcome of the proposal. Must not block. */
        void onOutcome(ProposalOutcome outcome);

        /**
         * Whether no caller waits for the outcome any more. A leader whose service has not run the command yet then
         * refuses it. Called on the replica's thread, and must not block.
         */
        default boolean isAbandoned() {
            return false;
        }
    }
}

package dev.seaworthy.cli.node;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.server.recovery.FoundingState;
import picocli.CommandLine.Option;

/** The options that keep the revision of a new cluster above all that clients of the old one have seen. */
public final class RevisionBump {
    @Option(
            names = "--bump-revision",
            paramLabel = "N",
            description = "Raise the revision by N, which should exceed the number of writes that were lost, such as "
                    + "1000000000. Requires --mark-compacted.")
    private long amount;

    @Option(
            names = "--mark-compacted",
            description = "Compact the history up to the raised revision, so that watches of the old cluster end "
                    + "and their clients read all keys again. Requires --bump-revision.")
    private boolean markCompacted;

    /** @throws BadInputException unless both options are given, or neither */
    public void validate() {
        if (amount < 0) {
            throw new BadInputException("--bump-revision must be positive, not " + amount);
        }
        if (amount > 0 && !markCompacted) {
            throw new BadInputException("--bump-revision requires --mark-compacted: otherwise watchers would continue"
                    + " without noticing the writes that were lost");
        }
        if (amount == 0 && markCompacted) {
            throw new BadInputException("--mark-compacted requires --bump-revision with a positive number");
        }
    }

    /** What is added to the revision. Throws as {@link #validate} does. */
    public long amount() {
        validate();
        return amount;
    }

    /**
     * Raises the revision of a state, if that was asked for.
     *
     * @throws BadInputException if the revision would be too large
     */
    public void applyTo(CompositeStateMachine state) {
        try {
            FoundingState.bumpRevision(state, amount);
        } catch (IllegalArgumentException tooLarge) {
            throw new BadInputException("--bump-revision: " + tooLarge.getMessage(), tooLarge);
        }
    }
}

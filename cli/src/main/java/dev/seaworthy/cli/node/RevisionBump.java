package dev.seaworthy.cli.node;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.engine.application.Renumbering;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.server.recovery.FoundingState;
import picocli.CommandLine.Option;

/** The options for the revision of a restored or recovered cluster. */
public final class RevisionBump {
    @Option(
            names = "--bump-revision",
            paramLabel = "N",
            description = "Raise the revision by at least N. By default, it rises to the time in microseconds since "
                    + "1970. Requires --mark-compacted.")
    private long amount;

    @Option(
            names = "--mark-compacted",
            description = "Compact the history up to the raised revision, which is also the default. Requires "
                    + "--bump-revision.")
    private boolean markCompacted;

    @Option(
            names = "--keep-numbers",
            description = "Continue with the same revision, event numbers and ids, and keep the history of the keys "
                    + "and the retained events. Only for a state after which nothing was written, or for a copy that "
                    + "you inspect: those numbers and the fencing tokens of locks would otherwise repeat.")
    private boolean keepsNumbers;

    /** @throws BadInputException if the options do not go together */
    public void validate() {
        if (amount < 0) {
            throw new BadInputException("--bump-revision must be positive, not " + amount);
        }
        if (keepsNumbers && (amount > 0 || markCompacted)) {
            throw new BadInputException("give either --keep-numbers, or --bump-revision and --mark-compacted");
        }
        if (amount > 0 && !markCompacted) {
            throw new BadInputException("--bump-revision requires --mark-compacted: otherwise watchers would continue"
                    + " without noticing the writes that were lost");
        }
        if (amount == 0 && markCompacted) {
            throw new BadInputException("--mark-compacted requires --bump-revision with a positive number");
        }
    }

    /** The bump for {@link FoundingState#restore}. Throws as {@link #validate} does. */
    public long amount() {
        validate();
        return keepsNumbers ? FoundingState.KEEP_NUMBERS : amount;
    }

    /** @throws BadInputException if the revision of this state would be too large */
    public void requireFit(CompositeStateMachine state, Renumbering numbers) {
        try {
            var _ = FoundingState.wholeBump(state.store().view(), numbers, amount);
        } catch (IllegalArgumentException tooLarge) {
            throw new BadInputException("--bump-revision: " + tooLarge.getMessage(), tooLarge);
        }
    }
}

package dev.seaworthy.engine.host;

import dev.seaworthy.engine.core.HaltCode;
import dev.seaworthy.engine.core.HardState;

/**
 * Repeats at every start the halts that {@linkplain HaltCode#survivesRestart survive a restart}. Also notifies the
 * other members of a split brain, because a member that has halted cannot answer {@code status} itself. Not thread
 * safe.
 */
final class DurableHalts implements ReplicaExtension {
    private ExtensionHost host;
    private boolean hasNotified;

    @Override
    public void start(ExtensionHost started) {
        host = started;
        if (host.core().hardState().halt() != null) {
            // As a task, because an earlier extension may have queued one that clears the record.
            host.execute(this::haltAgain);
        }
    }

    private void haltAgain() {
        HardState found = host.core().hardState();
        if (found.halt() != null) {
            String why = found.diverged()
                    ? "it differed from the majority: replace it; see docs/operators/divergence.md. It keeps its data,"
                            + " and starts again only with the divergence policy 'report'"
                    : "the members do not share one history. A restart does not help: save the data of both sides, and"
                            + " keep one; see docs/operators/divergence.md#a-split-brain";
            host.core().onFailure(host.now(), found.halt(), "this replica has halted before, because " + why);
        }
    }

    @Override
    public void stop() {
        if (host != null && !hasNotified && host.core().hardState().halt() == HaltCode.SPLIT_BRAIN) {
            hasNotified = true;
            host.core().configuration().members().stream()
                    .filter(host.core()::hasHeardFrom)
                    .forEach(it -> host.send(it, ExtensionMessage.SPLIT_BRAIN_NOTICE, out -> {}));
        }
    }
}

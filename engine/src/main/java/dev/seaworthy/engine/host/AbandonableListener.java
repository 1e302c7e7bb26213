package dev.seaworthy.engine.host;

import java.util.function.BooleanSupplier;
import org.jetbrains.annotations.ApiStatus;

/** A listener whose caller may give up. Not part of the supported API. */
@ApiStatus.Internal
public record AbandonableListener(BooleanSupplier abandoned, ProposalOutcome.Listener listener)
        implements ProposalOutcome.Listener {
    @Override
    public void onOutcome(ProposalOutcome outcome) {
        listener.onOutcome(outcome);
    }

    @Override
    public boolean isAbandoned() {
        return abandoned.getAsBoolean();
    }
}

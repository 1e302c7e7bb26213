package dev.seaworthy.node;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.MembershipChange;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.core.RoleName;
import dev.seaworthy.engine.core.Status;
import dev.seaworthy.engine.host.ProposalOutcome;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** A membership change that the user gives as a function of the configuration in force. */
record RelativeChange(UnaryOperator<Configuration> change) {
    /**
     * Applies the function and submits the result. The replica judges that result; this only keeps the function from
     * being called with a configuration that is outdated or joint.
     */
    CompletableFuture<ProposalOutcome> submit(
            Status known, Function<MembershipChange, CompletableFuture<ProposalOutcome>> replica) {
        boolean leads = known.role() == RoleName.LEADER;
        if (!leads || known.configuration().isJoint()) {
            return CompletableFuture.completedFuture(
                    leads
                            ? new ProposalOutcome.Refused(Reason.CHANGE_PENDING, 0)
                            : new ProposalOutcome.Refused(Reason.NOT_LEADER, known.leaderId()));
        }
        return replica.apply(new MembershipChange(known.configurationIndex(), change.apply(known.configuration())));
    }
}

package dev.seaworthy.engine.application;

import dev.seaworthy.engine.core.Capabilities;
import dev.seaworthy.engine.digest.DigestSource;
import dev.seaworthy.engine.evaluation.AuthenticatedRequest;
import dev.seaworthy.engine.evaluation.EvaluationPorts;
import dev.seaworthy.engine.evaluation.Evaluator;
import dev.seaworthy.engine.evaluation.Principal;
import dev.seaworthy.engine.host.ReplicaExtension;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.engine.session.RetainedAnswers;
import java.util.List;
import java.util.Optional;

/**
 * An application as its replica sees it, in memory or on disk: a state machine for {@link ApplicationCommand}s. Called
 * on the replica's thread, except that one in memory may be restored on another. Calls never overlap.
 */
public interface HostedApplication extends StateMachine, DigestSource.Provider {
    /** The version, timers and events after the last command. */
    ApplicationView view();

    /** The answers that the sessions keep after the last command. */
    RetainedAnswers answers();

    /** Whether the {@link #view} includes commands that the replica has not applied yet. */
    default boolean isAheadOfReplica() {
        return false;
    }

    /** The newest version that this member's code supports. */
    int supportedVersion();

    /**
     * The version that separates the states whose digests can be compared. A user's digest may change with the code.
     * That of an evaluator does not, and so is compared during an upgrade, when replicas are most likely to differ.
     */
    default int comparedVersion() {
        return evaluator() == null ? supportedVersion() : view().version();
    }

    /** Null if every replica must run every command. An installed snapshot may replace it. */
    Evaluator evaluator();

    /** Adds the sender to a query, or to an encoded command of a session, if an evaluator will read it. */
    default byte[] authenticate(Principal sender, byte[] request) {
        return evaluator() == null ? request : new AuthenticatedRequest(sender, request).encode();
    }

    /** Whether the leader should fire the {@link Evaluator#UPGRADE_TIMER}. */
    default boolean awaitsCall() {
        return view().hasOutcomes() && evaluator().awaitsCall(view().version());
    }

    ApplicationLimits limits();

    /** The schema of the next stamp; empty if the state machine uses no stamps. */
    Optional<String> stampSchema();

    /** The last entry whose schema only a snapshot can preserve for the next start; 0 if there is none. */
    default long schemaIndex() {
        return 0;
    }

    /** The {@link Capabilities} that the replica has to announce for it. */
    default int capabilities() {
        return Capabilities.APPLICATION_VERSIONS;
    }

    /** The extensions that this kind of application needs, beyond those of every {@link ApplicationRuntime}. */
    List<ReplicaExtension> extensions(CommandPrefix prefix, EvaluationPorts ports);
}

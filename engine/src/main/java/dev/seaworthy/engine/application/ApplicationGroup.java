package dev.seaworthy.engine.application;

import dev.seaworthy.engine.evaluation.EvaluationPorts;
import dev.seaworthy.engine.group.GroupApplication;
import dev.seaworthy.engine.host.ReplicaExtension;
import dev.seaworthy.engine.host.StateMachine;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Runs an application, in memory or on disk, as one group of a host. Its commands have no {@link CommandPrefix}.
 *
 * @param ofServer the extensions that its server adds, such as its share of a {@link RetentionBudget}
 * @param epochMillis the wall clock
 * @param onClose called when the replica will not run again; must not block
 */
public record ApplicationGroup(
        HostedApplication application,
        List<ReplicaExtension> ofServer,
        LongSupplier epochMillis,
        EvaluationPorts evaluation,
        Runnable onClose)
        implements GroupApplication {
    @Override
    public StateMachine stateMachine() {
        return application;
    }

    @Override
    public List<ReplicaExtension> extensions() {
        List<ReplicaExtension> all = new ArrayList<>(
                ApplicationRuntime.extensions(application, CommandPrefix.NONE, epochMillis, evaluation));
        all.addAll(ofServer);
        return all;
    }

    @Override
    public int capabilities() {
        return application.capabilities();
    }

    @Override
    public void close() {
        onClose.run();
    }
}

package dev.seaworthy.server.group;

import dev.seaworthy.engine.application.ApplicationGroup;
import dev.seaworthy.engine.application.HostedApplication;
import dev.seaworthy.engine.application.LeadershipTracker;
import dev.seaworthy.engine.application.RetentionBudget;
import dev.seaworthy.engine.evaluation.EvaluationPorts;
import dev.seaworthy.engine.evaluation.Evaluator;
import dev.seaworthy.engine.group.GroupApplication;
import dev.seaworthy.engine.host.ReplicaExtension;
import dev.seaworthy.engine.machine.LeadershipListener;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;

/** The applications of a host's running replicas, by group. Used on the host's thread. */
public final class RunningApplications {
    /** Gives a replica what it needs to evaluate calls. */
    public interface Evaluation {
        /** @param tasks runs a task, and the replica after it; to be called on the host's thread */
        EvaluationPorts portsOf(long groupId, Consumer<Runnable> tasks);
    }

    private final TreeMap<Long, HostedApplication> byGroup = new TreeMap<>();
    private final TreeMap<Long, GroupSubscriptions> subscriptions = new TreeMap<>();
    private final List<RetentionBudget> budgets = new ArrayList<>();
    private final LongFunction<LeadershipListener> leadership;
    private final LongSupplier epochMillis;
    private final Evaluation evaluation;
    private Consumer<HostedApplication> closeListener = closed -> {};

    /**
     * Creates an instance without applications.
     *
     * @param answerBytesMax the memory for the answers in the sessions of all groups
     * @param eventBytesMax the memory for their events
     * @param leadership gives the listener of a replica that is opened, by its group; neither may block or throw
     * @param epochMillis the wall clock
     */
    public RunningApplications(
            long answerBytesMax,
            long eventBytesMax,
            LongFunction<LeadershipListener> leadership,
            LongSupplier epochMillis,
            Evaluation evaluation) {
        this.evaluation = evaluation;
        budgets.add(RetentionBudget.ofAnswers(answerBytesMax));
        budgets.addAll(RetentionBudget.ofEvents(eventBytesMax));
        this.leadership = leadership;
        this.epochMillis = epochMillis;
    }

    /**
     * Registers an application until the host closes the result.
     *
     * @param tasks see {@link GroupApplication.Factory#open}
     * @param onClose called then; must not block
     */
    public GroupApplication add(
            long groupId, HostedApplication application, Consumer<Runnable> tasks, Runnable onClose) {
        byGroup.put(groupId, application);
        GroupSubscriptions waiting = new GroupSubscriptions(groupId, application, tasks);
        subscriptions.put(groupId, waiting);
        List<ReplicaExtension> extensions = new ArrayList<>();
        budgets.forEach(budget -> extensions.add(budget.track(application, tasks)));
        extensions.add(waiting);
        extensions.add(new LeadershipTracker(leadership.apply(groupId), () -> application));
        EvaluationPorts ports = evaluation.portsOf(groupId, task -> {
            // A call may return long after its replica has ended.
            if (application.equals(byGroup.get(groupId))) {
                tasks.accept(task);
            }
        });
        return new ApplicationGroup(application, extensions, epochMillis, ports, () -> {
            subscriptions.remove(groupId, waiting);
            byGroup.remove(groupId, application);
            closeListener.accept(application);
            onClose.run();
        });
    }

    /** The evaluators of the typed services. */
    public List<Evaluator> evaluators() {
        return byGroup.values().stream()
                .map(HostedApplication::evaluator)
                .filter(Objects::nonNull)
                .toList();
    }

    /** Null if the host runs no replica of the group. */
    HostedApplication of(long groupId) {
        return byGroup.get(groupId);
    }

    /** Null if the host runs no replica of the group. */
    GroupSubscriptions subscriptionsOf(long groupId) {
        return subscriptions.get(groupId);
    }

    void endSubscriptions() {
        subscriptions.values().forEach(GroupSubscriptions::stop);
    }

    /** Sets the one listener for applications whose replicas end. */
    void onClose(Consumer<HostedApplication> listener) {
        closeListener = listener;
    }
}

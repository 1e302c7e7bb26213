package dev.seaworthy.node;

import dev.seaworthy.engine.group.GroupApplication;
import dev.seaworthy.engine.group.ReplicaId;
import dev.seaworthy.node.transport.Complaints;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongPredicate;

/** Gives every group of a host a {@link LoggedStateMachine}. All groups share one rate limit for their warnings. */
record LoggedApplications(long nodeId, GroupApplication.Factory inner, long slowThresholdNanos, Complaints warnings)
        implements GroupApplication.Factory {

    @Override
    public GroupApplication open(ReplicaId replica, Consumer<Runnable> tasks) {
        GroupApplication opened = inner.open(replica, tasks);
        String name = "host " + nodeId + ", group " + replica.groupId();
        return opened.withStateMachine(
                new LoggedStateMachine(name, opened.stateMachine(), slowThresholdNanos, warnings, nanos -> {}));
    }

    @Override
    public void retainOnly(List<ReplicaId> replicas, LongPredicate wasRemoved) {
        inner.retainOnly(replicas, wasRemoved);
    }

    @Override
    public void prepare(ReplicaId replica, Runnable ready) {
        inner.prepare(replica, ready);
    }

    @Override
    public void delete(ReplicaId replica) {
        inner.delete(replica);
    }

    @Override
    public void close() {
        inner.close();
    }
}

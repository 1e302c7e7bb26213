package dev.seaworthy.server.write;

import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.call.ActiveCall;
import dev.seaworthy.server.call.Scope;
import dev.seaworthy.server.forward.Forwarding;
import dev.seaworthy.server.leader.TaskExecutor;
import dev.seaworthy.server.state.ServerContext;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Starts writes, and lets them wait until this member has applied them. */
public final class Writer {
    /** The ways to the leader. */
    record Routes(TaskExecutor local, Forwarding forwarding) {}

    private final ServerContext server;
    private final Routes routes;

    /** By log index, the writes that another member has executed and this one has not applied yet. */
    private final TreeMap<Long, Runnable> unapplied = new TreeMap<>();

    /**
     * Creates an instance without writes.
     *
     * @param local executes tasks while this member leads
     */
    public Writer(ServerContext server, TaskExecutor local, Forwarding forwarding) {
        this.server = server;
        routes = new Routes(local, forwarding);
    }

    /** Executes a write within a scope. The listener is called once, by the scope's deadline. */
    public <R> void write(Scope scope, Write<R> write, Consumer<Outcome<R>> listener) {
        new WriteOperation<>(server, this, scope, write, listener).start();
    }

    /** Executes a write for a call, and ends the call with its small outcome. */
    public <R> void write(ActiveCall<R> call, Write<R> write) {
        write(call.scope(), write, call::end);
    }

    /** Executes a write in a scope of its own. */
    public <R> void writeDetached(Write<R> write, Consumer<Outcome<R>> listener) {
        server.scopes().runDetached(write.task().user(), (scope, done) -> write(scope, write, done), listener);
    }

    Routes routes() {
        return routes;
    }

    /** Runs {@code next} after the run of the replica in which this entry is applied, or after the current one. */
    void awaitApplied(long index, Runnable next) {
        unapplied.put(index, next);
    }

    void stopAwaiting(long index) {
        unapplied.remove(index);
    }

    /** How many writes wait for this member to apply them. */
    public int unappliedCount() {
        return unapplied.size();
    }

    /** Called after the replica has run. */
    public void afterRun() {
        while (!unapplied.isEmpty() && unapplied.firstKey() <= server.replica().appliedIndex()) {
            unapplied.pollFirstEntry().getValue().run();
        }
    }
}

package dev.seaworthy.server;

import dev.seaworthy.engine.application.ApplicationRuntime;
import dev.seaworthy.engine.application.ClusterTracker;
import dev.seaworthy.engine.application.LeadershipTracker;
import dev.seaworthy.engine.core.Capabilities;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.digest.DigestChecker;
import dev.seaworthy.engine.host.PreferredLeaderSearch;
import dev.seaworthy.engine.host.Replica;
import dev.seaworthy.engine.host.ReplicaExtension;
import dev.seaworthy.engine.host.ReplicaService;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.engine.host.Transport;
import dev.seaworthy.engine.host.WorkBudget;
import dev.seaworthy.engine.wire.ServiceFrame;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.server.api.Call;
import dev.seaworthy.server.api.CallHandle;
import dev.seaworthy.server.api.CallListener;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.Credentials;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.call.ActiveCall;
import dev.seaworthy.server.call.ScopeRegistry;
import dev.seaworthy.server.call.Timers;
import dev.seaworthy.server.port.ServerOptions;
import dev.seaworthy.server.port.ServerPorts;
import dev.seaworthy.server.state.ServedStore;
import dev.seaworthy.server.state.ServerContext;
import dev.seaworthy.server.state.SpaceFreeingCommands;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Makes every decision about the calls of a member's clients. Deterministic: the same inputs at the same times have the
 * same effects.
 *
 * <p>Give {@link #stateMachine} to a {@link Replica} that announces {@link #capabilities}, and run both as
 * {@link ReplicaService} describes. Methods that take an input only queue it; all work is done in {@link #run}, and
 * listeners and ports are called there.
 *
 * <p>Not thread-safe, except {@link #requiredCapabilities}: all calls must come from the replica's thread.
 */
public final class ServerCore implements ReplicaService {
    private final ServerOptions options;
    private final ServerPorts ports;
    private final Optional<DigestChecker> digests;
    private final Timers timers = new Timers();
    private final ScopeRegistry scopes;
    private final ServedStore store;
    private final List<ReplicaExtension> extensions = new ArrayList<>();
    private final SharedStallDetector stalls;
    private final ArrayDeque<Runnable> inputs = new ArrayDeque<>();

    // Both are null until the start.
    private Replica replica;
    private Subsystems subsystems;

    private Runnable drained;
    private boolean stopped;

    /** A call from its submission on. */
    private final class Submission<R> implements CallHandle {
        private final Call<R> call;
        private final CallListener<R> listener;

        /** Null until the call has been taken from the inputs. */
        private ActiveCall<R> active;

        Submission(Call<R> call, CallListener<R> listener) {
            this.call = call;
            this.listener = listener;
        }

        void start() {
            if (stopped) {
                listener.onOutcome(new Outcome.Rejected<>(Cause.STOPPED), false);
            } else {
                active = subsystems.start(call, listener);
            }
        }
    }

    /**
     * Creates a core that has not started.
     *
     * @param machine an empty state machine, which nothing else may change from now on
     * @param digests the checker for that state machine
     */
    public ServerCore(
            ServerOptions options, CompositeStateMachine machine, ServerPorts ports, Optional<DigestChecker> digests) {
        this.options = options;
        this.ports = ports;
        this.digests = digests;
        store = new ServedStore(machine, timers, ports.observer());
        scopes = new ScopeRegistry(timers, store.applyClock(), options.limits().calls());
        extensions.add(
                new LeadershipTracker(ports.observer(), () -> store.hasApplication() ? store.application() : null));
        extensions.add(new ClusterTracker(ports.observer()));
        extensions.add(new PreferredLeaderSearch());
        extensions.add(new SpaceFreeingCommands());
        stalls = new SharedStallDetector(options.limits().calls().leaderGraceNanos());
        extensions.add(stalls);
        if (store.hasApplication()) {
            extensions.addAll(ApplicationRuntime.extensions(
                    store.application(), CompositeStateMachine.APPLICATION, ports.epochMillis(), ports.evaluation()));
        }
        extensions.addAll(DigestChecker.addTo(List.of(), digests));
    }

    @Override
    public List<ReplicaExtension> extensions() {
        return extensions;
    }

    /** The state machine for the replica. */
    public StateMachine stateMachine() {
        return store.stateMachine();
    }

    /** The {@link Capabilities} that the replica has to announce, besides those of the engine. */
    public int capabilities() {
        return Capabilities.SERVER
                | (store.hasApplication()
                        ? Capabilities.STATE_MACHINE | store.application().capabilities()
                        : Capabilities.NONE);
    }

    /** The {@link Capabilities} that another member needs to apply the commands that have led to this state. */
    public int requiredCapabilities() {
        // An early release without these bits would skip commands, and diverge.
        return Capabilities.SERVER | store.requiredCapabilities();
    }

    @Override
    public void start(Replica started, Transport transport, long now) {
        replica = started;
        timers.setNow(now);
        ServerContext context = new ServerContext(replica, store, timers, scopes, options, ports);
        subsystems = new Subsystems(context, transport, replica.capabilities(), digests, stalls);
    }

    /** Submits a call. The listener gets its outcome, unless the process ends first. */
    public <R> CallHandle submit(Call<R> call, CallListener<R> listener) {
        Submission<R> submission = new Submission<>(call, listener);
        inputs.add(submission::start);
        return submission;
    }

    /** Reports that a call's client has received the response, or has gone. May be repeated. */
    public void close(CallHandle handle) {
        Submission<?> submission = (Submission<?>) handle;
        execute(() -> submission.active.close());
    }

    /** Reports a message on a stream of watches, which keeps the token of its caller valid. */
    public void recordTokenUse(Credentials.Verified caller) {
        execute(() -> subsystems.recordTokenUse(caller));
    }

    /** To be called periodically for each node that is connected to this one. A node that is no member is notified. */
    public void onPeerConnected(Member peer) {
        execute(() -> subsystems.onPeerConnected(peer));
    }

    /** Queues the completion of work that a port has done. */
    public void execute(Runnable completion) {
        inputs.add(() -> {
            if (!stopped) {
                completion.run();
            }
        });
    }

    /** Ends streams and lock waits, and from now on rejects those and the writes of followers. Other calls go on. */
    public void beginShutdown() {
        execute(() -> subsystems.shutDown());
    }

    /** Runs {@code action} once this member has no proposal without an outcome, or has stopped. One at a time. */
    public void whenDrained(Runnable action) {
        inputs.add(() -> drained = action);
    }

    /** What the started core holds now. */
    public ServerUsage usage() {
        return subsystems.usage();
    }

    @Override
    public void receive(ByteBuffer frame) {
        if (!ServiceFrame.is(frame) || ServiceFrame.isForExtension(frame)) {
            replica.receive(frame);
            return;
        }
        execute(() -> {
            if (!subsystems.forwarding().onFrame(frame)) {
                // The replica counts the frames that are damaged.
                replica.receive(frame);
            }
        });
    }

    @Override
    public void run(long now, WorkBudget budget) {
        timers.setNow(now);
        // Timers first: after a pause of the process, the inputs that have waited must not revive expired calls.
        timers.runDue();
        takeInputs();
        replica.run(now, budget);
        subsystems.afterRun();
        if (subsystems.pendingProposals() == 0) {
            notifyDrained();
        }
    }

    @Override
    public long nextDeadlineNanos() {
        return inputs.isEmpty() ? Math.min(timers.nextDeadlineNanos(), replica.nextDeadlineNanos()) : timers.now();
    }

    @Override
    public int waitingProposals() {
        return subsystems == null ? 0 : subsystems.pendingProposals();
    }

    @Override
    public int waitingReads() {
        return subsystems == null ? 0 : subsystems.waitingReads();
    }

    @Override
    public void stop() {
        stopped = true;
        takeInputs();
        scopes.abortAll(Cause.STOPPED);
        // Calls whose last step has just begun, such as leaving the queue of a lock.
        scopes.abortAll(Cause.TIMED_OUT);
        extensions.forEach(ReplicaExtension::stop);
        notifyDrained();
    }

    private void takeInputs() {
        while (!inputs.isEmpty()) {
            inputs.remove().run();
        }
    }

    private void notifyDrained() {
        if (drained != null) {
            Runnable action = drained;
            drained = null;
            action.run();
        }
    }
}

package dev.seaworthy.sim.server.client;

import dev.seaworthy.kv.Event;
import dev.seaworthy.kv.watch.Watch;
import dev.seaworthy.retry.ClientCore;
import dev.seaworthy.retry.ClientEffect;
import dev.seaworthy.retry.EventCursor;
import dev.seaworthy.retry.MemberReply;
import dev.seaworthy.retry.RequestOutcome;
import dev.seaworthy.retry.RetryPolicy;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.KvRequest;
import dev.seaworthy.server.api.LeaseRequest;
import dev.seaworthy.server.api.LockRequest;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.api.Request;
import dev.seaworthy.server.watch.WatchReply;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.server.Environment;
import dev.seaworthy.sim.server.oracle.ClientOracle;
import dev.seaworthy.sim.server.oracle.ProcessOracle;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * This project's client: runs the production {@link ClientCore}, which makes all decisions, on a simulated
 * {@link CoreTransport}. Not thread safe.
 */
final class CoreClient implements ClientLibrary {
    private final Environment world;
    private final ClientCore core;
    private final CoreTransport transport;
    private final ClientOracle oracle;
    /** By request, what to do with the effects about it. */
    private final TreeMap<Long, Consumer<ClientEffect>> requests = new TreeMap<>();

    private final ArrayDeque<ClientEffect> effects = new ArrayDeque<>();
    /** The operation that has last begun a request or got a reply. The core's own requests are counted as its. */
    private Operation current;

    private long timerNanos = Long.MAX_VALUE;

    /**
     * @param user the user who logs in with a password; null to keep the channel's credentials
     * @param firstNode the nearest node, from 0
     */
    CoreClient(Environment world, Channel channel, String user, int firstNode) {
        this.world = world;
        oracle = new ClientOracle(world);
        Scenario scenario = world.scenario();
        core = new ClientCore(
                scenario.nodes(),
                Objects.requireNonNullElse(
                        world.spec().attemptNanos(), scenario.workload().retryNanos()));
        transport = new CoreTransport(world, channel, user, firstNode, this);
    }

    @Override
    public Channel channel() {
        return transport.channel;
    }

    @Override
    @SuppressWarnings("unchecked") // the transport answers a request with its own outcome
    public <R> void call(Operation operation, Request<R> request, Consumer<Outcome<R>> listener) {
        long number = core.call(world.now(), request, policy(request), world.now() + operation.timeoutNanos());
        awaitOutcome(
                operation,
                number,
                outcome -> listener.accept(
                        outcome instanceof RequestOutcome.Returned returned
                                ? (Outcome<R>) returned.value()
                                : failure(outcome)));
    }

    private static RetryPolicy policy(Request<?> request) {
        return switch (request) {
            case KvRequest.Read<?> read when read.serializable() -> RetryPolicy.STALE_READ;
            case LockRequest.Acquire _ -> RetryPolicy.WAIT;
            case LeaseRequest.Renew _, LockRequest.Resign _ -> RetryPolicy.IDEMPOTENT_WRITE;
            default -> ClientLibrary.isRead(request) ? RetryPolicy.READ : RetryPolicy.WRITE;
        };
    }

    private static <R> Outcome<R> failure(RequestOutcome outcome) {
        if (outcome instanceof RequestOutcome.Refused refused) {
            return new Outcome.Rejected<>(Cause.valueOf(refused.reason()));
        }
        return outcome instanceof RequestOutcome.Unknown
                ? new Outcome.Unknown<>(Cause.OUTCOME_UNKNOWN)
                : new Outcome.Rejected<>(Cause.TIMED_OUT);
    }

    /** Executes a command of the application. */
    void execute(Operation operation, byte[] command, int version, Consumer<RequestOutcome> listener) {
        awaitOutcome(
                operation,
                core.execute(world.now(), command, version, world.now() + operation.timeoutNanos()),
                listener);
    }

    /** Waits for a page of the application's events. Returns the action that cancels the wait. */
    Runnable awaitEvents(Operation operation, EventCursor cursor, Consumer<RequestOutcome> listener) {
        long number = core.awaitEvents(world.now(), cursor);
        begin(operation, number, effect -> listener.accept(((ClientEffect.Complete) effect).outcome()));
        return () -> cancel(number);
    }

    /** Queries the application. */
    void query(Operation operation, boolean stale, Consumer<RequestOutcome> listener) {
        long deadlineNanos = world.now() + operation.timeoutNanos();
        awaitOutcome(operation, core.query(world.now(), new byte[] {1}, stale, deadlineNanos), listener);
    }

    /** Closes the client as its user would. Further requests stand for those of the next client. */
    void close(Operation operation) {
        current = operation;
        core.close().ifPresent(session -> transport.endSession(operation, core.preferredMember(world.now()), session));
        carryOut();
    }

    /** Ends the newest session without the core's knowledge, which is how an expiry or an eviction appears to it. */
    void loseSession(Operation operation) {
        transport.endLastSession(operation, core.preferredMember(world.now()));
    }

    private void awaitOutcome(Operation operation, long number, Consumer<RequestOutcome> listener) {
        operation.scheduleCancel(() -> cancel(number));
        operation.after(operation.timeoutNanos() + 1, () -> {
            if (requests.containsKey(number)) {
                world.report(
                        ProcessOracle.CALL_OUTCOME,
                        "CLIENT_DEADLINE_MISSED",
                        "c" + operation.client + "." + operation.number + " has no outcome after its deadline");
            }
        });
        begin(operation, number, effect -> listener.accept(((ClientEffect.Complete) effect).outcome()));
    }

    @Override
    public Session session(Operation operation, long ttlSeconds, byte[] lock, SessionListener listener) {
        long deadlineNanos = world.now() + operation.timeoutNanos();
        long number = lock == null
                ? core.lease(world.now(), ttlSeconds, deadlineNanos)
                : core.lock(world.now(), lock, ttlSeconds, deadlineNanos);
        begin(operation, number, new SessionEffects(listener));
        return revoke -> {
            if (revoke) {
                core.release(world.now(), number, world.now() + operation.timeoutNanos());
                carryOut();
            } else {
                cancel(number);
            }
        };
    }

    /** Also reports to the lease oracle for how long the core has let its user rely on the lease. */
    private final class SessionEffects implements Consumer<ClientEffect> {
        private final SessionListener listener;
        private final long begunNanos = world.now();
        private long lease;

        SessionEffects(SessionListener listener) {
            this.listener = listener;
        }

        @Override
        public void accept(ClientEffect effect) {
            if (effect instanceof ClientEffect.LeaseGranted granted) {
                lease = granted.leaseId();
                listener.onGranted(lease);
            } else if (effect instanceof ClientEffect.LockAcquired acquired) {
                listener.onLocked((LockRequest.QueueEntry) ((Outcome.Done<?>) acquired.entry()).value());
            } else {
                world.oracles().leases().reliedOn(lease, begunNanos, world.now());
                listener.onEnded();
            }
        }
    }

    @Override
    public Runnable watch(Operation operation, Watch watch, WatchListener listener) {
        long number = core.watch(world.now(), watch, watch.from());
        begin(operation, number, effect -> {
            if (effect instanceof ClientEffect.WatchStarted) {
                listener.onStarted(transport.lastCreatedRevision());
            } else if (effect instanceof ClientEffect.WatchEvents it) {
                WatchReply.Events reply = (WatchReply.Events) it.message();
                List<Event> fresh =
                        reply.events().subList(it.duplicates(), reply.events().size());
                listener.onEvents(transport.lastNode(), fresh, reply.fragment());
            } else {
                RequestOutcome outcome = ((ClientEffect.Complete) effect).outcome();
                long compacted = outcome instanceof RequestOutcome.Compacted it ? it.compactRevision() : 0;
                listener.onEnded(transport.lastNode(), compacted);
            }
        });
        return () -> {
            requests.remove(number);
            cancel(number);
        };
    }

    private void cancel(long number) {
        core.cancel(world.now(), number);
        carryOut();
    }

    private void begin(Operation operation, long number, Consumer<ClientEffect> handler) {
        current = operation;
        transport.assign(number, operation);
        requests.put(number, handler);
        // In an event of its own, so that no listener is called before this method returns.
        operation.after(0, this::carryOut);
    }

    /** A response has named the leader. */
    void onLeader(int member) {
        core.onLeader(member);
    }

    /** The transport has a reply. */
    void onReply(Operation operation, ClientEffect.Send attempt, MemberReply reply) {
        oracle.onReply(attempt, reply);
        current = operation;
        core.onReply(world.now(), attempt, reply);
        carryOut();
    }

    private void carryOut() {
        effects.addAll(core.takeEffects());
        while (!effects.isEmpty()) {
            carryOut(effects.remove());
        }
        long deadlineNanos = Math.max(world.now(), core.nextDeadlineNanos());
        oracle.onIdle(deadlineNanos);
        if (deadlineNanos < timerNanos) {
            timerNanos = deadlineNanos;
            world.schedule(deadlineNanos, 0, this::onTimer);
        }
    }

    private void onTimer() {
        if (world.now() == timerNanos) {
            timerNanos = Long.MAX_VALUE;
            core.onTime(world.now());
            carryOut();
        }
    }

    private void carryOut(ClientEffect effect) {
        oracle.onEffect(effect);
        Consumer<ClientEffect> handler = null;
        if (effect instanceof ClientEffect.Send send) {
            transport.send(send, current);
        } else if (effect instanceof ClientEffect.Cancel cancel) {
            transport.cancel(cancel.attempt());
        } else if (effect instanceof ClientEffect.Complete it) {
            handler = requests.remove(it.request());
        } else if (effect instanceof ClientEffect.Notification it) {
            handler = requests.get(it.request());
        }
        if (handler != null) {
            handler.accept(effect);
        }
    }
}

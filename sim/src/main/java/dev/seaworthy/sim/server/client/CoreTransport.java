package dev.seaworthy.sim.server.client;

import dev.seaworthy.engine.session.SessionCommand;
import dev.seaworthy.kv.Event;
import dev.seaworthy.kv.watch.Watch;
import dev.seaworthy.retry.ClientEffect.Send;
import dev.seaworthy.retry.FailureKind;
import dev.seaworthy.retry.MemberCall;
import dev.seaworthy.retry.MemberReply;
import dev.seaworthy.retry.SessionId;
import dev.seaworthy.retry.StoreCall;
import dev.seaworthy.retry.StoreReply;
import dev.seaworthy.retry.StoreReply.WatchUpdate;
import dev.seaworthy.server.api.ApplicationRequest;
import dev.seaworthy.server.api.Call;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.LeaseRequest;
import dev.seaworthy.server.api.LockRequest;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.api.Request;
import dev.seaworthy.server.watch.WatchCommand;
import dev.seaworthy.server.watch.WatchReply;
import dev.seaworthy.sim.client.SessionWire;
import dev.seaworthy.sim.event.WatchEvent;
import dev.seaworthy.sim.server.Environment;
import dev.seaworthy.sim.server.ResponseListener;
import dev.seaworthy.sim.server.SimServer;
import dev.seaworthy.sim.server.oracle.ClientOracle;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;

/** Translates between a {@link ClientCore} and the server's calls, as gRPC does in production. Not thread safe. */
final class CoreTransport {
    private static final long CLUSTER = SimServer.CLUSTER_ID;

    /** How often a reply waits for the client's thread, where it may be overtaken by a timeout or a cancellation. */
    private static final int QUEUED_REPLY_PERCENT = 5;

    private final Environment world;
    final Channel channel;
    private final CoreLogin login;
    private final int firstNode;
    private final CoreClient client;
    /** By request, the operation in whose name its calls appear in the timeline. */
    private final TreeMap<Long, Operation> operations = new TreeMap<>();

    private final TreeMap<Send, CoreLogin.AuthenticatedCall> attempts =
            new TreeMap<>(Comparator.comparingLong(Send::request).thenComparingInt(Send::attempt));

    private int lastNode;
    private long lastCreatedRevision;

    /** Null until a session has been opened. */
    private SessionId lastSession;

    CoreTransport(Environment world, Channel channel, String user, int firstNode, CoreClient client) {
        this.world = world;
        this.channel = channel;
        this.firstNode = firstNode;
        this.client = client;
        login = new CoreLogin(channel, user);
    }

    /** The node that has sent the last reply. */
    int lastNode() {
        return lastNode;
    }

    /** The revision of the last reply that has created a watch. */
    long lastCreatedRevision() {
        return lastCreatedRevision;
    }

    /** The core's number for a node. */
    private int position(int node) {
        return Math.floorMod(node - 1 - firstNode, world.scenario().nodes());
    }

    private int node(int member) {
        return 1 + (firstNode + member) % world.scenario().nodes();
    }

    void assign(long request, Operation operation) {
        operations.put(request, operation);
    }

    void cancel(Send send) {
        CoreLogin.AuthenticatedCall attempt = attempts.remove(send);
        if (attempt != null) {
            attempt.cancel();
        }
    }

    /** @param cause the operation for a request that the core has begun by itself */
    void send(Send send, Operation cause) {
        Operation operation = operations.computeIfAbsent(send.request(), absent -> cause);
        MemberCall call = send.call();
        switch (call) {
            case StoreCall.Watch watch ->
                new WatchExchange(send, operation).open((Watch) watch.keys(), watch.startRevision());
            case StoreCall.Unary unary ->
                unary(send, (Request<?>) unary.request(), done -> new StoreReply.Response(storeClusterId(), done));
            case StoreCall.Acquire it -> {
                LockRequest.Acquire acquire = new LockRequest.Acquire((byte[]) it.name(), it.leaseId(), new byte[0]);
                unary(send, acquire, done -> new StoreReply.Response(storeClusterId(), done));
            }
            case StoreCall.Grant it -> {
                LeaseRequest.Grant grant = new LeaseRequest.Grant(0, it.ttlSeconds());
                unary(send, grant, done -> lease(done.value().id(), done.value().ttlSeconds()));
            }
            case StoreCall.Renew it -> {
                LeaseRequest.Renew renew = new LeaseRequest.Renew(List.of(it.leaseId()));
                unary(send, renew, done -> lease(it.leaseId(), done.value().get(0)));
            }
            case StoreCall.Revoke it ->
                unary(send, new LeaseRequest.Revoke(it.leaseId()), done -> lease(it.leaseId(), 0));
            case StoreCall.AwaitEvents it ->
                unary(
                        send,
                        new ApplicationRequest.AwaitEvents(it.topic(), it.from(), it.waitNanos()),
                        done -> new StoreReply.EventPage(
                                storeClusterId(), done.value().next(), done.value()));
            case MemberCall.Query it -> {
                long minIndex = it.stale() && operation.number % 2 == 0 ? world.committedIndex() : 0;
                ApplicationRequest.Query query = new ApplicationRequest.Query(it.query(), it.stale(), minIndex);
                unary(send, query, done -> new MemberReply.Answered(done.value()));
            }
            default -> unary(send, SessionWire.request(call), done -> sessionReply(call, done.value()));
        }
    }

    /** A cluster that was restored from a backup of this very moment differs in nothing but its id. */
    private long storeClusterId() {
        return world.spec().hasNewClusterIdAt(world.now()) ? CLUSTER + 1 : CLUSTER;
    }

    private MemberReply lease(long id, long ttlSeconds) {
        return new StoreReply.LeaseState(storeClusterId(), id, ttlSeconds);
    }

    private MemberReply sessionReply(MemberCall call, ApplicationRequest.Submitted response) {
        if (response.leaderId() != 0) {
            client.onLeader(position((int) response.leaderId()));
        }
        MemberReply reply = SessionWire.reply(call, CLUSTER, response);
        if (reply instanceof MemberReply.Opened opened) {
            lastSession = opened.session();
        }
        return reply;
    }

    /** Like {@link #endSession} for the session that was opened last, if there is one. */
    void endLastSession(Operation operation, int member) {
        if (lastSession != null) {
            endSession(operation, member, lastSession);
        }
    }

    /** Asks a member once to end a session. */
    void endSession(Operation operation, int member, SessionId session) {
        ApplicationRequest.Submit close =
                new ApplicationRequest.Submit(new SessionCommand.Close(session.number()), session.clusterId());
        ResponseListener<ApplicationRequest.Submitted> ignored = ResponseListener.ignoring();
        int node = node(member);
        login.send(
                operation,
                node,
                ignored,
                () -> channel.send(operation, node, close, operation.timeoutNanos(), false, ignored));
    }

    private <R> void unary(Send send, Request<R> request, Function<Outcome.Done<R>, MemberReply> answer) {
        Operation operation = operations.get(send.request());
        Exchange<R> exchange = new Exchange<>(send, operation, answer);
        boolean requiresLeader =
                request instanceof LockRequest.Acquire || request instanceof ApplicationRequest.AwaitEvents;
        exchange.start(
                exchange,
                () -> channel.send(operation, exchange.node, request, remainingNanos(send), requiresLeader, exchange));
    }

    /** The wait for a login counts towards the timeout of a call. */
    private long remainingNanos(Send send) {
        return send.timeoutNanos() == Send.NO_TIMEOUT
                ? Call.NO_TIMEOUT
                : Math.max(1, send.timeoutNanos() - (world.now() - send.sentNanos()));
    }

    /** One attempt. */
    private final class Exchange<R> implements ResponseListener<R> {
        private final Send send;
        private final Operation operation;
        private final Function<Outcome.Done<R>, MemberReply> answer;
        private final int node;
        private CoreLogin.AuthenticatedCall call;

        Exchange(Send send, Operation operation, Function<Outcome.Done<R>, MemberReply> answer) {
            this.send = send;
            this.operation = operation;
            this.answer = answer;
            node = node(send.member());
        }

        void start(ResponseListener<?> listener, Supplier<Channel.Attempt> transmit) {
            call = login.send(operation, node, listener, transmit);
            attempts.put(send, call);
        }

        @Override
        public void onOutcome(Outcome<R> outcome) {
            if (outcome instanceof Outcome.Done<R> done) {
                end(answer.apply(done));
            } else if (outcome instanceof Outcome.Rejected) {
                reject(outcome.cause());
            } else {
                fail(outcome, CauseTable.classify(outcome.cause()));
            }
        }

        void reject(Cause cause) {
            FailureKind kind =
                    call.reportIfTokenRejected(cause) ? FailureKind.TOKEN_REJECTED : CauseTable.classify(cause);
            fail(new Outcome.Rejected<>(cause), kind);
        }

        private void fail(Outcome<?> outcome, FailureKind kind) {
            MemberReply reply = kind.replyTo(
                    send.call(),
                    outcome instanceof Outcome.Rejected,
                    outcome.cause().name());
            ClientOracle.checkFailure(outcome, reply, world);
            end(reply);
        }

        @Override
        public void onConnectionLost(boolean sent) {
            end(new MemberReply.Failed(!sent, "connection lost"));
        }

        void end(MemberReply reply) {
            cancel(send);
            if (operation.draws.percent(QUEUED_REPLY_PERCENT)) {
                operation.after(operation.draws.logUniform(1, 1 + operation.units(1) / 8), () -> deliver(reply));
            } else {
                deliver(reply);
            }
        }

        void deliver(MemberReply reply) {
            lastNode = node;
            client.onReply(operation, send, reply);
        }
    }

    /** One attempt at a watch, which has a stream of its own. */
    private final class WatchExchange implements Channel.StreamListener {
        private final Exchange<Void> exchange;

        WatchExchange(Send send, Operation operation) {
            exchange = new Exchange<>(send, operation, done -> new MemberReply.Failed(true, "stream ended"));
        }

        void open(Watch watch, long startRevision) {
            world.emit(() -> new WatchEvent.Asked((int) exchange.operation.number, exchange.node, startRevision));
            WatchCommand.Options options = new WatchCommand.Options(watch.puts(), watch.deletes(), true, true, true);
            WatchCommand create = new WatchCommand.Create(0, watch.keys(), startRevision, options);
            exchange.start(
                    this, () -> channel.watch(exchange.operation, exchange.node, true, this, it -> it.send(create)));
        }

        @Override
        public void onReply(WatchReply reply) {
            if (reply instanceof WatchReply.Events it) {
                List<Long> revisions = it.events().stream().map(Event::revision).toList();
                update(it.fragment() ? WatchUpdate.Kind.FRAGMENT : WatchUpdate.Kind.EVENTS, reply, revisions);
            } else if (reply instanceof WatchReply.Created) {
                lastCreatedRevision = reply.revision();
                update(WatchUpdate.Kind.CREATED, reply, List.of());
            } else if (reply instanceof WatchReply.Progress) {
                update(WatchUpdate.Kind.PROGRESS, reply, List.of());
            } else if (reply instanceof WatchReply.Compacted it) {
                exchange.end(new StoreReply.Compacted(storeClusterId(), it.compactRevision()));
            } else if (reply instanceof WatchReply.Rejected it) {
                exchange.reject(Watcher.causeOf(it.reason()));
            } else if (reply instanceof WatchReply.Denied it) {
                exchange.reject(Watcher.causeOf(it.reason()));
            }
        }

        private void update(WatchUpdate.Kind kind, WatchReply reply, List<Long> revisions) {
            exchange.deliver(new WatchUpdate(storeClusterId(), kind, reply.revision(), revisions, reply));
        }

        @Override
        public void onOutcome(Outcome<Void> outcome) {
            exchange.onOutcome(outcome);
        }

        @Override
        public void onConnectionLost(boolean sent) {
            world.emit(() -> new WatchEvent.Broken((int) exchange.operation.number, exchange.node));
            exchange.onConnectionLost(sent);
        }
    }
}

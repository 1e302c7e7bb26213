package dev.seaworthy.sim.group.served;

import dev.seaworthy.engine.application.EventLog;
import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.session.SessionCommand;
import dev.seaworthy.retry.ClientCore;
import dev.seaworthy.retry.ClientEffect;
import dev.seaworthy.retry.ClientEffect.Send;
import dev.seaworthy.retry.MemberCall;
import dev.seaworthy.retry.MemberReply;
import dev.seaworthy.retry.RequestOutcome;
import dev.seaworthy.retry.StoreCall;
import dev.seaworthy.retry.StoreReply;
import dev.seaworthy.server.api.ApplicationRequest.AwaitEvents;
import dev.seaworthy.server.api.ApplicationRequest.Query;
import dev.seaworthy.server.api.ApplicationRequest.Submit;
import dev.seaworthy.server.api.ApplicationRequest.Submitted;
import dev.seaworthy.server.group.GroupReply;
import dev.seaworthy.sim.client.SessionWire;
import dev.seaworthy.sim.world.World;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.ToLongFunction;

/** Runs the real core that a client has for one group, as {@code ClientLoop} and {@code GroupProtocol} do. */
final class GroupLoop {
    /** In production, 2 s for a group and 5 s for the catalog, with election timeouts of up to 1 s. */
    private static final int ATTEMPT_TIMEOUTS = 2;

    private static final int CATALOG_ATTEMPT_TIMEOUTS = 5;

    /** @param monitors by node; null for a {@link HostCall} */
    record Listener(IntFunction<AttemptMonitor> monitors, Consumer<RequestOutcome> done) {}

    private final ClientNetwork network;
    private final World world;
    private final long groupId;
    private final List<Integer> nodes;
    private final ClientCore core;
    private final long pingNanos;
    private final TreeMap<Long, Listener> listeners = new TreeMap<>();
    private long alarmNanos = Long.MAX_VALUE;

    /** @param nodes the hosts, the nearest one first */
    GroupLoop(ClientNetwork network, long groupId, List<Integer> nodes) {
        this.network = network;
        this.groupId = groupId;
        this.nodes = nodes;
        world = network.world;
        int timeouts = groupId == GroupCatalog.GROUP_ID ? CATALOG_ATTEMPT_TIMEOUTS : ATTEMPT_TIMEOUTS;
        core = new ClientCore(nodes.size(), timeouts * world.timeoutNanos());
        pingNanos = timeouts * world.timeoutNanos();
    }

    /** @param request hands the request to the core, and returns its number */
    void submit(ToLongFunction<ClientCore> request, Listener listener) {
        listeners.put(request.applyAsLong(core), listener);
        carryOut();
    }

    /** Ends the session. */
    void close() {
        if (!listeners.isEmpty()) {
            world.report(
                    ServedHosts.REPLY,
                    "BUSY_GROUP_EVICTED",
                    "a client evicts group ",
                    groupId,
                    ", which has a pending request");
        }
        core.close().ifPresent(session -> {
            Submit close = new Submit(new SessionCommand.Close(session.number()), session.clusterId());
            network.send(
                    nodes.get(core.preferredMember(world.now())),
                    submission("the end of a session", close, this::monitorSession),
                    reply -> {},
                    broken -> {},
                    () -> {});
        });
    }

    private void carryOut() {
        for (ClientEffect effect : core.takeEffects()) {
            if (effect instanceof Send send) {
                send(send);
            } else if (effect instanceof ClientEffect.Complete complete) {
                Listener listener = listeners.remove(complete.request());
                world.after(0, () -> listener.done().accept(complete.outcome()));
            }
        }
        long deadlineNanos = core.nextDeadlineNanos();
        if (deadlineNanos < alarmNanos) {
            alarmNanos = deadlineNanos;
            world.after(Math.max(0, deadlineNanos - world.now()), () -> onAlarm(deadlineNanos));
        }
    }

    private void onAlarm(long setNanos) {
        if (setNanos == alarmNanos) {
            alarmNanos = Long.MAX_VALUE;
            core.onTime(world.now());
            carryOut();
        }
    }

    private void send(Send send) {
        int node = nodes.get(send.member());
        switch (send.call()) {
            case MemberCall.Execute execute -> {
                Submit submit = SessionWire.request(execute);
                String name = "command " + execute.sequence() + " of session "
                        + execute.session().number();
                attempt(
                        send,
                        submission(name, submit, listeners.get(send.request()).monitors()),
                        it -> MemberReply.ofCommand("n" + node, it.status().name(), it.result()));
            }
            case MemberCall.Query query -> {
                IntFunction<AttemptMonitor> monitors =
                        listeners.get(send.request()).monitors();
                Query request = new Query(query.query(), query.stale());
                attempt(
                        send,
                        new HostCall<byte[]>(
                                groupId,
                                false,
                                "a query",
                                (port, done) -> port.query(groupId, request, monitors.apply(node), done)),
                        MemberReply.Answered::new);
            }
            case StoreCall.AwaitEvents events -> {
                AwaitEvents request = new AwaitEvents(events.topic(), events.from(), events.waitNanos());
                attempt(
                        send,
                        new HostCall<EventLog.Page>(
                                groupId, false, "events", (port, done) -> port.awaitEvents(groupId, request, done)),
                        page -> new StoreReply.EventPage(ClientNetwork.CLUSTER_ID, page.next(), page));
            }
            case StoreCall.Unary unary ->
                attempt(send, (HostCall<?>) unary.request(), value -> new StoreReply.Response(0, value));
            default ->
                attempt(
                        send,
                        submission("a session", Submit.open(), this::monitorSession),
                        it -> SessionWire.reply(send.call(), ClientNetwork.CLUSTER_ID, it));
        }
    }

    private AttemptMonitor monitorSession(int node) {
        return network.cluster.monitorSession(node, groupId);
    }

    private HostCall<Submitted> submission(String name, Submit request, IntFunction<AttemptMonitor> monitors) {
        return new HostCall<>(
                groupId, true, name, (port, done) -> port.submit(groupId, request, monitors.apply(port.node()), done));
    }

    private <T> void attempt(Send send, HostCall<T> call, Function<T, MemberReply> decode) {
        int node = nodes.get(send.member());
        network.send(
                node,
                call,
                reply -> {
                    if (reply instanceof GroupReply.Failed<T> failed) {
                        onReply(send, ReplyTable.replyTo(failed), failed.redirectFrom(node));
                    } else {
                        // Only a leader executes the commands of sessions.
                        boolean leads = call.writes() && !(send.call() instanceof StoreCall);
                        onReply(send, decode.apply(((GroupReply.Done<T>) reply).value()), leads ? node : 0);
                    }
                },
                broken -> onReply(send, broken, 0),
                () -> onLost(send));
    }

    /** Only the attempts at a query wait for a ping to fail. The core gives up the others earlier. */
    private void onLost(Send send) {
        if (send.call() instanceof MemberCall.Query) {
            world.after(pingNanos, () -> onReply(send, new MemberReply.Failed(false, "ping timeout"), 0));
        }
    }

    private void onReply(Send send, MemberReply reply, long namedNode) {
        if (namedNode != 0) {
            core.onNamed(nodes.indexOf((int) namedNode), reply);
        }
        core.onReply(world.now(), send, reply);
        carryOut();
    }
}

package dev.seaworthy.sim.group.served;

import dev.seaworthy.engine.application.EventLog;
import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.core.MembershipChange;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.core.RoleName;
import dev.seaworthy.engine.core.Status;
import dev.seaworthy.engine.evaluation.Principal;
import dev.seaworthy.engine.group.GroupHost;
import dev.seaworthy.engine.group.GroupStatus;
import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.engine.host.ReadOutcome;
import dev.seaworthy.server.api.ApplicationRequest;
import dev.seaworthy.server.api.ApplicationRequest.AwaitEvents;
import dev.seaworthy.server.api.ApplicationRequest.Query;
import dev.seaworthy.server.api.ApplicationRequest.Submit;
import dev.seaworthy.server.api.ApplicationRequest.Submitted;
import dev.seaworthy.server.group.GroupReply;
import dev.seaworthy.server.group.GroupResponseBudget;
import dev.seaworthy.server.group.GroupServerCore;
import dev.seaworthy.server.group.RequestObserver;
import dev.seaworthy.server.group.RunningApplications;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.event.Stacks;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.oracle.Oracles;
import dev.seaworthy.sim.oracle.OutcomeOracle;
import dev.seaworthy.sim.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;

/**
 * The client port of one process: the real server core and budget for responses. It checks that every call has one
 * reply, and that a group which is reported as missing was missing at some time during the call.
 */
public final class ClientPort {
    private static final int UNCHARGED_BYTES_MAX = 16;

    /**
     * The process around a port.
     *
     * @param thread runs a task on the host's thread; drops it if the process ends first
     * @param catalog the oracles of the catalog's group
     */
    public record Owner(
            int node,
            GroupHost host,
            RunningApplications running,
            Consumer<Runnable> thread,
            OutcomeOracle outcomes,
            Oracles catalog) {}

    private record Monitored(ApplicationRequest<?> request, AttemptMonitor monitor) {}

    private final World world;
    private final ClientNetwork network;
    private final Owner process;
    private final GroupServerCore core;
    private final GroupResponseBudget responses;
    private final long responseBytesMax;
    private final int unchargedBytesMax;
    private long chargedBytes;
    private long exhaustedNanos = -1;
    private final List<Monitored> monitored = new ArrayList<>();

    /** For each call without a reply, by its number, what breaks its connection. */
    private final TreeMap<Long, Runnable> open = new TreeMap<>();

    private long calls;

    /** Null until the process shuts down. */
    private Runnable onDrained;

    /** Creates the port of a process that starts. */
    public ClientPort(ClientNetwork network, Owner process) {
        this.network = network;
        this.process = process;
        world = network.world;
        core = new GroupServerCore(
                process.host(), ClientNetwork.CLUSTER_ID, process.running(), this::onAddress, new Observer());
        DrawSequence draws = world.draws(RandomStream.SERVER, process.node(), 0);
        responseBytesMax = draws.percent(20) ? draws.logUniform(1, 500) : 1 << 20;
        unchargedBytesMax = draws.below(UNCHARGED_BYTES_MAX);
        responses = new GroupResponseBudget(responseBytesMax, unchargedBytesMax);
    }

    /** The host's node id. */
    public int node() {
        return process.node();
    }

    /** The server core. */
    public GroupServerCore core() {
        return core;
    }

    /** The host, for a service with its own protocol on a {@code RaftHost}. */
    public GroupHost host() {
        return process.host();
    }

    /** The process has ended. Its clients notice that, unless the machine has lost power. */
    public void end(boolean powerFails) {
        if (!powerFails) {
            open.values().forEach(Runnable::run);
        }
        open.clear();
    }

    /** Refuses new calls, and calls back when none is pending. */
    public void drain(Runnable done) {
        onDrained = done;
        if (!open.isEmpty()) {
            execute(core.applications()::beginShutdown);
        }
        notifyIfDrained();
    }

    private void notifyIfDrained() {
        if (onDrained != null && open.isEmpty()) {
            onDrained.run();
        }
    }

    void execute(Runnable task) {
        process.thread().accept(task);
    }

    /** @param broken called instead of {@code client} if the process is killed first */
    <T> void serve(HostCall<T> call, Consumer<GroupReply<T>> client, Runnable broken) {
        if (onDrained != null) {
            client.accept(
                    GroupReply.of(call.groupId(), new ProposalOutcome.Refused(Reason.STOPPED, 0), result -> null));
            return;
        }
        long number = ++calls;
        open.put(number, broken);
        execute(() -> {
            network.cluster.trace(node(), call.groupId(), () -> "is asked for " + call.name());
            OutcomeOracle.Request request =
                    process.outcomes().asked(node(), call.name() + " in g" + call.groupId(), world.now());
            CatalogHistory.Period period = network.catalog().begin();
            network.cluster.onActivity(call.groupId());
            if (host().status(call.groupId()).state() == GroupStatus.State.UNKNOWN) {
                network.cluster.onActivity(GroupCatalog.GROUP_ID);
            }
            call.start().at(this, reply -> {
                request.answered();
                // A group is idle from the end of its last request, which may have waited for a lost message.
                network.cluster.onActivity(call.groupId());
                open.remove(number);
                network.cluster.trace(
                        node(),
                        call.groupId(),
                        () -> "ends " + call.name() + ": " + describe(reply) + Stacks.inProduction(3));
                checkMissing(call, reply, period);
                client.accept(reply);
                notifyIfDrained();
            });
        });
    }

    private static String describe(GroupReply<?> reply) {
        return reply instanceof GroupReply.Failed<?> failed ? failed.failure() + ", " + failed.message() : "done";
    }

    private void checkMissing(HostCall<?> call, GroupReply<?> reply, CatalogHistory.Period period) {
        if (reply instanceof GroupReply.Failed<?> failed
                && failed.failure() == GroupReply.Failure.NO_GROUP
                && !period.hadPlacement(call.groupId(), Optional::isEmpty)) {
            report(
                    "EXISTING_GROUP_MISSING",
                    " answers '",
                    failed.message(),
                    "', but the group has existed throughout the call");
        }
    }

    /** Passes a command of a session to the core. */
    void submit(long groupId, Submit request, AttemptMonitor monitor, Consumer<GroupReply<Submitted>> done) {
        Consumer<GroupReply<Submitted>> end = monitor(request, monitor, done);
        core.applications()
                .submit(
                        groupId,
                        request,
                        Principal.ANONYMOUS,
                        () -> false,
                        reply -> end.accept(charge(groupId, true, reply, it -> it.result().length)));
    }

    /** Passes a query to the core. */
    void query(long groupId, Query request, AttemptMonitor monitor, Consumer<GroupReply<byte[]>> done) {
        Consumer<GroupReply<byte[]>> end = monitor(request, monitor, done);
        core.applications()
                .query(
                        groupId,
                        request,
                        Principal.ANONYMOUS,
                        reply -> end.accept(charge(groupId, false, reply, it -> it.length)));
    }

    /** Passes the request for a page of events to the core. Its barrier wakes the group. */
    void awaitEvents(long groupId, AwaitEvents request, Consumer<GroupReply<EventLog.Page>> done) {
        core.applications().awaitEvents(groupId, request, reply -> {
            network.cluster.onActivity(groupId);
            done.accept(reply);
        });
    }

    private <T> Consumer<GroupReply<T>> monitor(
            ApplicationRequest<T> request, AttemptMonitor monitor, Consumer<GroupReply<T>> done) {
        monitored.add(new Monitored(request, monitor));
        return reply -> {
            monitored.remove(indexOf(request));
            monitor.onReply(reply);
            done.accept(reply);
        };
    }

    @SuppressWarnings("ReferenceEquality") // different attempts are equal requests
    private int indexOf(ApplicationRequest<?> request) {
        int index = monitored.size() - 1;
        while (monitored.get(index).request() != request) {
            index--;
        }
        return index;
    }

    private <T> GroupReply<T> charge(long groupId, boolean writes, GroupReply<T> reply, ToIntFunction<T> size) {
        if (!(reply instanceof GroupReply.Done<T> done)) {
            return reply;
        }
        int bytes = size.applyAsInt(done.value());
        GroupReply<T> charged = responses.charge(groupId, writes, done.value(), bytes);
        if (charged instanceof GroupReply.Done) {
            int counted = bytes > unchargedBytesMax ? bytes : 0;
            if (counted > 0 && chargedBytes >= responseBytesMax) {
                world.report(
                        "Memory",
                        "RESPONSES_OVER_BUDGET",
                        Sentence.node(node()),
                        " holds more responses than its budget allows");
            }
            chargedBytes += counted;
            world.after(world.scenario().network().delayMaxNanos(), () -> {
                chargedBytes -= counted;
                responses.release(groupId, bytes);
            });
        } else if (2 * chargedBytes >= responseBytesMax) {
            exhaustedNanos = world.now();
        }
        return charged;
    }

    /** Whether the budget has just refused a response, while others were on their way. */
    public boolean isOutOfBudget() {
        return exhaustedNanos == world.now();
    }

    /** The core decides on a change of the hosts. */
    void requireCurrentHosts() {
        Status catalog = host().status(GroupCatalog.GROUP_ID).replica();
        if (catalog.role() != RoleName.LEADER || !catalog.configurationCommitted()) {
            report("HOSTS_NOT_CURRENT", " decides by hosts that may not be the current ones");
        }
    }

    private void onAddress(long nodeId, String address) {
        if (!address.equals(JoinRequests.addressOf(nodeId))) {
            report("WRONG_ADDRESS", " expects node ", nodeId, " at ", address);
        }
    }

    /** Reports a wrong reply. The story continues after the name of this host. */
    void report(String code, Object... story) {
        world.report(ServedHosts.REPLY, code, Sentence.node(node()), Sentence.of(story));
    }

    private final class Observer implements RequestObserver {
        @Override
        public void onProposed(Submit request, byte[] command) {
            monitored.get(indexOf(request)).monitor().onProposed(command);
        }

        @Override
        public void onProposalEnded(Submit request, ProposalOutcome outcome) {
            monitored.get(indexOf(request)).monitor().onProposalEnded(outcome);
        }

        @Override
        public void onReadEnded(Query request, ReadOutcome outcome) {
            monitored.get(indexOf(request)).monitor().onReadEnded(outcome);
        }

        @Override
        public void onHostChangeProposed(MembershipChange change) {
            requireCurrentHosts();
            process.catalog().membershipAsked(node(), change);
        }

        @Override
        public void onHostChangeEnded(MembershipChange change, ProposalOutcome outcome) {
            process.catalog().membershipAnswered(node(), change, outcome);
        }
    }
}

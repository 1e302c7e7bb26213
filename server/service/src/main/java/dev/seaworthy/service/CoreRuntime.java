package dev.seaworthy.service;

import dev.seaworthy.engine.digest.DigestChecker;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.kv.members.MemberDirectory;
import dev.seaworthy.kv.mvcc.StoreView;
import dev.seaworthy.node.RaftNodeBuilder;
import dev.seaworthy.node.ServiceChannel;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.server.ServerCore;
import dev.seaworthy.server.port.ServerLimits;
import dev.seaworthy.server.port.ServerOptions;
import dev.seaworthy.server.port.ServerPorts;
import dev.seaworthy.server.port.Workers;
import dev.seaworthy.server.watch.WatchLimits;
import dev.seaworthy.service.application.EvaluationRuntime;
import dev.seaworthy.service.call.CoreCalls;
import dev.seaworthy.service.net.ClientTls;
import dev.seaworthy.service.ops.Meters;
import dev.seaworthy.service.protocol.Passwords;
import dev.seaworthy.service.watch.WatchBufferMeters;
import dev.seaworthy.service.watch.WatchDispatcher;
import dev.seaworthy.storage.StoreIdentity;
import java.security.SecureRandom;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** A {@link ServerCore} with the ports of production, and the hand-offs to it and to the watch core. */
final class CoreRuntime implements AutoCloseable {
    private final ServerCore core;
    private final ServiceChannel channel;
    private final CoreCalls calls;
    private final CompositeStateMachine machine;
    private final CoreEvents events;
    private final WatchDispatcher watches;
    final EvaluationRuntime evaluation;
    private final boolean isTyped;

    /** What the runtime shares with the rest of its member. */
    record Environment(
            ServerSettings settings,
            StoreIdentity identity,
            MemberAddresses addresses,
            Optional<ClientTls> tls,
            ServerThreads threads,
            Meters meters) {}

    /** @param application null if there is none */
    CoreRuntime(StateMachine application, Environment member) {
        ServerSettings settings = member.settings();
        ServerThreads threads = member.threads();
        MemberAddresses addresses = member.addresses();
        long clusterId = member.identity().clusterId();
        machine = new CompositeStateMachine(addresses::onConfiguration, application);
        isTyped = machine.hasApplication() && machine.application().evaluator() != null;
        StoreView empty = machine.store().view();
        WatchLimits watchLimits = WatchLimits.of(
                settings.api.maxRequestBytes(),
                settings.api.watchProgressNotifyInterval().toNanos());
        WatchBufferMeters buffers = new WatchBufferMeters(settings.clientLimits.maxWatchBufferBytes(), member.meters());
        watches = new WatchDispatcher(empty, threads.watchers(), watchLimits, buffers, member.meters());
        events = new CoreEvents(member, machine, watches);
        Workers workers = (kind, work, done) -> threads.workers(kind).execute(() -> {
            work.run();
            execute(done);
        });
        evaluation = new EvaluationRuntime(member.identity().member().nodeId(), member.meters());
        ServerLimits limits = CoreLimits.of(settings);
        ClientEndpoints endpoints = settings.clientEndpoints;
        core = new ServerCore(
                new ServerOptions(
                        clusterId,
                        new SecureRandom().nextLong(),
                        limits,
                        urls(settings.peers, settings.tls.isPresent()),
                        urls(settings.clients, endpoints.listeners().get(0).encrypted()),
                        new ServerOptions.Advertised(settings.name, endpoints.advertisedUrls()),
                        addresses.hasMoved(),
                        settings.api.autoCompaction().policy()),
                machine,
                new ServerPorts(
                        workers,
                        new Passwords(settings.api.bcryptCost()),
                        MemberUrls::canonical,
                        events,
                        System::currentTimeMillis,
                        evaluation.ofMember(this::execute)),
                DigestChecker.of(machine.digestSource(), settings.digests()));
        channel = new ServiceChannel(core);
        // What the core itself admits of reads and of writes.
        calls = new CoreCalls(core, channel, 2 * limits.calls().waitingBytesMax(), threads::returnToCaller);
        channel.serveJoins(new PeerJoins(calls, clusterId, settings.tls.isPresent()));
    }

    private static SortedMap<Long, String> urls(Map<Long, HostPort> addresses, boolean encrypted) {
        SortedMap<Long, String> urls = new TreeMap<>();
        addresses.forEach((node, address) -> urls.put(node, MemberUrls.of(address, encrypted)));
        return urls;
    }

    private void execute(Runnable completion) {
        calls.execute(completion);
    }

    /** Lets a node run the core. */
    RaftNodeBuilder runOn(RaftNodeBuilder node) {
        return node.stateMachine(core.stateMachine())
                .service(channel)
                .announcing(core.capabilities())
                .requiring(core::requiredCapabilities);
    }

    /** Whether the user's state machine is a typed service. */
    boolean isTyped() {
        return isTyped;
    }

    CoreCalls calls() {
        return calls;
    }

    WatchDispatcher watches() {
        return watches;
    }

    /** The state that the core publishes for other threads. */
    CoreEvents events() {
        return events;
    }

    /** The records of the members. May be called by any thread. */
    MemberDirectory records() {
        return machine.directory();
    }

    @Override
    public void close() {
        evaluation.close();
    }
}

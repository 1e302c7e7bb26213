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
import dev.seaworthy.service.call.CoreCalls;
import dev.seaworthy.service.protocol.Passwords;
import dev.seaworthy.service.watch.WatchBufferMeters;
import dev.seaworthy.service.watch.WatchDispatcher;
import java.security.SecureRandom;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** A {@link ServerCore} with the ports of production, and the hand-offs to it and to the watch core. */
final class CoreRuntime {
    private final ServerCore core;
    private final ServiceChannel channel;
    private final CoreCalls calls;
    private final CompositeStateMachine machine;
    private final CoreEvents events;
    private final WatchDispatcher watches;
    private final boolean isTyped;

    /** @param application null if there is none */
    CoreRuntime(StateMachine application, ServerShell shell, MemberAddresses addresses) {
        ServerSettings settings = shell.settings;
        ServerThreads threads = shell.threads;
        long clusterId = shell.identity.clusterId();
        machine = new CompositeStateMachine(addresses::onConfiguration, application);
        isTyped = machine.hasApplication() && machine.application().evaluator() != null;
        StoreView empty = machine.store().view();
        WatchLimits watchLimits = WatchLimits.of(
                settings.api.maxRequestBytes(),
                settings.api.watchProgressNotifyInterval().toNanos());
        WatchBufferMeters buffers = new WatchBufferMeters(settings.clientLimits.maxWatchBufferBytes(), shell.meters);
        watches = new WatchDispatcher(empty, threads.watchers(), watchLimits, buffers, shell.meters);
        events = new CoreEvents(shell, addresses, machine, watches);
        Workers workers = (kind, work, done) -> threads.workers(kind).execute(() -> {
            work.run();
            execute(done);
        });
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
                        shell.evaluation.ofMember(this::execute)),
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
}

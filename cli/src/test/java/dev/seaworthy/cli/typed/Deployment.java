package dev.seaworthy.cli.typed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.cli.Shell;
import dev.seaworthy.client.ConnectOptions;
import dev.seaworthy.client.GroupClient;
import dev.seaworthy.client.StateMachineClient;
import dev.seaworthy.client.StateMachineException;
import dev.seaworthy.client.StateMachineHandle;
import dev.seaworthy.engine.group.HostOptions;
import dev.seaworthy.engine.machine.LeadershipListener;
import dev.seaworthy.etcd.AuthGrpc;
import dev.seaworthy.etcd.AuthUserAddRequest;
import dev.seaworthy.node.HostListener;
import dev.seaworthy.node.NodeHalt;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.service.EmbeddedCluster;
import dev.seaworthy.service.EmbeddedGroupCluster;
import dev.seaworthy.service.GroupServer;
import dev.seaworthy.service.GroupServerBuilder;
import dev.seaworthy.service.RaftServer;
import dev.seaworthy.service.RaftServerBuilder;
import dev.seaworthy.service.remote.KvClient;
import dev.seaworthy.typed.CallFailedException;
import dev.seaworthy.typed.Relay;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.ServiceClient;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.Executable;

/** A service on members, or in group 1 of some hosts, with a remote client. */
final class Deployment implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    enum Kind {
        MEMBERS_IN_MEMORY,
        MEMBERS_ON_DISK,
        HOSTS_IN_MEMORY,
        HOSTS_ON_DISK;

        boolean isOnDisk() {
            return this == MEMBERS_ON_DISK || this == HOSTS_ON_DISK;
        }

        boolean hasHosts() {
            return this == HOSTS_IN_MEMORY || this == HOSTS_ON_DISK;
        }
    }

    final List<NodeHalt> halts = new CopyOnWriteArrayList<>();
    final AtomicInteger elections = new AtomicInteger();

    /** What the nodes run from their next start on. */
    volatile Service<?> service;

    // Either the first two are null, or the other two.
    final EmbeddedCluster members;
    private final StateMachineClient ofMembers;
    private final EmbeddedGroupCluster hosts;
    private final GroupClient ofHosts;

    private final Kind kind;
    private final int size;

    private final class Events implements LeadershipListener, HostListener {
        @Override
        public void onLeadershipGained(long term) {
            elections.incrementAndGet();
        }

        @Override
        public void onLeadershipLost(long term) {}

        @Override
        public void onGroupHalted(long groupId, NodeHalt halt) {
            halts.add(halt);
        }

        @Override
        public void onHalt(NodeHalt halt) {
            halts.add(halt);
        }
    }

    Deployment(Kind kind, Path home, int size, Service<?> service) throws IOException {
        this.kind = kind;
        this.size = size;
        this.service = service;
        members = kind.hasHosts() ? null : EmbeddedCluster.start(home, size, (id, it) -> configure(it));
        ofMembers = members == null
                ? null
                : new StateMachineClient(members.connectOptions().withTimeout(PATIENCE));
        hosts = kind.hasHosts() ? EmbeddedGroupCluster.start(home, size, (id, it) -> configure(it)) : null;
        ofHosts = hosts == null ? null : new GroupClient(hosts.connectOptions().withTimeout(PATIENCE));
        if (hosts != null) {
            createGroup(1).join();
        }
    }

    private void configure(RaftServerBuilder member) {
        member.requestTimeout(PATIENCE).haltListener(halts::add).leadershipListener(new Events());
        if (kind.isOnDisk()) {
            member.durableStateMachine(service.onDisk());
        } else {
            member.stateMachine(service.inMemory());
        }
    }

    private void configure(GroupServerBuilder host) {
        Service<?> current = service;
        host.requestTimeout(PATIENCE)
                .options(HostOptions.DEFAULT.withBalancesLeaders(false))
                .listener(new Events())
                .leadershipListeners(group -> new Events());
        if (kind.isOnDisk()) {
            host.durableStateMachines(group -> current.onDisk());
        } else {
            host.stateMachines(group -> current.inMemory());
        }
    }

    CompletableFuture<StateMachineHandle> createGroup(long id) {
        return createGroup(id, nodes());
    }

    CompletableFuture<StateMachineHandle> createGroup(long id, List<Long> nodes) {
        return ofHosts.createGroup(id, nodes).thenApply(created -> ofHosts.group(id));
    }

    <S> ServiceClient<S> client(Class<S> type) {
        return ServiceClient.of(type, hosts == null ? ofMembers : ofHosts.group(1));
    }

    /** Makes a call through another client, which only knows one node, and gives up after a time. */
    <S> void callBriefly(long node, Duration timeout, Class<S> type, Consumer<ServiceClient<S>> calls) {
        ConnectOptions options =
                ConnectOptions.of(clientAddress(node).toString()).withTimeout(timeout);
        if (hosts == null) {
            try (StateMachineClient client = new StateMachineClient(options)) {
                calls.accept(ServiceClient.of(type, client));
            }
        } else {
            try (GroupClient client = new GroupClient(options)) {
                calls.accept(ServiceClient.of(type, client.group(1)));
            }
        }
    }

    List<Long> nodes() {
        return LongStream.rangeClosed(1, size).boxed().toList();
    }

    /** The value for the option {@code --endpoints}. */
    String endpoints() {
        Stream<HostPort> addresses = hosts == null
                ? members.servers().stream().map(it -> it.clientAddress().orElseThrow())
                : hosts.servers().stream().map(GroupServer::clientAddress);
        return addresses.map(HostPort::toString).collect(Collectors.joining(","));
    }

    Path directory(long node) {
        return hosts == null ? members.directory(node) : hosts.directory(node);
    }

    /** Waits until a running node regards itself as the leader. */
    long leader() throws InterruptedException {
        while (true) {
            List<Long> leaders = hosts == null
                    ? members.servers().stream()
                            .filter(it -> it.leaderId() == it.nodeId())
                            .map(RaftServer::nodeId)
                            .toList()
                    : hosts.servers().stream()
                            .filter(it -> it.leaderId(1) == it.nodeId())
                            .map(GroupServer::nodeId)
                            .toList();
            if (leaders.size() == 1) {
                return leaders.get(0);
            }
            Thread.sleep(10);
        }
    }

    /** Returns when another node leads. A transfer can fail while its target catches up. */
    void transferLeadership() throws InterruptedException {
        long leader = leader();
        long target = leader % size + 1;
        while (leader() == leader) {
            (hosts == null
                            ? members.server(leader).transferLeadership(target)
                            : ofHosts.group(1).transferLeadership(target))
                    .exceptionally(failed -> null)
                    .join();
        }
    }

    /** The term of group 1 on the first host. */
    long lastTerm() {
        return hosts.server(1).status(1).join().replica().term();
    }

    /** 0 while a member is too busy to report it. */
    long commitIndex(long node) {
        return hosts != null
                ? hosts.server(node).status(1).join().replica().commitIndex()
                : members.server(node).metrics().collect().stream()
                        .filter(it -> it.getMetadata().getPrometheusName().equals("seaworthy_raft_commit_index"))
                        .mapToLong(it -> (long)
                                ((GaugeSnapshot) it).getDataPoints().get(0).getValue())
                        .sum();
    }

    void stop(long node) {
        if (hosts == null) {
            members.stop(node);
        } else {
            hosts.stop(node);
        }
    }

    void restart(long node) throws IOException {
        if (hosts == null) {
            members.restart(node);
        } else {
            hosts.restart(node);
        }
    }

    /** Stops all nodes before it starts any. */
    void restartAll() throws IOException {
        nodes().forEach(this::stop);
        for (long node : nodes()) {
            restart(node);
        }
    }

    /** The failures that the running nodes have counted. */
    long failures(String method, String caller, String cause) {
        Stream<MultiCollector> metrics = hosts == null
                ? members.servers().stream().map(RaftServer::metrics)
                : hosts.servers().stream().map(GroupServer::metrics);
        return metrics.flatMap(it -> it.collect().stream())
                .filter(it -> it.getMetadata().getPrometheusName().equals("seaworthy_service_call_failures"))
                .flatMap(it -> ((CounterSnapshot) it).getDataPoints().stream())
                .filter(it -> it.getLabels().equals(Labels.of("method", method, "caller", caller, "cause", cause)))
                .mapToLong(it -> (long) it.getValue())
                .sum();
    }

    /** The test's timeout ends the wait. */
    static void await(BooleanSupplier condition) throws InterruptedException {
        while (!condition.getAsBoolean()) {
            Thread.sleep(10);
        }
    }

    static void assertRefused(String method, String reason, Executable call) {
        CallFailedException failure = assertThrows(CallFailedException.class, call);
        String message = failure.getMessage();
        assertEquals(StateMachineException.Kind.REFUSED, failure.kind(), message);
        assertTrue(message.startsWith(method + " was refused: ") && message.contains(reason), message);
    }

    static void assertRefused(String method, String reason, CompletableFuture<?> call) {
        assertRefused(method, reason, () -> {
            Throwable failure = call.handle((result, thrown) -> thrown).get();
            if (failure != null) {
                throw failure;
            }
        });
    }

    @Override
    public void close() {
        if (hosts == null) {
            ofMembers.close();
            members.close();
        } else {
            ofHosts.close();
            hosts.close();
        }
    }

    /** Runs {@code seaworthy service} on this cluster. */
    Shell.Outcome operate(Object... arguments) {
        return Shell.run(Stream.of(Stream.of("service"), Stream.of(arguments), selection().stream())
                .flatMap(it -> it)
                .map(Object::toString)
                .toArray(String[]::new));
    }

    /** The options that select the service. */
    List<String> selection() {
        return hosts == null
                ? List.of("--timeout=2m", "--endpoints=" + endpoints())
                : List.of("--timeout=2m", "--endpoints=" + endpoints(), "--group=1");
    }

    HostPort clientAddress(long node) {
        return hosts == null
                ? members.server(node).clientAddress().orElseThrow()
                : hosts.server(node).clientAddress();
    }

    /** Adds a relay to the nodes that run now. */
    void addRelay(Relay relay) {
        if (hosts == null) {
            members.servers().forEach(it -> it.addLeadershipListener(relay.on(it)));
        } else {
            hosts.servers().forEach(it -> it.addLeadershipListeners(relay.on(it.client())));
        }
    }

    /**
     * Lets members require the users root and ann, who may call methods, or bob, who may not. All have the password
     * secret.
     */
    void enableUsers() throws IOException {
        try (KvClient client = new KvClient(List.of(clientAddress(1)), Optional.empty(), PATIENCE, Optional.empty())) {
            for (String name : List.of("root", "ann", "bob")) {
                client.callMutating(
                        AuthGrpc.getUserAddMethod(),
                        AuthUserAddRequest.newBuilder()
                                .setName(name)
                                .setPassword("secret")
                                .build());
            }
        }
        Stream.of(
                        "user grant-role root root",
                        "role add state-machine",
                        "user grant-role ann state-machine",
                        "auth enable")
                .forEach(it -> Shell.run((it + " --timeout=2m --endpoints=" + endpoints()).split(" "))
                        .expect(0));
    }
}

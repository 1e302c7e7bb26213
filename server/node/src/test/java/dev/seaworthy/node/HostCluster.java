package dev.seaworthy.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.seaworthy.engine.catalog.GroupOutcome;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.group.HostOptions;
import dev.seaworthy.engine.group.HostStatus;
import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.engine.host.ReadOutcome;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.storage.thread.StorageLimits;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import java.util.function.ToIntFunction;
import java.util.stream.LongStream;

/** Hosts in this process, on real disks and sockets, whose groups are counters. */
final class HostCluster implements AutoCloseable {
    static final long CLUSTER_ID = 42;

    private final Path home;
    private StorageLimits storage = StorageLimits.DEFAULT;
    private final HostOptions options;
    private final LongFunction<StateMachine> machines;
    private final Map<Long, RaftHost> running = new TreeMap<>();
    private final Map<Long, HostPort> addresses = new TreeMap<>();

    HostCluster(Path home, int hosts, HostOptions options) throws IOException {
        this(home, hosts, options, groupId -> new CounterMachine());
    }

    HostCluster(Path home, int hosts, HostOptions options, LongFunction<StateMachine> machines) throws IOException {
        this.machines = machines;
        this.home = home;
        this.options = options;
        Configuration initial = Configuration.ofVoters(
                LongStream.rangeClosed(1, hosts).mapToObj(HostCluster::member).toList());
        for (long id = 1; id <= hosts; id++) {
            RaftHost.format(
                    directory(id),
                    CLUSTER_ID,
                    member(id),
                    initial,
                    id % 2 == 0 ? LogStoreKind.SEGMENTS : LogStoreKind.LEVELDB);
            start(id);
        }
    }

    /** For the hosts that start from now on. */
    void useStorage(StorageLimits limits) {
        storage = limits;
    }

    static Member member(long nodeId) {
        return new Member(nodeId, 100 + nodeId);
    }

    Path directory(long nodeId) {
        return home.resolve("host-" + nodeId);
    }

    void start(long nodeId) throws IOException {
        addresses.put(nodeId, startUnannounced(nodeId).listening());
        running.values().forEach(it -> it.addresses(Map.copyOf(addresses)));
    }

    /** Starts a host on a new port, of which the others are not told. */
    RaftHost startUnannounced(long nodeId) throws IOException {
        RaftHost host = RaftHost.builder()
                .storage(storage)
                .directory(directory(nodeId))
                .identity(CLUSTER_ID, member(nodeId))
                .options(options)
                .addresses(addresses)
                .stateMachines(machines)
                .start();
        running.put(nodeId, host);
        return host;
    }

    RaftHost host(long nodeId) {
        return running.get(nodeId);
    }

    Collection<RaftHost> hosts() {
        return running.values();
    }

    /** Takes a host out of the cluster's bookkeeping, for the caller to stop. */
    RaftHost detach(long nodeId) {
        return running.remove(nodeId);
    }

    /** Creates the groups 1 to {@code count}, and waits until each has a leader. */
    void createGroups(int count, List<Long> hosts) throws Exception {
        RaftHost any = hosts().iterator().next();
        List<CompletableFuture<GroupOutcome>> outcomes = new ArrayList<>();
        for (long id = 1; id <= count; id++) {
            outcomes.add(any.createGroup(id, hosts));
        }
        for (CompletableFuture<GroupOutcome> outcome : outcomes) {
            assertEquals(new GroupOutcome.Done(), outcome.get());
        }
        Await.until(() -> sum(HostStatus::leaders) == count);
    }

    int sum(ToIntFunction<HostStatus> field) {
        return hosts().stream()
                .mapToInt(host -> field.applyAsInt(host.status().join()))
                .sum();
    }

    /** Proposes at whichever host accepts. */
    ProposalOutcome propose(long groupId, byte[] command) throws Exception {
        while (true) {
            for (RaftHost host : hosts()) {
                ProposalOutcome outcome = host.group(groupId).propose(command).get();
                if (!(outcome instanceof ProposalOutcome.Refused)) {
                    return outcome;
                }
            }
            Await.pause();
        }
    }

    /** Raises a counter to a value, however often leaders change meanwhile. */
    void countTo(long groupId, long value) throws Exception {
        for (long count = read(groupId); count < value; ) {
            count = propose(groupId, CounterMachine.bytes(1)) instanceof ProposalOutcome.Committed done
                    ? CounterMachine.number(done.result())
                    : settledCount(groupId);
        }
    }

    /** A proposal with an unknown outcome is decided once a later one is committed. */
    private long settledCount(long groupId) throws Exception {
        while (true) {
            if (propose(groupId, CounterMachine.bytes(0)) instanceof ProposalOutcome.Committed done) {
                return CounterMachine.number(done.result());
            }
        }
    }

    long read(long groupId) throws Exception {
        while (true) {
            for (RaftHost host : hosts()) {
                if (host.group(groupId).read(new byte[0]).get() instanceof ReadOutcome.Answered answer) {
                    return CounterMachine.number(answer.result());
                }
            }
            Await.pause();
        }
    }

    static GroupOutcome.Cause refusal(CompletableFuture<GroupOutcome> outcome) {
        return assertInstanceOf(GroupOutcome.Refused.class, outcome.join()).cause();
    }

    @Override
    public void close() {
        running.values().forEach(RaftHost::stopNow);
    }
}

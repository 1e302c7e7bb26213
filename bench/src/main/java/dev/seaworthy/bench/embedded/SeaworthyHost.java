package dev.seaworthy.bench.embedded;

import static dev.seaworthy.bench.embedded.SeaworthyNode.CLUSTER_ID;
import static dev.seaworthy.bench.embedded.SeaworthyNode.MEMBERS;

import dev.seaworthy.engine.catalog.GroupOutcome;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.group.HostOptions;
import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.node.RaftGroup;
import dev.seaworthy.node.RaftHost;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.storage.LogStoreKind;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** A {@link RaftHost} with its default options, except for the election timeouts if the run sets them. */
public final class SeaworthyHost implements GroupEngine {
    private static final int CATALOG = 0;

    private final RaftHost host;
    private final List<RaftGroup> groups;

    private SeaworthyHost(Place place, GroupSettings settings) throws IOException, InterruptedException {
        Member self = MEMBERS.get(place.index());
        Map<Long, HostPort> addresses = SeaworthyNode.addressesOf(place);
        RaftHost.format(
                place.directory(),
                CLUSTER_ID,
                self,
                Configuration.ofVoters(MEMBERS),
                LogStoreKind.of(System.getProperty(SeaworthyNode.LOG_STORE)));
        host = RaftHost.builder()
                .directory(place.directory())
                .identity(CLUSTER_ID, self)
                .listen(addresses.get(self.nodeId()))
                .addresses(addresses)
                .options(optionsOf(settings))
                .stateMachines(group -> new SeaworthyNode.Machine(new PutState()))
                .start();
        groups = IntStream.rangeClosed(1, settings.groups())
                .mapToObj(host::group)
                .toList();
        if (place.index() == 0) {
            createGroups();
        }
    }

    /** Runs a host; see {@link Place#of}. */
    public static void main(String[] arguments) throws Exception {
        HostAgent.serve(() -> new SeaworthyHost(Place.of(arguments), GroupSettings.ofThisProcess()));
    }

    /** The heartbeat keeps its default, which is shorter than those of the other systems. */
    private static HostOptions optionsOf(GroupSettings settings) {
        HostOptions defaults = HostOptions.DEFAULT;
        long timeout = TimeUnit.MILLISECONDS.toNanos(settings.electionTimeoutMillis());
        return timeout == 0
                ? defaults
                : defaults.withLimits(
                        defaults.limits().withTimeoutsNanos(defaults.limits().heartbeatNanos(), timeout, 2 * timeout));
    }

    private void createGroups() throws InterruptedException {
        while (host.group(CATALOG).leaderId() == 0) {
            TimeUnit.MILLISECONDS.sleep(20);
        }
        List<Long> nodeIds = MEMBERS.stream().map(Member::nodeId).toList();
        List<CompletableFuture<GroupOutcome>> outcomes = IntStream.rangeClosed(1, groups.size())
                .mapToObj(group -> host.createGroup(group, nodeIds))
                .toList();
        for (CompletableFuture<GroupOutcome> outcome : outcomes) {
            if (!(outcome.join() instanceof GroupOutcome.Done)) {
                throw new IllegalStateException("a group was not created: " + outcome.join());
            }
        }
    }

    @Override
    public boolean leads(int group) {
        return groups.get(group - 1).leaderId() == host.self().nodeId();
    }

    @Override
    public void put(int group, byte[] command, Consumer<Boolean> done) {
        CompletableFuture<Void> _ = groups.get(group - 1)
                .propose(command)
                .thenAccept(outcome -> done.accept(outcome instanceof ProposalOutcome.Committed));
    }
}

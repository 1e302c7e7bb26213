package dev.seaworthy.sim.group.driver;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.group.HostRegistry;
import dev.seaworthy.retry.HostAddressBook;
import dev.seaworthy.server.group.GroupReply;
import dev.seaworthy.server.group.PlanCalls;
import dev.seaworthy.sim.group.HostCluster;
import dev.seaworthy.sim.group.SimHost;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.world.World;
import java.util.ArrayList;
import java.util.List;

/**
 * A client that has a tunnel to one host and the first address of another, while hosts come, go and change their
 * addresses. At rest, it must know where each of them is. Its calls are answered at once, or fail.
 */
final class DiscoveryOracle {
    private static final String TUNNEL = "tunnel";

    /** The first refresh can learn of a host through which the second one learns the rest. */
    private static final int REFRESHES_AT_REST = 2;

    private final World world;
    private final HostCluster cluster;
    private final DrawSequence draws;
    private final SimHost behindTunnel;
    private final HostAddressBook book;

    DiscoveryOracle(HostCluster cluster) {
        this.cluster = cluster;
        world = cluster.world;
        draws = world.draws(RandomStream.OPERATOR, 4, 0);
        behindTunnel = cluster.host(1 + draws.below(cluster.hosts.size()));
        book = new HostAddressBook(List.of(TUNNEL, "n" + (1 + draws.below(cluster.hosts.size())) + ":0"));
    }

    /** Refreshes whenever that is due, until the heal. */
    void run() {
        if (!book.hasRefreshed() && book.positionOf(behindTunnel.id) >= 0) {
            report("a client claims to know n" + behindTunnel.id + " before it has asked");
        }
        if (world.now() >= book.nextDeadlineNanos()) {
            refresh();
        }
        if (draws.percent(50)) {
            book.onDoubt();
        }
        if (world.now() + world.timeoutNanos() < world.scenario().healNanos()) {
            world.after(world.timeoutNanos(), this::run);
        }
    }

    private void refresh() {
        List<String> addresses = book.addresses();
        for (int position : book.beginRefresh()) {
            SimHost host = hostAt(addresses.get(position));
            List<HostAddressBook.Host> listed = new ArrayList<>();
            if (host != null) {
                host.process
                        .port
                        .core()
                        .plans()
                        .layout(
                                /* allowsStale= */ true, reply -> {
                                    if (reply instanceof GroupReply.Done<PlanCalls.Layout> done) {
                                        done.value().hosts().forEach(it -> listed.add(entryOf(it)));
                                    }
                                });
            }
            book.onAnswer(world.now(), position, listed.isEmpty() ? 0 : host.id, listed);
        }
    }

    private static HostAddressBook.Host entryOf(HostRegistry.Host host) {
        return new HostAddressBook.Host(
                host.member().nodeId(),
                host.isRegistered() ? host.record().clientAddress() : "",
                host.isVoter(),
                host.isReachable());
    }

    /** Null if no process listens there. */
    private SimHost hostAt(String address) {
        return cluster.hosts.stream()
                .filter(it -> it.process != null
                        && (address.equals(TUNNEL) ? it == behindTunnel : address.equals(it.process.clientAddress())))
                .findFirst()
                .orElse(null);
    }

    void checkAtRest() {
        Configuration hosts = cluster.catalogGroup.oracles.committedConfiguration();
        for (int i = 0; i < REFRESHES_AT_REST; i++) {
            refresh();
        }
        for (Member member : hosts.contains(behindTunnel.member()) ? hosts.members() : List.<Member>of()) {
            int position = book.positionOf(member.nodeId());
            if (position < 0
                    || book.unused().get(position)
                    || hostAt(book.addresses().get(position)) != cluster.host(member.nodeId())) {
                report("a client cannot reach n" + member.nodeId() + " at any of " + book.addresses());
            }
        }
    }

    private void report(String story) {
        cluster.catalogGroup.report("Placement", "HOST_NOT_FOUND", story);
    }
}

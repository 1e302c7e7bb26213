package dev.seaworthy.node;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Effect;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.RoleName;
import dev.seaworthy.node.transport.CustomNetwork;
import dev.seaworthy.node.transport.FrameSink;
import dev.seaworthy.node.transport.Identity;
import dev.seaworthy.node.transport.NettyTransport;
import dev.seaworthy.node.transport.PeerNetwork;
import dev.seaworthy.node.transport.TransportSecurity;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the transport in line with the replica: whom it stays connected to, and what it says of the cluster. */
final class NodeLinks implements NodeObserver.Links {
    private static final Logger LOG = LoggerFactory.getLogger(NodeLinks.class);

    private final Member self;
    private final boolean isServer;
    private final Set<Long> addressed;
    private final PeerNetwork transport;
    private final InitialMembership founding;
    private Configuration members = Configuration.NONE;
    private boolean compared;

    NodeLinks(RaftNodeBuilder wanted, PeerNetwork transport, InitialMembership founding) {
        self = wanted.member;
        isServer = wanted.service != null;
        addressed = new TreeSet<>(wanted.addresses.keySet());
        this.transport = transport;
        this.founding = founding;
    }

    /** Opens the network that the builder asks for. */
    static PeerNetwork openNetwork(RaftNodeBuilder wanted, FrameSink sink, InitialMembership founding)
            throws IOException {
        Identity identity = new Identity(wanted.clusterId, wanted.member, wanted.capabilities());
        if (wanted.customTransport == null) {
            return listen(wanted, identity, sink, founding);
        }
        // Servers form and join clusters over TCP, before they have the ids by which a transport finds them.
        Optional<PeerNetwork> bootstrap = wanted.service == null
                ? Optional.empty()
                : Optional.of(listen(wanted, identity, discardingSink(wanted.member), founding));
        CustomNetwork network =
                new CustomNetwork(wanted.customTransport, identity, founding, wanted.required, bootstrap);
        network.start(sink);
        return network;
    }

    /** Members with different transports form a cluster without an error, but then never hear from each other. */
    private static FrameSink discardingSink(Member self) {
        AtomicBoolean warned = new AtomicBoolean();
        return frame -> {
            if (!warned.getAndSet(true)) {
                LOG.warn(
                        "node {} uses a custom transport, and discards the messages that another member sends over"
                                + " TCP: call peerTransport on all members or on none",
                        self.nodeId());
            }
            return true;
        };
    }

    private static PeerNetwork listen(
            RaftNodeBuilder wanted, Identity identity, FrameSink sink, InitialMembership founding) throws IOException {
        TransportSecurity security =
                new TransportSecurity(wanted.security.files(), wanted.security.plaintextAnywhere(), wanted.peerPort);
        NettyTransport tcp = new NettyTransport(
                identity, wanted.listen, wanted.advertised, security, wanted.transport, sink, founding);
        tcp.require(wanted.required);
        tcp.observe(wanted.peerObserver);
        tcp.addresses(wanted.addresses);
        return tcp;
    }

    PeerNetwork transport() {
        return transport;
    }

    @Override
    public void onConfiguration(Configuration now) {
        members = now;
        List<Member> others = new ArrayList<>(now.members());
        boolean isMember = others.remove(self);
        if (isMember) {
            transport.onMemberWith(others);
        }
        // A node that is not a member, or no longer one, needs no peers. A server learns of its removal from them.
        transport.stayConnected(isMember || isServer ? others : List.of());
        if (isServer && now.equals(Configuration.NONE)) {
            transport.discoverMembers();
        }
    }

    @Override
    public void onRoleChanged(Effect.ChangeRole change) {
        boolean leads = change.role() == RoleName.LEADER;
        founding.leads(leads);
        if (leads) {
            compareAddresses();
        } else if (change.leaderId() != 0) {
            transport.follows(change.leaderId());
        }
    }

    /**
     * Warns once of addresses of nodes that are no members. Only a leader is sure to know the members; a node that was
     * formatted by mistake as a cluster of its own leads it.
     */
    private void compareAddresses() {
        if (compared) {
            return;
        }
        compared = true;
        Set<Long> strangers = new TreeSet<>(addressed);
        members.members().forEach(member -> strangers.remove(member.nodeId()));
        strangers.remove(self.nodeId());
        if (!strangers.isEmpty()) {
            LOG.warn(
                    "node {} leads a cluster of the nodes {}, but has addresses of others too: {}. If they are to join,"
                            + " add them as members. If they should be members already, the nodes were formatted with"
                            + " different initial members, and each of these clusters answers for itself: stop the"
                            + " nodes, and format them again in empty directories, all with the same list",
                    self.nodeId(),
                    describe(members.members().stream()
                            .map(Member::nodeId)
                            .collect(Collectors.toCollection(TreeSet::new))),
                    describe(strangers));
        }
    }

    private static String describe(Set<Long> nodes) {
        return nodes.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }
}

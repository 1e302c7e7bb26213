package dev.seaworthy.node.transport;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.host.InitialMembersDigest;
import java.net.SocketAddress;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;

/**
 * Incoming connections. Their number is bounded: if too many have not completed the handshake, the oldest of these are
 * closed, so that a peer that shakes hands promptly gets in. Each member has one connection: the newest, unless that
 * names another address.
 *
 * <p>Modified only by the transport's thread.
 */
final class InboundConnections {
    /** How many replacements of a member's open connection within a minute cannot be explained by network failures. */
    private static final int RIVALRY_TIMES = 3;

    private final TransportContext transportContext;
    private final Consumer<Member> called;
    private final LinkedHashSet<InboundConnection> strangers = new LinkedHashSet<>();
    private final Map<Member, InboundConnection> known = new ConcurrentSkipListMap<>();

    /** @param called called for every member that has connected, once its address is known */
    InboundConnections(TransportContext transportContext, Consumer<Member> called) {
        this.transportContext = transportContext;
        this.called = called;
    }

    void onConnected(InboundConnection connection) {
        strangers.add(connection);
        if (strangers.size() > transportContext.options().strangersMax()) {
            InboundConnection oldest = strangers.iterator().next();
            strangers.remove(oldest);
            transportContext.counters().crowdedOut.increment();
            oldest.disconnect("too many connections have not completed the handshake");
        }
    }

    void onHandshakeDone(InboundConnection connection) {
        strangers.remove(connection);
        InboundConnection before = known.put(connection.peer(), connection);
        if (before != null) {
            before.disconnect("the same member has connected again");
            onReplaced(before, connection);
        } else if (known.size() > transportContext.options().connectionsMax()) {
            known.remove(connection.peer());
            transportContext.counters().crowdedOut.increment();
            connection.disconnect("too many connections");
            return;
        }
        if (connection.ip() != null) {
            transportContext.addressBook().connectedFrom(connection.peer().nodeId(), connection.ip());
        }
        if (connection.address() != null) {
            transportContext.addressBook().advertised(connection.peer().nodeId(), connection.address());
            called.accept(connection.peer());
        }
    }

    /**
     * Whether a caller must be refused, because its member is connected from a process with another address. After a
     * move, that connection has ended, or does so within the idle timeout.
     */
    boolean isRival(Member member, SocketAddress remote, HostPort address) {
        InboundConnection open = known.get(member);
        if (open == null || address == null || open.address() == null || address.equals(open.address())) {
            return false;
        } else if (open.onRival()) {
            reportClone(open, remote, address);
        }
        return true;
    }

    /**
     * A single replacement means that the member's network was interrupted; repeated ones mean that another process
     * uses the same identity.
     */
    private void onReplaced(InboundConnection before, InboundConnection now) {
        if (now.takeOver(before) >= RIVALRY_TIMES) {
            reportClone(before, now.remote(), now.address());
        }
    }

    private void reportClone(InboundConnection before, SocketAddress remote, HostPort address) {
        transportContext.founding().onClone(before.peer());
        transportContext
                .complaints()
                .say(
                        "two of " + before.peer(),
                        transportContext.name() + ": " + TransportContext.name(before.peer())
                                + " connects again and again while it is connected, now from " + remote
                                + " (listening at " + address + "), before from " + before.remote()
                                + " (listening at " + before.address()
                                + "): probably two processes run as this member, one of them on a copy of the"
                                + " other's data directory. If both vote, what is committed can be lost: stop"
                                + " the one that runs on the copy and delete the copy; a new node needs a data"
                                + " directory of its own");
    }

    void onClosed(InboundConnection connection) {
        strangers.remove(connection);
        if (connection.peer() != null && known.remove(connection.peer(), connection)) {
            long nodeId = connection.peer().nodeId();
            if (known.keySet().stream().noneMatch(it -> it.nodeId() == nodeId)) {
                transportContext.addressBook().onDisconnected(nodeId);
            }
        }
    }

    /** The digest of the founders that a connected node has stated, or {@link InitialMembersDigest#UNKNOWN}. */
    long foundersOf(long nodeId) {
        return known.values().stream()
                .filter(it -> it.peer().nodeId() == nodeId)
                .mapToLong(InboundConnection::founders)
                .filter(digest -> digest != InitialMembersDigest.UNKNOWN)
                .findFirst()
                .orElse(InitialMembersDigest.UNKNOWN);
    }

    /** Continues reading from all members. */
    void resume() {
        known.values().forEach(InboundConnection::resume);
    }

    void reportTo(JoinHandler handler) {
        known.keySet().forEach(handler::onConnected);
    }

    void closeAll() {
        List.copyOf(strangers).forEach(it -> it.disconnect("this node closes"));
        List.copyOf(known.values()).forEach(it -> it.disconnect("this node closes"));
    }

    /** The members with an open incoming connection. May be called from any thread. */
    List<Member> members() {
        return List.copyOf(known.keySet());
    }
}

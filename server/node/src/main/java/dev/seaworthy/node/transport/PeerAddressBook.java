package dev.seaworthy.node.transport;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The addresses at which nodes listen for peers. Every node has at most one address that is assumed to be correct; for
 * a node that may have moved, other addresses are tried as well. The handshake identifies the node at an address, so a
 * wrong address does no harm. Thread-safe.
 */
final class PeerAddressBook {
    private final Map<Long, HostPort> known = new ConcurrentHashMap<>();
    private final Map<Long, HostPort> otherwise = new ConcurrentHashMap<>();
    private final Map<Long, HostPort> advertised = new ConcurrentHashMap<>();
    private final Map<Long, InetAddress> sources = new ConcurrentHashMap<>();

    /** Replaces all addresses, except what nodes say themselves. */
    void replace(Map<Long, HostPort> now, Map<Long, HostPort> elsewhere) {
        replaceContents(known, now);
        replaceContents(otherwise, elsewhere);
    }

    private static void replaceContents(Map<Long, HostPort> addresses, Map<Long, HostPort> now) {
        addresses.putAll(now);
        addresses.keySet().retainAll(now.keySet());
    }

    /** The addresses that are assumed to be correct, by node id. */
    Map<Long, HostPort> known() {
        return Map.copyOf(known);
    }

    /** Records the address that a connected node has advertised. */
    void advertised(long nodeId, HostPort address) {
        advertised.put(nodeId, address);
    }

    /** Records the {@linkplain InboundConnection#ip IP address} of a node that has connected. */
    void connectedFrom(long nodeId, InetAddress source) {
        sources.put(nodeId, source);
    }

    /** The IP address of a connected node, or null. It may be newer than what its host name resolves to. */
    InetAddress sourceOf(long nodeId) {
        return sources.get(nodeId);
    }

    /** A node is no longer connected. */
    void onDisconnected(long nodeId) {
        advertised.remove(nodeId);
        sources.remove(nodeId);
    }

    /** The address at which a node should be, or null. */
    HostPort of(long nodeId) {
        HostPort announced = known.get(nodeId);
        return announced == null ? advertised.get(nodeId) : announced;
    }

    /** All addresses at which to look for a node, the most probable first. */
    List<HostPort> allOf(long nodeId) {
        LinkedHashSet<HostPort> all = new LinkedHashSet<>();
        all.add(of(nodeId));
        HostPort elsewhere = otherwise.get(nodeId);
        if (elsewhere != null) {
            all.add(elsewhere);
            all.add(advertised.get(nodeId));
        }
        all.removeIf(Objects::isNull);
        return new ArrayList<>(all);
    }
}

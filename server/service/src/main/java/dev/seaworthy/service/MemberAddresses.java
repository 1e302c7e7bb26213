package dev.seaworthy.service;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.kv.members.MemberDirectory;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.service.backup.AddressFile;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The addresses of all members. They come from the members' replicated records. For a node without one, they come from
 * the {@link AddressFile} of the previous run, which has only peer addresses, or else from the configuration file.
 *
 * <p>A member that has moved may have changed its address only in configuration files. So a member that does not answer
 * is also looked for where this node's file says. And if the file gives this node itself another address than in the
 * previous run, the node has {@link #hasMoved}, and its record is to be changed. Such a node
 * {@linkplain AddressFile#abandoned gives up} the stored addresses that its file contradicts.
 *
 * <p>Thread-safe.
 */
final class MemberAddresses {
    private static final Logger LOG = LoggerFactory.getLogger(MemberAddresses.class);
    private static final long SAVE_SECONDS = 10;

    private final long self;
    private final ServerSettings settings;
    private final Executor disk;
    private final AddressFile file;
    private final TreeMap<Long, HostPort> before;
    private final Map<Long, HostPort> abandoned;
    /** The address in the configuration file that the other members know this node by; null if it has none there. */
    private HostPort announced;

    private volatile MemberDirectory directory = MemberDirectory.NONE;
    private volatile Configuration configuration = Configuration.NONE;
    /** Receives the addresses on which the other members listen, and where else they may be; null until it is set. */
    private BiConsumer<Map<Long, HostPort>, Map<Long, HostPort>> addressListener;

    /** @param disk writes the address file, so that a slow disk does not hold up the replica */
    MemberAddresses(long self, ServerSettings settings, Executor disk) {
        this.self = self;
        this.disk = disk;
        this.settings = settings;
        file = new AddressFile(settings.directory);
        before = file.read();
        abandoned = file.abandoned(self, settings.peers);
        announced = before.getOrDefault(self, settings.peers.get(self));
        peerAddresses().forEach((node, address) -> {
            HostPort configured = fallbackAddresses().get(node);
            if (configured != null && !configured.equals(address)) {
                LOG.info(
                        "node {} looks for node {} at {}, where the cluster knew it, and then at {}, as configured",
                        self,
                        node,
                        address,
                        configured);
            }
        });
    }

    /** Sets the listener and calls it immediately. */
    synchronized void setListener(Configuration now, BiConsumer<Map<Long, HostPort>, Map<Long, HostPort>> listener) {
        if (configuration.equals(Configuration.NONE)) {
            configuration = now;
        }
        addressListener = listener;
        notifyListener();
    }

    synchronized void onConfiguration(Configuration now) {
        configuration = now;
        notifyListener();
    }

    synchronized void onConfiguration(MemberDirectory now) {
        directory = now;
        notifyListener();
    }

    /** The cluster has taken the address in the configuration file. A record that says so could be an old one. */
    synchronized void announced() {
        announced = settings.peers.get(self);
        notifyListener();
    }

    private void notifyListener() {
        if (addressListener == null) {
            return;
        }
        addressListener.accept(peerAddresses(), fallbackAddresses());
        disk.execute(this::save);
    }

    /** Writes the address file later if it cannot be written when the addresses change. */
    void keepSaved(ScheduledExecutorService timer) {
        ScheduledFuture<?> _ = timer.scheduleWithFixedDelay(this::save, SAVE_SECONDS, SAVE_SECONDS, TimeUnit.SECONDS);
    }

    /** Writes the address file, unless it is up to date. */
    void save() {
        Map<Long, HostPort> recorded;
        synchronized (this) {
            if (configuration.equals(Configuration.NONE)) {
                return;
            }
            recorded = recorded();
            if (announced != null) {
                // Releases before this one pass it over.
                recorded.put(self, announced);
            }
        }
        file.write(recorded);
    }

    /**
     * The addresses at which this member reaches the others. Routes count also for nodes that are not known as members:
     * one may have joined while this member was away, and lead.
     */
    synchronized Map<Long, HostPort> peerAddresses() {
        TreeMap<Long, HostPort> called = listenAddresses();
        called.putAll(settings.peerRoutes);
        called.remove(self);
        return called;
    }

    /** Where to look for other members that do not answer. There is no other place for those that have a route. */
    synchronized Map<Long, HostPort> fallbackAddresses() {
        TreeMap<Long, HostPort> elsewhere = listenAddresses();
        elsewhere.replaceAll((node, address) -> settings.peers.getOrDefault(node, address));
        elsewhere.keySet().removeAll(settings.peerRoutes.keySet());
        return elsewhere;
    }

    /** Whether the configuration file gives this node an address that the other members do not know yet. */
    synchronized boolean hasMoved() {
        HostPort configured = settings.peers.get(self);
        return configured != null && !configured.equals(announced);
    }

    /** The URL of the address that the configuration file gives this node. */
    List<String> configuredUrls() {
        return urls(settings.peers.get(self));
    }

    /** The addresses on which the other members listen for members. */
    private TreeMap<Long, HostPort> listenAddresses() {
        TreeMap<Long, HostPort> known = new TreeMap<>(settings.peers);
        recorded().forEach((node, address) -> {
            if (!address.equals(abandoned.get(node))) {
                known.put(node, address);
            }
        });
        return amongMembers(known);
    }

    /**
     * The addresses that the members' records name, now or in the previous run. Only these are saved: an address from
     * the configuration file may be a mistake that is still to be corrected there.
     */
    private TreeMap<Long, HostPort> recorded() {
        TreeMap<Long, HostPort> known = new TreeMap<>(before);
        directory.records().forEach((node, record) -> {
            HostPort address = MemberUrls.first(record.peerUrls());
            if (address != null) {
                known.put(node, address);
            }
        });
        return amongMembers(known);
    }

    private TreeMap<Long, HostPort> amongMembers(TreeMap<Long, HostPort> known) {
        if (!configuration.equals(Configuration.NONE)) {
            TreeSet<Long> members = new TreeSet<>();
            configuration.members().forEach(it -> members.add(it.nodeId()));
            known.keySet().retainAll(members);
        }
        known.remove(self);
        return known;
    }

    private List<String> urls(HostPort address) {
        return address == null ? List.of() : List.of(MemberUrls.of(address, settings.tls.isPresent()));
    }
}

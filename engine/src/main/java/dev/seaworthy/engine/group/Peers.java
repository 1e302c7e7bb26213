package dev.seaworthy.engine.group;

import dev.seaworthy.engine.core.Capabilities;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.engine.core.Limits;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.wire.ServiceFrame;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;

/** The other hosts: bundles what is sent to them, and detects when they fall silent, return or restart. */
final class Peers {

    /** After this many maximum election timeouts, a silent host that is not in the cluster is forgotten. */
    private static final int FORGET_TIMEOUTS = 20;

    private final HostContext host;
    private final Limits limits;
    private final long bootOffset;
    private final TreeMap<Long, PeerProcess> peers = new TreeMap<>();
    private Configuration hosts = Configuration.NONE;
    private long boot;
    private long sequence;
    private long checkedNanos;

    Peers(HostContext host, long seed) {
        this.host = host;
        limits = host.options.limits();
        // Random, so that two processes that start from the same image of a disk differ.
        bootOffset = Math.floorMod(Digest.mix(seed), HostStorage.BOOTS_PER_START);
        boot = host.ports.storage().boot() - bootOffset;
    }

    /** The number by which other hosts tell this process from earlier ones, and ignore those. */
    long boot() {
        return boot;
    }

    /** A boot of this host is known elsewhere. It is higher than that of this process only after a rollback. */
    void onOwnBootSeen(long seen) {
        if (seen > boot) {
            host.probe(HostProbe.BOOT_RAISED);
            boot = seen + 1 + bootOffset;
            // The others take this for a restart, and drop the resignations that they owe this process.
            List.copyOf(peers.values())
                    .forEach(peer -> replace(new PeerProcess(peer.host, PeerProcess.UNKNOWN_BOOT, host.now)));
        }
    }

    Collection<PeerProcess> all() {
        return peers.values();
    }

    Configuration hosts() {
        return hosts;
    }

    /** Whether the host of a replica has been heard from within the minimum election timeout. */
    boolean isUp(Member replica) {
        PeerProcess peer = peers.get(replica.nodeId());
        return peer != null && peer.up;
    }

    /** The same for a host, on this very disk. */
    boolean isHostUp(Member other) {
        return isUp(other) && peers.get(other.nodeId()).host.equals(other);
    }

    /** Whether a host is up, and has announced that its disk is sound and that it is not about to stop. */
    boolean acceptsLeaders(Member other) {
        return isHostUp(other) && peers.get(other.nodeId()).latest.acceptsLeaders();
    }

    boolean isAnyUp() {
        return peers.values().stream().anyMatch(peer -> peer.up);
    }

    /** When the host of a replica was last heard from; {@link Long#MIN_VALUE} if it is unknown. */
    long contactNanos(Member replica) {
        PeerProcess peer = peers.get(replica.nodeId());
        return peer == null || peer.latest == null ? Long.MIN_VALUE : peer.contactNanos;
    }

    void onHosts(Configuration configuration) {
        hosts = configuration;
        for (Member member : configuration.members()) {
            PeerProcess known = peers.get(member.nodeId());
            boolean replaced = known != null && !known.up && !configuration.contains(known.host);
            if (member.nodeId() != host.self.nodeId() && (known == null || replaced)) {
                replace(new PeerProcess(member, PeerProcess.UNKNOWN_BOOT, host.now));
            }
        }
    }

    /** Returns the sender of a frame; null if it is an earlier process of its host. */
    PeerProcess senderOf(ServiceFrame frame) {
        PeerProcess known = peers.get(frame.from().nodeId());
        if (known != null && known.host.equals(frame.from()) && frame.term() <= known.boot) {
            return frame.term() == known.boot ? known : null;
        }
        if (known != null && !known.host.equals(frame.from()) && known.up) {
            // Disk ids have no order. Of two disks of one node, the one that stays silent is the old one.
            return null;
        }
        PeerProcess started = new PeerProcess(frame.from(), frame.term(), host.now);
        replace(started);
        return started;
    }

    private void replace(PeerProcess next) {
        next.bundler = items -> bundle(next, items);
        PeerProcess old = peers.put(next.nodeId(), next);
        if (old != null && old.up) {
            host.probe(HostProbe.PEER_RESTARTED);
            markDown(old);
        }
    }

    /**
     * Takes the header of a bundle.
     *
     * @return whether the bundle is the sender's newest, and meant for this process. Only then may a follower rely on
     *     its claims of leadership: otherwise the resignation may have come, and gone unheeded, before it
     */
    boolean onBundle(PeerProcess peer, Bundle bundle) {
        if (peer.latest != null && bundle.sequence() <= peer.latest.sequence()) {
            host.probe(HostProbe.BUNDLE_OUT_OF_ORDER);
            return false;
        }
        // While either host found the other silent, its replicas may have missed entries or lost their leaders.
        boolean returned = !peer.up || bundle.suspicions() != peer.latest.suspicions();
        peer.latest = new Bundle(
                bundle.receiverBoot(),
                bundle.sequence(),
                bundle.suspicions(),
                bundle.leaders(),
                bundle.acceptsLeaders(),
                List.of());
        peer.contactNanos = host.now;
        peer.excused = false;
        if (!peer.up) {
            peer.up = true;
            host.ports.observer().onPeerChanged(peer.nodeId(), true);
        }
        if (returned) {
            host.groups.all().forEach(group -> group.onPeerReturned(peer));
        }
        return bundle.receiverBoot() == boot;
    }

    /** Marks the hosts as down that have been silent for the minimum election timeout. */
    void check() {
        boolean wasPaused = host.now - checkedNanos > 2 * limits.heartbeatNanos();
        checkedNanos = host.now;
        boolean suspected = false;
        for (PeerProcess peer : peers.values()) {
            if (!peer.up || host.now < suspicionNanos(peer)) {
                continue;
            }
            if (wasPaused && !peer.excused) {
                // Its bundles may be waiting in a socket. A false suspicion would start thousands of elections.
                host.probe(HostProbe.SUSPICION_POSTPONED_AFTER_PAUSE);
                peer.excused = true;
                peer.contactNanos = host.now + limits.heartbeatNanos() - limits.electionTimeoutMinNanos();
            } else {
                peer.suspicions++;
                markDown(peer);
                suspected = true;
            }
        }
        if (suspected) {
            // The silent disk may have a successor, which sends nothing before it has been sent the catalog.
            onHosts(hosts);
        }
        long forgetNanos = host.now - FORGET_TIMEOUTS * limits.electionTimeoutMaxNanos();
        if (peers.values().removeIf(peer -> peer.contactNanos < forgetNanos && !hosts.contains(peer.host))) {
            host.probe(HostProbe.PEER_FORGOTTEN);
            // A forgotten disk may have taken the place of its node's current one.
            onHosts(hosts);
        }
    }

    /** Makes the quiet leaders on all other hosts send heartbeats again, as they do after a suspicion. */
    void wakeLeaders() {
        peers.values().forEach(peer -> peer.suspicions++);
    }

    private void markDown(PeerProcess peer) {
        peer.up = false;
        host.ports.observer().onPeerChanged(peer.nodeId(), false);
        host.groups.all().forEach(group -> group.onPeerDown(peer));
    }

    private long suspicionNanos(PeerProcess peer) {
        return peer.contactNanos + limits.electionTimeoutMinNanos();
    }

    /** Queues an item for a host. It is dropped if the host is unknown, or fenced for the group of a frame. */
    void send(long nodeId, Bundle.Item item) {
        PeerProcess peer = peers.get(nodeId);
        if (peer != null && !(item instanceof Bundle.Frame frame && host.fences.blocks(frame.groupId(), peer.host))) {
            peer.add(item);
        }
    }

    /** Reports a lost leadership to every process whose replica may rely on it. */
    void resign(long groupId, long term) {
        for (PeerProcess peer : peers.values()) {
            if (peer.boot != PeerProcess.UNKNOWN_BOOT) {
                peer.resignations.put(groupId, term);
                peer.add(new Bundle.Resigned(groupId, term));
            }
        }
    }

    /** Sends the queued items, and the heartbeats that are due. */
    void flush() {
        for (PeerProcess peer : peers.values()) {
            boolean heartbeat = host.now >= peer.heartbeatNanos;
            if (heartbeat) {
                peer.heartbeatNanos = host.now + limits.heartbeatNanos();
                peer.repeatResignations();
            }
            if (heartbeat || !peer.outbox.isEmpty()) {
                host.ports.transport().send(peer.host, peer.outbox, peer.bundler);
                peer.outbox.clear();
            }
        }
    }

    private ByteBuffer[] bundle(PeerProcess peer, List<Bundle.Item> items) {
        Bundle bundle = new Bundle(
                peer.boot, ++sequence, peer.suspicions, host.announcedLeaders(), host.acceptsLeaders(), items);
        return new ServiceFrame(host.self, peer.host, boot, bundle.encode()).encode(Capabilities.HOST);
    }

    long nextDeadlineNanos() {
        long deadline = Long.MAX_VALUE;
        for (PeerProcess peer : peers.values()) {
            deadline = Math.min(deadline, peer.outbox.isEmpty() ? peer.heartbeatNanos : host.now);
            deadline = peer.up ? Math.min(deadline, suspicionNanos(peer)) : deadline;
        }
        return deadline;
    }
}

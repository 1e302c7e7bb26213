package dev.seaworthy.sim.network;

import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.sim.event.MessageEvent.Fate;
import dev.seaworthy.sim.event.MessageEvent.Routed;
import dev.seaworthy.sim.kernel.KeyedRandom;
import dev.seaworthy.sim.kernel.LongMap;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.scenario.Fault;
import dev.seaworthy.sim.scenario.FaultKind;
import dev.seaworthy.sim.scenario.NetworkSpec;
import dev.seaworthy.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Decides the fate of each message: whether it is lost, how often it arrives, and when.
 *
 * <p>Every decision is a draw keyed by the link, by the message's identity, and by how many messages of that identity
 * the link has carried before, so it does not depend on other traffic. Not thread safe.
 */
public final class SimNetwork {
    private static final int DELIVERIES_MAX = 3;

    // The lowest four bits of the last number of a draw's key: the copy of the message, and the decision about it.
    private static final int OCCURRENCE_SHIFT = 4;
    private static final int COPY_SHIFT = 2;
    private static final int BASE = 0;
    private static final int TAIL = 1;
    private static final int CAUGHT = 2;
    private static final int STORM = 3;

    /** Late enough to arrive in a later term, or after the receiver has restarted. */
    private static final long STALE_ELECTION_TIMEOUTS = 5;

    /** Late enough for a replica to have been removed, and created again. */
    private static final long STALE_TIMEOUTS_OF_HOSTS = 11;

    /** How many echoes are all that arrives of their message. */
    private static final int ONLY_LATE_PPM = 300_000;

    private final NetworkSpec spec;
    private final KeyedRandom draws;
    private final int nodes;
    private final int endpoints;
    private final long electionTimeoutMaxNanos;

    /** By fault. */
    private final Map<Integer, Partition> partitions = new TreeMap<>();

    private final List<NetworkFaultBurst> storms = new ArrayList<>();
    private final LongMap occurrences = new LongMap();
    private final long[] lastDeliveryNanos;
    private final long toleratedNanos;
    private long stalledUntilNanos = Long.MIN_VALUE;
    private final long healNanos;
    private final long staleNanosMax;
    private final long tailEndNanos;
    private final BandwidthLimits bandwidthLimits;

    /** By endpoint, how often its connections were reset; at 0, how often all were. */
    private final int[] resets;

    private final long[] deliveryNanos = new long[DELIVERIES_MAX];
    private final boolean[] damaged = new boolean[DELIVERIES_MAX];
    private final MessageCounts counts = new MessageCounts();

    /**
     * Creates the network of a scenario, with no active fault. The endpoints are the nodes, then the clients, then the
     * operator, then the watchers.
     */
    public SimNetwork(Scenario scenario, KeyedRandom draws) {
        this.spec = scenario.network();
        this.draws = draws;
        this.nodes = scenario.nodes();
        this.endpoints =
                nodes + scenario.workload().clients() + 1 + scenario.workload().watcherCount();
        this.electionTimeoutMaxNanos = scenario.limits().electionTimeoutMaxNanos();
        this.lastDeliveryNanos = new long[(endpoints + 1) * (endpoints + 1)];

        this.healNanos = scenario.healNanos();
        this.staleNanosMax = electionTimeoutMaxNanos
                * (scenario.hosts() == null ? STALE_ELECTION_TIMEOUTS : STALE_TIMEOUTS_OF_HOSTS);
        // On an ordered link, such a delay also holds up all heartbeats: it is a partition, and ends like one.
        this.toleratedNanos =
                scenario.limits().electionTimeoutMinNanos() - scenario.limits().heartbeatNanos();
        this.tailEndNanos = spec.inOrder() && spec.tailNanos() > toleratedNanos ? healNanos : Long.MAX_VALUE;
        this.bandwidthLimits = new BandwidthLimits(endpoints);
        this.resets = new int[endpoints + 1];
    }

    /**
     * Whether, since this time, a message between nodes was under way for most of an election timeout, without any
     * fault.
     */
    public boolean hasStalled(long sinceNanos) {
        return stalledUntilNanos > sinceNanos;
    }

    /** Whether the network handles faults of this kind. */
    public static boolean handles(FaultKind kind) {
        return switch (kind) {
            case PARTITION, LOSS, DUPLICATION, DELAY, CLOG, BANDWIDTH, BIT_FLIP, RESET, STALE, ECHO -> true;
            default -> false;
        };
    }

    /**
     * Begins a partition or storm.
     *
     * @param nowNanos when it begins, in virtual nanoseconds
     * @param fault the fault that begins
     * @param node the node concerned, from 1; 0 for a storm on all links, and for a partition whose shape does not
     *     involve a particular node
     * @throws IllegalArgumentException if the network does not handle the fault, or the node does not fit it
     * @throws IllegalStateException if the fault is already active
     */
    public void begin(long nowNanos, Fault fault, int node) {
        if (!handles(fault.kind()) || node < 0 || node > nodes) {
            throw new IllegalArgumentException(
                    "the network cannot begin fault " + fault.id() + ", " + fault.kind() + " at node " + node);
        }
        boolean isOn = fault.kind() == FaultKind.PARTITION
                ? partitions.putIfAbsent(fault.id(), Partition.of(fault, node, nodes, draws)) != null
                : storms.stream().anyMatch(storm -> storm.faultId() == fault.id());
        if (isOn) {
            throw new IllegalStateException("fault " + fault.id() + " is on already");
        }
        if (fault.kind() == FaultKind.RESET) {
            resets[node]++;
        }
        if (fault.kind() != FaultKind.PARTITION) {
            long endNanos = Math.min(nowNanos + fault.forNanos(), healNanos);
            storms.add(NetworkFaultBurst.of(fault, node, endNanos, electionTimeoutMaxNanos, draws));
        }
    }

    /** Ends a partition or storm; has no effect if it is not active. */
    public void end(Fault fault) {
        partitions.remove(fault.id());
        storms.removeIf(storm -> storm.faultId() == fault.id());
    }

    /** Ends every partition and storm. Losses, duplicates and delays that the scenario has without faults continue. */
    public void endAll() {
        partitions.clear();
        storms.clear();
    }

    /** Whether the link from one endpoint to another is currently cut. */
    public boolean isCut(int from, int to) {
        return from != to
                && !partitions.isEmpty()
                && partitions.values().stream().anyMatch(it -> it.cuts(from, to));
    }

    /** How long so many bytes need at the bandwidth that a fault of this node leaves its links; 0 without one. */
    public long transmissionNanos(int node, long bytes) {
        return storms.stream()
                .filter(it -> it.kind() == FaultKind.BANDWIDTH && it.node() == node)
                .mapToLong(it -> it.transmissionNanos(bytes))
                .max()
                .orElse(0);
    }

    /** When a link takes its next message without queuing it; may be in the past. */
    public long writableNanos(int from, int to) {
        return bandwidthLimits.writableNanos(from, to, storms);
    }

    /**
     * Decides the fate of a message.
     *
     * @param nowNanos when it is sent, in virtual nanoseconds
     * @param from the sending endpoint
     * @param to the receiving endpoint
     * @param identity 64 bits that identify the message; messages of equal identity are distinguished by their order on
     *     the link
     * @param bytes the length of the message
     * @return how many copies arrive, from 0 to 3; {@link #deliveryNanos} gives their times
     */
    public int route(long nowNanos, int from, int to, long identity, int bytes) {
        return route(nowNanos, from, to, identity, bytes, false);
    }

    /** The same for a message that may be rare, and so subject to {@link FaultKind#ECHO}. */
    public int route(long nowNanos, int from, int to, long identity, int bytes, boolean rare) {
        long link = link(from, to);
        // Counted even if the message does not arrive, so that a fault does not change the draws of later messages.
        long occurrence = occurrences.increment(Digest.mix(identity + Digest.mix(link)));
        if (isCut(from, to)) {
            counts.cut++;
            return 0;
        }
        if (draws.chance(
                stormPpm(FaultKind.LOSS, spec.lossPpm(), from, to), RandomStream.LOSS, link, identity, occurrence)) {
            counts.lost++;
            return 0;
        }
        long sentNanos = bandwidthLimits.departureNanos(nowNanos, from, to, bytes, storms);
        if (sentNanos == BandwidthLimits.DROPPED) {
            counts.dropped++;
            return 0;
        }
        int copies = deliver(sentNanos, from, to, identity, occurrence);
        if (rare
                && copies == 1
                && draws.chance(
                        stormPpm(FaultKind.ECHO, 0, from, to), RandomStream.ECHO, link, identity, occurrence << 2)) {
            counts.stale++;
            copies = draws.chance(ONLY_LATE_PPM, RandomStream.ECHO, link, identity, occurrence << 2 | 1) ? 1 : 2;
            deliveryNanos[copies - 1] = deliveryNanos[0]
                    + draws.logUniform(
                            1 + electionTimeoutMaxNanos / 8,
                            STALE_ELECTION_TIMEOUTS * electionTimeoutMaxNanos,
                            RandomStream.ECHO,
                            link,
                            identity,
                            occurrence << 2 | 2);
        }
        for (int i = 0; i < copies; i++) {
            damaged[i] = draws.chance(
                    stormPpm(FaultKind.BIT_FLIP, 0, from, to),
                    RandomStream.BIT_FLIP,
                    link,
                    identity,
                    occurrence << 2 | i);
        }
        return copies;
    }

    /**
     * Determines when the copies of a message arrive that is neither lost nor cut off. Returns the number of copies.
     */
    private int deliver(long sentNanos, int from, int to, long identity, long occurrence) {
        int link = link(from, to);
        deliveryNanos[0] = arrival(sentNanos, from, to, identity, occurrence, 0);
        int copies = 1;
        int duplicationPpm = stormPpm(FaultKind.DUPLICATION, spec.duplicationPpm(), from, to);
        if (draws.chance(duplicationPpm, RandomStream.DUPLICATION, link, identity, occurrence)) {
            counts.duplicated++;
            deliveryNanos[copies++] = arrival(sentNanos, from, to, identity, occurrence, 1);
        }
        if (draws.chance(stormPpm(FaultKind.STALE, 0, from, to), RandomStream.STALE, link, identity, occurrence << 1)) {
            counts.stale++;
            // A stale copy from an old connection is not subject to the order of the current one.
            deliveryNanos[copies++] = sentNanos
                    + electionTimeoutMaxNanos
                    + draws.below(staleNanosMax, RandomStream.STALE, link, identity, occurrence << 1 | 1);
        }
        return copies;
    }

    /**
     * When copy {@code i} of the last routed message arrives, in virtual nanoseconds. Copies may arrive out of order.
     */
    public long deliveryNanos(int i) {
        return deliveryNanos[i];
    }

    /** The event for the last routed message, of which so many copies arrive. */
    public Routed routed(int from, int to, long frame, int copies) {
        Fate loss = isCut(from, to) ? Fate.CUT : Fate.LOST;
        Fate fate = copies == 1 ? Fate.ARRIVES : copies > 1 ? Fate.REPEATED : loss;
        return new Routed(
                from, to, frame, fate, copies > 0 ? deliveryNanos[0] : -1, copies > 1 ? deliveryNanos[1] : -1);
    }

    /** Before when no further message can arrive over a link, in virtual nanoseconds; 0 if links keep no order. */
    public long lastInOrderNanos(int from, int to) {
        return lastDeliveryNanos[link(from, to)];
    }

    /** Whether copy {@code i} of the last routed message is damaged in flight. */
    public boolean isDamaged(int i) {
        return damaged[i];
    }

    /** The number of a link's current connection; a {@link FaultKind#RESET} of the link changes it. */
    public int connection(int from, int to) {
        return resets[0] + resets[from] + resets[to];
    }

    /** Counts a message that was lost because its connection had been reset. */
    public void lostWithItsConnection() {
        counts.reset++;
    }

    /** The counts of what happened to messages. */
    public MessageCounts counts() {
        return counts;
    }

    private long arrival(long nowNanos, int from, int to, long identity, long occurrence, int copy) {
        int link = link(from, to);
        long key = occurrence << OCCURRENCE_SHIFT | (long) copy << COPY_SHIFT;
        long delay = spec.delayMinNanos()
                + draws.exponential(spec.delayMeanNanos(), RandomStream.NETWORK_DELAY, link, identity, key | BASE);
        delay = spec.delayMaxNanos() == null ? delay : Math.min(delay, spec.delayMaxNanos());
        if (nowNanos < tailEndNanos
                && draws.chance(spec.tailPpm(), RandomStream.NETWORK_DELAY, link, identity, key | TAIL)) {
            delay += spec.tailNanos();
            if (delay > toleratedNanos && Math.max(from, to) <= nodes) {
                stalledUntilNanos = Math.max(stalledUntilNanos, nowNanos + delay);
            }
        }
        for (int i = 0; i < storms.size(); i++) {
            delay += stormDelay(storms.get(i), from, to, identity, key);
        }
        long at = nowNanos + delay;
        for (NetworkFaultBurst storm : storms) {
            if (storm.kind() == FaultKind.CLOG && storm.affects(from, to)) {
                counts.clogged++;
                at = Math.max(at, storm.endNanos() + delay);
            }
        }
        if (spec.inOrder()) {
            at = Math.max(at, lastDeliveryNanos[link]);
            lastDeliveryNanos[link] = at;
        }
        return at;
    }

    private long stormDelay(NetworkFaultBurst storm, int from, int to, long identity, long key) {
        if (storm.kind() != FaultKind.DELAY || !storm.affects(from, to)) {
            return 0;
        }
        // The fault's id is mixed in so that simultaneous storms do not pick the same messages.
        long what = Digest.mix(identity ^ Digest.mix(storm.faultId()));
        int link = link(from, to);
        return draws.chance(storm.ppm(), RandomStream.NETWORK_DELAY, link, what, key | CAUGHT)
                ? draws.between(1, storm.delayMaxNanos(), RandomStream.NETWORK_DELAY, link, what, key | STORM)
                : 0;
    }

    /** The probability, in parts per million, that at least one of several independent causes affects a message. */
    private int stormPpm(FaultKind kind, int withoutFaultsPpm, int from, int to) {
        long spared = (long) KeyedRandom.CERTAIN_PPM - withoutFaultsPpm;
        for (NetworkFaultBurst storm : storms) {
            if (storm.kind() == kind && storm.affects(from, to)) {
                spared = spared * (KeyedRandom.CERTAIN_PPM - storm.ppm()) / KeyedRandom.CERTAIN_PPM;
            }
        }
        return (int) (KeyedRandom.CERTAIN_PPM - spared);
    }

    private int link(int from, int to) {
        return from * (endpoints + 1) + to;
    }
}

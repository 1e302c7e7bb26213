package dev.seaworthy.retry;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.TreeMap;

/**
 * Decides at which addresses a client calls the hosts of a cluster, and when it asks them for their list. Each address
 * has a position, as in {@link ClientCore}. Not thread-safe.
 *
 * <ul>
 *   <li>The given addresses have the first positions, and are always in use.
 *   <li>A learned address is in use only while no given one reaches its host, because a given one may be a tunnel.
 *   <li>Only a host that hears from a majority can change or remove an address. The list of any other may be old.
 *   <li>One refresh runs at a time.
 * </ul>
 */
public final class HostAddressBook {
    private static final int HOSTS_MAX = 1_024;

    /** How many of the listed hosts a refresh asks. They take turns. */
    private static final int ASKED_MAX = 3;

    private static final long PAUSE_NANOS_MIN = 250_000_000L;
    private static final long PAUSE_NANOS_MAX = 30_000_000_000L;

    /**
     * A host in the list of another.
     *
     * @param address empty if it has not registered one
     * @param isReachable whether the author of the list hears from it
     */
    public record Host(long nodeId, String address, boolean isVoter, boolean isReachable) {}

    private final List<String> given;

    /** The node that has answered the last refresh at each given address; 0 if none has. */
    private final long[] reached;

    private final TreeMap<Long, String> listed = new TreeMap<>();

    /** By position; empty where it is free. */
    private final List<String> addresses;

    private int awaited;
    private int turn;
    private boolean hasRefreshed;
    private boolean isComplete;
    private boolean isDoubted;
    private long pauseNanos = PAUSE_NANOS_MIN;
    private long refreshedNanos;

    /** Creates a book whose first refresh is due at once. */
    public HostAddressBook(List<String> given) {
        this.given = List.copyOf(given);
        reached = new long[given.size()];
        addresses = new ArrayList<>(given);
    }

    /** A request makes no progress, or a host has named an unknown one. Brings the next refresh forward. */
    public void onDoubt() {
        isDoubted = true;
    }

    /** When to call {@link #beginRefresh}; {@link Long#MAX_VALUE} while a refresh runs. */
    public long nextDeadlineNanos() {
        if (awaited > 0) {
            return Long.MAX_VALUE;
        }
        return hasRefreshed ? refreshedNanos + (isDoubted ? PAUSE_NANOS_MIN : pauseNanos) : 0;
    }

    /** Returns the positions to ask, each of which needs one {@link #onAnswer}. Not while a refresh runs. */
    public List<Integer> beginRefresh() {
        List<Integer> asked = new ArrayList<>();
        List<Integer> others = new ArrayList<>();
        BitSet unused = unused();
        for (int position = 0; position < addresses.size(); position++) {
            if (!unused.get(position)) {
                // Only its own answer tells which host is behind an address that is not in the list.
                (listed.containsValue(addresses.get(position)) ? others : asked).add(position);
            }
        }
        for (int i = 0; i < Math.min(ASKED_MAX, others.size()); i++) {
            turn = (turn + 1) % others.size();
            asked.add(others.get(turn));
        }
        awaited = asked.size();
        isDoubted = false;
        return asked;
    }

    /** @param nodeId the host that has answered; 0, with no hosts, if the call has failed */
    public void onAnswer(long nowNanos, int position, long nodeId, List<Host> hosts) {
        if (position < given.size()) {
            reached[position] = nodeId;
        }
        if (nodeId != 0) {
            merge(nodeId, hosts);
            assignPositions();
        }
        if (--awaited == 0) {
            hasRefreshed = true;
            refreshedNanos = nowNanos;
            // Hosts that have just started are about to register.
            pauseNanos = isComplete ? PAUSE_NANOS_MAX : Math.min(2 * pauseNanos, PAUSE_NANOS_MAX);
        }
    }

    private void merge(long author, List<Host> hosts) {
        List<Long> ids = hosts.stream().map(Host::nodeId).toList();
        long voters = hosts.stream().filter(Host::isVoter).count();
        long heard =
                hosts.stream().filter(it -> it.isVoter() && it.isReachable()).count();
        boolean isCurrent = ids.contains(author) && 2 * heard > voters;
        if (isCurrent) {
            listed.keySet().retainAll(ids);
        }
        for (Host host : hosts) {
            if (!host.address().isEmpty()
                    && (listed.containsKey(host.nodeId()) ? isCurrent : listed.size() < HOSTS_MAX)) {
                listed.put(host.nodeId(), host.address());
            }
        }
        boolean wasComplete = isComplete;
        isComplete = isCurrent && listed.keySet().containsAll(ids);
        if (wasComplete && !isComplete) {
            pauseNanos = PAUSE_NANOS_MIN;
        }
    }

    private void assignPositions() {
        addresses.subList(given.size(), addresses.size()).replaceAll(it -> listed.containsValue(it) ? it : "");
        for (String address : listed.values()) {
            if (!addresses.contains(address)) {
                if (!addresses.contains("")) {
                    addresses.add("");
                }
                addresses.set(addresses.indexOf(""), address);
            }
        }
    }

    /** Whether a refresh has ended, with or without an answer. */
    public boolean hasRefreshed() {
        return hasRefreshed;
    }

    /** The address at each position; empty where there is none. The list never gets shorter. */
    public List<String> addresses() {
        return List.copyOf(addresses);
    }

    /** The positions that must not be called now. */
    public BitSet unused() {
        BitSet unused = new BitSet();
        unused.set(given.size(), addresses.size());
        // Until then, any host may turn out to be behind a given address.
        if (hasRefreshed) {
            listed.keySet().forEach(nodeId -> unused.clear(positionOf(nodeId)));
        }
        return unused;
    }

    /** Where to call a host; negative if that is unknown. */
    public int positionOf(long nodeId) {
        for (int position = 0; position < reached.length; position++) {
            if (reached[position] == nodeId) {
                return position;
            }
        }
        return hasRefreshed ? addresses.indexOf(listed.get(nodeId)) : -1;
    }
}

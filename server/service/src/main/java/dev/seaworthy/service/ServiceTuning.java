package dev.seaworthy.service;

import dev.seaworthy.engine.condition.DivergencePolicy;
import dev.seaworthy.engine.core.CoreOptions;
import dev.seaworthy.engine.core.Limits;
import dev.seaworthy.engine.digest.DigestOptions;
import dev.seaworthy.kv.KvLimits;
import dev.seaworthy.node.transport.HostPort;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.jetbrains.annotations.ApiStatus;

/**
 * Options that most members leave at their defaults. Start from {@link #DEFAULT}. Immutable.
 *
 * @param peerRoutes addresses to which this member connects instead of those on which other members listen, by node id:
 *     the near end of a tunnel or proxy, for example. They are not shared with other members
 * @param snapshotEntries how many entries are applied between two snapshots; at least 1
 * @param electionTimeout the shortest silence after which a follower suspects its leader. The longest is twice that,
 *     and the heartbeat interval a third. At least 10 ms; should be the same on all members. With a raised
 *     {@link ApiOptions#maxRequestBytes}, a member uses at least 64 ms per MiB of that
 * @param snapshotsByCost whether snapshots are spaced by their cost, as a node does by default, instead of by
 *     {@code snapshotEntries}
 * @param api options of the client API
 * @param divergencePolicy what the member does when it differs from the majority
 * @param initialCorruptCheck whether a member that starts lets its clients wait until a majority has confirmed its
 *     state, for 5 s at most
 * @param clientLimits how many connections and streams the member admits
 * @param electionPriority see {@link RaftServerBuilder#electionPriority}
 */
@ApiStatus.Internal
public record ServiceTuning(
        Map<Long, HostPort> peerRoutes,
        int snapshotEntries,
        Duration electionTimeout,
        boolean snapshotsByCost,
        ApiOptions api,
        DivergencePolicy divergencePolicy,
        boolean initialCorruptCheck,
        ClientLimits clientLimits,
        int electionPriority) {
    /** The default number of entries between two snapshots. */
    public static final int SNAPSHOT_ENTRIES = 100_000;

    /**
     * The default for the shortest election timeout. It exceeds the time for which a busy machine may delay a process,
     * which would otherwise cause one election after another, but still yields a new leader within about a second.
     */
    public static final Duration ELECTION_TIMEOUT = Duration.ofMillis(500);

    /**
     * The largest request that any member accepts, plus what the most operations add to it as a command. The options of
     * a member apply earlier, when it admits a request.
     */
    private static final int ENTRY_BYTES_MAX =
            ApiOptions.REQUEST_BYTES_CEILING + 64 * KvLimits.LARGE_OPERATIONS_IN_ALL_MAX;

    /**
     * Watchers at followers wait for this delay. Under load, the next entries are sent earlier and carry the commit
     * index, too.
     */
    private static final long COMMIT_DELAY_NANOS = 1_000;

    /** Heartbeats wait while an entry is encoded, sent and applied, so the largest one must not cause an election. */
    private static final Duration ELECTION_TIMEOUT_PER_MIB = Duration.ofMillis(64);

    private static final Duration ELECTION_TIMEOUT_LEAST = Duration.ofMillis(10);

    /** No routes, snapshots spaced by their cost, elections after 500 ms to 1 s of silence. */
    public static final ServiceTuning DEFAULT = new ServiceTuning(Map.of(), SNAPSHOT_ENTRIES, ELECTION_TIMEOUT, true);

    /**
     * @throws IllegalArgumentException if {@code snapshotEntries}, the election timeout or the priority is out of range
     */
    public ServiceTuning {
        peerRoutes = Map.copyOf(peerRoutes);
        Objects.requireNonNull(api, "api");
        Objects.requireNonNull(divergencePolicy, "divergencePolicy");
        Objects.requireNonNull(clientLimits, "clientLimits");
        if (snapshotEntries < 1) {
            throw new IllegalArgumentException("at least 1 entry lies between two snapshots, not " + snapshotEntries);
        }
        if (electionTimeout.compareTo(ELECTION_TIMEOUT_LEAST) < 0) {
            throw new IllegalArgumentException(
                    "an election timeout has at least 10 ms, not " + electionTimeout.toMillis());
        }
        if (electionPriority < 0 || electionPriority > CoreOptions.PRIORITY_MAX) {
            throw new IllegalArgumentException(
                    "an election priority is from 0 to " + CoreOptions.PRIORITY_MAX + ", not " + electionPriority);
        }
    }

    /** Creates options with the election priority 0. */
    public ServiceTuning(
            Map<Long, HostPort> peerRoutes,
            int snapshotEntries,
            Duration electionTimeout,
            boolean snapshotsByCost,
            ApiOptions api,
            DivergencePolicy divergencePolicy,
            boolean initialCorruptCheck,
            ClientLimits clientLimits) {
        this(
                peerRoutes,
                snapshotEntries,
                electionTimeout,
                snapshotsByCost,
                api,
                divergencePolicy,
                initialCorruptCheck,
                clientLimits,
                0);
    }

    /** Creates options with {@link DivergencePolicy#HALT_ON_STATE}, no initial check and the default limits. */
    public ServiceTuning(
            Map<Long, HostPort> peerRoutes,
            int snapshotEntries,
            Duration electionTimeout,
            boolean snapshotsByCost,
            ApiOptions api) {
        this(
                peerRoutes,
                snapshotEntries,
                electionTimeout,
                snapshotsByCost,
                api,
                DigestOptions.DEFAULT.policy(),
                false,
                ClientLimits.DEFAULT);
    }

    /** Creates options with {@link ApiOptions#DEFAULT}. */
    public ServiceTuning(
            Map<Long, HostPort> peerRoutes, int snapshotEntries, Duration electionTimeout, boolean snapshotsByCost) {
        this(peerRoutes, snapshotEntries, electionTimeout, snapshotsByCost, ApiOptions.DEFAULT);
    }

    /** Creates options with a snapshot every {@code snapshotEntries}, whatever it costs. */
    public ServiceTuning(Map<Long, HostPort> peerRoutes, int snapshotEntries, Duration electionTimeout) {
        this(peerRoutes, snapshotEntries, electionTimeout, false);
    }

    /** Returns a copy with other options of the client API. */
    public ServiceTuning withApi(ApiOptions options) {
        return new ServiceTuning(
                peerRoutes,
                snapshotEntries,
                electionTimeout,
                snapshotsByCost,
                options,
                divergencePolicy,
                initialCorruptCheck,
                clientLimits,
                electionPriority);
    }

    /** Returns a copy with another divergence policy. */
    public ServiceTuning withDivergencePolicy(DivergencePolicy policy) {
        return new ServiceTuning(
                peerRoutes,
                snapshotEntries,
                electionTimeout,
                snapshotsByCost,
                api,
                policy,
                initialCorruptCheck,
                clientLimits,
                electionPriority);
    }

    /** Returns a copy with other limits on connections and streams. */
    public ServiceTuning withClientLimits(ClientLimits limits) {
        return new ServiceTuning(
                peerRoutes,
                snapshotEntries,
                electionTimeout,
                snapshotsByCost,
                api,
                divergencePolicy,
                initialCorruptCheck,
                limits,
                electionPriority);
    }

    DigestOptions digests() {
        return new DigestOptions(divergencePolicy, DigestOptions.DEFAULT.intervalNanos(), initialCorruptCheck);
    }

    /** The election timeout, extended if the largest request needs that. */
    Duration effectiveElectionTimeout() {
        Duration forRequests =
                ELECTION_TIMEOUT_PER_MIB.multipliedBy(api.maxRequestBytes()).dividedBy(1 << 20);
        boolean raised = api.maxRequestBytes() > ApiOptions.DEFAULT.maxRequestBytes();
        return raised && forRequests.compareTo(electionTimeout) > 0 ? forRequests : electionTimeout;
    }

    /** The replica's limits. The log keeps at most as many entries behind a snapshot as lie between two snapshots. */
    Limits limits() {
        long silence = effectiveElectionTimeout().toNanos();
        return Limits.DEFAULT
                .withTimeoutsNanos(silence / 3, silence, 2 * silence)
                .withEntryBytesMax(ENTRY_BYTES_MAX)
                .withCommitDelayNanos(COMMIT_DELAY_NANOS)
                .withTrailingEntries(Math.min(Limits.DEFAULT.trailingEntries(), snapshotEntries));
    }
}

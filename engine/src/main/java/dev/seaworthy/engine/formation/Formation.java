package dev.seaworthy.engine.formation;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.formation.Obstacle.Kind;
import dev.seaworthy.engine.formation.PeerReply.Failed;
import dev.seaworthy.engine.formation.PeerReply.Forming;
import dev.seaworthy.engine.formation.PeerReply.Running;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * One node's part in forming a cluster: a deterministic state machine that takes events with the time and returns
 * effects. Not thread-safe.
 *
 * <ol>
 *   <li>A node stores a random disk id, and queries all peers in rounds. An answer is the peer's durable state.
 *   <li>When all peers have answered in one round, the node stores a {@link Promise} of the configuration with their
 *       disks. A disk makes at most one promise.
 *   <li>The node starts as a member when all members have made the same promise, or when one of them already runs with
 *       the promised cluster id, which proves the same.
 * </ol>
 *
 * <p>Two configurations that all their members have promised share no disk, because each disk promises once. All disks
 * of such a configuration existed together when the first of them promised it, and a node has one disk at a time. So a
 * second configuration of the same nodes can form only after every disk of the first is lost. This argument does not
 * depend on time, or on the order or age of messages.
 *
 * <p>That argument does not cover members that were added later. They outlive the disks of the list, and keep calling
 * its addresses. So a node listens for some time before it promises, and refuses to start if such a member calls.
 *
 * <p>Rounds serve only progress: they keep a node from promising a disk that was lost long ago. A promise is never
 * withdrawn, because the peers that have seen it may have committed entries before they lost their disks.
 */
public final class Formation {
    /** How long a round waits for answers. */
    public static final long ROUND_TIMEOUT_NANOS = 5_000_000_000L;

    /** How long a node listens before it promises; more than the 2 s after which a running member calls again. */
    public static final long LISTEN_NANOS = 2_500_000_000L;

    /** The pause between two rounds. */
    static final long ROUND_PAUSE_NANOS = 200_000_000L;

    /** How often unchanged obstacles are reported again. */
    static final long REPORT_INTERVAL_NANOS = 10_000_000_000L;

    private enum Phase {
        NEW,
        PERSISTING,
        QUERYING,
        PAUSED,
        DONE
    }

    private final MemberList list;
    private final Member self;
    private final boolean wasStored;
    private final boolean listens;
    /** The outcomes of the current round. */
    private final Map<Long, PeerReply> replies = new TreeMap<>();
    /** The peers that are known to have made this node's promise. */
    private final Set<Long> confirmed = new TreeSet<>();

    private Optional<Promise> promise;
    private Phase phase = Phase.NEW;
    private long round;
    private long deadlineNanos;
    private long listenUntilNanos;
    private FormationEffect.Report lastReport;
    private long lastReportNanos;

    /**
     * Creates the state machine of one process.
     *
     * @param stored what is on disk; empty if the disk is empty
     * @param random positive, and drawn anew for every process: the disk id of an empty disk, and the first round
     * @param listens false if no member can know this node's address, or if the new cluster is meant to replace one
     * @throws IllegalArgumentException if the disk holds a promise for another member list or another node
     */
    public Formation(MemberList list, Optional<FormationState> stored, long random, boolean listens) {
        this.list = list;
        this.listens = listens;
        self = new Member(list.self(), stored.map(FormationState::diskId).orElse(random));
        wasStored = stored.isPresent();
        promise = stored.flatMap(FormationState::promise);
        round = random;
        if (promise.isPresent()
                && (promise.get().listDigest() != list.digest()
                        || !promise.get().members().contains(self))) {
            throw new IllegalArgumentException("this node has already agreed to form a cluster with another member"
                    + " list, token or name. Start it with the earlier ones, or, if no member of that cluster has ever"
                    + " served clients, empty the data directories of all its members");
        }
    }

    /** The first event. */
    public List<FormationEffect> onStart(long nowNanos) {
        require(Phase.NEW);
        return wasStored ? publishAndQuery(nowNanos) : persist();
    }

    /** The state of the last {@link FormationEffect.Persist} is durable. */
    public List<FormationEffect> onPersisted(long nowNanos) {
        require(Phase.PERSISTING);
        return publishAndQuery(nowNanos);
    }

    /** A query has an outcome. Outcomes may be lost, repeated or late. */
    public List<FormationEffect> onReply(long nowNanos, long nodeId, long queryRound, PeerReply reply) {
        if (phase != Phase.QUERYING || queryRound != round || !list.peers().contains(nodeId)) {
            return List.of();
        }
        if (nowNanos - deadlineNanos >= 0) {
            return endRound(nowNanos);
        }
        replies.putIfAbsent(nodeId, reply);
        if (promise.isPresent()) {
            long clusterId = promise.get().clusterId();
            if (reply instanceof Forming peer
                    && peer.member().nodeId() == nodeId
                    && peer.promisedClusterId() == clusterId) {
                confirmed.add(nodeId);
            }
            if (confirmed.size() == list.peers().size() || reply.equals(new Running(clusterId))) {
                return finish(new FormationEffect.Form(self, promise.get()));
            }
        }
        return replies.size() == list.peers().size() ? endRound(nowNanos) : List.of();
    }

    /** A running member has connected, and has asked for the member {@code called}. */
    public List<FormationEffect> onCalled(long callerId, long clusterId, Member called) {
        boolean isUndecided = promise.isEmpty() && (phase == Phase.QUERYING || phase == Phase.PAUSED);
        return listens && isUndecided && called.diskId() != self.diskId()
                ? finish(new FormationEffect.Refuse(callerId, clusterId, true))
                : List.of();
    }

    /** Time has passed; does nothing before {@link #nextDeadlineNanos}. */
    public List<FormationEffect> onTick(long nowNanos) {
        if (nowNanos - deadlineNanos < 0) {
            return List.of();
        }
        return switch (phase) {
            case QUERYING -> endRound(nowNanos);
            case PAUSED -> startRound(nowNanos);
            case NEW, PERSISTING, DONE -> List.of();
        };
    }

    /** When to call {@link #onTick}; {@link Long#MAX_VALUE} if there is no need. */
    public long nextDeadlineNanos() {
        return phase == Phase.QUERYING || phase == Phase.PAUSED ? deadlineNanos : Long.MAX_VALUE;
    }

    private List<FormationEffect> persist() {
        phase = Phase.PERSISTING;
        return List.of(new FormationEffect.Persist(new FormationState(self.diskId(), promise)));
    }

    private List<FormationEffect> publishAndQuery(long nowNanos) {
        long clusterId = promise.map(Promise::clusterId).orElse(Promise.NO_CLUSTER);
        listenUntilNanos = nowNanos + (listens ? LISTEN_NANOS : 0);
        List<FormationEffect> effects = new ArrayList<>();
        effects.add(new FormationEffect.Publish(new Forming(self, list.digest(), clusterId)));
        effects.addAll(startRound(nowNanos));
        return effects;
    }

    private List<FormationEffect> startRound(long nowNanos) {
        phase = Phase.QUERYING;
        round++;
        replies.clear();
        deadlineNanos = nowNanos + ROUND_TIMEOUT_NANOS;
        if (list.peers().isEmpty()) {
            return promise.isPresent() ? finish(new FormationEffect.Form(self, promise.get())) : endRound(nowNanos);
        }
        return list.peers().stream()
                .<FormationEffect>map(node -> new FormationEffect.Query(node, round))
                .toList();
    }

    private List<FormationEffect> endRound(long nowNanos) {
        for (Map.Entry<Long, PeerReply> reply : replies.entrySet()) {
            // A peer that runs with the promised cluster id would have ended the formation already.
            if (reply.getValue() instanceof Running peer) {
                return finish(new FormationEffect.Refuse(reply.getKey(), peer.clusterId(), promise.isEmpty()));
            }
        }
        Optional<Promise> observed = observedConfiguration();
        Optional<Promise> expected = promise.or(() -> observed);
        // A confirmed peer is no longer needed, but if it has lost its disk, the others can never make the promise.
        List<Obstacle> obstacles = list.peers().stream()
                .flatMap(node -> obstacle(node, expected).stream())
                .filter(it -> it.kind() == Kind.CONFLICT || !confirmed.contains(it.nodeId()))
                .toList();
        if (promise.isEmpty() && observed.isPresent() && obstacles.isEmpty()) {
            if (nowNanos - listenUntilNanos < 0) {
                phase = Phase.PAUSED;
                deadlineNanos = listenUntilNanos;
                return List.of();
            }
            promise = observed;
            return persist();
        }
        phase = Phase.PAUSED;
        deadlineNanos = nowNanos + ROUND_PAUSE_NANOS;
        boolean deadlocked = observed.isPresent() && obstacles.stream().anyMatch(it -> it.kind() == Kind.CONFLICT);
        return report(nowNanos, new FormationEffect.Report(obstacles, deadlocked));
    }

    /** The configuration of the disks that have answered in this round; empty unless all peers have. */
    private Optional<Promise> observedConfiguration() {
        List<Member> members = new ArrayList<>(List.of(self));
        for (long node : list.peers()) {
            if (!(replies.get(node) instanceof Forming peer)
                    || mismatch(node, peer).isPresent()) {
                return Optional.empty();
            }
            members.add(peer.member());
        }
        return Optional.of(new Promise(list.digest(), members));
    }

    private Optional<Obstacle> obstacle(long node, Optional<Promise> expected) {
        PeerReply reply = replies.get(node);
        if (!(reply instanceof Forming peer)) {
            String reason = reply instanceof Failed failed ? failed.reason() : "it has not answered in time";
            return Optional.of(new Obstacle(node, Kind.UNREACHABLE, reason));
        }
        Optional<Obstacle> mismatch = mismatch(node, peer);
        if (mismatch.isPresent() || expected.isEmpty()) {
            return mismatch;
        }
        if (!expected.get().members().contains(peer.member())) {
            return Optional.of(new Obstacle(node, Kind.CONFLICT, "it has lost the disk that this node agreed to"));
        }
        if (peer.promisedClusterId() == Promise.NO_CLUSTER) {
            return promise.map(own -> new Obstacle(node, Kind.NO_PROMISE, "it has yet to reach all members"));
        }
        return peer.promisedClusterId() == expected.get().clusterId()
                ? Optional.empty()
                : Optional.of(new Obstacle(node, Kind.CONFLICT, "it has agreed to a cluster with other disks"));
    }

    private Optional<Obstacle> mismatch(long node, Forming peer) {
        if (peer.listDigest() != list.digest()) {
            return Optional.of(new Obstacle(
                    node,
                    Kind.MISCONFIGURED,
                    "it has another member list or token, or another backup; give all members the same"));
        }
        if (peer.member().nodeId() != node) {
            String reason = "node " + peer.member().nodeId() + " answers at its address; check the members' names";
            return Optional.of(new Obstacle(node, Kind.MISCONFIGURED, reason));
        }
        return Optional.empty();
    }

    private List<FormationEffect> report(long nowNanos, FormationEffect.Report report) {
        boolean isRepeated = lastReport != null
                && lastReport.deadlocked() == report.deadlocked()
                && kinds(lastReport).equals(kinds(report));
        if (isRepeated && nowNanos - lastReportNanos < REPORT_INTERVAL_NANOS) {
            return List.of();
        }
        lastReport = report;
        lastReportNanos = nowNanos;
        return List.of(report);
    }

    /** Omits the reasons, whose text can differ in every round. */
    private static Map<Long, Kind> kinds(FormationEffect.Report report) {
        Map<Long, Kind> kinds = new TreeMap<>();
        report.obstacles().forEach(obstacle -> kinds.put(obstacle.nodeId(), obstacle.kind()));
        return kinds;
    }

    private List<FormationEffect> finish(FormationEffect last) {
        phase = Phase.DONE;
        return List.of(last);
    }

    private void require(Phase expected) {
        if (phase != expected) {
            throw new IllegalStateException("the formation is in phase " + phase + ", not " + expected);
        }
    }
}

package dev.seaworthy.service;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.PeerStatus;
import dev.seaworthy.engine.core.Status;
import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.etcd.ClusterGrpc;
import dev.seaworthy.etcd.MemberPromoteRequest;
import dev.seaworthy.etcd.MemberUpdateRequest;
import dev.seaworthy.etcd.MemberUpdateResponse;
import dev.seaworthy.kv.members.MemberRecord;
import dev.seaworthy.node.NodeStatus;
import dev.seaworthy.node.RaftNode;
import dev.seaworthy.service.ops.MeteredStateMachine;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A member's periodic tasks: it keeps its name and client URLs in its record up to date, and its peer URL if it has
 * moved. While it leads, it promotes learners that are to vote as soon as they have caught up. It takes a snapshot when
 * the store outgrows the first release, and when authentication is enabled or disabled. Every task may safely run
 * twice.
 */
final class Housekeeping {
    private static final Logger LOG = LoggerFactory.getLogger(Housekeeping.class);
    private static final Duration INTERVAL = Duration.ofMillis(200);
    private static final long MOVE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final RaftNode node;
    private final Requests requests;
    private final MembershipChanges changes;
    private final MemberAddresses addresses;
    private final MeteredStateMachine store;
    private final AtomicBoolean busy = new AtomicBoolean();
    /** When to try again to change the address. */
    private volatile long moveAgainNanos = System.nanoTime();

    private volatile boolean toldOfMove;

    Housekeeping(
            RaftNode node,
            Requests requests,
            MembershipChanges changes,
            MemberAddresses addresses,
            MeteredStateMachine store) {
        this.store = store;
        this.node = node;
        this.requests = requests;
        this.changes = changes;
        this.addresses = addresses;
    }

    /** Starts the tasks, which end with the timer. */
    void start(ScheduledExecutorService timer) {
        PeriodicTask.schedule(timer, "housekeeping", INTERVAL, this::look);
    }

    private void look() {
        // An earlier release refuses to start with such a snapshot, whereas it would skip the commands in the log.
        boolean outgrown = store.takeJustOutgrown();
        // After a restart, the snapshot alone says whether calls need a user, until the member has found a leader.
        boolean authToggled = store.takeAuthJustToggled();
        if (outgrown || authToggled) {
            CompletableFuture<OptionalLong> unused = node.takeSnapshot();
        }
        if (node.leaderId() == 0) {
            return;
        }
        if (ownRecordIsOld()) {
            alone(this::describeItself);
        } else if (addresses.moved() && System.nanoTime() - moveAgainNanos >= 0) {
            alone(this::move);
        } else if (node.leaderId() == node.self().nodeId() && someoneIsToVote()) {
            alone(() -> node.status().thenCompose(this::promote));
        }
    }

    private boolean ownRecordIsOld() {
        Member self = node.self();
        Configuration configuration = addresses.configuration();
        return configuration.contains(self)
                && !addresses.own(self).equals(addresses.directory().of(self.nodeId()));
    }

    /** Omits the peer URLs, which belong to the membership and may be changed by someone else at the same time. */
    private CompletableFuture<MemberUpdateResponse> describeItself() {
        MemberRecord own = addresses.own(node.self());
        MemberUpdateRequest request = MemberUpdateRequest.newBuilder()
                .setID(own.member().nodeId())
                .setName(own.name())
                .addAllClientURLs(own.clientUrls())
                .build();
        return update(request);
    }

    /**
     * Tells the cluster the address that was changed in the configuration file. It is refused as long as another member
     * is known by it, which may have moved, too.
     */
    private CompletableFuture<MemberUpdateResponse> move() {
        moveAgainNanos = System.nanoTime() + MOVE_NANOS;
        MemberUpdateRequest request = MemberUpdateRequest.newBuilder()
                .setID(node.self().nodeId())
                .addAllPeerURLs(addresses.configuredUrls())
                .build();
        return update(request).whenComplete((done, failure) -> {
            if (failure == null) {
                addresses.announced();
                LOG.info("node {} has moved to {}", node.self().nodeId(), addresses.configuredUrls());
            } else if (!toldOfMove) {
                toldOfMove = true;
                LOG.warn(
                        "node {} has moved to {}, but the cluster does not know it yet: {}",
                        node.self().nodeId(),
                        addresses.configuredUrls(),
                        failure.getMessage());
            }
        });
    }

    /** The leader takes this only from root, for whom a member can make a token: it has the key that signs them. */
    private CompletableFuture<MemberUpdateResponse> update(MemberUpdateRequest request) {
        var mutation = new Mutation<>(
                ClusterGrpc.getMemberUpdateMethod(),
                request,
                () -> changes.update(request),
                bytes -> ClusterService.parsed(MemberUpdateResponse.parser(), bytes),
                false);
        return Callers.as(Callers.root(store.view().auth()), () -> requests.carryOut(mutation));
    }

    private boolean someoneIsToVote() {
        return addresses.configuration().learners().stream()
                .map(it -> addresses.directory().of(it.nodeId()))
                .anyMatch(it -> it != null && it.toVote());
    }

    private CompletableFuture<ProposalOutcome> promote(NodeStatus now) {
        Status replica = now.replica();
        for (PeerStatus peer : replica.peers()) {
            MemberRecord record = addresses.directory().of(peer.member().nodeId());
            if (peer.caughtUp()
                    && replica.configuration().learners().contains(peer.member())
                    && record != null
                    && record.toVote()) {
                LOG.info("node {} keeps pace and is to vote", peer.member().nodeId());
                return changes.promote(MemberPromoteRequest.newBuilder()
                        .setID(peer.member().nodeId())
                        .build());
            }
        }
        return CompletableFuture.completedFuture(null);
    }

    /** Runs one task at a time. A failed task is tried again at the next check. */
    private void alone(Supplier<? extends CompletableFuture<?>> work) {
        if (!busy.compareAndSet(false, true)) {
            return;
        }
        try {
            CompletableFuture<?> unused = work.get().whenComplete((done, failure) -> {
                busy.set(false);
                if (failure != null) {
                    LOG.debug("node {} tries again later", node.self().nodeId(), failure);
                }
            });
        } catch (RuntimeException e) {
            busy.set(false);
            LOG.debug("node {} tries again later", node.self().nodeId(), e);
        }
    }
}

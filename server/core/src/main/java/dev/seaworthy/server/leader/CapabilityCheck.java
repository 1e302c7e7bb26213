package dev.seaworthy.server.leader;

import dev.seaworthy.engine.core.Capabilities;
import dev.seaworthy.engine.core.PeerStatus;
import dev.seaworthy.kv.members.MemberRecord;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.read.ReplicaRead;
import dev.seaworthy.server.state.ServerContext;
import java.util.List;
import java.util.function.Consumer;

/**
 * Finds out, on the leader, whether every member supports a capability.
 *
 * <p>A member that the leader has not heard from is no obstacle if it cannot be running an earlier release on the
 * cluster's data: because it has never been started, or because the state has outgrown that release. Members refuse its
 * connections if it is started with that release later.
 */
public final class CapabilityCheck {
    private final ServerContext server;
    private final int capability;
    private final long term;
    private final Runnable supported;
    private final Consumer<Outcome<byte[]>> rejected;
    private final long untilNanos;

    CapabilityCheck(
            ServerContext server, int capability, long term, Runnable supported, Consumer<Outcome<byte[]>> rejected) {
        this.server = server;
        this.capability = capability;
        this.term = term;
        this.supported = supported;
        this.rejected = rejected;
        untilNanos = server.timers().now() + server.limits().calls().capabilityWaitNanos();
    }

    /** Whether the leader has heard from a member, and knows that it lacks a capability. */
    public static boolean isKnownToLack(PeerStatus peer, int capability) {
        return !hasUnknownCapabilities(peer) && !Capabilities.have(peer.capabilities(), capability);
    }

    /** Whether the leader has not heard which capabilities a member has. */
    public static boolean hasUnknownCapabilities(PeerStatus peer) {
        return peer.capabilities() == Capabilities.NONE;
    }

    void start() {
        if (!server.leads(term)) {
            reject(Cause.NO_LEADER, 0);
        } else if (isInUse()) {
            supported.run();
        } else {
            checkPeers(server.raft().status().peers());
        }
    }

    /** Another command may have passed its check while this one has waited. */
    private boolean isInUse() {
        return switch (capability) {
            case Capabilities.STORE_LEASES, Capabilities.STORE_USERS ->
                server.store().hasLeasesOrUsers();
            case Capabilities.STORE_LARGE_TRANSACTIONS -> server.store().hasLargeTransactions();
            case Capabilities.STATE_MACHINE -> server.store().hasApplicationState();
            default -> false;
        };
    }

    private void checkPeers(List<PeerStatus> peers) {
        for (PeerStatus peer : peers) {
            if (isKnownToLack(peer, capability)) {
                boolean ofApplication = capability == Capabilities.STATE_MACHINE;
                reject(
                        ofApplication ? Cause.MEMBER_LACKS_STATE_MACHINE : Cause.MEMBER_RUNS_OLDER_RELEASE,
                        peer.member().nodeId());
                return;
            }
            if (capability == Capabilities.STATE_MACHINE && differsInDurability(peer)) {
                reject(Cause.MEMBER_STATE_MACHINE_DIFFERS, peer.member().nodeId());
                return;
            }
        }
        List<PeerStatus> unheard =
                peers.stream().filter(CapabilityCheck::hasUnknownCapabilities).toList();
        if (unheard.isEmpty()) {
            supported.run();
        } else if (server.timers().now() < untilNanos) {
            // A new leader hears from its followers within a moment.
            server.timers().scheduleAfter(server.limits().calls().pauseNanos(), this::start);
        } else if (capability == Capabilities.STATE_MACHINE && server.store().hasLeasesOrUsers()) {
            supported.run();
        } else {
            ReplicaRead.detachedBarrier(server, outcome -> checkNeverStarted(unheard, outcome));
        }
    }

    private boolean differsInDurability(PeerStatus peer) {
        int differences = peer.capabilities() ^ server.store().application().capabilities();
        return !hasUnknownCapabilities(peer) && Capabilities.have(differences, Capabilities.CHECKPOINTS);
    }

    private void checkNeverStarted(List<PeerStatus> unheard, Outcome<byte[]> barrier) {
        if (barrier.cause() != null) {
            rejected.accept(barrier);
            return;
        }
        for (PeerStatus peer : unheard) {
            // Every release records a member's name when the member first finds the leader.
            MemberRecord record = server.store().directory().of(peer.member().nodeId());
            if (record != null && !record.name().isEmpty()) {
                reject(Cause.MEMBER_UNHEARD, peer.member().nodeId());
                return;
            }
        }
        supported.run();
    }

    private void reject(Cause cause, long nodeId) {
        rejected.accept(new Outcome.Rejected<>(cause, nodeId));
    }
}

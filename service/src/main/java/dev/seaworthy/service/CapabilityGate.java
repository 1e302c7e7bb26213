package dev.seaworthy.service;

import dev.seaworthy.client.Certainty;
import dev.seaworthy.engine.core.Capabilities;
import dev.seaworthy.engine.core.PeerStatus;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.core.RoleName;
import dev.seaworthy.engine.core.Status;
import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.kv.KvCodec;
import dev.seaworthy.kv.LeaseCommand;
import dev.seaworthy.kv.StoreView;
import dev.seaworthy.node.RaftNode;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Proposes commands that not every release knows. The leader first makes sure that every member does: one of an earlier
 * release would ignore such commands, and its data would differ. Thread-safe.
 */
final class CapabilityGate {
    /**
     * Announced by members that authenticate the renewals they forward; release 0.2.0 does not. Far above the bits of
     * {@link Capabilities}, because the engine has no use for it.
     */
    static final int AUTHENTICATES_RENEWALS = 1 << 14;

    private static final byte[] ENABLE_LEASES = KvCodec.encode(new LeaseCommand.Enable());
    private static final long PAUSE_MILLIS = 50;
    private static final int ATTEMPTS = 20;

    private final RaftNode node;
    private final Requests requests;
    private final Supplier<StoreView> store;

    CapabilityGate(RaftNode node, Requests requests, Supplier<StoreView> store) {
        this.node = node;
        this.requests = requests;
        this.store = store;
    }

    /**
     * Proposes a command that mentions leases on this member, as {@link Requests#propose} does. Before the first one,
     * leases are allowed for good.
     */
    CompletableFuture<ProposalOutcome> proposeWithLeases(byte[] command) {
        if (store.get().hasLeases()) {
            return requests.propose(command);
        }
        return ifAllKnow(
                unlessThereWereUsers(Capabilities.STORE_LEASES),
                ATTEMPTS,
                () -> requests.propose(ENABLE_LEASES)
                        .thenCompose(outcome -> outcome instanceof ProposalOutcome.Committed
                                ? requests.propose(command)
                                : CompletableFuture.completedFuture(outcome)));
    }

    /**
     * Proposes a command about users and roles on this member, as {@link Requests#propose} does. After the first one,
     * they are allowed for good.
     *
     * @param command makes the command; called only if this member leads
     */
    CompletableFuture<ProposalOutcome> proposeAboutUsers(Supplier<CompletableFuture<byte[]>> command) {
        int needed = unlessThereWereUsers(Capabilities.STORE_USERS);
        return ifAllKnow(needed, ATTEMPTS, () -> command.get().thenCompose(requests::propose));
    }

    /** All members had to know users before the first one was added, and whoever knows users knows leases. */
    private int unlessThereWereUsers(int capability) {
        return store.get().auth().hasEverChanged() ? Capabilities.NONE : capability;
    }

    /** Proposes the first command for the application on this member, as {@link Requests#propose} does. */
    CompletableFuture<ProposalOutcome> proposeFirstForApplication(byte[] command) {
        return ifAllKnow(Capabilities.STATE_MACHINE, ATTEMPTS, () -> requests.propose(command))
                .thenApply(outcome -> {
                    if (outcome instanceof ProposalOutcome.Refused refused
                            && refused.reason() == Reason.CAPABILITY_MISSING) {
                        throw Certainty.notExecuted(EtcdErrors.STATE_MACHINE_NOT_EVERYWHERE);
                    }
                    return outcome;
                });
    }

    /**
     * Completes normally if a forwarded renewal without a user may come from a member of release 0.2.0. Any client can
     * mark a call as forwarded, so such renewals are accepted only while the cluster has such a member.
     */
    CompletableFuture<Void> admitAnonymousRenewal() {
        return node.status().thenAccept(now -> {
            Status replica = now.replica();
            if (replica.role() != RoleName.LEADER) {
                throw Certainty.notExecuted(EtcdErrors.NOT_LEADER);
            }
            if (replica.peers().stream().noneMatch(peer -> isKnownToLack(peer, AUTHENTICATES_RENEWALS))) {
                // The sender's first message to a new leader may be under way. It retries on "no leader".
                boolean unheard = replica.peers().stream().anyMatch(CapabilityGate::isUnheard);
                throw Certainty.notExecuted(unheard ? EtcdErrors.NO_LEADER : EtcdErrors.USER_EMPTY);
            }
        });
    }

    private static boolean isUnheard(PeerStatus peer) {
        return peer.capabilities() == Capabilities.NONE;
    }

    private static boolean isKnownToLack(PeerStatus peer, int capability) {
        return !isUnheard(peer) && !Capabilities.have(peer.capabilities(), capability);
    }

    private CompletableFuture<ProposalOutcome> ifAllKnow(
            int capability, int attempts, Supplier<CompletableFuture<ProposalOutcome>> then) {
        return node.status().thenCompose(now -> {
            Status replica = now.replica();
            if (replica.role() != RoleName.LEADER) {
                return refused(Reason.NOT_LEADER, replica);
            }
            if (replica.peers().stream().allMatch(peer -> Capabilities.have(peer.capabilities(), capability))) {
                return then.get();
            }
            boolean unheard = replica.peers().stream().anyMatch(CapabilityGate::isUnheard);
            if (!unheard || attempts == 0) {
                return refused(Reason.CAPABILITY_MISSING, replica);
            }
            // A new leader hears from its followers within a moment.
            Executor later = CompletableFuture.delayedExecutor(PAUSE_MILLIS, TimeUnit.MILLISECONDS);
            return CompletableFuture.runAsync(() -> {}, later)
                    .thenCompose(paused -> ifAllKnow(capability, attempts - 1, then));
        });
    }

    private static CompletableFuture<ProposalOutcome> refused(Reason reason, Status replica) {
        return CompletableFuture.completedFuture(new ProposalOutcome.Refused(reason, replica.leaderId()));
    }
}

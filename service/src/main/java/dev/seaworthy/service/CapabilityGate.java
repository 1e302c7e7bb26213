package dev.seaworthy.service;

import dev.seaworthy.client.Certainty;
import dev.seaworthy.engine.core.Capabilities;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.PeerStatus;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.core.RoleName;
import dev.seaworthy.engine.core.Status;
import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.kv.KvCodec;
import dev.seaworthy.kv.LeaseCommand;
import dev.seaworthy.kv.StoreView;
import dev.seaworthy.kv.members.MemberRecord;
import dev.seaworthy.node.RaftNode;
import dev.seaworthy.service.ops.MeteredStateMachine;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Proposes commands that not every release knows. The leader first makes sure that every member does: an earlier
 * release would ignore such commands, and its data would differ. Thread-safe.
 *
 * <p>A member that the leader has not heard from is no obstacle to leases and users if it cannot be running release
 * 0.1.0 on the cluster's data: because the state has outgrown it, as that of a {@linkplain InitialState new cluster}
 * has, or because the member has never been started. Members refuse its connections if it is started with that release
 * later.
 */
final class CapabilityGate {
    /**
     * Announced by members that authenticate the renewals they forward; release 0.2.0 does not. Far above the bits of
     * {@link Capabilities}, because the engine has no use for it.
     */
    static final int AUTHENTICATES_RENEWALS = 1 << 14;

    private static final byte[] ENABLE_LEASES = KvCodec.encode(new LeaseCommand.Enable());
    private static final byte[] ENABLE_LARGE_TRANSACTIONS = KvCodec.encodeEnableLargeTransactions();
    private static final long PAUSE_MILLIS = 50;
    private static final int ATTEMPTS = 20;

    private final RaftNode node;
    private final Requests requests;
    private final MeteredStateMachine store;

    CapabilityGate(RaftNode node, Requests requests, MeteredStateMachine store) {
        this.node = node;
        this.requests = requests;
        this.store = store;
    }

    /**
     * Proposes a command that mentions leases on this member, as {@link Requests#propose} does. Before the first one,
     * leases are allowed for good.
     */
    CompletableFuture<ProposalOutcome> proposeWithLeases(byte[] command) {
        if (store.view().hasLeases()) {
            return requests.propose(command);
        }
        return ifAllKnow(
                unlessOutgrown(Capabilities.STORE_LEASES),
                ATTEMPTS,
                () -> enable(ENABLE_LEASES, () -> requests.propose(command)));
    }

    /**
     * Calls {@code propose} once {@linkplain dev.seaworthy.kv.Transaction#isLarge large transactions} are allowed,
     * which they then are for good. Before that, the leader must have heard from every member that has ever been
     * started.
     */
    CompletableFuture<ProposalOutcome> withLargeTransactions(Supplier<CompletableFuture<ProposalOutcome>> propose) {
        return store.hasLargeTransactions()
                ? propose.get()
                : ifAllKnow(
                        Capabilities.STORE_LARGE_TRANSACTIONS,
                        ATTEMPTS,
                        () -> enable(ENABLE_LARGE_TRANSACTIONS, propose));
    }

    private CompletableFuture<ProposalOutcome> enable(
            byte[] command, Supplier<CompletableFuture<ProposalOutcome>> then) {
        return requests.propose(command)
                .thenCompose(outcome -> outcome instanceof ProposalOutcome.Committed
                        ? then.get()
                        : CompletableFuture.completedFuture(outcome));
    }

    /**
     * Proposes a command about users and roles on this member, as {@link Requests#propose} does. After the first one,
     * they are allowed for good.
     *
     * @param command makes the command; called only if this member leads
     */
    CompletableFuture<ProposalOutcome> proposeAboutUsers(Supplier<CompletableFuture<byte[]>> command) {
        int needed = unlessOutgrown(Capabilities.STORE_USERS);
        return ifAllKnow(needed, ATTEMPTS, () -> command.get().thenCompose(requests::propose));
    }

    /** Leases and users came with the same release, which every member must run once there were either. */
    private boolean hasOutgrownFirstRelease() {
        StoreView state = store.view();
        return state.hasLeases() || state.auth().hasEverChanged();
    }

    private int unlessOutgrown(int capability) {
        return hasOutgrownFirstRelease() ? Capabilities.NONE : capability;
    }

    /**
     * Proposes the first command for the application on this member, as {@link Requests#propose} does. A member that is
     * down now and comes back without the application halts at this command.
     */
    CompletableFuture<ProposalOutcome> proposeFirstForApplication(byte[] command) {
        return ifAllKnow(Capabilities.STATE_MACHINE, ATTEMPTS, () -> requests.propose(command));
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
                return CompletableFuture.completedFuture(
                        new ProposalOutcome.Refused(Reason.NOT_LEADER, replica.leaderId()));
            }
            List<Member> unheard = new ArrayList<>();
            for (PeerStatus peer : replica.peers()) {
                if (isKnownToLack(peer, capability)) {
                    long id = peer.member().nodeId();
                    throw Certainty.notExecuted(
                            capability == Capabilities.STATE_MACHINE
                                    ? EtcdErrors.memberLacksStateMachine(id)
                                    : EtcdErrors.memberRunsOlderRelease(id));
                }
                if (!Capabilities.have(peer.capabilities(), capability)) {
                    unheard.add(peer.member());
                }
            }
            if (unheard.isEmpty()) {
                return then.get();
            }
            if (attempts == 0) {
                return requireNoneMayLack(capability, unheard).thenCompose(none -> then.get());
            }
            // A new leader hears from its followers within a moment.
            Executor later = CompletableFuture.delayedExecutor(PAUSE_MILLIS, TimeUnit.MILLISECONDS);
            return CompletableFuture.runAsync(() -> {}, later)
                    .thenCompose(paused -> ifAllKnow(capability, attempts - 1, then));
        });
    }

    private CompletableFuture<Void> requireNoneMayLack(int capability, List<Member> unheard) {
        if (capability != Capabilities.STORE_LARGE_TRANSACTIONS && hasOutgrownFirstRelease()) {
            return CompletableFuture.completedFuture(null);
        }
        return requests.readMembers(false).thenAccept(records -> {
            for (Member member : unheard) {
                // Every release records a member's name when the member first finds the leader.
                MemberRecord record = records.of(member.nodeId());
                if (record != null && !record.name().isEmpty()) {
                    throw Certainty.notExecuted(EtcdErrors.memberUnheard(member.nodeId()));
                }
            }
        });
    }
}

package dev.seaworthy.service;

import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.kv.KvReply;
import dev.seaworthy.kv.LeaseCommand;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.kv.mvcc.StoreView;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.port.QuotaUsage;
import dev.seaworthy.server.port.ServerObserver;
import dev.seaworthy.service.application.MemberListeners;
import dev.seaworthy.service.ops.Meters;
import dev.seaworthy.service.ops.QuotaMessages;
import dev.seaworthy.service.protocol.EtcdErrors;
import dev.seaworthy.service.watch.WatchDispatcher;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Passes the events of the server core on to watchers, metrics and the log, and publishes the store's latest state. */
final class CoreEvents implements ServerObserver {
    private static final Logger LOG = LoggerFactory.getLogger(CoreEvents.class);

    private final long nodeId;
    private final Meters meters;
    private final WatchDispatcher watches;
    private final MemberAddresses addresses;
    private final Set<String> loggedCompactionReasons = new HashSet<>();
    private final Optional<MemberListeners> listeners;
    private final Runnable measureApplication;
    private final CompletableFuture<Void> removal = new CompletableFuture<>();
    private volatile StoreView view;
    private volatile boolean provisional = true;
    private boolean warnedOfMove;

    CoreEvents(ServerShell shell, MemberAddresses addresses, CompositeStateMachine machine, WatchDispatcher watches) {
        nodeId = shell.nodeId();
        meters = shell.meters;
        this.watches = watches;
        this.addresses = addresses;
        listeners = shell.settings.listeners;
        measureApplication = machine.hasApplication() ? meters.application(machine.application()) : () -> {};
        view = machine.store().view();
    }

    /** The store after the last command applied. May be called by any thread. */
    StoreView view() {
        return view;
    }

    /** Completes on the replica's thread if this node is removed. */
    CompletableFuture<Void> removal() {
        return removal;
    }

    @Override
    public void onRemoved() {
        LOG.warn("node {} has been removed from its cluster, and stops serving clients", nodeId);
        removal.complete(null);
    }

    /** Whether the store may still be older than it was before the start. May be called by any thread. */
    boolean isProvisional() {
        return provisional;
    }

    @Override
    public void onCaughtUp() {
        provisional = false;
    }

    @Override
    public void onStoreChanged(StoreView before, StoreView now) {
        view = now;
        measureApplication.run();
        watches.onStoreChanged(before, now);
    }

    @Override
    public void onProposalOutcome(ProposalOutcome outcome, long nanos) {
        meters.recordProposal(outcome, nanos);
    }

    @Override
    public void onLeaseCommand(LeaseCommand command, KvReply.LeaseReply reply) {
        meters.recordLeaseCommand(command, reply);
    }

    @Override
    public void onLeadershipGained(long term) {
        listeners.ifPresent(it -> it.leadership().onLeadershipGained(term));
    }

    @Override
    public void onLeadershipLost(long term) {
        listeners.ifPresent(it -> it.leadership().onLeadershipLost(term));
    }

    @Override
    public void onOutboxChanged() {
        listeners.ifPresent(it -> it.leadership().onOutboxChanged());
    }

    @Override
    public void onLeaderChanged(long leaderId, long term) {
        listeners.ifPresent(it -> it.onLeaderChanged(leaderId, term));
    }

    @Override
    public void onMembersChanged(List<Long> voters, List<Long> learners) {
        listeners.ifPresent(it -> it.onMembersChanged(voters, learners));
    }

    @Override
    public void onPromoting(long learnerId) {
        LOG.info("promoting learner {}: it has caught up", learnerId);
    }

    @Override
    public void onPeerUrlAnnounced(Cause failure) {
        if (failure == null) {
            addresses.announced();
            LOG.info("node {} has moved to {}", nodeId, addresses.configuredUrls());
        } else if (!warnedOfMove) {
            warnedOfMove = true;
            LOG.warn(
                    "node {} has moved to {}, but the cluster does not know it yet: {}",
                    nodeId,
                    addresses.configuredUrls(),
                    EtcdErrors.of(failure, 0).getDescription());
        }
    }

    /** Compactions can follow each other within milliseconds, so only the first of each kind is logged by default. */
    @Override
    public void onAutoCompaction(long revision, boolean forQuota) {
        String reason = forQuota ? "to keep it below its memory quota" : "as the retention allows";
        LOG.atLevel(loggedCompactionReasons.add(reason) ? Level.INFO : Level.DEBUG)
                .log("node {} compacts the store automatically at revision {}, {}", nodeId, revision, reason);
    }

    @Override
    public void onQuotaLevelChanged(QuotaUsage usage) {
        Level level = switch (usage.level()) {
            case OK -> Level.INFO;
            case NEARLY_FULL -> Level.WARN;
            case FULL -> Level.ERROR;
        };
        LOG.atLevel(level).log("node {}: {}", nodeId, QuotaMessages.describe(usage));
    }

    @Override
    public void onBug(RuntimeException bug) {
        LOG.error("a request has failed unexpectedly", bug);
    }
}

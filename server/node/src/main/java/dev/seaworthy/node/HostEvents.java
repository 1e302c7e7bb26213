package dev.seaworthy.node;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.DiskCondition;
import dev.seaworthy.engine.core.HaltCode;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.group.HostObserver;
import dev.seaworthy.engine.group.HostStorage;
import dev.seaworthy.engine.group.ReplicaId;
import dev.seaworthy.engine.host.ReplicaObserver;
import dev.seaworthy.engine.host.StateMachineMonitor;
import dev.seaworthy.node.runtime.CallbackExecutor;
import dev.seaworthy.node.transport.Complaints;
import dev.seaworthy.node.transport.PeerNetwork;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes the events of a host to the log, its listener and its transport, and keeps what other threads ask for. */
final class HostEvents implements HostObserver {
    private static final Logger LOG = LoggerFactory.getLogger(RaftHost.class);

    private final Member self;
    private final HostListener listener;
    private final CallbackExecutor callbacks;
    private final PeerNetwork transport;
    private final Map<Long, Long> leaders = new ConcurrentHashMap<>();
    private final long slowCallNanos;

    /** All groups share one rate limit. */
    private final Complaints warnings = StateMachineLog.newWarnings();

    private volatile NodeHalt halt;

    HostEvents(RaftHostBuilder wanted, CallbackExecutor callbacks, PeerNetwork transport) {
        self = wanted.member;
        listener = wanted.listener;
        slowCallNanos = wanted.options.limits().heartbeatNanos();
        this.callbacks = callbacks;
        this.transport = transport;
    }

    /** The leader that this host's replica of a group knows; 0 if none. Thread-safe. */
    long leaderId(long groupId) {
        return leaders.getOrDefault(groupId, 0L);
    }

    /** Null unless the host has halted. Thread-safe. */
    NodeHalt halt() {
        return halt;
    }

    void recordHalt(NodeHalt why) {
        if (halt == null) {
            callbacks.add(() -> listener.onHalt(why));
            halt = why;
            LOG.error("host {} halts, {}: {}", self.nodeId(), why.code(), why.evidence());
        }
    }

    @Override
    public ReplicaObserver onOpening(HostStorage.Stored stored) {
        if (stored.restored() != null && !stored.evidence().isEmpty()) {
            LOG.warn(
                    "host {}: the data of group {} is {}: {}; its leader has to send what is missing",
                    self.nodeId(),
                    stored.id().groupId(),
                    stored.verdict(),
                    stored.evidence());
        }
        return new ConditionLog(nameOf(stored.id()));
    }

    @Override
    public StateMachineMonitor monitorCalls(ReplicaId id) {
        return new StateMachineLog(nameOf(id), slowCallNanos, warnings, _ -> {});
    }

    private String nameOf(ReplicaId id) {
        return "host " + self.nodeId() + ", group " + id.groupId();
    }

    @Override
    public void onLeaderChanged(ReplicaId id, long leaderId, long term) {
        if (leaderId == 0) {
            leaders.remove(id.groupId());
        } else {
            leaders.put(id.groupId(), leaderId);
        }
        LOG.debug("host {}: the leader of group {} in term {} is {}", self.nodeId(), id.groupId(), term, leaderId);
        callbacks.add(() -> listener.onLeaderChanged(id.groupId(), leaderId, term));
    }

    @Override
    public void onHalted(ReplicaId id, HaltCode code, String evidence) {
        callbacks.add(() -> listener.onGroupHalted(id.groupId(), new NodeHalt(code, evidence)));
        LOG.error(
                "host {}: group {} halts, {}: {}. {}",
                self.nodeId(),
                id.groupId(),
                code,
                evidence,
                code.survivesRestart()
                        ? "'seaworthy status' prints the remedy"
                        : "Fix the cause and restart the host, or move the group off it");
    }

    @Override
    public void onRolledBack() {
        LOG.error(
                "host {}: its disk was rolled back, so none of its replicas votes until a leader has sent what may be"
                        + " missing. 'seaworthy status' names the groups that have no leader for that, and the remedy",
                self.nodeId());
    }

    @Override
    public void onRemoved(ReplicaId id) {
        LOG.debug("host {}: removed its replica of group {}", self.nodeId(), id.groupId());
        callbacks.add(() -> listener.onGroupRemoved(id.groupId()));
    }

    @Override
    public void onHosts(Configuration hosts) {
        List<Member> others = new ArrayList<>(hosts.members());
        boolean isMember = others.remove(self);
        if (isMember) {
            transport.onMemberWith(others);
        }
        transport.stayConnected(isMember ? others : List.of());
        LOG.info(
                "host {}: the cluster has the hosts {}",
                self.nodeId(),
                hosts.members().stream().map(Member::nodeId).toList());
    }

    @Override
    public void onPeerChanged(long nodeId, boolean up) {
        LOG.info("host {}: host {} is {}", self.nodeId(), nodeId, up ? "reachable" : "unreachable");
    }

    @Override
    public void onDiskChanged(DiskCondition disk) {
        switch (disk) {
            case FULL ->
                LOG.warn(
                        "host {}: the disk is full, so its groups take no entries: enlarge it, or delete or"
                                + " move groups",
                        self.nodeId());
            case STALLED -> LOG.warn("host {}: the disk is stalled: a write has not finished in time", self.nodeId());
            default -> LOG.info("host {}: the disk takes writes again", self.nodeId());
        }
    }
}

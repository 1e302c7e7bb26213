package dev.seaworthy.engine.group;

import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.condition.Divergence;
import dev.seaworthy.engine.condition.ReplicaCondition;
import dev.seaworthy.engine.core.Capabilities;
import dev.seaworthy.engine.core.CoreOptions;
import dev.seaworthy.engine.core.DiskCondition;
import dev.seaworthy.engine.core.Fitness;
import dev.seaworthy.engine.core.HaltCode;
import dev.seaworthy.engine.core.InternalLimits;
import dev.seaworthy.engine.core.Limits;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.MembershipChange;
import dev.seaworthy.engine.core.PeerStatus;
import dev.seaworthy.engine.core.RaftCore;
import dev.seaworthy.engine.core.RoleName;
import dev.seaworthy.engine.digest.DigestChecker;
import dev.seaworthy.engine.digest.DigestSource;
import dev.seaworthy.engine.host.ExtensionMessage;
import dev.seaworthy.engine.host.Ports;
import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.engine.host.Replica;
import dev.seaworthy.engine.host.ReplicaControl;
import dev.seaworthy.engine.host.ReplicaExtension;
import dev.seaworthy.engine.host.ReplicaObserver;
import dev.seaworthy.engine.host.ReplicaOptions;
import dev.seaworthy.engine.host.StorageResult;
import dev.seaworthy.engine.host.Transport;
import dev.seaworthy.engine.host.WorkBudget;
import dev.seaworthy.engine.wire.FrameCodec;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * One replica in a host: opens it in its first turn, runs it, and contains its failures. It is first waiting for its
 * storage, then running, and finally halted or stopped.
 */
final class Group implements Transport {
    /** So much log makes a snapshot due, however few entries it has. */
    private static final long SNAPSHOT_LOG_BYTES = 64L << 20;

    private static final InternalLimits INTERNAL_LIMITS = new InternalLimits(8L << 20, 256, 1024);

    /** Followers of the catalog learn of a commit after this part of a heartbeat, because requests wait for that. */
    private static final int CATALOG_COMMIT_DELAY_DIVISOR = 50;

    final ReplicaId id;

    // Owned by GroupScheduler.
    boolean queued;
    long timerNanos = Long.MAX_VALUE;
    long postponedUntilNanos = Long.MIN_VALUE;

    /** The bytes of its pending requests. Owned by {@link GroupRequests}. */
    long requestBytes;

    /** Before this time, its leadership is not transferred for the sake of balance. */
    long pinnedUntilNanos;

    /** Null unless the host had this replica when it started. */
    StartupCatchUp startup;

    final RequestRate commands = new RequestRate();
    final RequestRate queries = new RequestRate();

    private final HostContext host;
    private final GroupApplication.Factory factory;

    /** Not null only while the replica waits to be opened. */
    private HostStorage.Stored stored;

    /** Null unless the replica is running. */
    private Replica replica;

    private ReplicaControl control;
    private GroupLiveness liveness;
    private GroupApplication application;
    private HostStorage.ReplicaStores stores;
    private Ports ports;
    private TurnObserver turns = TurnObserver.NONE;
    private DiskCondition disk = DiskCondition.OK;
    private long leaderId;
    private long leaderTerm;
    private boolean caches;
    /** Null unless it has halted. */
    private HaltCode haltCode;
    /** The incarnation in which it must recover from a rollback of the disk, once it runs; 0 if there is none. */
    private long recoveryIncarnation;

    private boolean stopped;
    private String detail = "";
    private List<Divergence> divergences = List.of();

    Group(HostContext host, ReplicaId id, GroupApplication.Factory factory) {
        this.host = host;
        this.id = id;
        this.factory = factory;
    }

    long groupId() {
        return id.groupId();
    }

    boolean isRunning() {
        return replica != null;
    }

    /** Null unless it has halted. */
    HaltCode haltCode() {
        return haltCode;
    }

    boolean isHalted() {
        return haltCode != null;
    }

    boolean leads() {
        return leaderId == host.self.nodeId();
    }

    /** The leader as of the last turn; 0 if unknown. */
    long leaderId() {
        return leaderId;
    }

    boolean isStarting() {
        return startup != null && !startup.isDone(host.now) && !isHalted();
    }

    boolean isQuiet() {
        return replica != null && liveness.isQuiet();
    }

    boolean isStalled() {
        return replica != null && replica.isStalled();
    }

    /** What the replica knows, or knew when it halted. */
    List<Divergence> divergences() {
        return divergences;
    }

    /** The condition of a running replica. A quiet leader hears only from the hosts of its members. */
    ReplicaCondition condition() {
        if (!leads() || !isQuiet()) {
            return replica.condition();
        }
        return control.conditionWith(core().configuration().members().stream()
                .filter(it -> !it.equals(id.member()) && !host.peers.isUp(it))
                .toList());
    }

    boolean hasDamagedDatabase() {
        return replica != null && control.hasDamagedDatabase();
    }

    boolean hasRecentDamage() {
        return hasDamagedDatabase() || replica != null && control.hasDamagedSnapshot();
    }

    /** See {@link GroupLiveness#isFollowedBy}. */
    boolean isFollowedBy(PeerStatus peer) {
        return liveness.isFollowedBy(peer);
    }

    /** Whether the leadership policy would hand over to this member. A host that shuts down counts as unfit. */
    boolean acceptsSuccessor(Member member) {
        return control.acceptsSuccessor(member, host.draining ? Fitness.UNFIT : Fitness.FIT, host.now);
    }

    /** Why it has halted, or what was wrong with its data; empty otherwise. */
    String detail() {
        return detail;
    }

    /** The core of a running replica. */
    RaftCore core() {
        return replica.core();
    }

    /** The last entry that a running replica has applied. */
    long appliedIndex() {
        return replica.appliedIndex();
    }

    /** The load of a running replica. */
    GroupLoad load() {
        return new GroupLoad(commands.perSecond(host.now), queries.perSecond(host.now), control.stateBytes());
    }

    /** Returns a running replica, to give it an input, and schedules its turn. */
    Replica input() {
        reportDisk();
        host.groups.markReady(this);
        return replica;
    }

    /** The same for the inputs of {@link ReplicaControl}. */
    ReplicaControl control() {
        input();
        return control;
    }

    /** See {@link Replica#changeMembership}. */
    void changeMembership(MembershipChange change, ProposalOutcome.Listener listener) {
        turns.onChangeRequested(change);
        input().changeMembership(change, listener);
    }

    /** The condition is passed on only when it matters, so that a change does not wake thousands of groups. */
    private void reportDisk() {
        DiskCondition condition = stores.condition();
        if (condition != disk) {
            disk = condition;
            replica.diskCondition(condition);
        }
    }

    private void post(Consumer<Replica> input) {
        if (replica != null) {
            if (input instanceof StorageResult result) {
                turns.onStorageResult(result);
            }
            input.accept(input());
        }
    }

    void onStored(HostStorage.Stored found) {
        if (stopped || found.restored() == null) {
            scheduleOpening(found);
        } else {
            factory.prepare(id, () -> scheduleOpening(found));
        }
    }

    private void scheduleOpening(HostStorage.Stored found) {
        if (!stopped) {
            stored = found;
            host.groups.markReady(this);
        }
    }

    /** @param claimant the sender, if its claim of leadership can be relied on; otherwise null */
    void receive(Bundle.Frame frame, PeerProcess claimant) {
        if (replica == null) {
            return;
        }
        // A group that was restored by a clock that is behind can have lower terms than its predecessor.
        boolean isOwn = FrameCodec.isForDisk(frame.parts()[0], id.member().diskId());
        if (claimant != null && frame.leaderTerm() != 0 && isOwn) {
            liveness.onClaim(claimant, frame.leaderTerm());
        }
        if (isOwn && wakesLeader(frame.parts()[0])) {
            liveness.wake();
        }
        if (startup != null) {
            startup.onFrame(frame.parts()[0]);
        }
        input().receive(frame.parts()[0]);
    }

    /** Otherwise a slow link, a full disk or a rolling upgrade would keep a leader awake. A quiet one answers, too. */
    private static boolean wakesLeader(ByteBuffer frame) {
        return !FrameCodec.isAppendReply(frame)
                && !ExtensionMessage.VERSION_REPLY.isTypeOf(frame)
                && !ExtensionMessage.FITNESS_REPORT.isTypeOf(frame)
                && !ExtensionMessage.DISK_NOTICE.isTypeOf(frame)
                && !ExtensionMessage.LATENCY_PROBE.isTypeOf(frame)
                && !ExtensionMessage.DIGEST_REPORT.isTypeOf(frame);
    }

    /** See {@link ReplicaControl#recoverIn}. A replica that has halted does so at the next start of its host. */
    void recoverIn(long incarnation) {
        recoveryIncarnation = incarnation;
        if (replica != null && incarnation > 0) {
            control().recoverIn(incarnation);
        }
    }

    void onResigned(PeerProcess process, long term) {
        runIf(replica != null && liveness.onResigned(process, term));
    }

    void onPeerDown(PeerProcess process) {
        runIf(replica != null && liveness.onPeerDown(process));
    }

    void onPeerReturned(PeerProcess process) {
        if (leads() && core().configuration().members().stream().anyMatch(it -> it.nodeId() == process.nodeId())) {
            runIf(liveness.wake());
        }
    }

    private void runIf(boolean needed) {
        if (needed) {
            host.groups.markReady(this);
        }
    }

    @Override
    public void send(Member to, ByteBuffer[] frame) {
        turns.onFrameSent(frame);
        host.peers.send(to.nodeId(), new Bundle.Frame(groupId(), liveness.claim(), frame));
    }

    @Override
    public boolean admitsChunk(Member to, int bytes) {
        if (!host.peers.isUp(to)) {
            return false;
        }
        boolean admitted = host.throttle.admits(groupId(), to, bytes, host.now);
        if (!admitted) {
            host.probe(HostProbe.CHUNK_THROTTLED);
        }
        return admitted;
    }

    /** Gives the replica its turn. Returns when it needs the next one; {@link Long#MAX_VALUE} for never. */
    long run(WorkBudget budget) {
        try {
            if (stored != null) {
                open();
            }
            if (replica == null) {
                return stored == null
                        ? Long.MAX_VALUE
                        : host.now + host.options.limits().heartbeatNanos();
            }
            return runReplica(budget);
        } catch (OutOfMemoryError e) {
            // It says nothing about the group that happened to run.
            throw e;
        } catch (Exception | Error e) {
            halt(HaltCode.STATE_MACHINE_FAILED, (replica == null ? "it cannot be opened: " : "it has thrown ") + e);
            return Long.MAX_VALUE;
        }
    }

    private long runReplica(WorkBudget budget) {
        turns.onTurn();
        reportDisk();
        liveness.beforeRun();
        long incarnation = core().hardState().incarnation();
        replica.run(host.now, budget);
        divergences = control.divergences();
        if (core().hardState().incarnation() > incarnation) {
            // Only a rollback raises the incarnation of a running replica.
            host.rollback.onProof(core().hardState().incarnation());
        }
        if (control.isRecordingHalt()) {
            // A halt of the catalog stops the host, which would drop that write.
            liveness.afterRun();
            noteLeader(0, leaderTerm);
            return Long.MAX_VALUE;
        }
        if (core().isHalted()) {
            halt(control.haltCause().code(), control.haltCause().evidence());
            return Long.MAX_VALUE;
        }
        turns.onTurnEnded();
        liveness.afterRun();
        noteLeader(core().leaderId(), core().term());
        if (startup != null) {
            startup.update(core(), host.peers, host.now);
        }
        host.setHung(groupId(), control.hasHungDatabase());
        boolean quiet = liveness.isQuiet();
        long cacheBytes = host.options.memoryPartBytes() / (host.cachingGroups + (caches ? 0 : 1));
        setCaches(control.trimLogCache(cacheBytes, core().role() == RoleName.LEADER && !quiet));
        return quiet ? control.deadlineWhileIdleNanos() : replica.nextDeadlineNanos();
    }

    /** Leaves the replica waiting if there is no file descriptor for its snapshot. */
    private void open() {
        if (ports == null) {
            ReplicaObserver observer = host.ports.observer().onOpening(stored);
            detail = stored.evidence().isEmpty() ? "" : stored.verdict() + ": " + stored.evidence();
            if (stored.restored() == null) {
                halt(HaltCode.STORAGE_FAILED, detail);
                return;
            }
            turns = host.ports.observer().observeTurns(id);
            stores = host.ports.storage().attach(id, this::post);
            application = factory.open(id, task -> post(it -> control.execute(task)));
            ports = new Ports(
                    turns.observe(stores.log()), stores.snapshots(), this, application.stateMachine(), observer);
        }
        turns.onTurn();
        ReplicaOptions options = options();
        List<ReplicaExtension> extensions = new ArrayList<>(DigestChecker.addTo(
                application.extensions(), DigestChecker.of(DigestSource.of(ports.stateMachine()), host.digests)));
        extensions.add(host.ports.observer().monitorCalls(id));
        Replica opened;
        try {
            opened = new Replica(options, ports, stored.restored(), extensions);
        } catch (IllegalArgumentException e) {
            // A host cannot run without its catalog, so that fails its start instead.
            if (!stores.lackedDescriptor() || groupId() == GroupCatalog.GROUP_ID) {
                throw e;
            }
            host.probe(HostProbe.OPENING_POSTPONED);
            turns.onTurnEnded();
            return;
        }
        stored = null;
        control = new ReplicaControl(opened);
        liveness = new GroupLiveness(host, groupId(), opened.core(), control, turns);
        replica = opened;
        host.ports.observer().onOpened(id, replica, options);
        control.start(host.now);
        recoverIn(recoveryIncarnation);
    }

    private ReplicaOptions options() {
        Limits limits = host.options.limits();
        if (groupId() == GroupCatalog.GROUP_ID) {
            limits = limits.withEntryBytesMax(Limits.DEFAULT.entryBytesMax())
                    .withCommitDelayNanos(limits.heartbeatNanos() / CATALOG_COMMIT_DELAY_DIVISOR);
        }
        InternalLimits internal = INTERNAL_LIMITS;
        if (Capabilities.have(application.capabilities(), Capabilities.CHECKPOINTS)) {
            DurableLogLength length =
                    DurableLogLength.of(limits, internal, host.groups.all().size());
            limits = limits.withTrailingEntries(length.entries());
            internal = internal.withTrailingBytesMax(length.bytes());
        }
        int capabilities = Capabilities.ALL | Capabilities.SERVED_REPLICA | application.capabilities();
        CoreOptions core = new CoreOptions(id.member(), limits, host.nextSeed(), 0, null, capabilities, internal);
        // This also sizes the batches in which the log is replayed, which all groups do at once after a restart.
        long share = host.options.memoryPartBytes() / host.groups.all().size();
        long cacheBytesMax = Math.min(Math.max(share, limits.appendBytesMax()), 2 * limits.inflightBytesMax());
        return new ReplicaOptions(core, host.options.snapshotEntries(), cacheBytesMax, SNAPSHOT_LOG_BYTES);
    }

    private void noteLeader(long nodeId, long term) {
        if (nodeId == leaderId && (nodeId == 0 || term == leaderTerm)) {
            return;
        }
        int counted = groupId() == GroupCatalog.GROUP_ID ? 0 : 1;
        host.leaders -= leads() ? counted : 0;
        leaderId = nodeId;
        leaderTerm = term;
        host.leaders += leads() ? counted : 0;
        pinnedUntilNanos = host.now + host.options.limits().electionTimeoutMaxNanos();
        host.ports.observer().onLeaderChanged(id, nodeId, term);
    }

    private void setCaches(boolean now) {
        host.cachingGroups += (now ? 1 : 0) - (caches ? 1 : 0);
        caches = now;
    }

    private void halt(HaltCode code, String evidence) {
        haltCode = code;
        host.halts++;
        detail = evidence;
        end(code, evidence);
        if (stores != null) {
            stores.discardIncoming();
        }
        host.ports.observer().onHalted(id, code, evidence);
    }

    /** Stops the replica for good, and ends its requests. */
    void stop() {
        stopped = true;
        end(HaltCode.CONTRACT_BROKEN, "its host has stopped it");
    }

    private void end(HaltCode code, String evidence) {
        stored = null;
        ports = null;
        if (replica != null) {
            // First, so that the listeners of its requests cannot add more.
            replica = null;
            noteLeader(0, leaderTerm);
            setCaches(false);
            host.setHung(groupId(), false);
            control.halt(host.now, code, evidence);
            liveness.afterRun();
            control = null;
            liveness = null;
        }
        turns.onEnded();
        turns = TurnObserver.NONE;
        if (application != null) {
            GroupApplication ended = application;
            application = null;
            ended.close();
        }
    }
}

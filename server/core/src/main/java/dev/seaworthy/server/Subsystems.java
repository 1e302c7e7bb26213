package dev.seaworthy.server;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.digest.DigestChecker;
import dev.seaworthy.engine.host.Transport;
import dev.seaworthy.server.api.Call;
import dev.seaworthy.server.api.CallListener;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.Credentials;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.api.Request;
import dev.seaworthy.server.auth.AuthHandler;
import dev.seaworthy.server.auth.PasswordHandler;
import dev.seaworthy.server.auth.TokenLeases;
import dev.seaworthy.server.call.ActiveCall;
import dev.seaworthy.server.call.SeededIds;
import dev.seaworthy.server.compaction.AutoCompactor;
import dev.seaworthy.server.forward.Forwarding;
import dev.seaworthy.server.kv.ApplicationHandler;
import dev.seaworthy.server.kv.EventHandler;
import dev.seaworthy.server.kv.KvHandler;
import dev.seaworthy.server.leader.CommandExecution;
import dev.seaworthy.server.leader.LeaderTask;
import dev.seaworthy.server.leader.Proposer;
import dev.seaworthy.server.lease.KeepAliveBatcher;
import dev.seaworthy.server.lease.LeaseExpiry;
import dev.seaworthy.server.lease.LeaseHandler;
import dev.seaworthy.server.lock.KeyWaiters;
import dev.seaworthy.server.lock.LockHandler;
import dev.seaworthy.server.lock.UnresolvedJoins;
import dev.seaworthy.server.maintenance.MaintenanceHandler;
import dev.seaworthy.server.maintenance.QuotaMonitor;
import dev.seaworthy.server.membership.MemberChangeExecution;
import dev.seaworthy.server.membership.MemberHandler;
import dev.seaworthy.server.membership.MemberReconciler;
import dev.seaworthy.server.membership.RemovalDetector;
import dev.seaworthy.server.port.CompactionPolicy;
import dev.seaworthy.server.read.QueryExecutor;
import dev.seaworthy.server.state.ServerContext;
import dev.seaworthy.server.write.Writer;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** The parts of a started core, wired together. */
final class Subsystems {
    private final ServerContext server;
    private final SeededIds ids;
    private final Proposer proposer;
    private final RemovalDetector removal;
    private final Forwarding forwarding;
    private final Writer writer;
    private final QueryExecutor queries;
    private final KeepAliveBatcher keepAlives;
    /** Null if automatic compaction is off. */
    private final AutoCompactor compactor;

    private final QuotaMonitor quota;
    private final KeyWaiters lockWaiters;
    private final EventHandler events;
    private final TokenLeases tokens;
    private final PasswordHandler passwords;
    private final CallGate gate;
    private final Router router = new Router();
    private boolean shuttingDown;

    /** Creates the parts and starts their background tasks. */
    Subsystems(
            ServerContext server,
            Transport transport,
            int capabilities,
            Optional<DigestChecker> digests,
            SharedStallDetector stalls) {
        this.server = server;
        ids = new SeededIds(server.options().seed());
        proposer = new Proposer(server);
        removal = new RemovalDetector(server);
        forwarding = new Forwarding(server, transport, capabilities, this::executeForwarded, removal::onAbsentAt);
        writer = new Writer(server, this::execute, forwarding);
        queries = new QueryExecutor(server);
        keepAlives = new KeepAliveBatcher(server, writer);
        LeaseExpiry expiry = new LeaseExpiry(server, this::execute);
        CompactionPolicy compaction = server.options().compaction();
        compactor = compaction == null ? null : new AutoCompactor(server, this::execute, compaction);
        quota = new QuotaMonitor(server);
        lockWaiters = new KeyWaiters(server);
        tokens = new TokenLeases(server, writer, keepAlives);
        passwords = new PasswordHandler(server, writer, tokens);
        StartupBarrier startup = new StartupBarrier(server, keepAlives, digests);
        gate = new CallGate(server, startup, tokens, stalls);

        router.addKeys(new KvHandler(server, writer, queries), queries);
        ApplicationHandler application = new ApplicationHandler(server, writer);
        events = new EventHandler(server, application);
        router.addApplication(application, events);
        router.addLeases(new LeaseHandler(server, writer, keepAlives, ids));
        UnresolvedJoins joins = new UnresolvedJoins();
        router.addLocks(new LockHandler(server, writer, lockWaiters, joins, ids));
        router.addUsers(new AuthHandler(server, writer), passwords);
        router.addMembers(new MemberHandler(server, writer));
        router.addMaintenance(new MaintenanceHandler(server), startup);
        router.addStreams();
        assert router.covers(Request.class);

        server.store().start(List.of(forwarding, joins));
        startup.start();
        server.timers().scheduleEvery(server.taskIntervalNanos(), expiry::check);
        server.timers().scheduleEvery(server.taskIntervalNanos(), new MemberReconciler(server, writer)::check);
        if (compactor != null) {
            compactor.start();
        }
    }

    private void execute(LeaderTask task, long term, BooleanSupplier abandoned, Consumer<Outcome<byte[]>> listener) {
        if (task instanceof LeaderTask.Command command) {
            new CommandExecution(server, proposer, command, term, abandoned, listener).start();
        } else {
            new MemberChangeExecution(server, proposer, (LeaderTask.MemberChange) task, term, listener).start(ids);
        }
    }

    /** A leader that shuts down might not live to report the outcome. The follower tries the next leader. */
    private void executeForwarded(
            LeaderTask task, long term, BooleanSupplier abandoned, Consumer<Outcome<byte[]>> listener) {
        if (shuttingDown) {
            listener.accept(new Outcome.Rejected<>(Cause.STOPPED));
        } else {
            execute(task, term, abandoned, listener);
        }
    }

    <R> ActiveCall<R> start(Call<R> call, CallListener<R> listener) {
        return gate.start(call, listener, router.of(call.request()));
    }

    void recordTokenUse(Credentials.Verified caller) {
        tokens.recordUse(caller);
    }

    void onPeerConnected(Member peer) {
        if (removal.isAbsent(peer.nodeId())) {
            forwarding.sendAbsenceNotice(peer, removal.absenceIndex(peer.nodeId()));
        }
    }

    Forwarding forwarding() {
        return forwarding;
    }

    /** Lets every part see what the replica has done. */
    void afterRun() {
        forwarding.afterRun();
        writer.afterRun();

        lockWaiters.afterRun();
        gate.afterRun();
        if (server.store().takeSnapshotWanted()) {
            server.replica().takeSnapshot(index -> {});
        }
        if (compactor != null) {
            compactor.afterRun();
        }
        quota.afterRun();
        events.afterRun();
        removal.afterRun();
        forwarding.flush();
    }

    void shutDown() {
        shuttingDown = true;
        gate.shutDown();
    }

    int pendingProposals() {
        return proposer.pending();
    }

    int waitingReads() {
        return gate.waitingReads();
    }

    ServerUsage usage() {
        return new ServerUsage(
                server.scopes().count(),
                gate.admittedCalls(),
                gate.admittedBytes(),
                gate.responseBytes(),
                queries.jobs().count() + passwords.jobCount(),
                proposer.pending(),
                forwarding.forwardedCount(),
                writer.unappliedCount(),
                forwarding.rememberedCount(),
                keepAlives.waitingCount(),
                lockWaiters.count(),
                server.store().backupCount());
    }
}

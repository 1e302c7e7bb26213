package dev.seaworthy.sim.server.drill;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.KvReply;
import dev.seaworthy.kv.Put;
import dev.seaworthy.kv.Range;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.server.api.Call;
import dev.seaworthy.server.api.CallHandle;
import dev.seaworthy.server.api.Credentials;
import dev.seaworthy.server.api.KvRequest;
import dev.seaworthy.server.api.MaintenanceRequest;
import dev.seaworthy.server.api.MaintenanceRequest.Captured;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.api.Request;
import dev.seaworthy.server.recovery.FoundingState;
import dev.seaworthy.server.recovery.Standby;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.server.CounterMachine;
import dev.seaworthy.sim.server.Environment;
import dev.seaworthy.sim.server.drill.DrillNetwork.DrillServer;
import dev.seaworthy.sim.server.oracle.CallFormatter;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/**
 * The operator restores the final state of a run as a cluster of three, and backs that up while it takes writes. Then
 * two members are lost. The operator restores the backup, or recovers the survivor, and the lost members return.
 *
 * <p>Each new cluster must start with exactly the state of its source and without its members, and serve. No write may
 * cross between it and the old members, which still have a quorum of their own.
 */
public final class MemberDrill {
    private static final String DISASTER = "Disaster";
    private static final int PERCENT_OF_RUNS = 15;
    private static final int CALL_TIMEOUTS_MAX = 20;
    private static final long REVISION_BUMP = 1_000;
    private static final Credentials ROOT = new Credentials.Certificate("root");

    private final Environment world;
    private final DrawSequence draws;
    private final DrillNetwork network;
    private long diskIds;
    private int writes;

    private MemberDrill(Environment world, DrawSequence draws) {
        this.world = world;
        this.draws = draws;
        network = new DrillNetwork(draws, MemberDrill::emptyState);
    }

    /** Runs a drill for some seeds, unless the application has features that the plain counter lacks. */
    public static void runIfDrawn(Environment world, CompositeStateMachine settled, EntryId last) {
        DrawSequence draws = new DrawSequence(world.draws(), RandomStream.OPERATOR, -1, -1);
        if (world.spec().application() == null && draws.percent(PERCENT_OF_RUNS)) {
            try {
                new MemberDrill(world, draws).run(settled, last);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private static CompositeStateMachine emptyState() {
        return new CompositeStateMachine(records -> {}, new CounterMachine());
    }

    private void run(CompositeStateMachine settled, EntryId last) throws IOException {
        CompositeStateMachine source = load(settled.snapshot(), emptyState());
        EntryId end = draws.percent(30) ? Standby.begin(source, last) : last;
        List<DrillServer> old = restore(source.snapshot(), end, 3);

        write(old);
        DrillServer survivor = draws.oneOf(old);
        Captured backup = call(survivor, new MaintenanceRequest.Capture());
        if (backup == null) {
            return;
        }
        write(old);

        network.running.retainAll(List.of(survivor));
        List<DrillServer> fresh =
                draws.percent(50) ? recover(survivor) : restore(backup.view(), backup.last(), 1 + draws.below(3));
        network.running.remove(survivor);
        List<DrillServer> returned = old.stream()
                .filter(lost -> lost != survivor)
                .map(lost -> network.new DrillServer(lost.member, lost.disk))
                .toList();

        checkSeparate(fresh, returned);
    }

    /** As {@code snapshot restore}, which does not have the code of the application. */
    private List<DrillServer> restore(SnapshotView backup, EntryId last, int members) throws IOException {
        CompositeStateMachine state = load(backup, new CompositeStateMachine(records -> {}));
        long bump = drawBump();
        FoundingState.bumpRevision(state, bump);
        EntryId start = FoundingState.restore(state, last);
        return found(
                LongStream.rangeClosed(1, members).boxed().toList(),
                state,
                start,
                Contents.of(load(backup, emptyState())).withoutStandby().bumped(bump));
    }

    /** As {@code recover}. If the survivor leads, its log ends with an uncommitted write, which must be kept. */
    private List<DrillServer> recover(DrillServer survivor) throws IOException {
        survivor.core.submit(Call.of(new KvRequest.Write(nextPut()), ROOT, 1), (outcome, held) -> {});
        network.run(1);
        CompositeStateMachine expected = load(survivor.machine.snapshot(), emptyState());
        for (LogEntry entry : survivor.disk.commandsAfter(survivor.replica.appliedIndex())) {
            byte[] unused = expected.apply(entry.index(), entry.timeNanos(), entry.payload());
        }

        CompositeStateMachine state = emptyState();
        EntryId last = survivor.disk.replay(state);
        long bump = drawBump();
        FoundingState.bumpRevision(state, bump);
        FoundingState.removeMembers(state);
        return found(
                List.of(survivor.member.nodeId()),
                state,
                last,
                Contents.of(expected).bumped(bump));
    }

    private long drawBump() {
        return draws.percent(30) ? REVISION_BUMP : 0;
    }

    private List<DrillServer> found(List<Long> nodeIds, CompositeStateMachine state, EntryId last, Contents expected) {
        Configuration founders = FoundingState.founders(nodeIds, () -> ++diskIds);
        List<DrillServer> cluster = new ArrayList<>();
        for (Member member : founders.voters()) {
            DrillServer process = network.new DrillServer(member, new DrillDisk(state, last, founders));
            cluster.add(process);
            List<String> differences = expected.differencesIn(process.machine);
            if (!differences.isEmpty()) {
                report(process, "WRONG_STATE", " starts a new cluster that differs from its source in " + differences);
            } else if (process.machine.directory().lastNodeId() != 0) {
                report(process, "OLD_RECORDS", " starts a new cluster with the names and addresses of the old one");
            }
        }
        return cluster;
    }

    private void checkSeparate(List<DrillServer> fresh, List<DrillServer> old) {
        Put ofOld = write(old);
        Put ofFresh = write(fresh);
        for (DrillServer process : network.running) {
            boolean isFresh = fresh.contains(process);
            if (has(process, isFresh ? ofOld : ofFresh)) {
                report(process, "CLUSTERS_MIXED", " has a write of the " + (isFresh ? "old" : "new") + " cluster");
            } else if (!has(process, isFresh ? ofFresh : ofOld)) {
                report(process, "WRITE_LOST", " lacks a write that its cluster has acknowledged after a disaster");
            }
        }
    }

    /** Writes through any members, and returns the last write. */
    private Put write(List<DrillServer> cluster) {
        Put put = null;
        for (int left = 1 + draws.below(4); left > 0; left--) {
            put = nextPut();
            KvReply unused = call(draws.oneOf(cluster), new KvRequest.Write(put));
        }
        return put;
    }

    private Put nextPut() {
        return new Put(("drill-" + ++writes).getBytes(StandardCharsets.UTF_8), new byte[] {1}, false);
    }

    private boolean has(DrillServer process, Put put) {
        return call(process, KvRequest.Read.of(Range.of(KeyRange.single(put.key())), false))
                        instanceof KvReply.RangeReply found
                && !found.pairs().isEmpty();
    }

    /** Makes a call that must succeed; null if it does not. */
    private <R> R call(DrillServer process, Request<R> request) {
        List<Outcome<R>> outcomes = new ArrayList<>();
        CallHandle handle = process.core.submit(Call.of(request, ROOT, 1), (outcome, held) -> outcomes.add(outcome));
        if (network.runUntil(CALL_TIMEOUTS_MAX, () -> !outcomes.isEmpty())
                && outcomes.get(0) instanceof Outcome.Done<R> done) {
            process.core.close(handle);
            return done.value();
        }
        report(process, "NOT_SERVING", " answers " + CallFormatter.of(request) + " with " + outcomes);
        return null;
    }

    private static CompositeStateMachine load(SnapshotView view, CompositeStateMachine empty) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        view.writeTo(bytes);
        empty.restore(new ByteArrayInputStream(bytes.toByteArray()));
        return empty;
    }

    private void report(DrillServer process, String code, String what) {
        world.report(DISASTER, code, "in a drill with the final state, ", Sentence.node(process.member.nodeId()), what);
    }
}

package dev.seaworthy.sim.member;

import dev.seaworthy.engine.application.Renumbering;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.server.api.MaintenanceRequest;
import dev.seaworthy.server.recovery.FoundingState;
import dev.seaworthy.sim.disk.StoredLog;
import dev.seaworthy.sim.event.OperatorEvent;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.oracle.ghost.EntryTree;
import dev.seaworthy.sim.scenario.ActionKind;
import dev.seaworthy.sim.scenario.MembershipAction;
import dev.seaworthy.sim.server.FounderData;
import dev.seaworthy.sim.server.InheritedLog;
import dev.seaworthy.sim.world.World;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * Loses a served cluster amid the calls and faults of a run. The operator restores a backup, or recovers a survivor,
 * and the rest of the scenario runs in the new cluster, with all clients and oracles. Not thread safe.
 */
final class MemberDisaster {
    private static final long REVISION_BUMP = 100;

    /** How far the wall clock is ahead of all numbers. The oracles have a record for each index and revision. */
    private static final long CLOCK_LEAD = 2 * REVISION_BUMP;

    /** A frame of the old cluster, which the new one gets as if its sender had returned. */
    record Frame(int to, ByteBuffer bytes, long number) {
        private static final int KEPT_MAX = 40;

        void keepIn(ArrayDeque<Frame> recent) {
            recent.add(this);
            if (recent.size() > KEPT_MAX) {
                recent.remove();
            }
        }
    }

    private final MemberCluster old;
    private final World world;
    private final MembershipAction action;
    private final DrawSequence draws;
    private final long revisionBump;

    /** The entries that the new cluster must have, as the oracles know them. */
    private final List<LogEntry> log = new ArrayList<>();

    /** Null until there is a backup, or a survivor has been read. */
    private FounderData data;

    private Configuration founders;

    MemberDisaster(MemberCluster old, MembershipAction action) {
        this.old = old;
        this.action = action;
        world = old.world;
        draws = world.draws(RandomStream.OPERATOR, action.id(), 0);
        revisionBump = draws.oneOf(List.of(0L, REVISION_BUMP, FoundingState.KEEP_NUMBERS));
    }

    /** Strikes as soon as there is a copy to continue from, unless the faults have ended by then. */
    void attempt() {
        if (world.now() >= world.scenario().healNanos()) {
            return;
        }
        List<SimNode> survivors = old.nodes.stream().filter(this::hasUsableLog).toList();
        if (action.kind() == ActionKind.RECOVER && !survivors.isEmpty()) {
            SimNode survivor = draws.oneOf(survivors);
            loseCluster("recover " + survivor.place() + " as a new cluster");
            read(survivor);
            found(List.of((long) survivor.id));
        } else if (data != null) {
            loseCluster("restore the backup of index " + log.size());
            found(LongStream.rangeClosed(1, draws.between(1, world.scenario().voters()))
                    .boxed()
                    .toList());
        } else {
            if (action.kind() == ActionKind.RESTORE) {
                old.served.clients.perform(action, 0);
            }
            world.after(draws.between(1, 2 * world.timeoutNanos()), this::attempt);
        }
    }

    /** Damaged files, and a database that is ahead of its log, are left to the sweeps of the real file formats. */
    private boolean hasUsableLog(SimNode node) {
        long needed = node.isUp() ? Math.max(1, node.process().server.lastCommandOfDatabase()) : 0;
        return node.isUp()
                && !node.storage.disk().files().hasDamagedBlock()
                && !node.storage.disk().hasFlippedBits()
                && needed <= old.oracles.committedIndex()
                && old.oracles
                        .ghost()
                        .holds(
                                node.id,
                                needed,
                                old.oracles.committedEntry(needed).term());
    }

    void onBackup(MaintenanceRequest.Captured backup) {
        if (action.kind() == ActionKind.RESTORE && data == null && backup.last().index() > 0) {
            try {
                data = FounderData.ofBackup(backup);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            LongStream.rangeClosed(1, backup.last().index()).forEach(it -> log.add(old.oracles.committedEntry(it)));
        }
    }

    private void loseCluster(String remedy) {
        old.nodes.forEach(SimNode::crash);
        world.abandonCluster();
        world.emit(() -> new OperatorEvent.ActionBegun(action.id(), remedy, "the cluster is lost"));
    }

    private void read(SimNode survivor) {
        StoredLog stored = survivor.storage.durable();
        long last = stored.lastIndex();
        EntryTree tree = old.oracles.ghost().tree();
        long term = last == stored.base() ? stored.start().base().term() : stored.termAt(last);
        for (int id = tree.find(last, term); id != EntryTree.NONE; id = tree.predecessor(id)) {
            log.add(0, tree.entry(id));
        }
        Optional<Path> database = Optional.ofNullable(old.served.databases())
                .map(it -> it.filesOf(survivor.id).current());
        try {
            data = FounderData.ofSurvivor(old.served, survivor.storage.readOffline(database));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        world.machine(survivor.id).endProcess();
    }

    private void found(List<Long> nodeIds) {
        List<Member> fresh = nodeIds.stream().map(this::newMember).toList();
        founders = FoundingState.founders(
                nodeIds, fresh.stream().mapToLong(Member::diskId).iterator()::nextLong);
        if (!founders.voters().equals(fresh)) {
            world.report(
                    "Disaster",
                    "OLD_DISK_IDS",
                    "the founders " + founders.voters(),
                    " lack their new disk ids, so old members could take their places");
            return;
        }
        long revision = renumber();
        old.close();
        MemberCluster cluster = new MemberCluster(old, this);
        world.setCluster(cluster);
        install(cluster, revision);
        cluster.start();
        for (Frame frame : old.recentFrames()) {
            world.after(draws.between(0, 2 * world.timeoutNanos()), () -> {
                if (cluster.node(frame.to()).isUp()) {
                    cluster.node(frame.to()).process().onFrame(frame.bytes(), /* damaged= */ false, frame.number());
                }
            });
        }
    }

    /** Checks that no index or term can repeat. Returns the revision of the new cluster; 0 if it keeps its numbers. */
    private long renumber() {
        long index = Math.max(old.oracles.committedIndex(), log.size());
        long term = Math.max(old.oracles.newestLedTerm(), data.last().term());
        long revision = old.served.oracles().log().latest().store().revision();
        long highest = Collections.max(List.of(
                index,
                term,
                revision,
                data.state().store().revision(),
                old.served.oracles().events().history().next()));
        long clock = highest + CLOCK_LEAD + data.state().store().view().leases().size();
        data = data.found(new Renumbering(clock), revisionBump);
        if (revisionBump == FoundingState.KEEP_NUMBERS) {
            return 0;
        } else if (data.last().index() <= index || data.last().term() <= term) {
            world.report(
                    "Disaster",
                    data.last().index() <= index ? "INDEX_REUSED" : "TERM_REUSED",
                    "the new cluster continues after " + data.last(),
                    ", but the lost one had index " + index + " and term " + term);
        }
        return clock;
    }

    /** Every machine gets a new disk. */
    Member newMember(long node) {
        return new Member(node, old.node((int) node).member().diskId() + 1);
    }

    Configuration founders() {
        return founders;
    }

    /** Informs the oracles of the new cluster, and writes the founders' disks. */
    private void install(MemberCluster cluster, long revision) {
        InheritedLog inherited = new InheritedLog(cluster.served, data);
        log.forEach(entry -> inherited.add(entry, old.malformedCommands.contains(entry.payload())));
        cluster.oracles.onInherited(
                (int) founders.voters().get(0).nodeId(), inherited.finish(revision), inherited.digest());
        // The first command of any other state renumbers the events only at indexes that no simulated log reaches.
        if (data.state().hasApplicationState() && revisionBump != FoundingState.KEEP_NUMBERS) {
            cluster.served.oracles().events().continuesAfter(data.last().index());
        }
        for (Member founder : founders.voters()) {
            int node = (int) founder.nodeId();
            cluster.oracles.ghost().roster().assign(node, founder);
            cluster.node(node)
                    .storage
                    .writeOffline(archive -> FoundingState.save(
                            data.state(),
                            data.start(),
                            founders,
                            (last, nanos, index, members, view) ->
                                    inherited.checkTime(archive.save(last, nanos, index, members, view))));
            if (cluster.served.databases() != null) {
                data.database().writeTo(cluster.served.databases().filesOf(node).current());
            }
        }
    }
}

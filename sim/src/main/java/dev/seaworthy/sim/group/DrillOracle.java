package dev.seaworthy.sim.group;

import dev.seaworthy.engine.application.ApplicationCommand;
import dev.seaworthy.engine.application.ApplicationLimits;
import dev.seaworthy.engine.application.ApplicationStateMachine;
import dev.seaworthy.engine.catalog.GroupPlacement;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.group.GroupApplication;
import dev.seaworthy.engine.group.GroupHost;
import dev.seaworthy.engine.group.HostPorts;
import dev.seaworthy.engine.group.HostStorage;
import dev.seaworthy.engine.group.ReplicaId;
import dev.seaworthy.engine.group.ReplicaImage;
import dev.seaworthy.engine.group.ReplicaPosition;
import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.engine.session.SessionReply;
import dev.seaworthy.server.api.ApplicationRequest.Submit;
import dev.seaworthy.server.group.BackupCalls;
import dev.seaworthy.server.recovery.BackupLoader;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.oracle.ghost.MemberName;
import dev.seaworthy.sim.world.World;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Judges the groups of a {@link DisasterDrill} by their states, which are lists of unique values. The oracles of the
 * protocol cannot, because a restore replaces committed history.
 */
final class DrillOracle {
    static final String DISASTER = "Disaster";

    /** A state machine that keeps each command by its index. */
    static final class Values implements StateMachine {
        final TreeMap<Long, Long> byIndex = new TreeMap<>();

        @Override
        public byte[] apply(long index, long timeNanos, byte[] command) {
            byIndex.put(index, ByteBuffer.wrap(command).getLong());
            return command;
        }

        @Override
        public byte[] query(byte[] query) {
            return query;
        }

        @Override
        public SnapshotView snapshot() {
            ByteBuffer bytes = ByteBuffer.allocate(2 * Long.BYTES * byIndex.size());
            byIndex.forEach((index, value) -> bytes.putLong(index).putLong(value));
            return out -> out.write(bytes.array());
        }

        @Override
        public void restore(InputStream in) throws IOException {
            byIndex.clear();
            for (ByteBuffer bytes = ByteBuffer.wrap(in.readAllBytes()); bytes.hasRemaining(); ) {
                byIndex.put(bytes.getLong(), bytes.getLong());
            }
        }
    }

    /** The replicas of a group from one creation or restore. They share their replica id, because no move adds any. */
    private static final class Generation {
        private final TreeSet<Long> restored = new TreeSet<>();
        private final TreeSet<Long> proposed = new TreeSet<>();
        private final TreeSet<Long> acknowledged = new TreeSet<>();
    }

    private final World world;
    private final HostCluster cluster;

    /** By replica id. */
    private final TreeMap<Long, Generation> generations = new TreeMap<>();

    /** The state of each replica in its latest process. */
    private final Map<ReplicaId, Values> states = new LinkedHashMap<>();

    private long lastValue;

    DrillOracle(HostCluster cluster) {
        this.cluster = cluster;
        world = cluster.world;
    }

    HostPorts ports(HostProcess process, HostStorage storage) {
        GroupApplication.Factory applications = (id, tasks) -> {
            states.put(id, new Values());
            return process.applications.add(
                    id.groupId(),
                    new ApplicationStateMachine(states.get(id), ApplicationLimits.DEFAULT),
                    tasks,
                    () -> {});
        };
        return new HostPorts(
                storage, new HostNetwork(cluster, process), applications, new DrillObserver(cluster, process));
    }

    private Generation generation(long replicaId) {
        return generations.computeIfAbsent(replicaId, id -> new Generation());
    }

    /** Proposes a new value in a new session, which succeeds if this host leads the group. */
    void write(GroupHost host, long groupId) {
        submit(host, groupId, Submit.open(), opened -> {
            long value = ++lastValue;
            Generation generation = generation(host.recovery().storedReplicaId(groupId));
            generation.proposed.add(value);
            submit(
                    host,
                    groupId,
                    Submit.execute(
                            0,
                            opened.clientId(),
                            1,
                            1,
                            ByteBuffer.allocate(Long.BYTES).putLong(value).array()),
                    reply -> {
                        if (reply.result().length > 0) {
                            generation.acknowledged.add(value);
                        }
                    });
        });
    }

    private static void submit(GroupHost host, long groupId, Submit request, Consumer<SessionReply> then) {
        host.requests()
                .propose(
                        groupId,
                        new ApplicationCommand.Submit(1, request.command().encode()).encode(),
                        outcome -> {
                            if (outcome instanceof ProposalOutcome.Committed done) {
                                then.accept(SessionReply.decode(done.result()));
                            }
                        });
    }

    List<Long> acknowledged(GroupPlacement placement) {
        return List.copyOf(generation(replicaIdOf(placement)).acknowledged);
    }

    static long replicaIdOf(GroupPlacement placement) {
        return placement.replicas().get(0).replicaId();
    }

    List<Long> applied(long groupId, Member replica) {
        return List.copyOf(states.getOrDefault(new ReplicaId(groupId, replica), new Values())
                .byIndex
                .values());
    }

    /** Loads a backup as a host does, and checks that it has these values. */
    ReplicaImage load(byte[] backup, Collection<Long> required) {
        Values loaded = new Values();
        ReplicaImage image;
        try {
            image = new BackupLoader(ApplicationLimits.DEFAULT, world.now() / 1_000, false)
                    .inMemory(new ByteArrayInputStream(backup), loaded);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        new GroupBackupOracle(cluster).checkInMemory(backup);
        if (!loaded.byIndex.values().containsAll(required)) {
            report("BACKUP_INCOMPLETE", "a backup has " + loaded.byIndex.values() + ", but needs " + required);
        }
        return new ReplicaImage(
                image.last(),
                image.timeNanos(),
                image.state(),
                id -> generation(id.member().diskId()).restored.addAll(loaded.byIndex.values()));
    }

    /** A host reports that it has restored a group. */
    void onRestored(SimHost host, BackupCalls.Target target) {
        if (cluster.drill.wouldHaltOldHost(target)) {
            report(
                    "OLD_RELEASE_IGNORED",
                    Sentence.node(host.id),
                    " restores group " + target.groupId() + ", which a host of release 0.3.0 cannot follow");
        }
        boolean isStored = host.disk.registered().stream()
                .anyMatch(it ->
                        it.id.groupId() == target.groupId() && it.id.member().diskId() > target.replacedVersion());
        if (!isStored || !target.nodeIds().contains((long) host.id)) {
            report(
                    "NOT_RESTORED",
                    Sentence.node(host.id),
                    " reports that group " + target.groupId() + " is restored on " + target.nodeIds(),
                    ", which it is not");
        }
    }

    /** Checks that the recoveries of a group at rest have kept each acknowledged value that a survivor has applied. */
    void checkKept(GroupPlacement placement, List<ReplicaPosition> replicas, List<SimHost> survivors) {
        List<Long> kept = applied(placement.groupId(), replicas.get(0).member());
        states.forEach((id, state) -> {
            if (id.groupId() == placement.groupId()
                    && survivors.contains(cluster.host(id.member().nodeId()))) {
                state.byIndex.values().stream()
                        .filter(it ->
                                generation(id.member().diskId()).acknowledged.contains(it) && !kept.contains(it))
                        .findFirst()
                        .ifPresent(value -> report(
                                "SURVIVING_WRITE_LOST",
                                MemberName.in(id.member()),
                                " of group " + id.groupId() + " had the acknowledged value " + value,
                                ", which the recovery has lost"));
            }
        });
    }

    /** Checks the replicas of a group that is at rest. */
    void check(GroupPlacement placement, List<ReplicaPosition> replicas) {
        Generation generation = generation(replicaIdOf(placement));
        for (ReplicaPosition replica : replicas) {
            List<Long> values = applied(placement.groupId(), replica.member());
            String story = " of group " + placement.groupId() + " ends with " + values;
            if (!values.containsAll(generation.restored) || !values.containsAll(generation.acknowledged)) {
                report("WRITE_LOST", MemberName.in(replica.member()), story);
            } else if (values.stream()
                    .anyMatch(it -> !generation.restored.contains(it) && !generation.proposed.contains(it))) {
                report("OLD_WRITE_RETURNED", MemberName.in(replica.member()), story);
            }
        }
        TreeMap<Long, Long> byIndex = new TreeMap<>();
        states.entrySet().stream()
                .filter(it -> it.getKey().groupId() == placement.groupId())
                .forEach(it -> it.getValue().byIndex.forEach((index, value) -> {
                    // The uncommitted entries of a survivor keep their indexes.
                    if (generation(it.getKey().member().diskId()).proposed.contains(value)
                            && !value.equals(byIndex.computeIfAbsent(index, first -> value))) {
                        report("INDEX_REUSED", "two commands of group " + placement.groupId() + " have index " + index);
                    }
                }));
    }

    void report(String code, Object... story) {
        world.report(DISASTER, code, story);
    }
}

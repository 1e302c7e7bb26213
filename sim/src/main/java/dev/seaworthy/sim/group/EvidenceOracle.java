package dev.seaworthy.sim.group;

import dev.seaworthy.engine.group.ReplicaId;
import dev.seaworthy.engine.host.Replica;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.group.disk.SharedDisk;
import dev.seaworthy.sim.group.disk.StoredReplica;
import dev.seaworthy.sim.oracle.ghost.MemberName;
import dev.seaworthy.sim.scenario.FaultKind;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks that what was proved about one disk stays binding: a replica that has halted for a split brain never runs
 * again, and the proof of a rollback makes every replica recover that the rollback may have taken anything from.
 */
public final class EvidenceOracle {
    private static final String VERDICT = "Verdict";

    private final HostCluster cluster;
    private final SharedDisk disk;
    private final Set<ReplicaId> givenSplitBrain = new LinkedHashSet<>();
    /** Those of them whose halt was reported, unless a later fault may have erased its record. */
    private final Set<ReplicaId> halted = new LinkedHashSet<>();
    /** The replicas from before the last rollback, with the incarnation that it has left them; 0 if it left nothing. */
    private final Map<ReplicaId, Long> rolledBack = new LinkedHashMap<>();
    /** Those of them that have got a proof. */
    private final Set<ReplicaId> witnesses = new LinkedHashSet<>();

    private boolean isArmed;
    private boolean hadProof;

    EvidenceOracle(HostCluster cluster, SharedDisk disk) {
        this.cluster = cluster;
        this.disk = disk;
    }

    /** See {@link FaultKind#SPLIT_BRAIN}. */
    public void armSplitBrain() {
        isArmed = true;
    }

    void onReceived(ReplicaId id, Replica replica) {
        if (isArmed && cluster.world.now() < cluster.world.scenario().healNanos()) {
            isArmed = false;
            givenSplitBrain.add(id);
            cluster.world.disturbances().occur((int) disk.member.nodeId());
            replica.splitBrain("injected");
        }
    }

    /** The host reports a split brain. Returns whether it was injected. */
    boolean onSplitBrain(ReplicaId id) {
        halted.add(id);
        return givenSplitBrain.contains(id);
    }

    /** The replica sends a message or applies an entry. */
    void onRunning(ReplicaId id) {
        if (!halted.isEmpty() && halted.contains(id)) {
            report(id, "SPLIT_BRAIN_FORGOTTEN", "after it has halted for a split brain");
        }
    }

    /** A fault may take any write from the disk. */
    void onDataLost() {
        halted.clear();
        witnesses.clear();
    }

    /** @param before the replicas that the disk had before it became an older copy */
    void onRolledBack(List<StoredReplica> before) {
        onDataLost();
        rolledBack.clear();
        before.forEach(it -> rolledBack.put(it.id, it.exists() ? incarnationOf(it.id) : 0));
    }

    /** A replica has got the proof of a rollback from its leader. */
    void onProof(ReplicaId id) {
        hadProof = true;
        witnesses.add(id);
    }

    /** Whether any replica on the disk may be recovering because of a rollback. */
    boolean hadProof() {
        return hadProof;
    }

    /** To be called when the run has come to rest. A proof counts if its replica's recovery has reached the disk. */
    public void checkDisk() {
        if (witnesses.stream().anyMatch(id -> isReadable(id) && hasRecovered(id))) {
            rolledBack.keySet().stream()
                    .filter(id -> isReadable(id) && !hasRecovered(id))
                    .forEach(id ->
                            report(id, "ROLLBACK_IGNORED", "without a recovery, although its disk was rolled back"));
        }
    }

    private boolean isReadable(ReplicaId id) {
        return rolledBack.containsKey(id)
                && disk.replica(id).exists()
                && !disk.replica(id).isUnreadable();
    }

    private boolean hasRecovered(ReplicaId id) {
        return incarnationOf(id) > rolledBack.get(id);
    }

    private long incarnationOf(ReplicaId id) {
        return disk.replica(id).log.hardState().incarnation();
    }

    private void report(ReplicaId id, String code, String rest) {
        Sentence.Name host = Sentence.node(disk.member.nodeId());
        cluster.groups
                .get(id.groupId())
                .report(VERDICT, code, host, " runs its replica ", MemberName.in(id.member()), " ", rest);
    }
}

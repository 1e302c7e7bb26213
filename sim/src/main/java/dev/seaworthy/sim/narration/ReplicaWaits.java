package dev.seaworthy.sim.narration;

import dev.seaworthy.engine.core.DiskCondition;
import dev.seaworthy.engine.core.PeerStatus;
import dev.seaworthy.engine.core.RoleName;
import dev.seaworthy.engine.core.Status;
import dev.seaworthy.sim.event.RunNote;
import dev.seaworthy.sim.oracle.ghost.MemberName;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BiConsumer;

/** Says where a replica stands, and what it waits for. Stateless. */
public final class ReplicaWaits {
    private ReplicaWaits() {}

    public static RunNote of(Status status, long appliedIndex) {
        List<String> waits = waits(status, appliedIndex);
        return new RunNote(
                RunNote.Kind.REPLICA,
                MemberName.of(status.self()) + " is " + word(status.role()) + " in term " + status.term()
                        + " (snapshot " + status.snapshotIndex()
                        + ", log " + status.firstIndex() + ".." + status.lastIndex() + ", committed "
                        + status.commitIndex() + "; " + EventEmitter.members(status.configuration())
                        + "), and waits for "
                        + (waits.isEmpty() ? "nothing" : String.join("; for ", waits)));
    }

    private static List<String> waits(Status status, long appliedIndex) {
        List<String> waits = new ArrayList<>();
        BiConsumer<Boolean, String> addIf = (applies, words) -> waits.addAll(applies ? List.of(words) : List.of());
        addIf.accept(status.leaderId() == 0, status.role() == RoleName.FOLLOWER ? "a leader" : "votes");
        addIf.accept(status.recovering(), "the entries that it has lost, without voting");
        addIf.accept(status.disk() != DiskCondition.OK, "its disk, which is " + word(status.disk()));
        addIf.accept(status.durableIndex() < status.lastIndex(), "the sync of entry " + (status.durableIndex() + 1));
        addIf.accept(status.commitIndex() < status.lastIndex(), "the commit of entry " + (status.commitIndex() + 1));
        addIf.accept(appliedIndex < status.commitIndex(), "its state machine to apply entry " + (appliedIndex + 1));
        addIf.accept(status.pendingReads() > 0, "the confirmation of a read");
        addIf.accept(status.transferTarget() != null, "the end of a transfer of leadership");
        for (PeerStatus peer : status.peers()) {
            addIf.accept(
                    peer.matchIndex() < status.lastIndex(),
                    MemberName.of(peer.member()) + " to acknowledge entry " + (peer.matchIndex() + 1) + " (state "
                            + word(peer.replication()) + ", next " + peer.nextIndex() + ", " + peer.inflightMessages()
                            + " in flight)");
        }
        return waits;
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}

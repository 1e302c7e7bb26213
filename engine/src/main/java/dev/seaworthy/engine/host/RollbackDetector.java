package dev.seaworthy.engine.host;

import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.Message;
import dev.seaworthy.engine.core.RaftCore;
import dev.seaworthy.engine.core.RoleName;
import dev.seaworthy.engine.core.probe.ReplicaProbe;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.TreeMap;

/**
 * Detects a disk that has gone back in time as a whole, which leaves no evidence on that disk.
 *
 * <p>A leader remembers what each member has acknowledged, also after its term. If a message suggests that the member
 * has less, the leader sends the acknowledgment back. The member itself then decides, by facts that only a loss can
 * change: its incarnation never decreases, and within an incarnation it keeps an acknowledged entry for the rest of the
 * term, or permanently if the entry was committed. So no delay of either message can cause a false alarm. Not thread
 * safe.
 */
final class RollbackDetector implements ReplicaExtension {
    /** What one incarnation of a member has acknowledged to this replica. */
    private static final class Acknowledged {
        private long incarnation;
        private long term;

        /** The last index that it has acknowledged in that term. */
        private long index;

        /** The last index that it has acknowledged in any term, and that was committed then. */
        private long committedIndex;

        private long nextCheckNanos = Long.MIN_VALUE;

        long indexIn(long currentTerm) {
            return term == currentTerm ? Math.max(index, committedIndex) : committedIndex;
        }
    }

    private final ReplicaObserver observer;
    private final TreeMap<Member, Acknowledged> members = new TreeMap<>();
    private ExtensionHost host;

    RollbackDetector(ReplicaObserver observer) {
        this.observer = observer;
    }

    @Override
    public void start(ExtensionHost started) {
        host = started;
    }

    /** To be called after the core has handled a message. */
    void onReceived(Message message) {
        if (message instanceof Message.AppendEntriesReply reply) {
            // The index of a success is 0 if the leader has compacted the entry on which the logs agreed.
            EntryId last = reply.success() && reply.index() > 0 ? null : reply.hint();
            record(reply, reply.incarnation(), reply.success() ? reply.index() : 0);
            suspect(reply.from(), reply.incarnation(), last);
        } else if (message instanceof Message.InstallSnapshotReply reply) {
            record(reply, reply.incarnation(), reply.installed() ? reply.last().index() : 0);
        } else if (message instanceof Message.PreVote request) {
            suspect(request.from(), Long.MAX_VALUE, request.last());
        }
    }

    private void record(Message reply, long incarnation, long index) {
        RaftCore core = host.core();
        if (core.role() != RoleName.LEADER
                || reply.term() != core.term()
                || index > core.lastEntry().index()) {
            return;
        }
        Acknowledged known = members.get(reply.from());
        if (known == null || known.incarnation < incarnation) {
            members.keySet().removeIf(it -> !core.configuration().contains(it));
            known = new Acknowledged();
            known.incarnation = incarnation;
            members.put(reply.from(), known);
        }
        if (known.incarnation == incarnation) {
            known.index = Math.max(known.indexIn(core.term()), index);
            known.term = core.term();
            known.committedIndex = Math.min(known.index, core.commitIndex());
        }
    }

    /**
     * A message, which may be old, shows a member in this incarnation, and without the entries after this one. An older
     * copy of a log may be as long as the lost one, if it has entries of a deposed leader.
     *
     * @param last null if the message shows no end of the log
     */
    private void suspect(Member member, long incarnation, EntryId last) {
        RaftCore core = host.core();
        Acknowledged known = members.get(member);
        if (known == null || host.now() < known.nextCheckNanos || core.isHalted()) {
            return;
        }
        long index = known.indexIn(core.term());
        boolean lacksEntry = last != null && (last.index() < index || last.term() < termOrZero(index));
        if ((incarnation < known.incarnation || lacksEntry) && host.core().hasHeardFrom(member)) {
            known.nextCheckNanos = host.now() + host.limits().heartbeatNanos() / 2;
            host.send(member, ExtensionMessage.ACKNOWLEDGMENT_CHECK, out -> {
                out.writeLong(known.incarnation);
                out.writeLong(index);
                out.writeLong(termOrZero(index));
            });
        }
    }

    /** The term of an entry of this replica's log; 0 if it has been compacted. */
    private long termOrZero(long index) {
        return index < host.core().baseEntry().index() ? 0 : host.core().termAt(index);
    }

    @Override
    public void onMessage(Member from, ExtensionMessage type, DataInputStream body) throws IOException {
        if (type != ExtensionMessage.ACKNOWLEDGMENT_CHECK) {
            return;
        }
        RaftCore core = host.core();
        long incarnation = body.readLong();
        long index = body.readLong();
        long term = body.readLong();
        long own = core.hardState().incarnation();
        if (incarnation > own || incarnation == own && lacks(index, term)) {
            host.probe(ReplicaProbe.ROLLBACK_DETECTED);
            observer.onRollback("it has acknowledged entry " + index + " to node " + from.nodeId() + " in incarnation "
                    + incarnation + ", but its log ends at entry "
                    + core.lastEntry().index() + " of term " + core.lastEntry().term() + " in incarnation " + own);
            recoverAfter(incarnation);
        }
    }

    void recoverAfter(long lostIncarnation) {
        // The votes and replies that wait for the disk were decided without the lost data.
        host.replica().parts().outbox().clear();
        host.core().onRollback(host.now(), lostIncarnation);
    }

    private boolean lacks(long index, long term) {
        return index > host.core().lastEntry().index()
                || term != 0 && termOrZero(index) != 0 && termOrZero(index) != term;
    }
}

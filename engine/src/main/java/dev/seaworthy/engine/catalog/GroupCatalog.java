package dev.seaworthy.engine.catalog;

import dev.seaworthy.engine.catalog.GroupOutcome.Cause;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.entry.Encodable;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.host.StateMachine;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongConsumer;
import org.jetbrains.annotations.ApiStatus;

/** The state machine of the catalog. Not thread safe, and not part of the supported API. */
@ApiStatus.Internal
public final class GroupCatalog implements StateMachine {
    /** The id of the group that replicates the catalog. */
    public static final long GROUP_ID = 0;

    private static final int SNAPSHOT_FORMAT = 1;

    /** Ends with the fenced hosts. Written only if there are some, because release 0.3.0 does not read it. */
    private static final int FORMAT_WITH_FENCED_HOSTS = 2;

    /** Ends with the fenced hosts and the {@link HostTable}. Written only once that is used, for release 0.5.0. */
    private static final int FORMAT_WITH_HOST_TABLE = 3;

    /** More versions than lost hosts can have committed beyond a survivor's log. */
    private static final long LOST_VERSIONS_MAX = 1L << 32;

    private static final byte[] NOTHING = {};

    /**
     * A host's last batch.
     *
     * @param results for each command, 0 if it was executed, otherwise the code of its {@link Cause}
     */
    private record LastBatch(long boot, long sequence, byte[] results) {}

    private final LongConsumer changed;
    private final TreeMap<Long, GroupPlacement> groups = new TreeMap<>();
    private final TreeSet<Long> deleted = new TreeSet<>();
    private final TreeMap<Member, LastBatch> lastBatches = new TreeMap<>();
    private final TreeMap<Member, Integer> replicaCounts = new TreeMap<>();
    private final TreeSet<Member> fenced = new TreeSet<>();
    private HostTable hosts = new HostTable();
    private long version;

    /** @param changed gets the id of each group whose placement may have changed */
    public GroupCatalog(LongConsumer changed) {
        this.changed = changed;
    }

    /** Grows with every command that changes the catalog. */
    public long version() {
        return version;
    }

    /** Where a group is placed; null if it does not exist. */
    public GroupPlacement placement(long groupId) {
        return groups.get(groupId);
    }

    /** A view of the groups with an id above this one, in ascending order. */
    public Collection<GroupPlacement> placementsAfter(long groupId) {
        return Collections.unmodifiableCollection(groups.tailMap(groupId, false).values());
    }

    /** The hosts' addresses, zones and plan. Installing a snapshot replaces the object. */
    public HostTable hosts() {
        return hosts;
    }

    /** How many replicas a host has, including those that moves in progress add or retire. */
    public int replicasOn(Member host) {
        return replicaCounts.getOrDefault(host, 0);
    }

    /** Whether the group has existed, and was deleted. */
    public boolean isDeleted(long groupId) {
        return deleted.contains(groupId);
    }

    /** Whether a host was lost when the catalog was recovered. It may have another catalog, so it must be ignored. */
    public boolean isFenced(Member host) {
        return fenced.contains(host);
    }

    /**
     * Turns a copy into the state of a recovered catalog, which uses no replica id that the lost hosts may have given
     * out.
     */
    public void fence(Collection<Member> lostHosts) {
        fenced.addAll(lostHosts);
        hosts.endPlan();
        version += LOST_VERSIONS_MAX;
    }

    /** The boot in the last batch of a host that was executed; 0 if there is none. */
    public long lastBootOf(Member host) {
        LastBatch last = lastBatches.get(host);
        return last == null ? 0 : last.boot();
    }

    /** The outcomes of a batch's commands; null unless it is the last one of its host that was executed. */
    public List<GroupOutcome> outcomes(CatalogBatch batch) {
        LastBatch last = lastBatches.get(batch.host());
        if (last == null || last.boot() != batch.boot() || last.sequence() != batch.sequence()) {
            return null;
        }
        List<GroupOutcome> outcomes = new ArrayList<>();
        for (int i = 0; i < last.results().length; i++) {
            byte result = last.results()[i];
            long groupId = batch.commands().get(i).groupId();
            outcomes.add(result == 0 ? new GroupOutcome.Done() : new GroupOutcome.Refused(groupId, Cause.of(result)));
        }
        return outcomes;
    }

    private Cause executeHostCommand(HostCommand command) {
        if (!(command instanceof HostCommand.PlannedMove planned)) {
            hosts.execute(command);
            return null;
        }
        Cause refusal = hosts.admits(planned) ? execute(planned.move()) : Cause.PLACEMENT_CHANGED;
        if (refusal == null) {
            hosts.onMoveBegun(planned.groupId());
        }
        return refusal;
    }

    @Override
    public byte[] apply(long index, long timeNanos, byte[] command) {
        CatalogBatch batch = CatalogBatch.decode(command);
        LastBatch last = lastBatches.get(batch.host());
        if (last == null
                || batch.boot() > last.boot()
                || batch.boot() == last.boot() && batch.sequence() > last.sequence()) {
            byte[] results = new byte[batch.commands().size()];
            for (int i = 0; i < results.length; i++) {
                Cause refusal = batch.commands().get(i) instanceof HostCommand ofHosts
                        ? executeHostCommand(ofHosts)
                        : execute(batch.commands().get(i));
                results[i] = refusal == null ? 0 : refusal.code;
            }
            lastBatches.put(batch.host(), new LastBatch(batch.boot(), batch.sequence(), results));
        }
        return NOTHING;
    }

    /** Returns why the command is refused; null if it is not. */
    private Cause execute(CatalogCommand command) {
        long groupId = command.groupId();
        GroupPlacement current = groups.get(groupId);
        if (deleted.contains(groupId)) {
            return Cause.GROUP_DELETED;
        } else if (command instanceof CatalogCommand.Create create) {
            return current != null
                    ? Cause.DUPLICATE_GROUP
                    : place(GroupPlacement.created(groupId, version + 1, create.hosts()), create.groupsPerHostMax());
        } else if (command instanceof CatalogCommand.Restore restore) {
            return restore.replacedVersion() != (current == null ? 0 : current.version())
                    ? Cause.PLACEMENT_CHANGED
                    : place(GroupPlacement.restored(groupId, version + 1, restore.hosts()), restore.groupsPerHostMax());
        } else if (current == null) {
            return Cause.UNKNOWN_GROUP;
        } else if (command instanceof CatalogCommand.Move move) {
            if (move.expectedVersion() != CatalogCommand.Move.ANY_VERSION
                    && move.expectedVersion() != current.version()) {
                return Cause.PLACEMENT_CHANGED;
            }
            return place(current.movedTo(move.hosts(), version + 1), move.groupsPerHostMax());
        } else if (command instanceof CatalogCommand.FinishMove finish) {
            if (current.moving() && current.version() == finish.version()) {
                replace(groupId, current.finished());
            }
        } else {
            deleted.add(groupId);
            replace(groupId, null);
        }
        return null;
    }

    private Cause place(GroupPlacement next, int groupsPerHostMax) {
        GroupPlacement current = groups.get(next.groupId());
        for (GroupPlacement.Assignment replica : next.replicas()) {
            boolean isNew = current == null || current.replicaOn(replica.host()) == null;
            if (isNew && replicaCounts.getOrDefault(replica.host(), 0) >= groupsPerHostMax) {
                return Cause.TOO_MANY_GROUPS;
            }
        }
        replace(next.groupId(), next);
        return null;
    }

    /** @param next null to remove the group */
    private void replace(long groupId, GroupPlacement next) {
        version++;
        count(next == null ? groups.remove(groupId) : groups.put(groupId, next), -1);
        count(next, 1);
        changed.accept(groupId);
        if (next == null || !next.moving()) {
            hosts.onMoveEnded(groupId);
        }
    }

    private void count(GroupPlacement placement, int difference) {
        if (placement != null) {
            placement.replicas().forEach(replica -> replicaCounts.merge(replica.host(), difference, Integer::sum));
        }
    }

    /** The catalog is read through its methods, so every query fails. */
    @Override
    public byte[] query(byte[] query) {
        throw new UnsupportedOperationException("the catalog answers no queries");
    }

    @Override
    public SnapshotView snapshot() {
        long capturedVersion = version;
        List<GroupPlacement> placements = List.copyOf(groups.values());
        List<Long> tombstones = List.copyOf(deleted);
        Map<Member, LastBatch> batches = new TreeMap<>(lastBatches);
        List<Member> fencedHosts = List.copyOf(fenced);
        byte[] hostTable = hosts.version() == 0 ? NOTHING : hosts.encode();
        int format = hostTable.length > 0
                ? FORMAT_WITH_HOST_TABLE
                : fencedHosts.isEmpty() ? SNAPSHOT_FORMAT : FORMAT_WITH_FENCED_HOSTS;
        return stream -> {
            DataOutputStream out = new DataOutputStream(new BufferedOutputStream(stream));
            out.writeByte(format);
            out.writeLong(capturedVersion);
            out.writeInt(placements.size());
            for (GroupPlacement placement : placements) {
                placement.writeTo(out);
            }
            out.writeInt(tombstones.size());
            for (long groupId : tombstones) {
                out.writeLong(groupId);
            }
            out.writeInt(batches.size());
            for (Map.Entry<Member, LastBatch> batch : batches.entrySet()) {
                MemberCodec.write(out, batch.getKey());
                out.writeLong(batch.getValue().boot());
                out.writeLong(batch.getValue().sequence());
                Encodable.writeBytes(out, batch.getValue().results());
            }
            if (format != SNAPSHOT_FORMAT) {
                out.writeInt(fencedHosts.size());
                for (Member host : fencedHosts) {
                    MemberCodec.write(out, host);
                }
            }
            out.write(hostTable);
            out.flush();
        };
    }

    /** A failure leaves the state incomplete. That is harmless, because the host then stops. */
    @Override
    public void restore(InputStream stream) throws IOException {
        DataInputStream in = new DataInputStream(new BufferedInputStream(stream));
        int format = in.readUnsignedByte();
        if (format < SNAPSHOT_FORMAT || format > FORMAT_WITH_HOST_TABLE) {
            throw new IllegalArgumentException(
                    "the catalog's snapshot has format " + format + ": run the newer release that wrote it");
        }
        groups.clear();
        deleted.clear();
        lastBatches.clear();
        replicaCounts.clear();
        version = in.readLong();
        for (int left = in.readInt(); left > 0; left--) {
            GroupPlacement placement = GroupPlacement.read(in);
            groups.put(placement.groupId(), placement);
            count(placement, 1);
            changed.accept(placement.groupId());
        }
        for (int left = in.readInt(); left > 0; left--) {
            long groupId = in.readLong();
            deleted.add(groupId);
            changed.accept(groupId);
        }
        for (int left = in.readInt(); left > 0; left--) {
            lastBatches.put(MemberCodec.read(in), new LastBatch(in.readLong(), in.readLong(), Encodable.readBytes(in)));
        }
        fenced.clear();
        for (int left = format == SNAPSHOT_FORMAT ? 0 : in.readInt(); left > 0; left--) {
            fenced.add(MemberCodec.read(in));
        }
        hosts = format == FORMAT_WITH_HOST_TABLE ? HostTable.read(in) : new HostTable();
    }
}

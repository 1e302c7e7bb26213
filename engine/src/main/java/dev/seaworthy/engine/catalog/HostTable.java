package dev.seaworthy.engine.catalog;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.entry.Encodable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jetbrains.annotations.ApiStatus;

/**
 * The part of the catalog about hosts: their addresses and zones, which are drained, and the plan that moves replicas.
 * A plan is stored as its goals, from which any leader of the catalog derives the next moves. Entries of removed hosts
 * stay, because the state machine does not know the hosts. Not thread safe.
 */
@ApiStatus.Internal
public final class HostTable {
    /**
     * A host that is to have no replicas.
     *
     * @param successorId the node that should get them; 0 for any
     * @param removes whether the plan then removes it from the cluster
     */
    public record Drain(Member host, long successorId, boolean removes) {
        void writeTo(DataOutputStream out) throws IOException {
            MemberCodec.write(out, host);
            out.writeLong(successorId);
            out.writeBoolean(removes);
        }

        static Drain read(DataInputStream in) throws IOException {
            return new Drain(MemberCodec.read(in), in.readLong(), in.readBoolean());
        }
    }

    /**
     * @param rebalances whether it also evens out the hosts, besides emptying the drained ones
     * @param movesMax how many groups may move at a time
     * @param movesPlanned how many were expected to move when it got its last goal, including those that had moved
     */
    public record Plan(boolean rebalances, int movesMax, int movesPlanned, int movesDone) {}

    private final TreeMap<Member, HostRecord> records = new TreeMap<>();
    private final TreeMap<Member, Drain> drains = new TreeMap<>();
    private final TreeSet<Long> moving = new TreeSet<>();
    private Plan plan;
    private long version;

    /** Grows whenever a record, a drain or the goals change. 0 while release 0.5.0 can read the catalog. */
    public long version() {
        return version;
    }

    /** Null if there is none. */
    public HostRecord recordOf(Member host) {
        return records.get(host);
    }

    /** Whether a host has run on this disk. It may have been removed since. */
    public boolean hasRegistered(long diskId) {
        return records.values().stream().anyMatch(it -> it.host().diskId() == diskId && it.isRegistered());
    }

    /** Empty if the host has none, or has not registered. */
    public String zoneOf(Member host) {
        return records.containsKey(host) ? records.get(host).zone() : "";
    }

    /** Null unless the host is drained. */
    public Drain drainOf(Member host) {
        return drains.get(host);
    }

    /** Null if none is in progress. */
    public Plan plan() {
        return plan;
    }

    /** A view of the groups whose moves the plan has begun, and that have not ended. */
    public SortedSet<Long> movingGroups() {
        return Collections.unmodifiableSortedSet(moving);
    }

    /** Executes any command but a {@link HostCommand.PlannedMove}. */
    void execute(HostCommand command) {
        if (command instanceof HostCommand.Register register) {
            HostRecord next = register.record();
            if (next.isRegistered() ? !next.equals(recordOf(next.host())) : recordOf(next.host()) == null) {
                records.put(next.host(), next);
                version++;
            }
        } else if (command instanceof HostCommand.BeginPlan begin) {
            begin(begin);
        } else if (command instanceof HostCommand.EndPlan end) {
            if (end.version() == version || end.version() == HostCommand.EndPlan.ANY_VERSION) {
                endPlan();
            }
        } else if (drains.remove(((HostCommand.Undrain) command).host()) != null) {
            version++;
        }
    }

    private void begin(HostCommand.BeginPlan begin) {
        if (begin.drain() != null) {
            drains.put(begin.drain().host(), begin.drain());
        }
        int done = plan == null ? 0 : plan.movesDone();
        boolean rebalances = begin.drain() == null || plan != null && plan.rebalances();
        plan = new Plan(rebalances, begin.movesMax(), done + moving.size() + begin.moves(), done);
        version++;
    }

    void endPlan() {
        if (plan != null) {
            plan = null;
            // A move that cannot end must not hold up later plans.
            moving.clear();
            drains.replaceAll((host, drain) -> new Drain(host, 0, false));
            version++;
        }
    }

    boolean admits(HostCommand.PlannedMove move) {
        return plan != null
                && move.version() == version
                && (moving.size() < plan.movesMax() || moving.contains(move.groupId()));
    }

    void onMoveBegun(long groupId) {
        moving.add(groupId);
    }

    /** The group is in place, or was deleted. */
    void onMoveEnded(long groupId) {
        if (moving.remove(groupId) && plan != null) {
            plan = new Plan(plan.rebalances(), plan.movesMax(), plan.movesPlanned(), plan.movesDone() + 1);
        }
    }

    byte[] encode() {
        return Encodable.toBytes(out -> {
            out.writeLong(version);
            out.writeInt(records.size());
            for (HostRecord record : records.values()) {
                record.writeTo(out);
            }
            out.writeInt(drains.size());
            for (Drain drain : drains.values()) {
                drain.writeTo(out);
            }
            out.writeInt(moving.size());
            for (long groupId : moving) {
                out.writeLong(groupId);
            }
            out.writeBoolean(plan != null);
            if (plan != null) {
                out.writeBoolean(plan.rebalances());
                out.writeInt(plan.movesMax());
                out.writeInt(plan.movesPlanned());
                out.writeInt(plan.movesDone());
            }
        });
    }

    static HostTable read(DataInputStream in) throws IOException {
        HostTable table = new HostTable();
        table.version = in.readLong();
        for (int left = in.readInt(); left > 0; left--) {
            HostRecord record = HostRecord.read(in);
            table.records.put(record.host(), record);
        }
        for (int left = in.readInt(); left > 0; left--) {
            Drain drain = Drain.read(in);
            table.drains.put(drain.host(), drain);
        }
        for (int left = in.readInt(); left > 0; left--) {
            table.moving.add(in.readLong());
        }
        table.plan = in.readBoolean() ? new Plan(in.readBoolean(), in.readInt(), in.readInt(), in.readInt()) : null;
        return table;
    }
}

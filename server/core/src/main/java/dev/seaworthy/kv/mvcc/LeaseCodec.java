package dev.seaworthy.kv.mvcc;

import dev.seaworthy.engine.session.SnapshotInput;
import dev.seaworthy.engine.session.SnapshotOutput;
import dev.seaworthy.kv.Lease;
import dev.seaworthy.kv.store.KvStateMachine;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The leases' part of a snapshot; {@link KvStateMachine} describes the format. */
public final class LeaseCodec {
    private LeaseCodec() {}

    public static void write(SnapshotOutput out, LeaseTable leases) throws IOException {
        out.writeInt(leases.byDeadline().size());
        for (var entry : leases.byDeadline()) {
            Lease lease = entry.value();
            out.writeLong(lease.id());
            out.writeLong(lease.ttlSeconds());
            out.writeLong(lease.deadlineNanos());
        }
    }

    /** @param live the current pairs, from which the attached keys are derived */
    public static LeaseTable read(SnapshotInput in, Iterable<StoredPair> live) throws IOException {
        LeaseTable leases = LeaseTable.DISABLED.enable();
        int count = in.size("the number of leases", 0, Integer.MAX_VALUE);
        Lease last = null;
        for (int i = 0; i < count; i++) {
            long id = in.number("lease", Long.MIN_VALUE, Long.MAX_VALUE);
            long ttlSeconds = in.number("time to live", 1, Lease.TTL_SECONDS_MAX);
            Lease lease = new Lease(id, ttlSeconds, in.number("deadline", 0, Long.MAX_VALUE));
            if (id == 0 || leases.get(id) != null || last != null && LeaseTable.ORDER.compare(last, lease) >= 0) {
                throw new IllegalArgumentException(lease + " after " + last);
            }
            leases = leases.with(lease);
            last = lease;
        }
        List<StoredPair> leased = new ArrayList<>();
        for (StoredPair pair : live) {
            if (pair.lease() != 0) {
                if (leases.get(pair.lease()) == null) {
                    throw new IllegalArgumentException(pair.pair() + ", but there is no such lease");
                }
                leased.add(pair);
            }
        }
        return leases.withAttached(leased);
    }
}

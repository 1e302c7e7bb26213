package dev.seaworthy.torture.workload;

import dev.seaworthy.etcd.CompactionRequest;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.RangeRequest;
import dev.seaworthy.etcd.mvccpb.KeyValue;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.service.remote.KvClientException;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Compacts the history, and checks at any node that exactly the earlier revisions are gone. The only compactor. */
final class CompactionWorkload implements Workload {
    private static final long PAUSE_MILLIS = 2_000;

    private final Connections cluster;
    private final List<WatchWorkload> watchers;
    private final ViolationCollector findings;
    /** The revision of the last request, whatever its outcome. */
    private long requested = 1;

    /** @param watchers are never overtaken, so that their oracle can still demand every event */
    CompactionWorkload(Connections cluster, List<WatchWorkload> watchers, ViolationCollector findings) {
        this.cluster = cluster;
        this.watchers = watchers;
        this.findings = findings;
    }

    @Override
    public void runOnce(BooleanSupplier stopping) {
        CommonRequests.pause(PAUSE_MILLIS);
        long current = cluster.range(CommonRequests.get("any")).getHeader().getRevision();
        long revision = watchers.stream().mapToLong(WatchWorkload::revision).reduce(current, Math::min);
        if (revision < WatchOracle.FIRST_REVISION) {
            return;
        }
        Optional<List<KeyValue>> before = read(revision);
        compact(revision);
        if (before.isEmpty() || !before.equals(read(revision))) {
            findings.violation("the compaction at revision " + revision + " has changed the keys at that revision");
        }
        if (read(revision - 1).isPresent()) {
            findings.violation("revision " + (revision - 1) + " can be read after its compaction was acknowledged");
        }
        findings.count(WorkloadKind.COMPACTIONS, 1);
    }

    private void compact(long revision) {
        boolean repeated = revision == requested;
        requested = revision;
        try {
            cluster.write(
                    KVGrpc.getCompactMethod(),
                    CompactionRequest.newBuilder().setRevision(revision).build());
        } catch (KvClientException e) {
            if (!repeated || !e.is(Cause.COMPACTED)) {
                throw e;
            }
        }
    }

    /** All keys at a revision; empty if it is compacted. */
    private Optional<List<KeyValue>> read(long revision) {
        RangeRequest all = CommonRequests.prefix("").setRevision(revision).build();
        try {
            return Optional.of(cluster.range(all).getKvsList());
        } catch (KvClientException e) {
            if (e.is(Cause.COMPACTED)) {
                return Optional.empty();
            }
            throw e;
        }
    }
}

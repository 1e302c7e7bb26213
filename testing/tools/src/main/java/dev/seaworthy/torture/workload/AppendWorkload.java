package dev.seaworthy.torture.workload;

import static com.google.protobuf.ByteString.copyFromUtf8;

import dev.seaworthy.checker.Keyword;
import dev.seaworthy.checker.record.NoEffectException;
import dev.seaworthy.checker.record.Recorder;
import dev.seaworthy.etcd.DeleteRangeRequest;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.RequestOp;
import dev.seaworthy.etcd.TxnRequest;
import dev.seaworthy.etcd.TxnResponse;
import dev.seaworthy.etcd.mvccpb.KeyValue;
import dev.seaworthy.service.remote.KvClient;
import dev.seaworthy.service.remote.KvClientException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;

/**
 * One client of Jepsen's list-append workload, with one transaction of the store for each of its own. An element is a
 * key under its list's prefix, and a list is in the order of the revisions. New lists replace old ones, so reads stay
 * short.
 */
final class AppendWorkload implements Workload {
    private static final Keyword READ = new Keyword("r");
    private static final Keyword APPEND = new Keyword("append");
    private static final int LISTS = 4;
    private static final int PARTS_MAX = 4;
    private static final int ELEMENTS_PER_LIST = 24;
    private static final int TRANSACTIONS_PER_ROUND = 4;

    /** What all clients share. */
    record Shared(Recorder recorder, AtomicLong elements, List<AppendWorkload> clients) {}

    private final Connections cluster;
    private final Shared shared;
    private final ViolationCollector findings;

    /** This client no longer reads the lists before this one. */
    private volatile long firstList;

    /**
     * Gets the writes until one fails; null then. With a random node for each, all clients would soon wait for one that
     * is cut off, and nothing would be committed for a read to miss.
     */
    private KvClient writeTarget;

    AppendWorkload(Connections cluster, Shared shared, ViolationCollector findings) {
        this.cluster = cluster;
        this.shared = shared;
        this.findings = findings;
    }

    @Override
    public void runOnce(BooleanSupplier stopping) {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        for (int i = 0; i < TRANSACTIONS_PER_ROUND && !stopping.getAsBoolean(); i++) {
            firstList = shared.elements().get() / ELEMENTS_PER_LIST;
            List<List<Object>> parts = new ArrayList<>();
            for (int left = 1 + random.nextInt(PARTS_MAX); left > 0; left--) {
                long list = firstList + random.nextInt(LISTS);
                parts.add(
                        random.nextBoolean()
                                ? Arrays.asList(READ, list, null)
                                : List.of(APPEND, list, shared.elements().incrementAndGet()));
            }
            record(parts);
        }
    }

    /** Reads the current lists, or the loss of the last appends would go unnoticed. */
    @Override
    public String finish() {
        firstList = shared.elements().get() / ELEMENTS_PER_LIST;
        record(LongStream.range(firstList, firstList + LISTS)
                .mapToObj(list -> Arrays.<Object>asList(READ, list, null))
                .toList());
        return null;
    }

    /** @throws KvClientException if the transaction has no answer */
    private void record(List<List<Object>> parts) {
        try {
            Object _ = shared.recorder().call("txn", parts, () -> {
                try {
                    return execute(parts);
                } catch (KvClientException e) {
                    if (e.kind() == KvClientException.Kind.UNKNOWN) {
                        throw e;
                    }
                    throw (NoEffectException) new NoEffectException(e.getMessage()).initCause(e);
                }
            });
            findings.count(WorkloadKind.APPENDS, 1);
        } catch (NoEffectException rejected) {
            throw (KvClientException) rejected.getCause();
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private List<List<Object>> execute(List<List<Object>> parts) {
        TxnRequest.Builder request = TxnRequest.newBuilder();
        boolean writes = false;
        for (List<Object> part : parts) {
            String prefix = prefixOf((Long) part.get(1));
            writes |= part.get(0).equals(APPEND);
            request.addSuccess(
                    part.get(0).equals(READ)
                            ? RequestOp.newBuilder().setRequestRange(CommonRequests.prefix(prefix))
                            : RequestOp.newBuilder()
                                    .setRequestPut(CommonRequests.put(prefix + part.get(2), "" + part.get(2))));
        }
        if (writes) {
            long inUse = shared.clients().stream()
                    .mapToLong(it -> it.firstList)
                    .min()
                    .orElseThrow();
            request.addSuccess(RequestOp.newBuilder()
                    .setRequestDeleteRange(DeleteRangeRequest.newBuilder()
                            .setKey(copyFromUtf8("list/"))
                            .setRangeEnd(copyFromUtf8(prefixOf(inUse)))));
        }
        TxnResponse response = writes ? write(request.build()) : cluster.write(KVGrpc.getTxnMethod(), request.build());
        List<List<Object>> answer = new ArrayList<>(parts);
        for (int i = 0; i < parts.size(); i++) {
            if (parts.get(i).get(0).equals(READ)) {
                List<KeyValue> pairs =
                        response.getResponses(i).getResponseRange().getKvsList();
                answer.set(i, List.of(READ, parts.get(i).get(1), elementsOf(pairs)));
            }
        }
        return answer;
    }

    private TxnResponse write(TxnRequest request) {
        KvClient target = writeTarget == null ? cluster.any() : writeTarget;
        writeTarget = null;
        TxnResponse response = target.callMutating(KVGrpc.getTxnMethod(), request);
        writeTarget = target;
        return response;
    }

    private static String prefixOf(long list) {
        return String.format(Locale.ROOT, "list/%09d/", list);
    }

    /** The elements of one transaction have the same revision, and ascend. */
    private static List<Long> elementsOf(List<KeyValue> pairs) {
        return pairs.stream()
                .sorted(Comparator.comparingLong(KeyValue::getModRevision).thenComparingLong(AppendWorkload::elementOf))
                .map(AppendWorkload::elementOf)
                .toList();
    }

    private static long elementOf(KeyValue pair) {
        return Long.parseLong(pair.getValue().toStringUtf8());
    }
}

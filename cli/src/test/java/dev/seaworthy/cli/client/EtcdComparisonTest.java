package dev.seaworthy.cli.client;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import dev.seaworthy.cli.Shell;
import dev.seaworthy.cli.node.Nodes;
import dev.seaworthy.depth.Depth;
import dev.seaworthy.etcd.CompactionRequest;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.LeaseGrantRequest;
import dev.seaworthy.etcd.LeaseGrpc;
import dev.seaworthy.etcd.LeaseRevokeRequest;
import dev.seaworthy.etcd.RangeRequest;
import dev.seaworthy.etcd.RequestOp;
import dev.seaworthy.etcd.TxnRequest;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.KvOperation;
import dev.seaworthy.kv.Range;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.service.remote.KvClient;
import dev.seaworthy.service.remote.KvClientException;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.kernel.KeyedRandom;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.requests.KeyGenerator;
import dev.seaworthy.sim.requests.RequestGenerator;
import dev.seaworthy.sim.scenario.RequestFeature;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Sends the simulator's requests to a node and to a real etcd, and compares the responses. */
@Timeout(value = 600, unit = TimeUnit.SECONDS)
@Tag("e2e")
class EtcdComparisonTest {
    private static final int REQUESTS = Integer.getInteger("seaworthy.etcd.requests", Depth.of(500, 2_000));
    private static final long SEED = Long.getLong("seaworthy.etcd.seed", 1);
    private static final int LEASES = 3;
    private static final Pattern COUNT = Pattern.compile("count: (\\d+)");
    private static final Pattern OPEN_DELETION =
            Pattern.compile("request_delete_range \\{[^}]* range_end: \"\\\\000\"");

    private static final Pattern LEASED_PUT_OF_OLD_VALUE =
            Pattern.compile("request_put \\{[^}]* lease: \\d+[^}]* ignore_value: true");

    @TempDir
    Path home;

    @Test
    void nodeAnswersDrawnRequestsAsEtcdDoes() throws Exception {
        assumeTrue(TestEtcd.isInstalled(), "etcd and etcdctl are not on the PATH: see .ci/install-tools");
        List<String> free = Nodes.freeAddresses(2);
        Shell.run("init", "--dir", home.toString(), "--peers", "1=" + free.get(0), "--clients", "1=" + free.get(1))
                .expect(0);
        try (Nodes nodes = new Nodes();
                TestEtcd etcd = new TestEtcd(home, null)) {
            nodes.start(home.resolve("node-1/node.properties"));
            try (KvClient ours = connect(nodes.endpoints());
                    KvClient theirs = connect(etcd.endpoint())) {
                Comparison comparison = new Comparison(ours, theirs);
                for (int i = 0; i < REQUESTS; i++) {
                    comparison.step();
                }
            }
        }
    }

    private static KvClient connect(String endpoint) throws IOException {
        return new KvClient(List.of(HostPort.parse(endpoint)), Optional.empty(), Duration.ofSeconds(60));
    }

    private static final class Comparison implements RequestGenerator.Context {
        private final DrawSequence draws = new DrawSequence(new KeyedRandom(SEED), RandomStream.CALL, 0, 0);
        private final RequestGenerator requests =
                new RequestGenerator(draws, new KeyGenerator(draws, List.of(RequestFeature.values()), 4), this);
        private final KvClient ours;
        private final KvClient etcd;
        private long revision = 1;
        private int values;

        Comparison(KvClient ours, KvClient etcd) {
            this.ours = ours;
            this.etcd = etcd;
        }

        void step() {
            int kind = draws.below(100);
            if (kind < 4) {
                compare(
                        LeaseGrpc.getLeaseGrantMethod(),
                        LeaseGrantRequest.newBuilder()
                                .setID(anyLease())
                                .setTTL(3_600)
                                .build());
            } else if (kind < 6) {
                compare(
                        LeaseGrpc.getLeaseRevokeMethod(),
                        LeaseRevokeRequest.newBuilder().setID(anyLease()).build());
            } else if (kind < 8) {
                compare(
                        KVGrpc.getCompactMethod(),
                        CompactionRequest.newBuilder()
                                .setRevision(requests.revision())
                                .setPhysical(true)
                                .build());
            } else if (kind < 10) {
                compare(requests.largeTransaction());
            } else if (kind < 40) {
                compare(requests.transaction());
            } else if (kind < 70) {
                compare(requests.change());
            } else if (requests.query() instanceof KvOperation read) {
                compare(read);
            }
            RangeRequest all = EtcdRequests.request(Range.of(KeyRange.all())).getRequestRange();
            compare(KVGrpc.getRangeMethod(), all);
            revision = etcd.callIdempotent(KVGrpc.getRangeMethod(), all)
                    .getHeader()
                    .getRevision();
        }

        private void compare(KvOperation operation) {
            RequestOp request = EtcdRequests.request(operation);
            switch (request.getRequestCase()) {
                case REQUEST_PUT -> compare(KVGrpc.getPutMethod(), request.getRequestPut());
                case REQUEST_DELETE_RANGE -> compare(KVGrpc.getDeleteRangeMethod(), request.getRequestDeleteRange());
                case REQUEST_TXN -> compare(KVGrpc.getTxnMethod(), request.getRequestTxn());
                default -> compare(KVGrpc.getRangeMethod(), request.getRequestRange());
            }
        }

        private <Q extends Message> void compare(MethodDescriptor<Q, ? extends Message> method, Q request) {
            String response = response(ours, method, request);
            if (response.endsWith("duplicate key given in txn request") && etcdMayMissDuplicate(text(request))) {
                return;
            }
            String expected = response(etcd, method, request);
            // A transaction can have a bad read and a bad put. etcd reports the put even if it is later.
            boolean hasTwoErrors = request instanceof TxnRequest
                    && response.startsWith("OUT_OF_RANGE")
                    && (expected.endsWith("lease not found") || expected.endsWith("key not found"));
            // A put can lack both its key and its lease. etcd reports the lease, but in a transaction the key.
            hasTwoErrors |= request instanceof TxnRequest
                    && response.endsWith("lease not found")
                    && expected.endsWith("key not found")
                    && LEASED_PUT_OF_OLD_VALUE.matcher(text(request)).find();
            if (sortsUnstably(text(request), expected)) {
                assertEquals(
                        withoutPairs(expected), withoutPairs(response), () -> "seed " + SEED + ": " + text(request));
            } else if (!hasTwoErrors) {
                assertEquals(expected, response, () -> "seed " + SEED + ": " + text(request));
            }
        }

        /** etcd uses Go's sort, which keeps the order of ties only among up to 12 elements. */
        private static boolean sortsUnstably(String request, String response) {
            return request.contains("sort_target")
                    && COUNT.matcher(response).results().anyMatch(count -> Long.parseLong(count.group(1)) > 12);
        }

        private static String withoutPairs(String response) {
            return response.replaceAll("kvs \\{[^}]*}", "kvs");
        }

        /**
         * etcd misses a put inside a deleted range that has no end (etcd-io/etcd#22445), and some overlaps between
         * nested transactions (etcd-io/etcd#16380).
         */
        private static boolean etcdMayMissDuplicate(String request) {
            return request.contains("request_txn")
                    || OPEN_DELETION.matcher(request).find();
        }

        /** Without the fields that identify the cluster, the member and the term. etcd leaves nested headers empty. */
        private static <Q extends Message> String response(
                KvClient client, MethodDescriptor<Q, ? extends Message> method, Q request) {
            try {
                return text(client.callMutating(method, request))
                        .replaceAll("(cluster_id|member_id|raft_term): \\d+ ", "")
                        .replaceAll("response_txn \\{ header \\{[^}]*}", "response_txn {");
            } catch (KvClientException refused) {
                return Status.fromThrowable(refused).getCode() + ": " + refused.getMessage();
            }
        }

        private static String text(Message message) {
            return TextFormat.printer().shortDebugString(message);
        }

        @Override
        public long revision() {
            return revision;
        }

        @Override
        public boolean hasLeases() {
            return true;
        }

        @Override
        public long anyLease() {
            return 1L + draws.below(LEASES);
        }

        @Override
        public byte[] uniqueValue() {
            return ("c" + ++values).getBytes(US_ASCII);
        }
    }
}

package dev.seaworthy.service.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.fasterxml.jackson.core.JsonFactory;
import com.google.protobuf.Message;
import dev.seaworthy.etcd.MemberAddRequest;
import dev.seaworthy.etcd.TxnRequest;
import dev.seaworthy.etcd.WatchRequest;
import dev.seaworthy.fuzz.Allocation;
import io.netty.buffer.ByteBufInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Fuzzes the bodies of HTTP requests. A body is either refused with a reason, or survives writing and reading again.
 */
@Tag("slow")
class GatewayJsonFuzzTest {
    private static final JsonFactory PARSERS = GatewayJson.factory(MessageLimits.DEFAULT);
    /** Between them, they have every type of field that requests have. */
    private static final List<Message> FORMS = List.of(
            TxnRequest.getDefaultInstance(), WatchRequest.getDefaultInstance(), MemberAddRequest.getDefaultInstance());

    static Stream<byte[]> bodies() {
        return Stream.of("""
                        {"compare": [{"key": "YQ==", "target": "MOD", "result": 1, "mod_revision": "7"}],
                         "success": [{"requestPut": {"key": "YQ==", "value": "Yg==", "lease": 5, "prev_kv": true}}],
                         "failure": [{"request_txn": {"success": [{"request_range": {"key": "YQ==", "limit": 2}}]}}]}
                        """, """
                        {"create_request": {"key": "YQ==", "filters": ["NOPUT", 1]}} {"progress_request": {}}
                        """, """
                        {"peerURLs": ["http://a:1"], "isLearner": true, "other": [{"unknown": null}]}
                        """).map(body -> body.getBytes(StandardCharsets.UTF_8));
    }

    @MethodSource("bodies")
    @FuzzTest(maxDuration = "2m")
    void bodyIsRefusedWithAReasonOrSurvivesARoundTrip(byte[] body) throws Exception {
        for (Message form : FORMS) {
            Allocation.bounded(body, () -> {
                for (Message request : read(body, form)) {
                    assertEquals(
                            List.of(request),
                            GatewayJson.read(PARSERS, new ByteBufInputStream(GatewayJson.of(request)), form));
                }
            });
        }
    }

    private static List<Message> read(byte[] body, Message form) {
        try {
            return GatewayJson.read(PARSERS, new ByteArrayInputStream(body), form);
        } catch (IOException refused) {
            assertFalse(refused.getMessage().isBlank());
            return List.of();
        }
    }
}

package dev.seaworthy.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import dev.seaworthy.etcd.mvccpb.KeyValue;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class WriteCheckTest {
    private static final KeyValue ACKNOWLEDGED = pair("acknowledged", "value", 1);

    @Test
    void writeWithUnknownOutcomeMayBePresentOrNot() {
        assertCheck(true, "0 lost, 0 unexpected", ACKNOWLEDGED);
        assertCheck(true, "0 lost, 0 unexpected", ACKNOWLEDGED, pair("unknown", "value", 1));
    }

    @Test
    void lostUnexpectedAndRepeatedWritesFail() {
        assertCheck(false, "1 lost, 0 unexpected");
        assertCheck(false, "1 lost, 0 unexpected", pair("acknowledged", "other", 1));
        assertCheck(false, "0 lost, 1 unexpected", ACKNOWLEDGED, pair("other", "value", 1));
        assertCheck(false, "0 lost, 0 unexpected, 1 executed more than once", pair("acknowledged", "value", 2));
    }

    private static void assertCheck(boolean passed, String summary, KeyValue... found) {
        WriteCheck check = WriteCheck.of(List.of(found), Map.of("acknowledged", "value"), Set.of("unknown"));
        assertEquals(summary, check.summary());
        assertEquals(passed, check.passed());
    }

    private static KeyValue pair(String key, String value, long version) {
        return KeyValue.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setValue(ByteString.copyFromUtf8(value))
                .setVersion(version)
                .build();
    }
}

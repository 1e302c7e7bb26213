package dev.seaworthy.engine.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the wire format between hosts. */
class BundleTest {
    private static final String HEADER =
            "4701" + "0000000000000001" + "0000000000000002" + "00000003" + "00000004" + "01";

    private static final String GROUP_AND_TERM = "0000000000000007" + "0000000000000005";

    /** Only the length of a group's frame is checked here. */
    private static final String FRAME = "00000031" + "00".repeat(0x31);

    @Test
    void formatOneKeepsItsBytes() {
        ByteBuffer bytes =
                bytes(HEADER + "52" + GROUP_AND_TERM + "41" + GROUP_AND_TERM + "46" + GROUP_AND_TERM + FRAME);
        List<Bundle.Item> items = List.of(
                new Bundle.Resigned(7, 5),
                new Bundle.ResignedAck(7, 5),
                new Bundle.Frame(7, 5, new ByteBuffer[] {bytes(FRAME)}));
        assertEquals(bytes, new Bundle(1, 2, 3, 4, true, items).encode());
        assertEquals(bytes, Bundle.decode(bytes).encode());
    }

    @Test
    void noticeOfRemovalKeepsItsBytes() {
        Bundle bundle = new Bundle(1, 2, 3, 4, true, List.of(new Bundle.NotAMember(7, 5)));
        assertEquals(bytes(HEADER + "4e" + GROUP_AND_TERM), bundle.encode());
        assertEquals(bundle, Bundle.decode(bundle.encode()));
    }

    @Test
    void applicantKeepsItsBytes() {
        Bundle bundle = new Bundle(1, 2, 3, 4, true, List.of(new Bundle.Applicant("a", 7, List.of(5L))));
        assertEquals(
                bytes(HEADER + "4a" + "00000015" + "0000000000000007" + "0000000161" + "0000000000000005"),
                bundle.encode());
        assertEquals(bundle, Bundle.decode(bundle.encode()));
    }

    @Test
    void malformedBundlesAreRefused() {
        for (String malformed : List.of(
                HEADER.replaceFirst("4701", "4702"),
                HEADER.replaceFirst("01$", "02"),
                HEADER + "58",
                HEADER + "52" + "00",
                HEADER + "46" + GROUP_AND_TERM + FRAME.substring(0, FRAME.length() - 2),
                HEADER + "4a" + "0000000c" + "0000000000000007" + "7fffffff",
                HEADER + "43" + "ffffffff",
                HEADER + "43" + "00000001" + "01")) {
            assertThrows(IllegalArgumentException.class, () -> Bundle.decode(bytes(malformed)), malformed);
        }
    }

    private static ByteBuffer bytes(String hex) {
        return ByteBuffer.wrap(HexFormat.of().parseHex(hex));
    }
}

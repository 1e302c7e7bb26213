package dev.seaworthy.engine.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.seaworthy.engine.entry.Encodable;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExtensionMessageTest {
    @ParameterizedTest
    @CsvSource({
        "VERSION_REPLY, 01",
        "LEADERSHIP_ACCEPTANCE, 0d",
        "LEVEL_REQUEST, 01fffffffffffffff2",
        "DIGEST_VERDICT, 01ffffffffffffffee"
    })
    void newerTypesBeginLikeAVersionReplyOfANegativeRound(ExtensionMessage type, String hex) {
        assertEquals(hex, HexFormat.of().formatHex(Encodable.toBytes(type::writeTo)));
        assertEquals(type, read(hex + "0000000000000001"));
    }

    @Test
    void typeOfALaterReleaseIsNotMalformed() {
        assertEquals(ExtensionMessage.UNKNOWN, read("01ffffffffffffff00"));
        assertNull(read("7f"));
        assertNull(read(""));
    }

    private static ExtensionMessage read(String hex) {
        return ExtensionMessage.read(ByteBuffer.wrap(HexFormat.of().parseHex(hex)));
    }
}

package dev.seaworthy.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class ConsoleTextTest {
    private static final String TEXT = "read → 3 after “café…”";

    @Test
    void onlySymbolsThatTheConsoleLacksAreReplaced() {
        assertEquals(TEXT, ConsoleText.of(TEXT, StandardCharsets.UTF_8));
        assertEquals("read -> 3 after “café…”", ConsoleText.of(TEXT, Charset.forName("windows-1252")));
        assertEquals("read -> 3 after \"café...\"", ConsoleText.of(TEXT, StandardCharsets.US_ASCII));
    }
}

package dev.seaworthy.checker.edn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.checker.History;
import dev.seaworthy.checker.HistoryFormatException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Histories as Windows and archives keep them. */
class EncodingTest {
    private static final String TEXT = """
            {:process 0 :type :invoke :f :write :value "aé€😀"}
            {:process 0 :type :ok :f :write :value "aé€😀"}
            """;
    private static final Charset UTF_8 = StandardCharsets.UTF_8;

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void everyUnicodeTextWithAByteOrderMarkIsRead(String name) throws IOException {
        Charset charset = Charset.forName(name);
        History expected = EdnHistoryReader.parse("text", TEXT);
        assertEquals("aé€😀", expected.operation(0).input());
        byte[] marked = ("\uFEFF" + TEXT).getBytes(charset);
        assertEquals(expected, read(marked));
        assertEquals(expected, read(gzip(marked)));
    }

    @Test
    void textsLongerThanABufferAreReadToTheEnd() throws IOException {
        for (int shift = 0; shift < 4; shift++) {
            String text = ";" + " ".repeat(shift) + "é€😀".repeat(40_000) + "\n" + TEXT;
            History expected = EdnHistoryReader.parse("text", text);
            assertEquals(expected, read(text.getBytes(StandardCharsets.UTF_16)));
            assertEquals(expected, read(gzip(text.getBytes(UTF_8))));
        }
    }

    @Test
    void invalidUtf16IsRefused() {
        List<String> broken = List.of("\uD83Da", "\uDE00", "\uD83D", "\uD83D\uD83D\uDE00");
        for (String end : broken) {
            String text = "\uFEFF; " + end;
            byte[] bytes = new byte[2 * text.length()];
            for (int i = 0; i < text.length(); i++) {
                bytes[2 * i] = (byte) (text.charAt(i) >> 8);
                bytes[2 * i + 1] = (byte) text.charAt(i);
            }
            assertEquals("bytes:1:1: expected UTF-8 or UTF-16 text", problem(bytes));
        }
        assertEquals("bytes:1:1: expected UTF-8 or UTF-16 text", problem(new byte[] {-2, -1, 0, ' ', 0}));
    }

    @Test
    void logInACodePageIsReadIfItsOperationsAreNotAffected() throws IOException {
        String log = "INFO jepsen.core - Prüfung ä\n".repeat(5_000)
                + "INFO jepsen.util - 0\t:invoke\t:write\t1\n"
                + "INFO jepsen.util - 0\t:info\t:write\t1\tZeitüberschreitung\nINFO café";
        assertEquals(read(log.getBytes(UTF_8)), read(log.getBytes(StandardCharsets.ISO_8859_1)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"aü\"", "\"aä\"", ":aü", ":aä"})
    void valueInACodePageIsRefused(String value) {
        String log = "INFO jepsen.core - Prüfung\nINFO jepsen.util - 0\t:invoke\t:write\t" + value + "\n";
        assertEquals("bytes:2:39: expected UTF-8 or UTF-16 text", problem(log.getBytes(StandardCharsets.ISO_8859_1)));
    }

    @Test
    void severalCompressedPartsAreOneText() throws IOException {
        int half = TEXT.indexOf('\n') + 1;
        byte[] first = gzip(TEXT.substring(0, half).getBytes(UTF_8));
        byte[] second = gzip(TEXT.substring(half).getBytes(UTF_8));
        assertEquals(EdnHistoryReader.parse("text", TEXT), read(concat(first, second)));
        // Half a history is not the history.
        second[0]++;
        assertEquals(
                "bytes:1:1: expected valid gzip data: other data behind the compressed text",
                problem(concat(first, second)));
    }

    @Test
    void everyDamageToACompressedHistoryIsNoticed() throws IOException {
        byte[] good = gzip(TEXT.getBytes(UTF_8));
        for (int length = 2; length < good.length; length++) {
            assertEquals("bytes:1:1: expected more gzip data, found the end", problem(Arrays.copyOf(good, length)));
        }
        History expected = EdnHistoryReader.parse("text", TEXT);
        int headerEnd = 10;
        for (int i = headerEnd; i < good.length; i++) {
            byte[] bad = good.clone();
            bad[i] ^= 0x10;
            assertTrue(problem(bad).startsWith("bytes:"), "byte " + i);
        }
        byte[] named = concat(
                new byte[] {0x1F, (byte) 0x8B, 8, 8 + 4, 0, 0, 0, 0, 0, 0, 2, 0, 9, 9, 'h', '.', 'e', 0},
                Arrays.copyOfRange(good, headerEnd, good.length));
        assertEquals(expected, read(named));
    }

    private static History read(byte[] bytes) throws IOException {
        return EdnHistoryReader.read("bytes", new ByteArrayInputStream(bytes));
    }

    private static String problem(byte[] bytes) {
        return assertThrows(HistoryFormatException.class, () -> read(bytes)).getMessage();
    }

    private static byte[] gzip(byte[] bytes) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(packed)) {
            out.write(bytes);
        }
        return packed.toByteArray();
    }

    private static byte[] concat(byte[] one, byte[] other) {
        byte[] both = Arrays.copyOf(one, one.length + other.length);
        System.arraycopy(other, 0, both, one.length, other.length);
        return both;
    }
}

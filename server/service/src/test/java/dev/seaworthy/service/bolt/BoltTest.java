package dev.seaworthy.service.bolt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is written is read again, and no damage does harm. */
class BoltTest {
    /** As many entries as fit, with keys of 6 and values of 24 bytes. */
    private static final int LEAF_ENTRIES = (4096 - 16) / (16 + 6 + 24);

    private static final int BRANCH_LEAVES = (4096 - 16) / (16 + 6);

    @TempDir
    Path home;

    @Test
    void bucketsOfEverySizeAreReadAsWritten() throws IOException {
        for (int entries : new int[] {0, 1, 3, 100, LEAF_ENTRIES * BRANCH_LEAVES + 1, 40_000}) {
            Path file = written(entries, 24);
            everyBranchHasTwoChildren(file);
            assertEquals(entries, read(file).size());
            for (var entry : read(file).entrySet()) {
                assertEquals(value(entry.getKey(), 24), entry.getValue());
            }
        }
    }

    /** Otherwise etcd panics when it removes keys below it. */
    private static void everyBranchHasTwoChildren(Path file) throws IOException {
        ByteBuffer pages = ByteBuffer.wrap(Files.readAllBytes(file)).order(ByteOrder.LITTLE_ENDIAN);
        for (int at = 0; at < pages.capacity(); at += 4096 * (1 + pages.getInt(at + 12))) {
            assertTrue(pages.getShort(at + 8) != Page.BRANCH || pages.getShort(at + 10) >= 2, "page " + at / 4096);
        }
    }

    @Test
    void valuesMayBeLargerThanAPage() throws IOException {
        Path file = written(20, 100_000);
        assertEquals(value("000007", 100_000), read(file).get("000007"));
        try (BoltReader reader = new BoltReader(file, Files.size(file))) {
            assertFalse(reader.read("nobody", (key, value) -> {}));
            assertTrue(reader.read("empty", (key, value) -> {}));
        }
    }

    @Tag("slow")
    @Test
    void damageIsReportedOrHarmless() throws IOException {
        byte[] sound = Files.readAllBytes(written(300, 24));
        Path file = home.resolve("damaged");
        Random random = new Random(1);
        int told = 0;
        for (int i = 0; i < 1000; i++) {
            byte[] damaged = sound.clone();
            // Heads and elements of pages rather than the values, which have no structure.
            int at = random.nextInt(sound.length / 4096) * 4096 + random.nextInt(300);
            damaged[at] ^= (byte) (1 << random.nextInt(8));
            Files.write(file, damaged);
            try {
                assertTrue(read(file).size() <= 300 * 2);
            } catch (IOException e) {
                told++;
            }
        }
        assertTrue(told > 200, "only " + told + " were told");
    }

    @Test
    void truncatedFileIsRefused() throws IOException {
        byte[] sound = Files.readAllBytes(written(300, 24));
        Path file = home.resolve("cut");
        for (int bytes = 0; bytes < sound.length; bytes += 512) {
            Files.write(file, Arrays.copyOf(sound, bytes));
            assertThrows(IOException.class, () -> read(file));
        }
    }

    private Path written(int entries, int valueBytes) throws IOException {
        Path file = home.resolve("written");
        Files.deleteIfExists(file);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            BoltWriter writer = new BoltWriter(channel);
            writer.write("full", to -> {
                for (int i = 0; i < entries; i++) {
                    String key = String.format("%06d", i);
                    to.entry(bytes(key), bytes(value(key, valueBytes)));
                }
            });
            writer.write("empty", to -> {});
            writer.finish();
        }
        return file;
    }

    private static Map<String, String> read(Path file) throws IOException {
        TreeMap<String, String> read = new TreeMap<>();
        try (BoltReader reader = new BoltReader(file, Files.size(file))) {
            boolean _ = reader.read(
                    "full",
                    (key, value) -> read.put(
                            new String(key, StandardCharsets.ISO_8859_1),
                            new String(value, StandardCharsets.ISO_8859_1)));
        }
        return read;
    }

    private static String value(String key, int bytes) {
        return key.repeat(bytes / key.length());
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }
}

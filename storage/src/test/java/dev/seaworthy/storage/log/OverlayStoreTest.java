package dev.seaworthy.storage.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.seaworthy.storage.LevelDbStore;
import dev.seaworthy.storage.OrderedStore;
import dev.seaworthy.storage.WriteBatch;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OverlayStoreTest {
    private static byte[] of(int value) {
        return new byte[] {(byte) value};
    }

    private static List<String> pairs(OrderedStore store) {
        List<String> pairs = new ArrayList<>();
        store.scan(of(1), of(9), (key, value) -> pairs.add(key[0] + "=" + value[0]));
        return pairs;
    }

    @Test
    void changesAreReadInOrderAndLeaveTheStoreAsItIs(@TempDir Path home) {
        try (OrderedStore below = LevelDbStore.create(home.resolve("log"))) {
            below.write(new WriteBatch().put(of(2), of(0)).put(of(4), of(0)).put(of(6), of(0)), true);
            OrderedStore overlay = new OverlayStore(below);
            overlay.write(new WriteBatch().put(of(1), of(1)).put(of(2), of(1)).delete(of(4)), true);
            overlay.write(new WriteBatch().put(of(8), of(1)).put(of(9), of(1)), true);

            assertEquals(List.of("1=1", "2=1", "6=0", "8=1"), pairs(overlay));
            assertNull(overlay.get(of(4)));
            assertEquals(List.of("2=0", "4=0", "6=0"), pairs(below));
        }
    }
}

package dev.seaworthy.retry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class GroupTableTest {
    private final List<Long> created = new ArrayList<>();
    private final GroupTable<Long> table = new GroupTable<>(100, 2, groupId -> {
        created.add(groupId);
        return groupId;
    });

    @Test
    void groupWithoutAnswersGetsHalfOfTheMemory() {
        for (int i = 0; i < 5; i++) {
            assertEquals(Optional.of(1L), table.acquire(1, 10));
        }
        assertEquals(Optional.empty(), table.acquire(1, 10));
        assertEquals(Optional.empty(), table.release(1, 10));
        assertEquals(Optional.of(1L), table.acquire(1, 10));
        assertEquals(Optional.of(2L), table.acquire(2, 10));
    }

    @Test
    void leastRecentlyUsedIdleGroupIsEvictedButNeverABusyOne() {
        assertTrue(table.acquire(1, 10).isPresent());
        assertEquals(Optional.empty(), use(2));
        assertEquals(Optional.empty(), use(3));
        assertEquals(Optional.empty(), use(2));
        assertEquals(Optional.of(3L), use(4));
        assertEquals(Optional.of(2L), use(3));

        assertEquals(List.of(1L, 4L, 3L), table.states());
        assertEquals(List.of(1L, 2L, 3L, 4L, 3L), created);
    }

    private Optional<Long> use(long groupId) {
        assertTrue(table.acquire(groupId, 10).isPresent());
        return table.release(groupId, 10);
    }
}

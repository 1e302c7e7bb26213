package dev.seaworthy.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.UUID;
import org.junit.jupiter.api.Test;

class KeyRouterTest {
    /** Computed with Python's zlib. Stored data depends on them. */
    @Test
    void theManualsTestVectorsHold() {
        KeyRouter router = new KeyRouter(100);
        assertEquals(15, router.groupOf("tea"));
        assertEquals(99, router.groupOf("Z\u00fcrich"));
        assertEquals(63, router.groupOf(123456789L));
        assertEquals(63, router.groupOf(-1L));
        assertEquals(71, router.groupOf(UUID.fromString("123e4567-e89b-12d3-a456-426614174000")));
    }
}

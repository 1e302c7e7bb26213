package dev.seaworthy.engine.group;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.engine.core.InternalLimits;
import dev.seaworthy.engine.core.Limits;
import org.junit.jupiter.api.Test;

class DurableLogLengthTest {
    private static final Limits USUAL = HostOptions.DEFAULT.limits();
    private static final InternalLimits LEAST = InternalLimits.DEFAULT.withTrailingBytesMax(8 << 20);

    @Test
    void manyReplicasShareTheLogOfAFewMembers() {
        assertEquals(DurableLogLength.FULL, DurableLogLength.of(USUAL, LEAST, 2));
        assertEquals(new DurableLogLength(62_500, 64 << 20), DurableLogLength.of(USUAL, LEAST, 16));
        assertEquals(new DurableLogLength(1_000, 8 << 20), DurableLogLength.of(USUAL, LEAST, 10_000));
    }

    @Test
    void chosenNumberOfEntriesStays() {
        assertEquals(
                5, DurableLogLength.of(USUAL.withTrailingEntries(5), LEAST, 2).entries());
    }
}

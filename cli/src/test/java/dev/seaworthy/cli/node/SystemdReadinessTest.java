package dev.seaworthy.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SystemdReadinessTest {
    @ParameterizedTest
    @CsvSource({
        "true, true, 0, true",
        "false, true, 59999, false",
        "false, true, 60000, true",
        "false, false, 9999, false",
        "false, false, 10000, true"
    })
    void startEndsWhenTheNodeHasCaughtUpOrAfterABoundedWait(
            boolean caughtUp, boolean hadLeader, long waitedMillis, boolean due) {
        assertEquals(due, SystemdReadiness.isDue(caughtUp, hadLeader, waitedMillis));
    }
}

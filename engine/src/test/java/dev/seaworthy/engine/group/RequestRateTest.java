package dev.seaworthy.engine.group;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RequestRateTest {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    @Test
    void steadyRateIsReportedAtAnyTimeAndEndsWithinTwentySeconds() {
        RequestRate rate = new RequestRate();
        for (long now = -35 * SECOND; now < 30 * SECOND; now += SECOND / 100) {
            if (now >= -15 * SECOND) {
                assertEquals(100, rate.perSecond(now), 0.01);
            }
            rate.record(now);
        }
        assertEquals(0, rate.perSecond(50 * SECOND));
    }
}

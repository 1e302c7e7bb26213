package dev.seaworthy.engine.application;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.formation.FounderIds;
import java.util.List;
import org.junit.jupiter.api.Test;

class RenumberingTest {
    private static final long NOW_MILLIS = 1_800_000_000_000L;

    @Test
    void logContinuesAtTheTimeInMicroseconds() {
        long micros = 1_000 * NOW_MILLIS;

        assertEquals(new EntryId(micros, micros), Renumbering.at(NOW_MILLIS).after(new EntryId(3, 70)));
    }

    @Test
    void clockThatIsBehindTheStateStillSeparatesTwoRestores() {
        long last = 2_000 * NOW_MILLIS;

        long first = Renumbering.at(NOW_MILLIS).after(last);

        assertTrue(first > last + 1_000_000_000);
        assertEquals(first + 60_000, Renumbering.at(NOW_MILLIS + 60_000).after(last));
    }

    @Test
    void onlyTheTermsOfARestoredLogRaiseIdsEvenIfTheClockWasNeverSet() {
        assertEquals(0, Renumbering.idFloorIn(1_000_000));
        assertTrue(Renumbering.idFloorIn(Renumbering.at(0).after(EntryId.ZERO).term()) > 1_000_000_000);
        assertEquals(1_000 * NOW_MILLIS, Renumbering.idFloorIn(1_000 * NOW_MILLIS + 7));
    }

    @Test
    void foundersTakeTheLatestClockAndIgnoreIdsWithoutATime() {
        Member ofOlderRelease = new Member(1, (1L << 62) - 1);
        List<Member> founders = List.of(
                ofOlderRelease,
                new Member(2, FounderIds.draw(NOW_MILLIS, 0)),
                new Member(3, FounderIds.draw(NOW_MILLIS - 1, -1)));

        assertEquals(NOW_MILLIS, FounderIds.epochMillisOf(Configuration.ofVoters(founders)));
        assertEquals(0, FounderIds.epochMillisOf(Configuration.ofVoters(List.of(ofOlderRelease))));
    }
}

package dev.seaworthy.retry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterChoiceTest {
    private final ClusterChoice choice = new ClusterChoice();

    /** A round has one character for each endpoint: its cluster id, or a hyphen if it cannot be reached. */
    @ParameterizedTest
    @CsvSource({
        "111, 1",
        "--1, 1",
        "001, 1",
        "000, 0",
        "---, undecided",
        "211, refused",
        "211 2--, refused",
        "211 ---, refused",
        "211 -11, 1",
        "111 211, 1",
        "111 221, 1",
        "111 211 2--, 1",
        "111 211 33-, 3",
        "111 2--, 2",
        "111 000, 1",
        "000 001, 1"
    })
    void roundsLeadTo(String rounds, String expected) {
        for (String answers : rounds.split(" ", -1)) {
            long round = choice.beginRound(answers.length());
            for (int i = 0; i < answers.length(); i++) {
                if (answers.charAt(i) == '-') {
                    choice.onFailure(round);
                } else {
                    choice.onAnswer(0, round, "node" + i, answers.charAt(i) - '0');
                }
            }
            assertFalse(choice.isAsking());
        }
        String open = choice.conflict().isPresent() ? "refused" : "undecided";
        assertEquals(expected, choice.isMade() ? Long.toString(choice.clusterId()) : open);
    }

    @Test
    void endpointThatHangsDelaysOnlyTheFirstChoiceAndOnlyBriefly() {
        long round = choice.beginRound(3);
        assertEquals(Long.MAX_VALUE, choice.nextDeadlineNanos());
        choice.onAnswer(5, round, "a", 1);
        assertEquals(5 + ClusterChoice.WAIT_NANOS, choice.nextDeadlineNanos());
        choice.onAnswer(7, round, "b", 1);
        choice.onTime(6 + ClusterChoice.MAJORITY_WAIT_NANOS);
        assertFalse(choice.isMade());
        choice.onTime(7 + ClusterChoice.MAJORITY_WAIT_NANOS);
        assertTrue(choice.isMade());

        long next = choice.beginRound(3);
        choice.onAnswer(8, round, "c", 2);
        choice.onAnswer(8, next, "a", 2);
        assertEquals(Long.MAX_VALUE, choice.nextDeadlineNanos());
        assertEquals(1, choice.clusterId());
    }
}

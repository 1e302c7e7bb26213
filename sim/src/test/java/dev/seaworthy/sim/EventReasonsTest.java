package dev.seaworthy.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.sim.event.ClientEvent.AnswerSent;
import dev.seaworthy.sim.event.MessageEvent.Sent;
import dev.seaworthy.sim.event.MessageType;
import dev.seaworthy.sim.scenario.ScenarioGenerator;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class EventReasonsTest {
    private static final List<MessageType> REPLIES =
            List.of(MessageType.PRE_VOTE_REPLY, MessageType.REQUEST_VOTE_REPLY, MessageType.APPEND_ENTRIES_REPLY);
    private static final List<String> REASONS =
            List.of("LOG_BEHIND", "VOTE_GIVEN", "TERM_OLDER", "LOG_SHORTER", "PREV_DIFFERS");

    @Tag("slow")
    @Test
    void everyRefusalHasAReason() {
        TreeSet<String> met = new TreeSet<>();
        List<Sent> unexplained = new ArrayList<>();
        SharedCampaign.eventsOfMembers().forEach(event -> {
            if (event instanceof Sent sent
                    && !sent.message().agrees()
                    && REPLIES.contains(sent.message().type())) {
                if (sent.why() == null || sent.why().code().equals("NO_REASON")) {
                    unexplained.add(sent);
                } else {
                    met.add(sent.why().code());
                }
            }
        });
        assertEquals(List.of(), unexplained);
        assertTrue(met.containsAll(REASONS), met::toString);
    }

    @Test
    void clientsGetTheReasonForARefusal() {
        List<String> refused = new ArrayList<>();
        ScenarioRun.run(ScenarioGenerator.generate(firstSeedWithoutServer(), 0), (atNanos, event) -> {
            if (event instanceof AnswerSent answer && answer.answer().startsWith("refused")) {
                refused.add(answer.answer());
            }
        });
        assertFalse(refused.isEmpty());
        for (String answer : refused) {
            assertTrue(answer.matches("refused, (?:n\\d+ leads: )?\\w.*"), answer);
        }
    }

    private static long firstSeedWithoutServer() {
        long seed = 1;
        while (ScenarioGenerator.generate(seed, 0).server() != null) {
            seed++;
        }
        return seed;
    }
}

package dev.seaworthy.sim.testing;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.sim.application.Mistake;
import org.junit.jupiter.api.Test;

class MistakeTest {
    @Test
    void everyMistakeNamesItsCauseAndItsFix() {
        for (Mistake mistake : Mistake.values()) {
            StringBuilder story = new StringBuilder();
            mistake.report(found -> story.append(found.story()), "evidence");
            assertTrue(story.toString().matches(".+: evidence\\. Fix: .+"), story.toString());
        }
    }
}

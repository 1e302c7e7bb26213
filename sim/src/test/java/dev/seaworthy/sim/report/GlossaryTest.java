package dev.seaworthy.sim.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.seaworthy.sim.scenario.FaultKind;
import org.junit.jupiter.api.Test;

class GlossaryTest {
    @Test
    void everyFaultIsExplained() {
        for (FaultKind kind : FaultKind.values()) {
            assertFalse(Glossary.of(kind).isBlank(), kind.name());
        }
    }

    @Test
    void onlyKnownPropertiesAreExplained() {
        assertEquals("a term has at most one leader", Glossary.of("ElectionSafety"));
        assertEquals("", Glossary.of("Unknown"));
    }
}

package dev.seaworthy.sim.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import org.junit.jupiter.api.Test;

public class RecordDraftTest {
    public record Span(int from, int to) {
        public Span {
            if (from > to) {
                throw new IllegalArgumentException("reversed");
            }
        }

        public int length() {
            return to - from;
        }
    }

    public record Named(String name, Span span) {}

    private final RecordDraft<Named> draft = new RecordDraft<>(new Named("a", new Span(1, 2)));

    @Test
    void dependentComponentsChangeTogether() {
        draft.set("span.from", 5).copy("span", new Span(0, 6), List.of("to")).set("name", null);
        assertEquals(new Named(null, new Span(5, 6)), draft.build());
    }

    @Test
    void recordRejectsInvalidValues() {
        draft.set("span.from", 5);
        assertThrows(IllegalArgumentException.class, draft::build);
    }

    @Test
    void wrongNameOrTypeIsNotTakenForAnInvalidValue() {
        assertThrows(IllegalStateException.class, () -> draft.set("span.length", 1));
        draft.set("span.to", "2");
        assertThrows(IllegalStateException.class, draft::build);
    }
}

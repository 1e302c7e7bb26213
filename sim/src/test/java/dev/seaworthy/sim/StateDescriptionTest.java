package dev.seaworthy.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.sim.application.StateDescription;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** How the first difference of two states is quoted. */
class StateDescriptionTest {
    @Test
    void equalStatesDifferInNothing() {
        assertEquals("", state("x", "y").insteadOf(state("x", "y")));
    }

    @Test
    void theTextOfTheStateComesFirst() {
        assertEquals(
                "; first difference: \"{ann=3}\" instead of \"{ann=4}\"",
                state("{ann=3}", "0").insteadOf(state("{ann=4}", "1")));
    }

    @Test
    void onlyTheSurroundingsOfTheDifferenceAreShown() {
        String letters = "a".repeat(100);
        assertEquals(
                "; first difference: \"" + "a".repeat(20) + "b" + "a".repeat(39) + "\" instead of \"" + "a".repeat(60)
                        + "\"",
                state(letters + "b" + letters, "").insteadOf(state(letters + letters, "")));
    }

    @Test
    void oneCanBeTheBeginningOfTheOther() {
        assertEquals(
                "; first difference: \"ann\" instead of \"anna\"",
                state("", "ann").insteadOf(state("", "anna")));
        assertEquals(
                "; first difference: the end instead of \"ann\"", state("", "").insteadOf(state("", "ann")));
    }

    @Test
    void charactersStayWhole() {
        assertEquals(
                "; first difference: \"größer\" instead of \"grüßer\"",
                state("", "größer").insteadOf(state("", "grüßer")));
    }

    @Test
    void numbersAreShownWithThePrecedingWord() {
        assertEquals(
                "; first difference: 0xffffffffff after \"ann\" instead of 0xfffffffffe after \"ann\"",
                new StateDescription("", score(-1)).insteadOf(new StateDescription("", score(-2))));
        assertEquals(
                "; first difference: 0x0000000007 after \"ann\" instead of 0x0000000009 after \"ann\"",
                new StateDescription("", score(7)).insteadOf(new StateDescription("", score(9))));
    }

    private static byte[] score(long points) {
        return ByteBuffer.allocate(20)
                .putLong(1)
                .put((byte) 3)
                .put("ann".getBytes(StandardCharsets.UTF_8))
                .putLong(points)
                .array();
    }

    private static StateDescription state(String text, String content) {
        return new StateDescription(text, content.getBytes(StandardCharsets.UTF_8));
    }
}

package dev.seaworthy.cli.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.cli.common.TerminalEscaper;
import dev.seaworthy.sim.event.DiskEvent;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;

class TimelineTest {
    private static String printed(TerminalEscaper shown) {
        StringWriter text = new StringWriter();
        new Timeline(new PrintWriter(text), shown).event(1_000_000, new DiskEvent.Rotted(1, "\u001b[2J\n\u202ex"));
        return text.toString().lines().skip(1).reduce((a, b) -> a + "|" + b).orElseThrow();
    }

    @Test
    void scenarioValuesCannotInjectTerminalEscapes() {
        assertEquals(
                "      1       1.000  n1     suffers bit rot in \\u001b[2J\\u000a\\u202ex",
                printed(new TerminalEscaper(true)));
        assertEquals(
                "      1       1.000  n1     suffers bit rot in \u001b[2J|\u202ex",
                printed(new TerminalEscaper(false)));
    }
}

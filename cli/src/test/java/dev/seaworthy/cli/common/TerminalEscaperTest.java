package dev.seaworthy.cli.common;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.cli.Shell;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

class TerminalEscaperTest {
    private static final String HOSTILE = "red\u001b[31m\u009b2J\r\n\t\u202eé😀";

    @Test
    void controlCharactersAreEscapedOnATerminal() {
        TerminalEscaper terminal = new TerminalEscaper(true);
        assertEquals("red\\u001b[31m\\u009b2J\\u000d\n\t\\u202eé😀", terminal.text(HOSTILE));
        assertEquals("red\\u001b[31m\\u009b2J\\u000d\\u000a\\u0009\\u202eé😀", terminal.line(HOSTILE));
    }

    @Test
    void textIsUnchangedWithoutATerminal() {
        TerminalEscaper pipe = new TerminalEscaper(false);
        assertEquals(HOSTILE, pipe.text(HOSTILE));
        assertEquals(HOSTILE, pipe.line(HOSTILE));
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs a control character in a path")
    void errorMessagesNeverContainTerminalEscapes() {
        String file = Shell.run("check", "no\u001b[2Jfile").expect(2).err();
        assertTrue(file.contains("there is no file no\\u001b[2Jfile"), file);
        String option = Shell.run("check", "--no\u001b[2Joption").expect(2).err();
        assertFalse(option.contains("\u001b"), option);
    }
}

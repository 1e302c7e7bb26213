package dev.seaworthy.checker.explain;

import java.util.Locale;
import org.jetbrains.annotations.ApiStatus;

/**
 * The characters that are no text of their own but change the text around them: they steer a terminal, begin lines, or
 * reverse the direction of writing, so that a sentence reads as something else. Stateless.
 */
@ApiStatus.Internal
public final class ControlCharacters {
    private ControlCharacters() {}

    /** Whether this is such a character. */
    public static boolean isOne(char c) {
        return Character.isISOControl(c)
                || c == '\u061c'
                || c == '\u200e'
                || c == '\u200f'
                || c >= '\u2028' && c <= '\u202e'
                || c >= '\u2066' && c <= '\u2069';
    }

    /**
     * Spells such characters out, as {@code \}{@code u202e}.
     *
     * @param allowed those that stay as they are, such as line ends
     */
    public static String spelledOut(String text, String allowed) {
        StringBuilder spelled = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (isOne(c) && allowed.indexOf(c) < 0) {
                spelled.append(String.format(Locale.ROOT, "\\u%04x", (int) c));
            } else {
                spelled.append(c);
            }
        }
        return spelled.toString();
    }
}

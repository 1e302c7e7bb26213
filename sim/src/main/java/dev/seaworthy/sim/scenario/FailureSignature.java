package dev.seaworthy.sim.scenario;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Identifies a failure across runs: two failures with equal signatures are taken to be the same bug. Consists of the
 * property that was broken and how, without what differs from run to run.
 *
 * @param property the property's stable name, e.g. {@code ElectionSafety}
 * @param culprit the code of the violation; for a halt, its {@code HaltCode}; for a crash, the exception and where it
 *     was thrown. For a failure without a code, and for all that were saved by releases without codes, the first words
 *     of the story, with every node written as {@code n}, every client as {@code c} and every number as {@code #};
 *     empty if the story holds only values
 */
public record FailureSignature(String property, String culprit) {
    private static final int WORDS_MAX = 8;

    private static final Pattern CRASH =
            Pattern.compile("([\\w.$]+)(?::.*)? at ([\\w.$<>]+):-?\\d+(?: < .*)?", Pattern.DOTALL);
    private static final Pattern NAME = Pattern.compile("\\b([a-z]{1,2})\\d+(#\\d+)?\\b");
    private static final Pattern NUMBER = Pattern.compile("\\b\\d[\\d@.,]*\\d\\b|\\b\\d\\b");
    private static final Pattern REPEATED_NAME = Pattern.compile("\\b([a-z]{1,2})(?:,? (?:and )?\\1\\b)+");

    public FailureSignature {
        if (property == null || property.isBlank() || culprit == null) {
            throw new IllegalArgumentException("a failure has a property and a culprit");
        }
    }

    /** The signature of a violation of {@code property} that is known only in words. */
    public static FailureSignature of(String property, String story) {
        return switch (property) {
            // These stories consist of keys and values, and of the place in the history where the search got stuck.
            case "Linearizability", "CheckersAgree", "Undecided" -> new FailureSignature(property, "");
            case "Crash" -> new FailureSignature(property, crash(story));
            default -> new FailureSignature(property, normalised(story));
        };
    }

    private static String crash(String story) {
        Matcher matcher = CRASH.matcher(story);
        return matcher.matches() ? matcher.group(1) + " at " + matcher.group(2) : normalised(story);
    }

    private static String normalised(String story) {
        String plain = NAME.matcher(story).replaceAll("$1");
        plain = NUMBER.matcher(plain).replaceAll("#");
        plain = REPEATED_NAME.matcher(plain).replaceAll("$1");
        String[] words = plain.strip().split("\\s+", WORDS_MAX + 1);
        StringBuilder culprit = new StringBuilder();
        for (int i = 0; i < Math.min(WORDS_MAX, words.length); i++) {
            culprit.append(i == 0 ? "" : " ").append(words[i]);
        }
        return culprit.toString();
    }

    @Override
    public String toString() {
        return culprit.isEmpty() ? property : property + " (" + culprit + ")";
    }
}

package dev.seaworthy.sweep;

import dev.seaworthy.sim.Violation;
import dev.seaworthy.sweep.fs.Faults;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * One repeatable execution of a sweep, written {@code member-life:7:power-failure:31}, or {@code member-life:7} without
 * a fault.
 *
 * @param sweep the name of the sweep; {@code all} for every step of the seed's sample
 * @param fault null for none
 * @param call how many of the calls that the fault can strike succeed before it
 */
public record SweepStep(String sweep, long seed, Faults.Kind fault, int call) {
    /** The property of every failure of a sweep. Its story begins with the step. */
    public static final String PROPERTY = "Sweep";

    static final String ALL = "all";
    static final String MISTAKES = "mistakes";

    private static final Pattern FORM = Pattern.compile("(" + ALL + "|" + MISTAKES + "|" + words(Sweep.values())
            + "):(-?\\d{1,19})(?::(" + words(Faults.Kind.values()) + "):(\\d{1,9}))?");

    /** Every step of a seed's sample. */
    public static SweepStep all(long seed) {
        return new SweepStep(ALL, seed, null, 0);
    }

    /** Empty if the text is not a step. */
    public static Optional<SweepStep> parse(String text) {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches() || parts.group(3) != null && parts.group(1).matches(ALL + "|" + MISTAKES)) {
            return Optional.empty();
        }
        try {
            return Optional.of(new SweepStep(
                    parts.group(1),
                    Long.parseLong(parts.group(2)),
                    parts.group(3) == null ? null : Faults.Kind.valueOf(constant(parts.group(3))),
                    parts.group(3) == null ? 0 : Integer.parseInt(parts.group(4))));
        } catch (NumberFormatException seedTooLarge) {
            return Optional.empty();
        }
    }

    /** The step that has failed; empty for a violation of a scenario. */
    public static Optional<SweepStep> of(Violation violation) {
        return violation.property().equals(PROPERTY) ? parse(violation.story().split(" ", 2)[0]) : Optional.empty();
    }

    /** The command that repeats this step. */
    public String replayCommand() {
        return "./seaworthy replay " + this;
    }

    @Override
    public String toString() {
        return sweep + ":" + seed + (fault == null ? "" : ":" + word(fault) + ":" + call);
    }

    static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static String constant(String word) {
        return word.toUpperCase(Locale.ROOT).replace('-', '_');
    }

    private static String words(Enum<?>[] constants) {
        return Arrays.stream(constants).map(SweepStep::word).collect(Collectors.joining("|"));
    }
}

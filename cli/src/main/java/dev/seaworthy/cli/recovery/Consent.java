package dev.seaworthy.cli.recovery;

import dev.seaworthy.cli.common.ExitCode;
import java.io.PrintWriter;
import picocli.CommandLine.Option;

/** The options with which an operator accepts what a recovery loses. */
public final class Consent {
    /** What has to be typed. */
    public static final String WORDS = "the others are permanently lost";

    /** What releases before 0.3.0 asked for, and runbooks still contain. */
    private static final String EARLIER_WORDS = "the others are gone for good";

    @Option(
            names = "--force-new-cluster",
            required = true,
            description = "Required, to prevent running this command by accident.")
    private boolean forceNewCluster;

    @Option(names = "--confirm", paramLabel = "WORDS", description = "The words \"" + WORDS + "\".")
    private String confirmation;

    @Option(
            names = "--accept-damage",
            description = "Go on even if the survivor's log has lost entries, with the part before the damage. For a "
                    + "member without temporary space for a copy of the log, this cuts the log itself.")
    private boolean acceptDamage;

    /** Whether the recovery may be carried out. */
    public boolean isGiven() {
        return forceNewCluster && (WORDS.equals(confirmation) || EARLIER_WORDS.equals(confirmation));
    }

    /** Whether it may use a survivor that has lost entries. */
    public boolean acceptsDamage() {
        return acceptDamage;
    }

    /** Ends the description of a recovery that was not confirmed, and returns the exit code. */
    public static int ask(PrintWriter err) {
        err.println("If the others are permanently lost, make sure that none of them can start again, and "
                + "repeat the command with");
        err.println("  --confirm \"" + WORDS + "\"");
        return ExitCode.BAD_INPUT;
    }
}

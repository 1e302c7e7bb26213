package dev.seaworthy.cli.recovery;

import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.storage.remedy.Remedy;
import java.io.PrintWriter;
import picocli.CommandLine.Option;

/** The options with which an operator accepts what a recovery loses. */
public final class Consent {
    /** What has to be typed. */
    public static final String WORDS = "the others are permanently lost";

    public static final String DAMAGE = "Go on even if the survivor may have lost entries, with its newest"
            + " intact snapshot or database and the sound entries after it.";
    public static final String DAMAGED_DATABASE =
            "Go on even if the database of a durable state machine is damaged or has lost commands, and the log"
                    + " cannot rebuild it. A typed service keeps its readable rows.";

    public static final String ALSO_READ = "The directory of another stopped member or host of the cluster, for what is"
            + " damaged or missing in --data. It is not changed. May be repeated; default: none.";

    @Option(
            names = "--force-new-cluster",
            required = true,
            description = "Required, to prevent running this command by accident.")
    private boolean forceNewCluster;

    @Option(names = "--confirm", paramLabel = "WORDS", description = "The words \"" + WORDS + "\".")
    private String confirmation;

    @Option(names = "--accept-damage", description = DAMAGE)
    private boolean acceptDamage;

    @Option(names = "--accept-damaged-database", description = DAMAGED_DATABASE)
    private boolean acceptDamagedDatabase;

    /** For a command that needs no confirmation. */
    public static Consent accepting(boolean damage, boolean damagedDatabase) {
        Consent consent = new Consent();
        consent.acceptDamage = damage;
        consent.acceptDamagedDatabase = damagedDatabase;
        return consent;
    }

    /** Whether the recovery may be carried out. */
    public boolean isGiven() {
        return forceNewCluster && WORDS.equals(confirmation);
    }

    boolean accepts(Remedy.Accept loss) {
        return loss == Remedy.Accept.DAMAGE ? acceptDamage : acceptDamagedDatabase;
    }

    /** Ends the description of a recovery that was not confirmed, and returns the exit code. */
    public static int ask(PrintWriter err) {
        err.println("If the others are permanently lost, make sure that none of them can start again, and "
                + "repeat the command with");
        err.println("  --confirm \"" + WORDS + "\"");
        return ExitCode.BAD_INPUT;
    }
}

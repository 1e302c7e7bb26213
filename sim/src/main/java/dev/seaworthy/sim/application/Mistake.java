package dev.seaworthy.sim.application;

import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.oracle.ghost.ViolationSink;
import java.util.Locale;
import java.util.ResourceBundle;

/** The usual mistakes in a user's state machine. A constant's name is the code of its violation. */
public enum Mistake {
    NONDETERMINISTIC("StateMachineSafety"),
    UNGATED_VERSION("StateMachineSafety"),
    BATCH_NOT_VISIBLE("StateMachineSafety"),
    QUERY_CHANGED_STATE("ReadOnlyQuery"),
    UNCOMMITTED_READ("AtomicCommit"),
    DATA_BEFORE_RECORD("AtomicCommit"),
    RECORD_BEFORE_DATA("AtomicCommit"),
    PARTIAL_COMMIT("AtomicCommit"),
    CLOSE_COMMITS("AtomicCommit"),
    SYNC_INCOMPLETE("DurableState"),
    STATE_NOT_STORED("DurableState"),
    OUTSIDE_DIRECTORY("DurableState"),
    OPEN_KEEPS_OLD_STATE("DurableState"),
    RECORD_SLOTS_CONFUSED("DurableState"),
    RECORD_NOT_REPLACED("DurableState"),
    RECORD_CHANGED("DurableState"),
    CHECKPOINT_LATE("Checkpoint"),
    CHECKPOINT_INCOMPLETE("Checkpoint"),
    CHECKPOINT_CHANGED("Checkpoint");

    private final String property;

    Mistake(String property) {
        this.property = property;
    }

    /** Reports the mistake with its fix, and with the parts of a {@link Sentence} that says how it showed. */
    public void report(ViolationSink sink, Object... evidence) {
        sink.report(property, name(), text("cause"), ": ", Sentence.of(evidence), ". Fix: ", text("fix"));
    }

    /** The same for a state machine that checks itself. */
    public ViolationException exception(String evidence) {
        return new ViolationException(
                property, name(), text("cause") + ": " + evidence + ". Fix: " + text("fix"), null);
    }

    private String text(String part) {
        return ResourceBundle.getBundle("dev.seaworthy.sim.application.mistakes", Locale.ROOT)
                .getString(name() + "." + part);
    }
}

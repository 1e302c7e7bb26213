package dev.seaworthy.sim.testing;

import dev.seaworthy.sim.Violation;
import dev.seaworthy.sim.story.Evidence;
import dev.seaworthy.sim.story.RecentCalls;
import dev.seaworthy.sim.story.Story;
import dev.seaworthy.sim.story.TracedRun;
import java.util.List;

/** Describes the failure of a user's state machine: its calls first, then what to check, then the protocol. */
final class FailureStory {
    private FailureStory() {}

    static String of(TracedRun run, Violation violation) {
        List<String> calls = RecentCalls.of(run);
        String first = calls.isEmpty() ? "" : "The last calls: " + String.join("; ", calls) + ".\n\n";
        String advice = (remedy(violation)
                        + (violation.story().contains("first difference: 0x")
                                ? " Give the state machine a toString() to see differences as text."
                                : ""))
                .strip();
        return first + (advice.isEmpty() ? "" : advice + "\n\n") + Story.of(run) + Evidence.ofUsersCode(run);
    }

    private static String remedy(Violation violation) {
        return switch (violation.violated().code()) {
            case "SNAPSHOT_IS_NO_REPLAY" ->
                "Check that restore discards the old state, and reads all that snapshot writes.";
            case "ANSWERS_DIFFER", "STATES_DIFFER" ->
                "Check that apply uses no clock, randomness or hash order, and no field that is not saved.";
            default -> "";
        };
    }
}

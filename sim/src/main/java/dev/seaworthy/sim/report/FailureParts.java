package dev.seaworthy.sim.report;

import dev.seaworthy.sim.Violation;
import dev.seaworthy.sim.campaign.CrashViolation;
import dev.seaworthy.sim.event.ProtocolEvent.Halted;
import dev.seaworthy.sim.event.RunEvent;
import dev.seaworthy.sim.event.ThrownException;
import dev.seaworthy.sim.report.Recording.Event;
import dev.seaworthy.sim.report.Recording.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The parts of a failure: which node did what, and what was found.
 *
 * @param place the node at work, such as {@code n1}; empty if there was none
 * @param step the input that the node was processing; null if unknown
 * @param deed the last thing that the node did before the failure was detected; null if unknown
 * @param rule the rule that was broken, without a final period; empty if the property's name says it
 * @param evidence what was found, without the name of an exception
 * @param thrown the exception with its class; empty if none was thrown
 * @param frames where it was thrown, with the engine's methods first
 */
record FailureParts(
        String place, Event step, Event deed, String rule, String evidence, String thrown, List<String> frames) {
    /** Recognizes the engine's stack frames by the class name at their beginning. */
    private static final Pattern ENGINE = Pattern.compile(
            "(?:RaftCore|Replica|Elections|Replication|Commitment|Membership|Reads|Snapshots|Transfers|Transitions"
                    + "|Invariants|EffectRunner|Applier|CoreState|RaftLog|Outbox|BatchBuilder|LogCache|Leader|Progress"
                    + "|Durability|CatchUpReads|Pending\\w+|Configuration\\w*|FrameCodec)[.$].*");

    /** Analyzes the violation of a run. */
    static FailureParts of(Recording recording, Violation violation) {
        boolean isCrash = violation.property().equals(CrashViolation.PROPERTY);
        Event deed = isCrash
                ? last(recording, FailureParts::isOfANode)
                        .map(it -> lastWriteOf(recording, it))
                        .orElse(null)
                : causeOfTheVerdict(recording);
        Event step = deed == null || deed.atNanos() < violation.atNanos() ? null : beginning(recording, deed);
        String place = deed == null ? "" : deed.place();
        ThrownException thrown = violation.violated().thrown();
        if (thrown != null && isCrash) {
            String words = thrown.type() + (thrown.message().isEmpty() ? "" : ": " + thrown.message());
            String rule = rule(thrown.type(), thrown.message(), thrown.frames());
            return new FailureParts(place, step, deed, rule, thrown.message(), words, sorted(thrown.frames()));
        }
        Optional<RunEvent> halt =
                last(recording, it -> it.event() instanceof Halted).map(Event::event);
        return violation.property().equals(Halted.PROPERTY) && halt.orElse(null) instanceof Halted halted
                ? new FailureParts(place, step, deed, halted(halted.code()), halted.evidence(), "", List.of())
                : new FailureParts(place, step, deed, "", violation.story(), "", List.of());
    }

    private static boolean isOfANode(Event event) {
        return event.place().startsWith("n");
    }

    private static Optional<Event> last(Recording recording, Predicate<Event> wanted) {
        return recording.events().stream().filter(wanted).reduce((earlier, later) -> later);
    }

    /** The last write that the node requested at that instant, or else the event itself. */
    private static Event lastWriteOf(Recording recording, Event last) {
        Predicate<Event> isThen =
                it -> it.atNanos() == last.atNanos() && it.place().equals(last.place());
        return last(recording, isThen.and(it -> it.kind() == Kind.WRITE)).orElse(last);
    }

    private static Event causeOfTheVerdict(Recording recording) {
        for (Event event : recording.events()) {
            if (event.kind() == Kind.BROKEN && !event.causes().isEmpty()) {
                Event cause = recording.events().get(event.causes().get(0));
                return isOfANode(cause) ? cause : null;
            }
        }
        return null;
    }

    /** The input that the node was processing at that instant, or the deed itself if no earlier event is known. */
    private static Event beginning(Recording recording, Event deed) {
        Event first = deed;
        boolean continues = true;
        while (continues) {
            continues = false;
            for (int cause : first.causes()) {
                Event before = recording.events().get(cause);
                if (before.atNanos() == deed.atNanos()
                        && before.place().equals(deed.place())
                        && !before.equals(first)) {
                    first = before;
                    continues = true;
                    break;
                }
            }
        }
        return first;
    }

    private static String rule(String exception, String message, List<String> frames) {
        String top = frames.isEmpty() ? "" : frames.get(0);
        if (message.startsWith("storage batch refused") || top.startsWith("BatchContract.")) {
            return "its storage refused a batch of writes that contradicts the stored data";
        }
        if (top.startsWith("Invariants.")) {
            return "its Raft core detected that its own state is invalid";
        }
        if (exception.endsWith("AssertionError")) {
            return "an assertion in its code failed";
        }
        if (exception.endsWith("StackOverflowError") || exception.endsWith("OutOfMemoryError")) {
            return "it ran out of memory or stack space";
        }
        return frames.stream().anyMatch(FailureParts::isOfTheEngine)
                ? "its code threw an exception instead of answering, refusing or halting"
                : "code outside the engine threw an exception";
    }

    private static String halted(String code) {
        return switch (code) {
            case "STORAGE_FAILED" -> "its storage failed";
            case "CONTRACT_BROKEN" -> "its Raft core was called in a way that violates its contract";
            case "INVARIANT_BROKEN" -> "its Raft core detected that its own state is invalid";
            case "STATE_MACHINE_FAILED" -> "its state machine threw an exception";
            default -> "it halted";
        };
    }

    private static List<String> sorted(List<String> frames) {
        List<String> sorted = new ArrayList<>(
                frames.stream().filter(FailureParts::isOfTheEngine).toList());
        frames.stream().filter(frame -> !isOfTheEngine(frame)).forEach(sorted::add);
        return sorted;
    }

    private static boolean isOfTheEngine(String frame) {
        return ENGINE.matcher(frame).matches();
    }
}

package dev.seaworthy.sim.story;

import dev.seaworthy.sim.Violation;
import dev.seaworthy.sim.event.ClientEvent;
import dev.seaworthy.sim.event.DiskEvent;
import dev.seaworthy.sim.event.MachineEvent;
import dev.seaworthy.sim.event.MessageEvent;
import dev.seaworthy.sim.event.MessageEvent.Received;
import dev.seaworthy.sim.event.MessageEvent.Sent;
import dev.seaworthy.sim.event.NodeEvent;
import dev.seaworthy.sim.event.OperatorEvent;
import dev.seaworthy.sim.event.Packet;
import dev.seaworthy.sim.event.ProtocolEvent;
import dev.seaworthy.sim.event.RunEvent;
import dev.seaworthy.sim.event.RunNote;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.event.Stacks;
import dev.seaworthy.sim.event.ThrownException;
import dev.seaworthy.sim.event.Violated;
import dev.seaworthy.sim.event.WatchEvent;
import dev.seaworthy.sim.story.TracedRun.Timed;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One section of what follows the {@link Story} of a failure: the exception, the calls and decisions above the
 * protocol, the last events where it happened and at the sender of the message that was being handled, and what each
 * replica waits for. Events have their numbers in the timeline.
 */
public record Evidence(String title, List<String> lines) {
    private static final String DECISIONS = "Calls, and decisions of servers, hosts and storage";
    private static final int DECISIONS_MAX = 24;
    private static final int OF_CALL_MAX = 10;
    private static final int LAST_EVENTS_MAX = 10;

    /** Of events that differ only in their numbers, so many of the last are shown. */
    private static final int SIMILAR_MAX = 2;

    private static final Pattern CALL = Pattern.compile("\\bc\\d+\\.\\d+\\b");
    private static final Pattern PROBE = Pattern.compile(" (heartbeat|level request|level reply|fitness report)");
    private static final Pattern NUMBER = Pattern.compile("\\d+");

    /** The sections that have any lines; none if no property was broken. */
    public static List<Evidence> of(TracedRun run) {
        return run.violation().stream()
                .flatMap(violation -> Stream.of(
                        exception(violation),
                        decisions(run, violation),
                        lastEvents(run, violation),
                        sendersEvents(run),
                        notes(run, RunNote.Kind.CODE, "The code that was running when the check failed"),
                        notes(run, RunNote.Kind.REPLICA, "The running replicas at the end")))
                .filter(it -> !it.lines.isEmpty())
                .toList();
    }

    /** Whether a page shows the section without a click. */
    public boolean isOpen() {
        return title.startsWith(DECISIONS);
    }

    /** The story and all sections, as text. */
    public static String withStory(TracedRun run) {
        return Story.of(run) + text(of(run));
    }

    /** The sections that concern a user's state machine, as text that begins with an empty line. */
    public static String ofUsersCode(TracedRun run) {
        Violation violation = run.violation().orElseThrow();
        return text(isAboutWaiting(violation) ? of(run) : List.of(exception(violation), lastEvents(run, violation)));
    }

    static boolean isAboutWaiting(Violation violation) {
        return List.of("Liveness", "Progress", "Availability").contains(violation.property());
    }

    private static String text(List<Evidence> sections) {
        return sections.stream()
                .filter(it -> !it.lines.isEmpty())
                .map(it -> "\n\n" + it.title + ":\n  " + String.join("\n  ", it.lines))
                .collect(Collectors.joining());
    }

    private static Evidence exception(Violation violation) {
        return new Evidence(
                "The stack",
                Optional.ofNullable(violation.violated().thrown())
                        .map(ThrownException::original)
                        .map(Stacks::lines)
                        .orElse(List.of()));
    }

    private static Evidence notes(TracedRun run, RunNote.Kind kind, String title) {
        return new Evidence(
                title,
                run.events().stream()
                        .map(it -> it.event() instanceof RunNote note && note.kind() == kind ? note.words() : "")
                        .filter(it -> !it.isEmpty())
                        .toList());
    }

    private static Evidence decisions(TracedRun run, Violation violation) {
        List<String> calls = CALL.matcher(violation.story())
                .results()
                .map(MatchResult::group)
                .toList();
        Predicate<RunEvent> isOfCall = it -> it instanceof ClientEvent client
                ? calls.contains(client.name())
                : CALL.matcher(it.line()).results().map(MatchResult::group).anyMatch(calls::contains);
        TreeMap<Integer, Timed> shown = last(run, it -> isAboveProtocol(it.event()), DECISIONS_MAX);
        shown.putAll(last(run, it -> isOfCall.test(it.event()) && !(it.event() instanceof Violated), OF_CALL_MAX));
        return table(DECISIONS, shown);
    }

    private static boolean isAboveProtocol(RunEvent event) {
        return event instanceof MachineEvent.ApplicationStep
                || event instanceof ClientEvent.OperationBegun
                || event instanceof ClientEvent.OperationEnded
                || event instanceof OperatorEvent
                        && !(event instanceof OperatorEvent.ActionBegun it && it.action() == 0)
                || event instanceof WatchEvent
                || event instanceof DiskEvent && !(event instanceof DiskEvent.Synced);
    }

    private static Evidence lastEvents(TracedRun run, Violation violation) {
        Optional<String> node = violation.violated().story().names().stream()
                .filter(it -> it.kind() == Sentence.Kind.NODE)
                .map(it -> "n" + it.number())
                .findFirst();
        Predicate<RunEvent> isThere =
                it -> it instanceof Violated || node.map(it.place()::equals).orElse(it instanceof NodeEvent);
        Predicate<Timed> isNews = news(run, violation.atNanos());
        TreeMap<Integer, Timed> shown = last(run, it -> isThere.test(it.event()) && isNews.test(it), LAST_EVENTS_MAX);
        shown.putAll(last(
                run, it -> it.event() instanceof ProtocolEvent.Committed commit && commit.count() != null, 1));
        return table(
                "The last commit of a leader, and the last events"
                        + node.map(" at "::concat).orElse(""),
                shown);
    }

    /** If the run failed in the step that handled a message: what its sender did until it sent the message. */
    private static Evidence sendersEvents(TracedRun run) {
        Map<Packet, Timed> sendings = new LinkedHashMap<>();
        Timed cause = null;
        for (Timed it : run.events()) {
            if (it.event() instanceof Violated) {
                break;
            } else if (it.event() instanceof Sent sent) {
                sendings.put(sent.message(), it);
            } else if (it.event() instanceof Received got) {
                cause = it.atNanos() == run.violation().orElseThrow().atNanos() ? sendings.get(got.message()) : null;
            } else if (it.event() instanceof MachineEvent.TimerFired
                    || it.event() instanceof ClientEvent.RequestReceived) {
                cause = null;
            }
        }
        if (cause == null) {
            return new Evidence("", List.of());
        }
        String sender = cause.event().place();
        int end = cause.number();
        Predicate<Timed> wanted = news(run, cause.atNanos())
                .and(it -> it.number() <= end && it.event().place().equals(sender));
        return table(
                "The last events at " + sender + ", until it sent the message that arrived last",
                last(run, wanted, LAST_EVENTS_MAX));
    }

    /** Rejects heartbeats, probes and repeated acknowledgments, except at one instant or if reads depend on them. */
    private static Predicate<Timed> news(TracedRun run, long keptNanos) {
        Set<String> acknowledgments = new TreeSet<>();
        Set<Integer> routine = run.events().stream()
                .filter(it -> it.event() instanceof MessageEvent && it.number() > 0)
                .filter(it -> PROBE.matcher(it.event().line()).find()
                        || it.event().line().contains(" matches to ")
                                && !acknowledgments.add(it.event().line()))
                .map(Timed::number)
                .collect(Collectors.toCollection(TreeSet::new));
        boolean isAboutReads = Topic.of(run.violation().orElseThrow()).contains(Topic.READS);
        return it -> isAboutReads || it.atNanos() == keptNanos || !routine.contains(it.number());
    }

    /** The last events of the timeline that are wanted, by their positions in the run. */
    static TreeMap<Integer, Timed> last(TracedRun run, Predicate<Timed> wanted, int count) {
        TreeMap<Integer, Timed> shown = new TreeMap<>();
        Map<String, Integer> similar = new TreeMap<>();
        for (int i = run.events().size() - 1; i >= 0 && shown.size() < count; i--) {
            Timed timed = run.events().get(i);
            if (timed.number() > 0
                    && wanted.test(timed)
                    && similar.merge(NUMBER.matcher(timed.event().line()).replaceAll(""), 1, Integer::sum)
                            <= SIMILAR_MAX) {
                shown.put(i, timed);
            }
        }
        return shown;
    }

    private static Evidence table(String title, TreeMap<Integer, Timed> events) {
        return new Evidence(
                title + " (event, ms; repetitions omitted)",
                events.values().stream()
                        .map(it -> String.format(
                                Locale.ROOT,
                                "%6d %9s  %-6s %s",
                                it.number(),
                                Story.millis(it.atNanos()),
                                it.event().place(),
                                it.event() instanceof Violated found
                                        ? found.property() + " is violated"
                                        : Stacks.oneLine(it.event().line())))
                        .toList());
    }
}

package dev.seaworthy.sim.story;

import dev.seaworthy.sim.Violation;
import dev.seaworthy.sim.event.ClientEvent.RequestSent;
import dev.seaworthy.sim.event.DiskEvent;
import dev.seaworthy.sim.event.FaultEvent;
import dev.seaworthy.sim.event.FaultEvent.Healed;
import dev.seaworthy.sim.event.MachineEvent;
import dev.seaworthy.sim.event.MachineEvent.Killed;
import dev.seaworthy.sim.event.MachineEvent.Started;
import dev.seaworthy.sim.event.MessageEvent;
import dev.seaworthy.sim.event.MessageEvent.Sent;
import dev.seaworthy.sim.event.MessageType;
import dev.seaworthy.sim.event.NodeEvent;
import dev.seaworthy.sim.event.OperatorEvent;
import dev.seaworthy.sim.event.ProtocolEvent.ChangeRefused;
import dev.seaworthy.sim.event.ProtocolEvent.Committed;
import dev.seaworthy.sim.event.ProtocolEvent.ConfigurationUsed;
import dev.seaworthy.sim.event.ProtocolEvent.TransferFailed;
import dev.seaworthy.sim.event.RunEvent;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.event.Sentence.Kind;
import dev.seaworthy.sim.event.Sentence.Ref;
import dev.seaworthy.sim.event.Stacks;
import dev.seaworthy.sim.story.TracedRun.Timed;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Describes a failure as a short list: the faults, the leaders and the events of its {@link Topic}, in order and with
 * times. For a long run, the story keeps what concerns the nodes, entries and terms that the violation names, and
 * prefers later events.
 *
 * <p>Works best for small runs. For a shrunk run, hardly anything relevant is left out.
 */
public final class Story {
    private static final int CLAUSES_MAX = 18;

    /** Beyond this number, only turning points of the protocol and external events are included. */
    private static final int CLAUSES_ENOUGH = 10;

    private static final double NANOS_PER_MILLI = 1e6;

    private static final int HEADLINE_CHARS_MAX = 220;

    /** A run with more of these has not been shrunk, so that most of its faults do not matter. */
    private static final int FAULT_CLAUSES_MAX = 40;

    private static final int QUOTES_MAX = 5;

    /** For so long after a step of the operator, the changes that it can cause are listed with that step. */
    private static final long EFFECTS_NANOS = 10_000_000;

    private static final int NAMED_NODE = 12;
    private static final int NAMED_NUMBER = 15;
    private static final int LATE_MAX = 20;
    private static final int AT_THE_FAILURE = 60;

    private Story() {}

    /**
     * A step of the story.
     *
     * @param atNanos when it happened, in virtual nanoseconds
     * @param words the actor and the action, as a sentence without its final period
     * @param number the number of the first event that the step describes, from 0
     */
    public record Step(long atNanos, String words, int number) {}

    /** The steps of the list, without the violation itself; empty if no property was broken. */
    public static List<Step> steps(TracedRun run) {
        List<List<Clause>> steps = new ArrayList<>();
        for (Clause clause :
                run.violation().map(it -> chosen(clauses(run, it), it)).orElse(List.of())) {
            if (steps.isEmpty() || !continues(steps.get(steps.size() - 1), clause)) {
                steps.add(new ArrayList<>());
            }
            steps.get(steps.size() - 1).add(clause);
        }
        return steps.stream()
                .map(it -> new Step(it.get(0).atNanos(), words(it), it.get(0).number()))
                .toList();
    }

    /** One line for each step, and one for the violation; empty if no property was broken. */
    public static String of(TracedRun run) {
        StringBuilder list = new StringBuilder();
        steps(run)
                .forEach(it ->
                        list.append(String.format(Locale.ROOT, "%9s ms  %s\n", millis(it.atNanos()), it.words())));
        return run.violation()
                .map(it -> (list.isEmpty() ? "At " : "What led to it:\n" + list + "Then, at ") + millis(it.atNanos())
                        + " ms, " + it.property() + " was violated: " + it.story() + ".")
                .orElse("");
    }

    /** The first sentence of a violation, or its first clauses if that is long. */
    public static String headline(Violation violation) {
        String first = violation.story().split("\\. (?=[A-Z])|; (?=first difference|to see)", 2)[0];
        if (first.length() <= HEADLINE_CHARS_MAX) {
            return first;
        }
        int end = Math.max(first.lastIndexOf("; ", HEADLINE_CHARS_MAX), first.lastIndexOf(": ", HEADLINE_CHARS_MAX));
        return end > HEADLINE_CHARS_MAX / 4
                ? first.substring(0, end)
                : first.substring(0, first.offsetByCodePoints(HEADLINE_CHARS_MAX, -1)) + "…";
    }

    /**
     * Whether the clause is an effect of the step's fault or operator, or what the step's node did at the same time.
     */
    private static boolean continues(List<Clause> step, Clause clause) {
        Clause first = step.get(0);
        Clause last = step.get(step.size() - 1);
        RunEvent event = clause.event();
        if (first.event() instanceof OperatorEvent && clause.atNanos() - first.atNanos() <= EFFECTS_NANOS) {
            return event instanceof OperatorEvent && clause.weight() == Clause.TURN
                    || event instanceof Started
                    || event instanceof ConfigurationUsed
                    || event instanceof ChangeRefused
                    || event instanceof TransferFailed;
        }
        boolean isStruck = first.event() instanceof FaultEvent
                && (event instanceof MachineEvent || event instanceof DiskEvent)
                && concerns(first.did(), event);
        return millis(clause.atNanos()).equals(millis(last.atNanos()))
                && !clause.actor().isEmpty()
                && (isStruck
                        || clause.actor().equals(last.actor())
                        || clause.did().equals(last.did()));
    }

    /** Names an actor once for its consecutive actions, and an action once for its consecutive actors. */
    private static String words(List<Clause> step) {
        StringBuilder words = new StringBuilder();
        String before = null;
        for (int i = 0; i < step.size(); i++) {
            String who = step.get(i).actor();
            Sentence did = step.get(i).did();
            while (!who.isEmpty()
                    && i + 1 < step.size()
                    && step.get(i + 1).did().equals(did)) {
                who = String.join(" ", who, step.get(++i).actor());
            }
            words.append(before == null ? "" : !who.isEmpty() && who.equals(before) ? ", " : "; ")
                    .append(who.isEmpty() || who.equals(before) ? "" : who + " ")
                    .append(did);
            before = who;
        }
        return words.toString();
    }

    private static List<Clause> clauses(TracedRun run, Violation violation) {
        List<TracedRun.Timed> events = run.events();
        List<Clause> clauses = new ArrayList<>();
        Map<Integer, Clause> special = new TreeMap<>();
        RivalLeaders.of(events, violation).forEach(it -> special.putIfAbsent(it.number(), it));
        DurabilityTrace.of(events, violation).forEach(it -> special.putIfAbsent(it.number(), it));
        LostMessages.of(events, violation).forEach(it -> special.putIfAbsent(it.number(), it));
        List<Topic> topics = Topic.of(violation);
        // Only the events without a past tense are quoted.
        Predicate<Timed> isOnTopic = it -> it.atNanos() > 0
                && concerns(violation.violated().story(), it.event())
                && !(it.event() instanceof MessageEvent)
                && topics.stream()
                        .anyMatch(
                                topic -> topic.lines.matcher(quote(it.event())).find())
                && EventFormatter.of(it, 0) == null;
        Evidence.last(run, isOnTopic, QUOTES_MAX)
                .forEach((i, it) -> special.putIfAbsent(
                        i,
                        new Clause(
                                it.atNanos(),
                                it.event(),
                                Sentence.of("logged “", quote(it.event()), "”"),
                                i,
                                Clause.TURN + 20)));
        TreeMap<Integer, Long> committed = new TreeMap<>();
        IrrelevantEvents innocent = new IrrelevantEvents(events, violation);
        long healedAt = -1;
        for (int i = 0; i < events.size(); i++) {
            TracedRun.Timed timed = events.get(i);
            boolean isPast = timed.atNanos() <= violation.atNanos();
            Clause clause = isPast ? special.get(i) : null;
            if (clause == null && isPast && !innocent.isIrrelevant(i)) {
                clause = EventFormatter.of(timed, i);
            }
            clause = withWhatItForgot(clause, timed.event(), committed);
            healedAt = timed.event() instanceof Healed ? timed.atNanos() : healedAt;
            if (clause != null && timed.atNanos() == healedAt && timed.event() instanceof Killed) {
                clause = clause.withText("was stopped to finish its upgrade as part of the heal");
            }
            if (clause != null && !repeats(clauses, clause)) {
                forgetEarlierCommit(clauses, clause);
                forgetEarlierSending(clauses, clause);
                clauses.add(clause);
            }
        }
        return clauses;
    }

    /** Whether the event is at a node that the sentence names, or at any node if it names none. */
    private static boolean concerns(Sentence sentence, RunEvent event) {
        return event instanceof NodeEvent at
                && (sentence.names().contains(Sentence.node(at.node()).ref())
                        || sentence.names().stream().noneMatch(it -> it.kind() == Kind.NODE));
    }

    /** The line of an event, without the methods in brackets. */
    private static String quote(RunEvent event) {
        return Stacks.oneLine(event.line()).replaceFirst(" \\[\\w+\\.[^\\[]*]$", "");
    }

    /**
     * Adds what a restarted node forgot. The commitIndex is not durable, so after a restart it is that of the snapshot.
     */
    private static Clause withWhatItForgot(Clause clause, RunEvent event, TreeMap<Integer, Long> committed) {
        if (event instanceof Committed commit) {
            committed.put(commit.node(), commit.index());
        }
        if (!(event instanceof Started started)) {
            return clause;
        }
        Long before = committed.remove(started.node());
        return clause == null || before == null || before <= started.base()
                ? clause
                : clause.withSuffix(
                        ", no longer knowing that entries up to ", Sentence.number(before), " were committed");
    }

    /** A snapshot is resent until it arrives, so only the last attempt counts. */
    private static void forgetEarlierSending(List<Clause> clauses, Clause clause) {
        boolean isSnapshot =
                clause.event() instanceof Sent sent && sent.message().type() == MessageType.INSTALL_SNAPSHOT;
        if (isSnapshot || clause.event() instanceof RequestSent) {
            clauses.removeIf(before ->
                    before.actor().equals(clause.actor()) && before.did().equals(clause.did()));
        }
    }

    /** Among a node's consecutive regular commits, with nothing important in between, only the last one is included. */
    private static void forgetEarlierCommit(List<Clause> clauses, Clause clause) {
        if (!isPlainCommit(clause)) {
            return;
        }
        for (int i = clauses.size() - 1; i >= 0 && clauses.get(i).weight() <= Clause.STEP; i--) {
            if (isPlainCommit(clauses.get(i)) && clauses.get(i).actor().equals(clause.actor())) {
                clauses.remove(i);
                return;
            }
        }
    }

    private static boolean isPlainCommit(Clause clause) {
        return clause.weight() == Clause.STEP && clause.event() instanceof Committed;
    }

    /** Whether the clause repeats the previous one of the same node or client. */
    private static boolean repeats(List<Clause> clauses, Clause clause) {
        for (int i = clauses.size() - 1; i >= 0; i--) {
            Clause before = clauses.get(i);
            if (before.actor().equals(clause.actor())) {
                return before.did().equals(clause.did());
            }
        }
        return false;
    }

    private static List<Clause> chosen(List<Clause> clauses, Violation violation) {
        if (clauses.size() <= CLAUSES_ENOUGH) {
            return clauses;
        }
        List<Ref> named = new ArrayList<>(violation.violated().story().names());
        // The voters and candidates in the terms of conflicting entries are part of the cause.
        for (Clause clause : clauses) {
            if (clause.weight() == RivalLeaders.WEIGHT) {
                named.addAll(clause.did().names());
            }
        }
        int count = clauses.size();
        List<Integer> order = new ArrayList<>(IntStream.range(0, count).boxed().toList());
        order.sort(Comparator.comparingInt(
                        (Integer i) -> -relevance(clauses.get(i), named, violation, i * LATE_MAX / count))
                .thenComparing(Comparator.reverseOrder()));
        TreeSet<Integer> kept = new TreeSet<>();
        for (int i : order.subList(0, Math.min(count, CLAUSES_MAX))) {
            if (kept.size() < CLAUSES_ENOUGH || clauses.get(i).weight() >= Clause.TURN) {
                kept.add(i);
            }
        }
        List<Integer> faults =
                order.stream().filter(i -> isFault(clauses.get(i))).toList();
        if (faults.size() <= FAULT_CLAUSES_MAX) {
            kept.addAll(faults);
        }
        return kept.stream().map(clauses::get).toList();
    }

    private static boolean isFault(Clause clause) {
        return clause.weight() == Clause.BLOW
                && !(clause.event() instanceof FaultEvent.Ended || clause.event() instanceof Healed);
    }

    private static int relevance(Clause clause, List<Ref> named, Violation violation, int lateness) {
        int relevance = clause.weight() + lateness;
        relevance += clause.event() instanceof NodeEvent by
                        && named.contains(Sentence.node(by.node()).ref())
                ? NAMED_NODE
                : 0;
        relevance += clause.atNanos() == violation.atNanos() && clause.weight() >= Clause.STEP ? AT_THE_FAILURE : 0;
        for (Ref about : clause.did().names()) {
            relevance += !named.contains(about) ? 0 : about.kind() == Kind.NODE ? NAMED_NODE / 2 : NAMED_NUMBER;
        }
        return relevance;
    }

    /** Formats a time for stories and reports: in milliseconds, without the unit. */
    public static String millis(long nanos) {
        return String.format(Locale.ROOT, "%.1f", nanos / NANOS_PER_MILLI);
    }
}

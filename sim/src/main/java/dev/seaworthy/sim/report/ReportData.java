package dev.seaworthy.sim.report;

import dev.seaworthy.checker.explain.JsonText;
import dev.seaworthy.sim.Violation;
import dev.seaworthy.sim.event.MessageEvent.Fate;
import dev.seaworthy.sim.event.StoredEntry;
import dev.seaworthy.sim.report.Recording.Change;
import dev.seaworthy.sim.report.Recording.Event;
import dev.seaworthy.sim.report.Recording.MessageTransit;
import dev.seaworthy.sim.report.Recording.RecordedOperation;
import dev.seaworthy.sim.scenario.Fault;
import dev.seaworthy.sim.story.Story;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Writes the data that the page's scripts draw. The JSON is compact rather than self-describing, because there may be
 * many events:
 *
 * <ul>
 *   <li>{@code events}: {@code [nanoseconds since the previous event, place, kind, form, numbers, causes, io, fact]},
 *       where a form is the event in words with a {@link #GAP} for each number, a cause is the distance back to the
 *       causing event, and a fact is what {@link PageFacts} says;
 *   <li>{@code flights}: {@code [event, to, kind, fate, arrives, arrives again, form, numbers]}, with times relative to
 *       the event, or -1 for never, and with the label of the message in the same way as the words of an event;
 *   <li>{@code changes}: {@code [after, node, what, particulars...]};
 *   <li>{@code operations}: {@code [client, words, begun, ended, outcome, index, took effect, number in the history]}.
 * </ul>
 */
final class ReportData {
    /** Replaces each number in a form. */
    static final char GAP = '\u00a4';

    private static final Pattern NUMBER = Pattern.compile("0|[1-9]\\d{0,14}");

    private final JsonText json = new JsonText();
    private final LinkedHashMap<String, Integer> places = new LinkedHashMap<>();
    private final LinkedHashMap<String, Integer> kinds = new LinkedHashMap<>();
    private final LinkedHashMap<String, Integer> forms = new LinkedHashMap<>();
    private final LinkedHashMap<String, Integer> messageKinds = new LinkedHashMap<>();
    private final Recording recording;

    private ReportData(Recording recording) {
        this.recording = recording;
    }

    static String of(
            Recording recording, RunFindings findings, List<Story.Step> steps, Optional<HistoryConflict> conflict) {
        return new ReportData(recording).write(findings, steps, conflict);
    }

    private String write(RunFindings findings, List<Story.Step> steps, Optional<HistoryConflict> conflict) {
        RunSubject subject = findings.subject();
        for (int node = 1; node <= subject.nodes(); node++) {
            numberOf("n" + node, places);
        }
        // The steps of hosts add clients as they go.
        int clients = recording.operations().stream()
                .mapToInt(RecordedOperation::client)
                .reduce(subject.clients(), Math::max);
        for (int client = 1; client <= clients; client++) {
            numberOf("c" + client, places);
        }
        json.beginObject();
        field("nodes", subject.nodes());
        field("clients", clients);
        json.name("leases").value(subject.leases());
        field("heal", subject.healNanos());
        field("brokenAt", findings.violation().map(Violation::atNanos).orElse(-1L));
        field(
                "namedIndexes",
                findings.violation().map(it -> it.violated().entries()).orElse(List.of()));
        field("events", rows(recording.events().size(), this::event));
        field("lines", lineNumbers());
        field("flights", recording.flights().stream().map(this::flight).toList());
        field("changes", recording.changes().stream().map(ReportData::change).toList());
        field("operations", operations());
        field("faults", rows(subject.faults().size(), i -> fault(findings, i)));
        field(
                "steps",
                rows(steps.size(), i -> recording.numbers().get(steps.get(i).number())));
        field("conflict", conflict.map(HistoryConflict::operations).orElse(List.of()));
        field("places", places.keySet());
        field("kinds", kinds.keySet());
        field("forms", forms.keySet());
        field("messageKinds", messageKinds.keySet());
        json.name("dashes").beginObject();
        Stream.of(MessageKind.values()).forEach(kind -> field(kind.code(), kind.dashes()));
        return json.endObject().endObject().toString();
    }

    private void field(String name, Object value) {
        json.name(name);
        value(value);
    }

    private void value(Object value) {
        switch (value) {
            case Number number -> json.value(number.longValue());
            case Collection<?> elements -> {
                json.beginArray();
                elements.forEach(this::value);
                json.endArray();
            }
            case StoredEntry entry -> value(List.of(entry.index(), entry.term(), entry.words()));
            case null, default -> json.value(Objects.toString(value, null));
        }
    }

    private static List<Object> rows(int count, IntFunction<Object> row) {
        return IntStream.range(0, count).mapToObj(row).toList();
    }

    private static List<Object> row(Object... cells) {
        return new ArrayList<>(Arrays.asList(cells));
    }

    private List<Object> event(int number) {
        Event event = recording.events().get(number);
        long before = number == 0 ? 0 : recording.events().get(number - 1).atNanos();
        List<Object> row = row(
                event.atNanos() - before,
                numberOf(event.place(), places),
                numberOf(event.kind().code(), kinds));
        row.addAll(formAndNumbers(event.what()));
        row.add(event.causes().stream().map(cause -> number - cause).toList());
        List<Object> fact = PageFacts.of(event.event());
        if (!fact.isEmpty()) {
            row.addAll(List.of(event.io(), fact));
        } else if (event.io() > 0) {
            row.add(event.io());
        }
        return row;
    }

    private List<Object> formAndNumbers(String line) {
        Matcher matcher = NUMBER.matcher(line.replace(GAP, '?'));
        List<Long> numbers =
                matcher.results().map(it -> Long.valueOf(it.group())).toList();
        return List.of(numberOf(matcher.replaceAll(String.valueOf(GAP)), forms), numbers);
    }

    private List<Object> flight(MessageTransit flight) {
        Event sent = recording.events().get(flight.sent());
        List<Object> row = row(
                flight.sent(),
                numberOf(flight.to(), places),
                numberOf(flight.kind().code(), messageKinds),
                flight.fate() == Fate.LOST ? 1 : flight.fate() == Fate.CUT ? 2 : 0,
                flight.atNanos() < 0 ? -1 : flight.atNanos() - sent.atNanos(),
                flight.againNanos() < 0 ? -1 : flight.againNanos() - sent.atNanos());
        row.addAll(formAndNumbers(PageFacts.label(sent.event())));
        return row;
    }

    private static List<Object> change(Change change) {
        List<Object> row = row(change.after(), change.node(), change.what());
        row.addAll(change.details());
        return row;
    }

    private List<Object> operations() {
        Map<Integer, Integer> inHistory = new TreeMap<>();
        for (int i = 0; i < recording.operationIndexes().length; i++) {
            inHistory.put(recording.operationIndexes()[i], i);
        }
        return rows(recording.operations().size(), i -> {
            RecordedOperation it = recording.operations().get(i);
            int number = inHistory.getOrDefault(i, -1);
            return row(
                    it.client(),
                    it.words(),
                    it.begun(),
                    it.ended(),
                    it.outcome(),
                    it.index(),
                    it.effectNanos(),
                    number);
        });
    }

    private static List<Object> fault(RunFindings findings, int index) {
        Fault fault = findings.subject().faults().get(index);
        return index < findings.needs().size()
                ? row(fault.id(), name(fault), findings.needs().get(index))
                : row(fault.id(), name(fault));
    }

    /** The kind of a fault and its shape, if any. */
    static String name(Fault fault) {
        String name = fault.kind() + (fault.shape() == null ? "" : " " + fault.shape());
        return name.toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    /** The kind of a fault and its shape, if any, as labels show them. */
    static String words(String kind, String shape) {
        return (kind + (shape.isEmpty() ? "" : ": " + shape)).replace('_', ' ');
    }

    private static int numberOf(String text, LinkedHashMap<String, Integer> known) {
        return known.computeIfAbsent(text, first -> known.size());
    }

    /** For each event, by how much its number in the timeline exceeds that of the event before. */
    private List<Object> lineNumbers() {
        int[] numbers = new int[recording.events().size() + 1];
        for (int i = 0; i < recording.run().size(); i++) {
            numbers[recording.numbers().get(i) + 1] = recording.run().get(i).number();
        }
        numbers[0] = 0;
        return rows(numbers.length - 1, i -> numbers[i + 1] - numbers[i]);
    }
}

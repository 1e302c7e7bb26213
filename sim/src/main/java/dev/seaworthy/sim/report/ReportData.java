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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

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
        json.name("nodes").value(subject.nodes());
        json.name("clients").value(clients);
        json.name("leases").value(subject.leases());
        json.name("heal").value(subject.healNanos());
        json.name("brokenAt").value(findings.violation().map(Violation::atNanos).orElse(-1L));
        events();
        lineNumbers();
        flights();
        changes();
        operations();
        faults(findings);
        json.name("steps").beginArray();
        steps.forEach(step -> json.value(recording.numbers().get(step.number())));
        json.endArray();
        json.name("conflict").beginArray();
        conflict.map(HistoryConflict::operations).orElse(List.of()).forEach(json::value);
        json.endArray();
        json.name("places").strings(places.keySet());
        json.name("kinds").strings(kinds.keySet());
        json.name("forms").strings(forms.keySet());
        json.name("messageKinds").strings(messageKinds.keySet());
        dashes();
        return json.endObject().toString();
    }

    private void dashes() {
        json.name("dashes").beginObject();
        for (MessageKind kind : MessageKind.values()) {
            json.name(kind.code()).beginArray();
            kind.dashes().forEach(json::value);
            json.endArray();
        }
        json.endObject();
    }

    private void events() {
        json.name("events").beginArray();
        long before = 0;
        int number = 0;
        for (Event event : recording.events()) {
            json.beginArray()
                    .value(event.atNanos() - before)
                    .value(numberOf(event.place(), places))
                    .value(numberOf(event.kind().code(), kinds));
            words(event.what());
            json.beginArray();
            for (int cause : event.causes()) {
                json.value(number - cause);
            }
            json.endArray();
            List<Object> fact = PageFacts.of(event.event());
            if (event.io() > 0 || !fact.isEmpty()) {
                json.value(event.io());
            }
            if (!fact.isEmpty()) {
                write(fact);
            }
            json.endArray();
            before = event.atNanos();
            number++;
        }
        json.endArray();
    }

    private void write(List<?> details) {
        json.beginArray();
        for (Object detail : details) {
            if (detail instanceof Long number) {
                json.value(number);
            } else if (detail instanceof List<?> inner) {
                write(inner);
            } else if (detail instanceof StoredEntry entry) {
                write(List.of(entry.index(), entry.term(), entry.words()));
            } else {
                json.value(detail.toString());
            }
        }
        json.endArray();
    }

    /** Writes words as their form and their numbers. */
    private void words(String line) {
        Matcher matcher = NUMBER.matcher(line.replace(GAP, '?'));
        List<Long> numbers = new ArrayList<>();
        StringBuilder form = new StringBuilder();
        while (matcher.find()) {
            numbers.add(Long.parseLong(matcher.group()));
            matcher.appendReplacement(form, String.valueOf(GAP));
        }
        matcher.appendTail(form);
        json.value(numberOf(form.toString(), forms)).beginArray();
        numbers.forEach(json::value);
        json.endArray();
    }

    private void flights() {
        json.name("flights").beginArray();
        for (MessageTransit flight : recording.flights()) {
            long sentAt = recording.events().get(flight.sent()).atNanos();
            json.beginArray()
                    .value(flight.sent())
                    .value(numberOf(flight.to(), places))
                    .value(numberOf(flight.kind().code(), messageKinds))
                    .value(flight.fate() == Fate.LOST ? 1 : flight.fate() == Fate.CUT ? 2 : 0)
                    .value(flight.atNanos() < 0 ? -1 : flight.atNanos() - sentAt)
                    .value(flight.againNanos() < 0 ? -1 : flight.againNanos() - sentAt);
            words(PageFacts.label(recording.events().get(flight.sent()).event()));
            json.endArray();
        }
        json.endArray();
    }

    private void changes() {
        json.name("changes").beginArray();
        for (Change change : recording.changes()) {
            List<Object> all = new ArrayList<>(List.of((long) change.after(), (long) change.node(), change.what()));
            all.addAll(change.details());
            write(all);
        }
        json.endArray();
    }

    private void operations() {
        int[] inHistory = new int[recording.operations().size()];
        Arrays.fill(inHistory, -1);
        for (int i = 0; i < recording.operationIndexes().length; i++) {
            if (recording.operationIndexes()[i] >= 0) {
                inHistory[recording.operationIndexes()[i]] = i;
            }
        }
        json.name("operations").beginArray();
        for (int i = 0; i < inHistory.length; i++) {
            RecordedOperation deed = recording.operations().get(i);
            json.beginArray()
                    .value(deed.client())
                    .value(deed.words())
                    .value(deed.begun())
                    .value(deed.ended())
                    .value(deed.outcome())
                    .value(deed.index())
                    .value(deed.effectNanos())
                    .value(inHistory[i])
                    .endArray();
        }
        json.endArray();
    }

    private void faults(RunFindings findings) {
        json.name("faults").beginArray();
        List<Fault> faults = findings.subject().faults();
        for (int i = 0; i < faults.size(); i++) {
            json.beginArray().value(faults.get(i).id()).value(name(faults.get(i)));
            if (i < findings.needs().size()) {
                json.value(findings.needs().get(i).name());
            }
            json.endArray();
        }
        json.endArray();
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
    private void lineNumbers() {
        int[] numbers = new int[recording.events().size() + 1];
        for (int i = 0; i < recording.run().size(); i++) {
            numbers[recording.numbers().get(i) + 1] = recording.run().get(i).number();
        }
        numbers[0] = 0;
        json.name("lines").beginArray();
        IntStream.range(1, numbers.length).forEach(i -> json.value(numbers[i] - numbers[i - 1]));
        json.endArray();
    }
}

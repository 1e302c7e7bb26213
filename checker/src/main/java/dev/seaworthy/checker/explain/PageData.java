package dev.seaworthy.checker.explain;

import dev.seaworthy.checker.History;
import dev.seaworthy.checker.Linearization;
import dev.seaworthy.checker.Model;
import dev.seaworthy.checker.Operation;
import dev.seaworthy.checker.edn.Timeline;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * The data that the page's script draws: the operations of the partition, or those around the error if there are too
 * many, as arrays of {@code [index, process, words, outcome, invoked, completed, from, to, place, state]}.
 * {@code invoked} and {@code completed} are ranks among all times shown ({@code completed} is -1 for never);
 * {@code from} and {@code to} are the times as text; {@code place} is the position in the longest known order, from 1,
 * or 0 if the operation is not in it; {@code state} is the number of the state after it. {@code clock} has the recorded
 * time of each rank, or an empty text, and {@code faults} has {@code [rank, words]} with the rank of the next time
 * shown.
 */
final class PageData<S> {
    /** More operations would take a browser too long. */
    private static final int OPERATIONS_MAX = 20_000;

    private static final int DESCRIPTION_CHARS_MAX = 300;

    private final Model<S> model;
    private final Optional<Explanation> explanation;
    private final List<Operation> longest;
    private final List<Operation> operations;
    private final Timeline timeline;
    private final int all;
    private final TreeMap<Integer, Integer> placeOf = new TreeMap<>();
    private final TreeMap<Integer, Integer> stateOf = new TreeMap<>();
    private final LinkedHashMap<String, Integer> states = new LinkedHashMap<>();
    private final JsonText json = new JsonText();

    private PageData(
            History history,
            Model<S> model,
            Optional<Linearization> order,
            Optional<Explanation> explanation,
            Timeline timeline) {
        this.timeline = timeline;
        this.model = model;
        this.explanation = explanation;
        longest = explanation
                .map(e -> e.prefix().longest())
                .or(() -> order.map(Linearization::operations))
                .orElse(List.of());
        List<Operation> wanted = new ArrayList<>(history.operations());
        explanation.ifPresent(e -> wanted.removeIf(operation -> !isIn(e.partition(), operation)));
        all = wanted.size();
        operations = around(wanted);
    }

    static <S> String of(
            History history,
            Model<S> model,
            Optional<Linearization> order,
            Optional<Explanation> explanation,
            Timeline timeline) {
        return new PageData<>(history, model, order, explanation, timeline).write();
    }

    private boolean isIn(Object partition, Operation operation) {
        boolean known = operation.isFail() || model.objectionTo(operation).isEmpty();
        // A cycle of sessions can span partitions.
        return known && (partition.equals("") || model.partitionOf(operation).equals(partition));
    }

    /** The operations to show: all of them, or as many as fit around the error. */
    private List<Operation> around(List<Operation> wanted) {
        if (wanted.size() <= OPERATIONS_MAX) {
            return wanted;
        }
        TreeSet<Integer> named = new TreeSet<>();
        explanation.ifPresent(e -> {
            e.operations().stream()
                    .limit(ExplanationText.ROWS_MAX)
                    .forEach(it -> named.add(it.operation().index()));
            e.related().forEach(it -> named.add(it.index()));
        });
        int middle = named.isEmpty() ? 0 : named.last();
        int last = (int) wanted.stream().filter(it -> it.index() < middle).count();
        int from = Math.max(0, Math.min(last - OPERATIONS_MAX / 2, wanted.size() - OPERATIONS_MAX));
        return IntStream.range(0, wanted.size())
                .filter(at -> at >= from && at < from + OPERATIONS_MAX
                        || named.contains(wanted.get(at).index()))
                .mapToObj(wanted::get)
                .toList();
    }

    private String write() {
        replay();
        json.beginObject();
        json.name("cut").value(operations.size() < all);
        json.name("ops").beginArray();
        long[] times = times();
        for (Operation operation : operations) {
            write(operation, times);
        }
        json.endArray();
        writeTimeline(times);
        json.name("states").strings(states.keySet());
        writeExplanation();
        return json.endObject().toString();
    }

    private void writeTimeline(long[] times) {
        json.name("clock")
                .strings(Arrays.stream(times)
                        .mapToObj(it -> seconds(timeline, it))
                        .toList());
        json.name("faults").beginArray();
        for (Timeline.Fault fault : timeline.faults()) {
            int rank = Arrays.binarySearch(times, fault.position());
            json.beginArray()
                    .value(rank < 0 ? -rank - 1 : rank)
                    .value(describe(timeline, fault))
                    .endArray();
        }
        json.endArray();
    }

    /** The recorded time of an event; empty if there is none. */
    static String seconds(Timeline timeline, long position) {
        OptionalLong nanos = timeline.nanosAt(position);
        return nanos.isEmpty() ? "" : String.format(Locale.ROOT, "%.3f s", nanos.getAsLong() / 1e9);
    }

    static String describe(Timeline timeline, Timeline.Fault fault) {
        String time = seconds(timeline, fault.position());
        return truncate(fault.text()) + " at " + (time.isEmpty() ? "event " + fault.position() : time);
    }

    /** Replays the longest order and records the state after each operation that is shown. */
    private void replay() {
        TreeMap<Integer, Boolean> shown = new TreeMap<>();
        operations.forEach(operation -> shown.put(operation.index(), true));
        Map<Object, S> now = new LinkedHashMap<>();
        int place = 0;
        for (Operation operation : longest) {
            place++;
            Object partition = model.partitionOf(operation);
            S before = now.containsKey(partition) ? now.get(partition) : model.initial();
            S after = model.step(before, operation);
            if (after == null) {
                return;
            }
            now.put(partition, after);
            if (shown.containsKey(operation.index())) {
                placeOf.put(operation.index(), place);
                String words = truncate(model.describeState(after));
                states.putIfAbsent(words, states.size());
                stateOf.put(operation.index(), states.get(words));
            }
        }
    }

    private long[] times() {
        long[] times = new long[2 * operations.size()];
        int count = 0;
        for (Operation operation : operations) {
            times[count++] = operation.invocation();
            times[count++] = operation.isInfo() ? operation.invocation() : operation.completion();
        }
        return Arrays.stream(times).sorted().distinct().toArray();
    }

    private void write(Operation operation, long[] times) {
        json.beginArray()
                .value(operation.index())
                .value(Long.toString(operation.process()))
                .value(truncate(model.describe(operation)))
                .value(operation.isOk() ? 0 : operation.isFail() ? 1 : 2)
                .value(Arrays.binarySearch(times, operation.invocation()))
                .value(operation.isInfo() ? -1 : Arrays.binarySearch(times, operation.completion()))
                .value(Long.toString(operation.invocation()))
                .value(operation.isInfo() ? "" : Long.toString(operation.completion()))
                .value(placeOf.getOrDefault(operation.index(), 0))
                .value(stateOf.getOrDefault(operation.index(), 0))
                .endArray();
    }

    private static String truncate(String words) {
        int end = Math.min(DESCRIPTION_CHARS_MAX, words.length());
        return end < words.length() ? words.substring(0, end) + "…" : words;
    }

    private void writeExplanation() {
        List<Culprit> culprits = explanation.map(Explanation::operations).orElse(List.of());
        boolean hasRealTime = explanation.map(e -> e.scope().hasRealTime()).orElse(false);
        json.name("last").value(hasRealTime ? explanation.get().prefix().last().index() : -1);
        ExplanationJson.writeCycle(json, explanation.flatMap(Explanation::anomaly));
        json.name("culprits");
        ExplanationJson.writeIndexes(
                json, culprits.stream().map(Culprit::operation).toList());
        json.name("optional");
        ExplanationJson.writeIndexes(
                json,
                culprits.stream()
                        .filter(Culprit::isOptional)
                        .map(Culprit::operation)
                        .toList());
        ExplanationJson.writeReasons(
                json,
                explanation.map(Explanation::order).orElse(List.of()),
                explanation.map(Explanation::related).orElse(List.of()),
                explanation.map(Explanation::attempts).orElse(List.of()));
    }
}

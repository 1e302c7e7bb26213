package dev.seaworthy.checker.edn;

import dev.seaworthy.checker.History;
import dev.seaworthy.checker.Operation;
import dev.seaworthy.checker.time.StableSort;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Writes histories as EDN, one event per line in order of time. {@link EdnHistoryReader} reads the text back as the
 * same operations, with the events renumbered. An instance writes one history and is not thread-safe.
 *
 * <p>The {@code :info} of an operation of unknown outcome is written when its process invokes its next operation, or at
 * the end. At equal times invocations are written before completions, so that concurrent operations stay concurrent;
 * only the previous operation of the same process is always completed first.
 */
public final class EdnHistoryWriter {
    private static final int FLUSH_CHARS = 1 << 13;

    private final History history;
    private final ExtraFields extras;
    private final Appendable out;
    private final StringBuilder text = new StringBuilder();

    private EdnHistoryWriter(History history, ExtraFields extras, Appendable out) {
        this.history = history;
        this.extras = extras;
        this.out = out;
    }

    /**
     * Returns the history as text.
     *
     * @throws IllegalArgumentException if a process has two operations under way at once, or a value has a type that
     *     histories do not support
     */
    public static String write(History history) {
        StringBuilder text = new StringBuilder();
        try {
            write(history, text);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return text.toString();
    }

    /**
     * Writes the history, event by event.
     *
     * @throws IOException if the output fails
     * @throws IllegalArgumentException if a process has two operations under way at once, or a value has a type that
     *     histories do not support; the events before it may already be written
     */
    public static void write(History history, Appendable out) throws IOException {
        new EdnHistoryWriter(history, ExtraFields.NONE, out).writeAll();
    }

    /**
     * Writes the history and all other content of its file: additional fields with their events, and the events of
     * non-client processes at their places between the invocations.
     *
     * @throws IOException if the output fails
     */
    public static void write(HistoryFile file, Appendable out) throws IOException {
        new EdnHistoryWriter(file.history(), file.extras(), out).writeAll();
    }

    private void writeAll() throws IOException {
        int[] completions = completionsByTime();
        boolean[] written = new boolean[history.size()];
        Map<Long, Operation> latest = new LinkedHashMap<>();
        int next = 0;
        for (Operation operation : history.operations()) {
            while (history.operation(completions[next]).precedes(operation)) {
                complete(completions[next++], written);
            }
            Operation before = latest.put(operation.process(), operation);
            if (before != null) {
                freeProcess(before, operation, written);
            }
            otherEvents(operation.index());
            event(operation, ":invoke", operation.input(), null);
            append(extras.ofInvocation(operation.index()));
            append("}\n");
        }
        while (next < completions.length) {
            complete(completions[next++], written);
        }
        otherEvents(history.size());
        if (history.size() == 0 && text.length() == 0) {
            append("[]\n");
        }
        flush(0);
    }

    private int[] completionsByTime() {
        return StableSort.orderOf(
                history.operations().stream().mapToLong(Operation::completion).toArray());
    }

    private void freeProcess(Operation before, Operation operation, boolean[] written) throws IOException {
        if (!before.isInfo() && before.completion() > operation.invocation()) {
            throw new IllegalArgumentException(
                    "a process has two operations under way: " + before + " and " + operation);
        }
        complete(before.index(), written);
    }

    private void otherEvents(int operation) {
        for (String event : extras.eventsBefore(operation)) {
            append(event).append('\n');
        }
    }

    private void complete(int index, boolean[] written) throws IOException {
        if (written[index]) {
            return;
        }
        written[index] = true;
        Operation operation = history.operation(index);
        if (operation.isOk()) {
            event(operation, ":ok", operation.output(), null);
        } else {
            event(operation, operation.isFail() ? ":fail" : ":info", operation.input(), extras.completionValue(index));
        }
        append(extras.ofCompletion(index));
        append("}\n");
        flush(FLUSH_CHARS);
    }

    /** Writes an event except for its additional fields and its closing brace. */
    private void event(Operation operation, String type, Object value, String valueText) {
        append("{:process ").append(operation.process());
        append(", :type ").append(type);
        append(", :f :").append(operation.function());
        if (operation.key() != null) {
            append(", :key ");
            EdnText.value(text, operation.key());
        }
        append(", :value ");
        if (valueText == null) {
            EdnText.value(text, value);
        } else {
            append(valueText);
        }
    }

    private StringBuilder append(String part) {
        return text.append(part);
    }

    private void flush(int atLeast) throws IOException {
        if (text.length() >= atLeast) {
            out.append(text);
            text.setLength(0);
        }
    }
}

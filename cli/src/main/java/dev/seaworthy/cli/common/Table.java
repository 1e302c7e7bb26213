package dev.seaworthy.cli.common;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A table for the terminal, whose columns are as wide as their content. Not thread-safe. */
public final class Table {
    private static final String RIGHT = ">";

    private final List<String> heads;
    private final List<List<String>> rows = new ArrayList<>();

    /** @param heads one that begins with {@code >} aligns its column on the right, as numbers need it */
    public Table(String... heads) {
        this.heads = List.of(heads);
        rows.add(Stream.of(heads).map(it -> it.replace(RIGHT, "")).toList());
    }

    /** Adds a row. An empty cell is shown as a dash, unless its column has no head. */
    public void row(Object... cells) {
        List<String> texts = Arrays.stream(cells).map(Object::toString).toList();
        rows.add(IntStream.range(0, heads.size())
                .mapToObj(i -> texts.get(i).isEmpty() && !heads.get(i).isEmpty() ? "-" : texts.get(i))
                .map(TerminalEscaper.onOutput()::line)
                .toList());
    }

    public Stream<String> lines() {
        int[] widths = new int[heads.size()];
        rows.forEach(row ->
                Arrays.setAll(widths, i -> Math.max(widths[i], row.get(i).length())));
        return rows.stream()
                .map(row -> IntStream.range(0, widths.length)
                        .mapToObj(i -> pad(row.get(i), widths[i], heads.get(i).startsWith(RIGHT)))
                        .collect(Collectors.joining("  "))
                        .stripTrailing());
    }

    private static String pad(String text, int width, boolean right) {
        String spaces = " ".repeat(width - text.length());
        return right ? spaces + text : text + spaces;
    }
}

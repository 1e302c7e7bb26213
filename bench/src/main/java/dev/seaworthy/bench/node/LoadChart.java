package dev.seaworthy.bench.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Draws the requests per second of every line as bars, one for each system, in an SVG file. */
final class LoadChart {
    private static final int WIDTH = 760;
    private static final int LABEL_WIDTH = 190;
    private static final int BAR_WIDTH_MAX = 420;
    private static final int BAR_HEIGHT = 14;
    private static final int GAP = 10;
    private static final int TOP = 36;
    private static final List<String> COLORS = List.of("#1f6fb2", "#9aa3ab", "#dde1e5");

    private record Line(BenchCase cell, List<BenchCaseResult> figures) {}

    private final List<Line> lines = new ArrayList<>();

    void add(BenchCase cell, List<BenchCaseResult> figures) {
        lines.add(new Line(cell, figures));
    }

    void write(Path file) throws IOException {
        double highest = lines.stream()
                .flatMap(line -> line.figures().stream())
                .mapToDouble(BenchCaseResult::perSecond)
                .max()
                .orElse(1);
        StringBuilder shapes = new StringBuilder(text(GAP, TOP / 2, "Requests per second, three nodes on one machine"));
        int y = TOP;
        for (Line line : lines) {
            BenchCase cell = line.cell();
            String workload = cell.workload().name().toLowerCase(Locale.ROOT);
            String clients = cell.clients() + (cell.clients() == 1 ? " client" : " clients");
            shapes.append(text(GAP, y + BAR_HEIGHT, workload + ", " + cell.valueBytes() + " B, " + clients));
            for (int i = 0; i < line.figures().size(); i++) {
                BenchCaseResult result = line.figures().get(i);
                long width = Math.max(1, Math.round(BAR_WIDTH_MAX * result.perSecond() / highest));
                shapes.append(rectangle(LABEL_WIDTH, y, width, BAR_HEIGHT - 1, COLORS.get(i)));
                y += BAR_HEIGHT;
                String label = String.format(Locale.ROOT, "%s %,.0f", result.system(), result.perSecond());
                shapes.append(text(LABEL_WIDTH + width + GAP / 2, y - 3, label));
            }
            y += GAP;
        }
        Files.writeString(
                file,
                "<svg xmlns='http://www.w3.org/2000/svg' width='" + WIDTH + "' height='" + y
                        + "' font-family='sans-serif' font-size='12'>\n" + rectangle(0, 0, WIDTH, y, "white") + shapes
                        + "</svg>\n");
    }

    private static String rectangle(long x, long y, long width, long height, String color) {
        return String.format(
                Locale.ROOT, "<rect x='%d' y='%d' width='%d' height='%d' fill='%s'/>%n", x, y, width, height, color);
    }

    private static String text(long x, long y, String text) {
        return String.format(Locale.ROOT, "<text x='%d' y='%d'>%s</text>%n", x, y, text);
    }
}

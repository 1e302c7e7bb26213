package dev.seaworthy.cli.zoo;

import dev.seaworthy.cli.common.NumberFormats;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.zoo.ZooResult;
import dev.seaworthy.zoo.ZooRow;
import dev.seaworthy.zoo.ZooShrink;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/** Prints hunts as the table of the track record. */
record ZooMarkdown(PrintWriter out) {
    private static final String NOTHING = "";

    /** A row for each bug, and how many times more seeds it takes where faults know nothing of the protocol. */
    void print(List<ZooRow> rows) {
        out.println("| bug | property | seeds | CPU s | random: seeds | CPU s | faults, operations | shrunk | CPU s |");
        out.println("|---|---|---|---|---|---|---|---|---|");
        rows.forEach(this::print);
        ratio(rows);
    }

    private void print(ZooRow row) {
        ZooResult found = row.found();
        ZooResult random = row.random();
        ZooShrink shrink = row.shrink();
        out.println("| `" + found.patch().name() + "` | "
                + (found.isFound() ? found.violation().property() : "not found") + " | "
                + seeds(found) + " | " + seconds(found.cpuSeconds()) + " | "
                + (random == null ? NOTHING : seeds(random)) + " | "
                + (random == null ? NOTHING : seconds(random.cpuSeconds())) + " | "
                + (shrink == null ? NOTHING : size(shrink.before())) + " | "
                + (shrink == null ? NOTHING : size(shrink.shrunk().scenario())) + " | "
                + (shrink == null ? NOTHING : seconds(shrink.cpuSeconds())) + " |");
    }

    private void ratio(List<ZooRow> rows) {
        List<ZooRow> compared = rows.stream()
                .filter(row -> row.random() != null && row.found().isFound())
                .toList();
        if (!compared.isEmpty()) {
            out.println();
            out.println(String.format(
                    Locale.ROOT,
                    "Random faults take %.1f times as many seeds, in the geometric mean over %s; at least that, where"
                            + " they did not find one.",
                    meanRatio(compared, ZooRow::random, ZooRow::found),
                    NumberFormats.count(compared.size(), "bug")));
        }
    }

    /** The seeds that each bug took with and without steering. A hunt that failed counts with the seeds it tried. */
    void printSteering(List<ZooRow> all) {
        List<ZooRow> rows = all.stream().filter(row -> row.steered() != null).toList();
        if (rows.isEmpty()) {
            return;
        }
        out.println();
        out.println("| bug | seeds | steered |");
        out.println("|---|---:|---:|");
        for (ZooRow row : rows) {
            out.println("| `" + row.found().patch().name() + "` | " + seeds(row.found()) + " | " + seeds(row.steered())
                    + " |");
        }
        out.printf(
                Locale.ROOT,
                "%nThe default mixture takes %.1f times as many seeds as steering, in the geometric mean over %s.%n",
                meanRatio(rows, ZooRow::found, ZooRow::steered),
                NumberFormats.count(rows.size(), "bug"));
    }

    /** The geometric mean of the seeds of one hunt divided by those of another. */
    private static double meanRatio(
            List<ZooRow> rows, Function<ZooRow, ZooResult> one, Function<ZooRow, ZooResult> other) {
        return Math.exp(rows.stream()
                .mapToDouble(row -> Math.log((double) one.apply(row).seeds()
                        / (double) other.apply(row).seeds()))
                .average()
                .orElseThrow());
    }

    private static String seeds(ZooResult result) {
        return (result.isFound() ? NOTHING : "> ") + NumberFormats.count(result.seeds());
    }

    private static String size(Scenario scenario) {
        return ZooShrink.faults(scenario) + ", " + scenario.operationCount();
    }

    private static String seconds(double seconds) {
        return String.format(Locale.ROOT, "%.1f", seconds);
    }
}

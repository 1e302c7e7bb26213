package dev.seaworthy.cli.zoo;

import dev.seaworthy.cli.common.AnsiStyle;
import dev.seaworthy.cli.common.NumberFormats;
import dev.seaworthy.sim.Violation;
import dev.seaworthy.zoo.ZooPatch;
import dev.seaworthy.zoo.ZooReplay;
import dev.seaworthy.zoo.ZooResult;
import dev.seaworthy.zoo.ZooRow;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/** Prints replays and searches for people. */
record ZooTable(PrintWriter out, AnsiStyle style) {
    private static final String INDENT = "  ";

    /** Prints a row for each bug, and with {@code details} what is known of it. */
    void print(ZooReport report, boolean details) {
        if (!report.replays().isEmpty()) {
            printReplays(report.replays(), details);
            if (!report.searches().isEmpty()) {
                out.println();
            }
        }
        if (!report.searches().isEmpty()) {
            printSearches(report.searches().stream().map(ZooRow::found).toList(), details);
        }
    }

    private void printReplays(List<ZooReplay> replays, boolean details) {
        List<String> names =
                replays.stream().map(replay -> replay.patch().name()).toList();
        String form = "%-" + width("bug", names) + "s  %s";
        out.println(style.bold(String.format(Locale.ROOT, form, "bug", "recorded scenario")));
        for (ZooReplay replay : replays) {
            String result = replay.problem()
                    .orElse("violates " + replay.reproducer().expect().property());
            String row = String.format(Locale.ROOT, form, replay.patch().name(), result);
            out.println(replay.isReproduced() ? row : style.red(row));
        }
        if (details) {
            replays.forEach(replay -> details(replay.patch(), replay.patched()));
        }
        long reproduced = replays.stream().filter(ZooReplay::isReproduced).count();
        out.println();
        out.println(reproduced + " of " + NumberFormats.count(replays.size(), "bug") + " replayed.");
        printRemedy(
                replays,
                replay -> replay.unpatched() != null,
                "Fix the code or the oracle, which fails without the patch: ");
        printRemedy(
                replays,
                replay -> replay.unpatched() == null && !replay.isReproduced(),
                "If the oracles are intact, record again: ./seaworthy zoo --record --only ");
    }

    private void printRemedy(List<ZooReplay> replays, Predicate<ZooReplay> affected, String remedy) {
        List<String> names = replays.stream()
                .filter(affected)
                .map(replay -> replay.patch().name())
                .toList();
        if (!names.isEmpty()) {
            out.println(remedy + String.join(",", names));
        }
    }

    private void printSearches(List<ZooResult> results, boolean details) {
        int nameWidth = width(
                "bug", results.stream().map(result -> result.patch().name()).toList());
        int propertyWidth =
                width("property", results.stream().map(ZooTable::property).toList());
        String form = "%-" + nameWidth + "s  %-" + propertyWidth + "s  %8s  %8s  %9s";
        out.println(style.bold(String.format(Locale.ROOT, form, "bug", "property", "seed", "seeds", "CPU s")));
        for (ZooResult result : results) {
            String row = String.format(
                    Locale.ROOT,
                    form,
                    result.patch().name(),
                    property(result),
                    result.isFound() ? NumberFormats.count(result.seed()) : "-",
                    NumberFormats.count(result.seeds()),
                    String.format(Locale.ROOT, "%.2f", result.cpuSeconds()));
            out.println(result.isFound() ? row : style.red(row));
        }
        if (details) {
            results.forEach(result -> details(result.patch(), result.violation()));
        }
        long found = results.stream().filter(ZooResult::isFound).count();
        long spoilt = results.stream().mapToLong(ZooResult::spoiltSeeds).sum();
        out.println();
        out.println(found + " of " + NumberFormats.count(results.size(), "bug") + " found.");
        if (spoilt > 0) {
            out.println(style.yellow(
                    NumberFormats.count(spoilt, "seed") + " did not count: they also fail without a patch."));
        }
    }

    private void details(ZooPatch patch, Violation seen) {
        out.println();
        out.println(style.bold(patch.name()) + " (" + patch.file().getFileName() + ")");
        out.println(INDENT + style.dim("breaks: ") + patch.breaks());
        out.println(INDENT + style.dim("source: ") + patch.source());
        out.println(INDENT + style.dim("shows:  ") + patch.shows());
        if (seen != null) {
            out.println(INDENT + style.dim("seen:   ") + seen.story());
        }
    }

    private static String property(ZooResult result) {
        return result.isFound()
                ? result.violation().property()
                        + result.step().map(step -> " " + step).orElse("")
                : "not found";
    }

    private static int width(String title, List<String> cells) {
        return Math.max(
                title.length(), cells.stream().mapToInt(String::length).max().orElse(0));
    }
}

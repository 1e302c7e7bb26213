package dev.seaworthy.bench.node;

import java.util.List;
import java.util.Locale;

/**
 * Prints the cells as they are measured: one line for each system, and one for the ratio of the first to the second.
 */
final class LoadTable {
    /** A turn counts as disturbed if more processors than this were busy with other work. */
    private static final double FOREIGN_CORES_MAX = 0.1;

    private static final double STOLEN_SHARE_MAX = 0.03;
    private static final double WHOLE = 100;

    private int cells;
    private int disturbed;
    private double foreignMost;
    private double stolenMost;

    void printHeader() {
        System.out.println("Medians of the runs. Latencies in ms. cpu: microseconds of all servers' processor time per"
                + " request. written: bytes they had written");
        System.out.println("to disks per request. ratio: the first system to the second; above 1 is better for"
                + " requests/s, below 1 for the rest.");
        System.out.println(
                "other: processors that worked for something else meanwhile; !: so much that times mean" + " little.");
        System.out.println();
        System.out.println(
                "load   value  clients | system      requests/s      p50      p99    p99.9      cpu  jit   written"
                        + " |  other");
    }

    void print(BenchCase cell, List<BenchCaseResult> systems) {
        String what = String.format(
                Locale.ROOT,
                "%-5s %4d B  %7d |",
                cell.workload().name().toLowerCase(Locale.ROOT),
                cell.valueBytes(),
                cell.clients());
        String blank = " ".repeat(what.length() - 1) + "|";
        for (int i = 0; i < systems.size(); i++) {
            BenchCaseResult it = systems.get(i);
            System.out.printf(
                    Locale.ROOT,
                    "%s %-10s %,11.0f %8.2f %8.2f %8.2f %8.0f %3.0f%% %9.0f | %6.2f%s%s%n",
                    i == 0 ? what : blank,
                    it.system(),
                    it.perSecond(),
                    it.median(RoundResult::p50Millis),
                    it.median(RoundResult::p99Millis),
                    it.median(RoundResult::p999Millis),
                    it.median(RoundResult::cpuMicros),
                    WHOLE * it.median(RoundResult::compilingShare),
                    it.median(RoundResult::writtenBytes),
                    it.foreignCores(),
                    isDisturbed(it) ? " !" : "",
                    it.failures() == 0 ? "" : " " + it.failures() + " failed");
        }
        if (systems.size() > 1) {
            BenchCaseResult one = systems.get(0);
            BenchCaseResult other = systems.get(1);
            // Reads write nothing.
            double written = one.ratioTo(other, RoundResult::writtenBytes).median();
            System.out.printf(
                    Locale.ROOT,
                    "%s %-10s %11.2f %8.2f %8.2f %8.2f %8.2f      %9s |%n",
                    blank,
                    "ratio",
                    one.ratioTo(other, RoundResult::perSecond).median(),
                    one.ratioTo(other, RoundResult::p50Millis).median(),
                    one.ratioTo(other, RoundResult::p99Millis).median(),
                    one.ratioTo(other, RoundResult::p999Millis).median(),
                    one.ratioTo(other, RoundResult::cpuMicros).median(),
                    Double.isFinite(written) ? String.format(Locale.ROOT, "%.2f", written) : "-");
            System.out.println(blank + " ranges: requests/s " + one.ratioTo(other, RoundResult::perSecond) + ", p99 "
                    + one.ratioTo(other, RoundResult::p99Millis) + ", p99.9 "
                    + one.ratioTo(other, RoundResult::p999Millis));
        }
        cells++;
        disturbed += systems.stream().anyMatch(LoadTable::isDisturbed) ? 1 : 0;
        for (BenchCaseResult it : systems) {
            foreignMost = Math.max(foreignMost, it.foreignCores());
            stolenMost = Math.max(stolenMost, it.stolenShare());
        }
    }

    /** Prints whether the machine was otherwise idle. */
    void printVerdict() {
        System.out.printf(
                Locale.ROOT,
                "%n%s: at most %.2f processors worked for something else, and the host kept %.0f %% of the time; %d of"
                        + " %d lines disturbed%n",
                disturbed == 0 ? "The machine was quiet" : "THE MACHINE WAS NOT QUIET",
                foreignMost,
                WHOLE * stolenMost,
                disturbed,
                cells);
    }

    private static boolean isDisturbed(BenchCaseResult it) {
        return it.foreignCores() > FOREIGN_CORES_MAX || it.stolenShare() > STOLEN_SHARE_MAX;
    }
}

package dev.seaworthy.bench.node;

import dev.seaworthy.bench.machine.Spread;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** The runs of one system for one line. */
record BenchCaseResult(String system, List<RoundResult> runs) {
    double median(ToDoubleFunction<RoundResult> figure) {
        return Spread.of(runs, figure).median();
    }

    Spread ratioTo(BenchCaseResult other, ToDoubleFunction<RoundResult> figure) {
        return Spread.ofRatios(runs, other.runs, figure);
    }

    double perSecond() {
        return median(RoundResult::perSecond);
    }

    long failures() {
        return runs.stream().mapToLong(RoundResult::failures).sum();
    }

    /** In the worst run. */
    double foreignCores() {
        return Spread.of(runs, RoundResult::foreignCores).max();
    }

    /** In the worst run. */
    double stolenShare() {
        return Spread.of(runs, RoundResult::stolenShare).max();
    }
}

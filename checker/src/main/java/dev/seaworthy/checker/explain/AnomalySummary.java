package dev.seaworthy.checker.explain;

import dev.seaworthy.checker.Anomaly;
import dev.seaworthy.checker.AnomalyCount;
import dev.seaworthy.checker.IsolationResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/** Writes all anomalies of a history of transactions as text. Stateless. */
@ApiStatus.Internal
public final class AnomalySummary {
    private AnomalySummary() {}

    /**
     * One paragraph for each kind, and one for the level that they leave possible. Empty if there are none.
     *
     * @param shown an anomaly that stands above them, with its meaning
     */
    public static List<String> paragraphs(IsolationResult result, Optional<Anomaly> shown) {
        List<String> paragraphs = new ArrayList<>();
        for (AnomalyCount found : result.anomalies()) {
            Anomaly example = found.example();
            String times = found.count() == 1 ? "once" : String.format(Locale.ROOT, "%,d times", found.count());
            String allowed = result.level().includes(found.violatedLevel())
                    ? ""
                    : ", but " + result.level().word() + " allows it";
            String head = example.name() + ", found " + times + ", violates "
                    + found.violatedLevel().word() + allowed + '.';
            paragraphs.add(
                    shown.map(Anomaly::name).equals(Optional.of(example.name()))
                            ? head
                            : head + "\n  " + example.meaning().orElseThrow() + "\n  "
                                    + ExplanationText.sentence(example));
        }
        if (!paragraphs.isEmpty()) {
            paragraphs.add(result.strongestPossible()
                    .map(it -> "The strongest level that remains possible is " + it.word() + '.')
                    .orElse("No level remains possible, not even read-committed."));
        }
        return paragraphs;
    }
}

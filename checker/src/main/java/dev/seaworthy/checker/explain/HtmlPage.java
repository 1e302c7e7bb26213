package dev.seaworthy.checker.explain;

import dev.seaworthy.checker.CheckResult;
import dev.seaworthy.checker.History;
import dev.seaworthy.checker.IsolationLevel;
import dev.seaworthy.checker.Linearization;
import dev.seaworthy.checker.Model;
import dev.seaworthy.checker.Operation;
import dev.seaworthy.checker.edn.Timeline;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/**
 * Renders a verdict as one self-contained HTML file, which needs neither a network nor other files. All statements are
 * in the file as text; a script draws the picture from data in the same file.
 *
 * <p>Everything that comes from the history is escaped, and the page's content security policy allows only its own
 * script.
 */
@ApiStatus.Internal
public final class HtmlPage {
    private static final int FAULTS_LISTED_MAX = 4;

    /**
     * What a page shows beside the verdict.
     *
     * @param title the name of the history, such as its file name
     * @param remarks sentences about the history, such as the weaker guarantees it satisfies
     * @param level what the verdict is about; strict serializability stands for linearizability
     */
    public record Context(String title, List<String> remarks, Timeline timeline, IsolationLevel level) {}

    private HtmlPage() {}

    /**
     * Renders the page.
     *
     * @param result the verdict on the history
     * @param explanation why the history is not linearizable; present exactly if it is not
     * @throws IllegalArgumentException if the explanation is present but not needed, or needed but missing
     */
    public static <S> String of(
            History history, Model<S> model, CheckResult result, Optional<Explanation> explanation, Context context) {
        if (explanation.isPresent() != result.conflict().isPresent()) {
            throw new IllegalArgumentException("an explanation goes with a bad verdict: " + result.verdict());
        }
        String style = PageTemplate.resource(HtmlPage.class, "page.css");
        String script = PageTemplate.resource(HtmlPage.class, "page.js");
        Map<String, String> parts = new LinkedHashMap<>();
        parts.put("title", PageTemplate.escape(context.title()));
        parts.put("verdict", verdict(context, model, result, explanation));
        parts.put("headline", PageTemplate.escape(headline(result, explanation)));
        parts.put("sentence", PageTemplate.escape(sentence(result, explanation, context)));
        parts.put("rows", rows(explanation, context.timeline()));
        parts.put("notes", notes(explanation, context));
        parts.put("style", style);
        parts.put("styleHash", PageTemplate.hash(style));
        parts.put("script", script);
        parts.put("scriptHash", PageTemplate.hash(script));
        // Below serializability, an order of the commits has no states that explain the reads.
        Optional<Linearization> order =
                result.linearization().filter(it -> context.level().includes(IsolationLevel.SERIALIZABLE));
        parts.put("data", PageData.of(history, model, order, explanation, context.timeline()));
        return PageTemplate.fill(PageTemplate.resource(HtmlPage.class, "page.html"), parts);
    }

    /** The name of a verdict, such as {@code NOT_SERIALIZABLE}. */
    public static String verdictName(CheckResult result, IsolationLevel level) {
        return level == IsolationLevel.STRICT_SERIALIZABLE
                ? result.verdict().name()
                : result.verdict().name().replace("LINEARIZABLE", level.name());
    }

    private static String verdict(
            Context context, Model<?> model, CheckResult result, Optional<Explanation> explanation) {
        String name = verdictName(result, context.level()).replace('_', ' ');
        String part = explanation
                .flatMap(ExplanationText::placeOf)
                .map(place -> ", on " + place)
                .orElse("");
        String text = " · " + context.title() + ": " + String.format(Locale.ROOT, "%,d", result.operations())
                + " operations on a " + model.name() + part;
        return (result.isLinearizable() ? "<b class=\"good\">" : "<b>") + PageTemplate.escape(name) + "</b>"
                + PageTemplate.escape(text);
    }

    private static String headline(CheckResult result, Optional<Explanation> explanation) {
        return explanation
                .map(Explanation::title)
                .orElse(result.isLinearizable() ? "A valid order exists" : "No verdict");
    }

    private static String sentence(CheckResult result, Optional<Explanation> explanation, Context context) {
        return explanation
                .map(ExplanationText::sentence)
                .or(result::reason)
                .orElse(
                        switch (context.level()) {
                            case STRICT_SERIALIZABLE ->
                                "Every operation can have taken effect between its invocation and its completion,"
                                        + " in the order of the numbers.";
                            case READ_COMMITTED, SNAPSHOT_ISOLATION ->
                                "The transactions have an order that "
                                        + context.level().word() + " allows.";
                            default -> "Every operation can have taken effect in the order of the numbers.";
                        });
    }

    private static String rows(Optional<Explanation> explanation, Timeline timeline) {
        List<Culprit> culprits = explanation.map(Explanation::operations).orElse(List.of());
        StringBuilder rows = new StringBuilder();
        for (Culprit culprit : culprits.subList(0, Math.min(ExplanationText.ROWS_MAX, culprits.size()))) {
            rows.append(row(culprit.operation(), ExplanationText.describe(culprit), timeline));
        }
        int more = culprits.size() - ExplanationText.ROWS_MAX;
        return rows + (more > 0 ? "<tr><td>and " + more + " more</td></tr>\n" : "");
    }

    private static String row(Operation operation, String what, Timeline timeline) {
        String completed = operation.isInfo() ? "never" : time(operation.completion(), timeline);
        return "<tr tabindex=\"0\" data-op=\"" + operation.index() + "\"><td>#" + operation.index() + "</td><td>"
                + operation.process() + "</td><td>" + PageTemplate.escape(what) + "</td><td>"
                + time(operation.invocation(), timeline)
                + "</td><td>" + completed + "</td></tr>\n";
    }

    private static String time(long position, Timeline timeline) {
        String seconds = PageData.seconds(timeline, position);
        return position + (seconds.isEmpty() ? "" : " (" + seconds + ")");
    }

    private static String notes(Optional<Explanation> explanation, Context context) {
        List<String> all = new ArrayList<>();
        explanation.ifPresent(e -> all.addAll(ExplanationText.notes(e)));
        all.addAll(context.remarks());
        long end = explanation
                .filter(e -> e.scope().hasRealTime())
                .map(e -> e.prefix().last().completion())
                .orElse(-1L);
        List<String> faults = context.timeline().faults().stream()
                .filter(it -> it.position() < end)
                .map(it -> PageData.describe(context.timeline(), it))
                .toList();
        if (!faults.isEmpty()) {
            List<String> last = faults.subList(Math.max(0, faults.size() - FAULTS_LISTED_MAX), faults.size());
            all.add("The last faults before the violation: " + String.join("; ", last) + '.');
        }
        StringBuilder notes = new StringBuilder();
        all.forEach(
                note -> notes.append("<li>").append(PageTemplate.escape(note)).append("</li>\n"));
        return notes.toString();
    }
}

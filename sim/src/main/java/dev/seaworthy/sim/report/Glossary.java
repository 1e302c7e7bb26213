package dev.seaworthy.sim.report;

import dev.seaworthy.sim.scenario.FaultKind;
import java.util.Locale;
import java.util.ResourceBundle;

/** Short explanations of the properties and faults, for readers who do not know their names. Stateless. */
final class Glossary {
    private static final ResourceBundle TEXTS =
            ResourceBundle.getBundle("dev.seaworthy.sim.report.explanations", Locale.ROOT);

    private Glossary() {}

    /** What the property requires, without a final period; empty if the property is unknown. */
    static String of(String property) {
        return TEXTS.containsKey(property) ? TEXTS.getString(property) : "";
    }

    /** What the fault does, without a final period. */
    static String of(FaultKind kind) {
        return TEXTS.getString("fault." + kind.name());
    }
}

package dev.seaworthy.sim.shrink;

import dev.seaworthy.sim.kernel.RecordDraft;
import dev.seaworthy.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Collects variants of a scenario, and skips those that are invalid or equal to it. Not thread safe. */
final class Variants {
    private final Scenario origin;
    private final List<Scenario> all = new ArrayList<>();

    private Variants(Scenario origin) {
        this.origin = origin;
    }

    /** A way to simplify scenarios. Repeating it always terminates, and never leads back to an earlier form. */
    interface Simplification {
        /** Adds simpler forms of a scenario, the simplest first. */
        void addTo(Scenario scenario, Variants variants);
    }

    static List<Scenario> of(Scenario scenario, Simplification simplification) {
        Variants variants = new Variants(scenario);
        simplification.addTo(scenario, variants);
        return variants.all;
    }

    /** The changed scenario; empty if it is invalid or equal to the original. */
    static Optional<Scenario> changed(Scenario origin, Consumer<RecordDraft<Scenario>> change) {
        RecordDraft<Scenario> draft = new RecordDraft<>(origin);
        try {
            change.accept(draft);
            return Optional.of(draft.build()).filter(it -> !it.equals(origin));
        } catch (IllegalArgumentException invalid) {
            return Optional.empty();
        }
    }

    void add(Consumer<RecordDraft<Scenario>> change) {
        changed(origin, change).ifPresent(all::add);
    }

    void set(String path, Object value) {
        add(draft -> draft.set(path, value));
    }

    /** Adds the variant in which these components of the record at {@code path} are those of {@code plain}. */
    void reset(String path, Record plain, String... names) {
        add(draft -> draft.copy(path, plain, List.of(names)));
    }

    /** Adds the variant with another element in the list at {@code path}. */
    <T> void replace(String path, List<T> list, int index, T element) {
        List<T> changed = new ArrayList<>(list);
        changed.set(index, element);
        set(path, changed);
    }
}

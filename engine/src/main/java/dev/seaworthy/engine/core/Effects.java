package dev.seaworthy.engine.core;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** The effects that the host has yet to carry out, in order. Not thread-safe. */
public final class Effects {
    private List<Effect> pending = new ArrayList<>();
    private List<Effect> draining = new ArrayList<>();

    void add(Effect effect) {
        pending.add(effect);
    }

    /** Discards all pending effects. */
    void retract() {
        pending.clear();
    }

    /** Whether no effects are pending. */
    public boolean isEmpty() {
        return pending.isEmpty();
    }

    /** Passes every pending effect to the action, oldest first, and removes it. */
    public void drain(Consumer<Effect> action) {
        List<Effect> effects = pending;
        pending = draining;
        draining = effects;
        for (int i = 0; i < effects.size(); i++) {
            action.accept(effects.get(i));
        }
        effects.clear();
    }
}

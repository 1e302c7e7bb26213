package dev.seaworthy.sim.world;

import dev.seaworthy.sim.scenario.Trigger;
import dev.seaworthy.sim.scenario.TriggerEvent;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;

/** Counts the events that triggers wait for, and determines which triggers fire. Not thread safe. */
public final class TriggerRegistry {
    private final EnumMap<TriggerEvent, List<PendingTrigger>> byEvent = new EnumMap<>(TriggerEvent.class);

    /** Receives the triggers that fire. */
    public interface Listener {
        /**
         * A trigger fires.
         *
         * @param number the number with which the trigger was added
         * @param node the node whose event fired it
         */
        void onPulled(int number, int node, Trigger trigger);
    }

    private static final class PendingTrigger {
        private final Trigger trigger;
        private final int number;
        private int seen;

        private PendingTrigger(Trigger trigger, int number) {
            this.trigger = trigger;
            this.number = number;
        }
    }

    public void add(Trigger trigger, int number) {
        byEvent.computeIfAbsent(trigger.event(), first -> new ArrayList<>()).add(new PendingTrigger(trigger, number));
    }

    /** An event has happened at a node. */
    public void onEvent(TriggerEvent event, int node, Listener listener) {
        List<PendingTrigger> waiting = byEvent.getOrDefault(event, List.of());
        for (int i = 0; i < waiting.size(); i++) {
            PendingTrigger one = waiting.get(i);
            if ((one.trigger.node() == 0 || one.trigger.node() == node) && ++one.seen == one.trigger.nth()) {
                listener.onPulled(one.number, node, one.trigger);
            }
        }
    }
}

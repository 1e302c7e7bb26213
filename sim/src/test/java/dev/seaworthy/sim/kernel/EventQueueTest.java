package dev.seaworthy.sim.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;

class EventQueueTest {
    private record Expected(long atNanos, int number) {}

    /** Steps below 700 schedule an event, the others take one. The sort is stable, so ties keep their order. */
    @Property
    void eventsHappenInTheOrderOfASortedList(@ForAll @Size(max = 600) List<@IntRange(max = 999) Integer> steps) {
        EventQueue<Expected> queue = new EventQueue<>();
        List<Expected> reference = new ArrayList<>();
        for (int i = 0; i < steps.size() || !reference.isEmpty(); i++) {
            if (i < steps.size() && steps.get(i) < 700) {
                Expected event = new Expected(queue.atNanos() + steps.get(i) / 50, i);
                queue.schedule(event.atNanos(), event);
                reference.add(event);
                reference.sort(Comparator.comparingLong(Expected::atNanos));
            } else if (!reference.isEmpty()) {
                assertEquals(reference.get(0), queue.next());
                assertEquals(reference.remove(0).atNanos(), queue.atNanos());
            }
            assertEquals(reference.isEmpty() ? Long.MAX_VALUE : reference.get(0).atNanos(), queue.nextAtNanos());
        }
    }

    @Test
    void timeNeverGoesBack() {
        EventQueue<String> queue = new EventQueue<>();
        queue.schedule(10, "first");
        queue.next();
        assertThrows(IllegalArgumentException.class, () -> queue.schedule(9, "late"));
        queue.schedule(10, "second");
        assertEquals("second", queue.next());
    }
}

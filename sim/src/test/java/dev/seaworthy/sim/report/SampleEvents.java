package dev.seaworthy.sim.report;

import dev.seaworthy.sim.event.ClientEvent;
import dev.seaworthy.sim.event.GroupEvent;
import dev.seaworthy.sim.event.MessageEvent;
import dev.seaworthy.sim.event.MessageType;
import dev.seaworthy.sim.event.Packet;
import dev.seaworthy.sim.event.RunEvent;
import dev.seaworthy.sim.event.TestEvents;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** One event of every type, and one message of every type and fate. New types are included without a change here. */
final class SampleEvents {
    private SampleEvents() {}

    static List<RunEvent> all() {
        List<RunEvent> events = new ArrayList<>(List.of(TestEvents.started(1, 1, 0), TestEvents.started(2, 1, 0)));
        for (MessageEvent.Fate fate : MessageEvent.Fate.values()) {
            transmit(TestEvents.entries(1, 2, 1, 1), fate, events);
            for (MessageType type : MessageType.values()) {
                transmit(TestEvents.request(type, 1, 2, 1), fate, events);
            }
        }
        records(RunEvent.class)
                .filter(type -> type != GroupEvent.class)
                .distinct()
                .forEach(type -> events.add((RunEvent) sample(type, "")));
        return events;
    }

    /** The time of the event at a position in {@link #all}. */
    static long nanosOf(int position) {
        return position * 1_000_000L;
    }

    private static void transmit(Packet message, MessageEvent.Fate fate, List<RunEvent> events) {
        int frame = events.size();
        int copies = switch (fate) {
            case LOST, CUT -> 0;
            case ARRIVES -> 1;
            case REPEATED -> 2;
        };
        events.add(TestEvents.sent(message));
        events.add(new MessageEvent.Routed(
                1, 2, frame, fate, copies > 0 ? nanosOf(frame + 3) : -1, copies > 1 ? nanosOf(frame + 5) : -1));
        for (int copy = 0; copy < copies; copy++) {
            events.add(new MessageEvent.Arrived(2, frame));
            events.add(TestEvents.received(message));
        }
    }

    private static Stream<Class<?>> records(Class<?> type) {
        // A client's operation must begin before anything else happens to it.
        Comparator<Class<?>> order = Comparator.comparing(it -> it != ClientEvent.OperationBegun.class);
        return type.isRecord()
                ? Stream.of(type)
                : Stream.of(type.getPermittedSubclasses())
                        .sorted(order.thenComparing(Class::getName))
                        .flatMap(SampleEvents::records);
    }

    private static Object sample(Type type, String name) {
        if (type instanceof ParameterizedType list) {
            return List.of(sample(list.getActualTypeArguments()[0], name));
        } else if (type == String.class) {
            return name.equals("role") ? "LEADER" : name;
        } else if (type == Throwable.class) {
            return new IllegalStateException(name);
        } else if (type == boolean.class) {
            return true;
        } else if (type == int.class || type == long.class) {
            return 1;
        }
        Class<?> plain = (Class<?>) type;
        if (plain.isEnum()) {
            return plain.getEnumConstants()[0];
        }
        List<RecordComponent> parts = List.of(plain.getRecordComponents());
        try {
            return plain.getConstructor(
                            parts.stream().map(RecordComponent::getType).toArray(Class<?>[]::new))
                    .newInstance(parts.stream()
                            .map(it -> sample(it.getGenericType(), it.getName()))
                            .toArray());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot create a sample of " + type, e);
        }
    }
}

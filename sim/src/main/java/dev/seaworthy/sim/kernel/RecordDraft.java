package dev.seaworthy.sim.kernel;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A mutable copy of a public record. A path names a component as a scenario's JSON does, such as {@code workload.keys}.
 * Nothing is validated before {@link #build}, so components that depend on each other can change together. Not thread
 * safe.
 */
public final class RecordDraft<R extends Record> {
    private final R origin;

    /** By component, its new value or a draft of it. */
    private final Map<String, Object> changes = new TreeMap<>();

    public RecordDraft(R origin) {
        this.origin = origin;
    }

    /** @throws IllegalStateException if the path names no component */
    public RecordDraft<R> set(String path, Object value) {
        String[] names = path.split("\\.", 2);
        Object current = changes.getOrDefault(names[0], read(origin, names[0]));
        if (names.length == 1) {
            changes.put(path, value);
        } else {
            RecordDraft<?> part = current instanceof RecordDraft<?> draft ? draft : new RecordDraft<>((Record) current);
            changes.put(names[0], part.set(names[1], value));
        }
        return this;
    }

    /** Sets these components of the record at {@code path} to the values that they have in {@code source}. */
    public RecordDraft<R> copy(String path, Record source, List<String> names) {
        names.forEach(name -> set(path + "." + name, read(source, name)));
        return this;
    }

    /**
     * @throws IllegalArgumentException if a record rejects its values
     * @throws IllegalStateException if a value has the wrong type
     */
    @SuppressWarnings("unchecked") // a record's class is final
    public R build() {
        RecordComponent[] components = origin.getClass().getRecordComponents();
        Class<?>[] types = Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
        Object[] values = Stream.of(components)
                .map(it -> changes.getOrDefault(it.getName(), read(origin, it.getName())))
                .map(it -> it instanceof RecordDraft<?> draft ? draft.build() : it)
                .toArray();
        try {
            return (R) origin.getClass().getConstructor(types).newInstance(values);
        } catch (InvocationTargetException e) {
            throw e.getCause() instanceof RuntimeException rejection ? rejection : new IllegalStateException(e);
        } catch (ReflectiveOperationException | IllegalArgumentException e) {
            throw new IllegalStateException("cannot set " + changes + " in " + origin.getClass(), e);
        }
    }

    private static Object read(Record record, String name) {
        try {
            // Only components have fields, which rules out other methods.
            String component = record.getClass().getDeclaredField(name).getName();
            return record.getClass().getMethod(component).invoke(record);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(record.getClass() + " has no component " + name, e);
        }
    }
}

package dev.seaworthy.typed;

/**
 * Declares a stream of events, which rules {@linkplain Transaction#publish publish} and clients subscribe to. Keep it
 * in a static field of the service's interface. Immutable.
 *
 * @param eventType a type that {@link Service} supports
 */
public record Topic<E>(String name, Class<E> eventType, int since) implements Declaration {
    /** A topic of version 1. {@link Service#of} checks the arguments. */
    public static <E> Topic<E> of(String name, Class<E> eventType) {
        return new Topic<>(name, eventType, 1);
    }

    /** The same topic, added in this version. */
    public Topic<E> since(int version) {
        return new Topic<>(name, eventType, version);
    }
}

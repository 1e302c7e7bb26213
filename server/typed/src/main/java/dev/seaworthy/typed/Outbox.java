package dev.seaworthy.typed;

/**
 * Declares a queue of messages for a system outside the cluster. Rules {@linkplain Transaction#send(Outbox, Object)
 * send} them as a part of their transaction, and a {@link Relay} delivers them in order and at least once. Keep it in a
 * static field of the rules or the interface. Immutable.
 *
 * @param messageType a type that {@link Service} supports
 */
public record Outbox<M>(String name, Class<M> messageType, int since) implements Declaration {
    /** An outbox of version 1. {@link Service#of} checks the arguments. */
    public static <M> Outbox<M> of(String name, Class<M> messageType) {
        return new Outbox<>(name, messageType, 1);
    }

    /** The same outbox, added in this version. */
    public Outbox<M> since(int version) {
        return new Outbox<>(name, messageType, version);
    }
}

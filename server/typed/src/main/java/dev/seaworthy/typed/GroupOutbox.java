package dev.seaworthy.typed;

/**
 * Declares a queue of calls for other groups of the same service. Rules {@linkplain Transaction#send(GroupOutbox,
 * ServiceAction, ServiceAction) send} them as a part of their transaction, and a {@link Relay} has each executed
 * exactly once, in the order in which they were sent to that group. Keep it in a static field of the rules or the
 * interface. Immutable.
 *
 * @param service the interface of the service
 */
public record GroupOutbox<S>(String name, Class<S> service, int since) implements Declaration {
    /** An outbox of version 1. {@link Service#of} checks the arguments. */
    public static <S> GroupOutbox<S> of(String name, Class<S> service) {
        return new GroupOutbox<>(name, service, 1);
    }

    /** The same outbox, added in this version. */
    public GroupOutbox<S> since(int version) {
        return new GroupOutbox<>(name, service, version);
    }
}

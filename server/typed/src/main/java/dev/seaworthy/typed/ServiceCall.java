package dev.seaworthy.typed;

/**
 * Names one call, as in {@code bank -> bank.balance("ann")}. The call is only recorded, so return its result without
 * using it.
 */
@FunctionalInterface
public interface ServiceCall<S, R> {
    /** Calls exactly one method. It declares exceptions so that those of the method need no handler. */
    R on(S service) throws Exception;
}

package dev.seaworthy.typed;

/** A {@link ServiceCall} without a result. */
@FunctionalInterface
public interface ServiceAction<S> {
    /** Calls exactly one method. */
    void on(S service) throws Exception;
}

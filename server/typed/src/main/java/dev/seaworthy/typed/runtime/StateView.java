package dev.seaworthy.typed.runtime;

import dev.seaworthy.typed.store.State;

/** The applied state of a service, as a worker reads it. */
interface StateView {
    /** Called once, by the worker. */
    State open();

    /** Called by the worker, also if it has not opened the state. */
    default void close() {}
}

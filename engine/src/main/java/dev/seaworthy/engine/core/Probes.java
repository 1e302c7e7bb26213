package dev.seaworthy.engine.core;

/**
 * Receives probes: the constants of an enum with which code marks rare situations. A simulation reports those that no
 * seed has hit. A probe must not change what the code does.
 */
@FunctionalInterface
public interface Probes {
    /** Ignores all probes; for production. */
    Probes NONE = probe -> {};

    /** The situation has occurred. Called on the thread of the code that it marks. */
    void hit(Enum<?> probe);
}

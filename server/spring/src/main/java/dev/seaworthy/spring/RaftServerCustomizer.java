package dev.seaworthy.spring;

import dev.seaworthy.service.RaftServerBuilder;

/**
 * A bean that sets the options of the member for which there is no {@code seaworthy.*} property. Such beans are called
 * once, in their order. The starter then applies the properties, and sets the state machine and the halt listener.
 */
@FunctionalInterface
public interface RaftServerCustomizer {
    /** Sets options. It must not start the server. */
    void customize(RaftServerBuilder server);
}

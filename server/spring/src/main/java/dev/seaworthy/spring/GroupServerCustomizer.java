package dev.seaworthy.spring;

import dev.seaworthy.service.GroupServerBuilder;

/**
 * Takes the place of {@link RaftServerCustomizer} if {@code seaworthy.groups} is set. The starter afterwards applies
 * the properties, and sets the state machines and the listener.
 */
@FunctionalInterface
public interface GroupServerCustomizer {
    /** Sets options. It must not start the server. */
    void customize(GroupServerBuilder server);
}

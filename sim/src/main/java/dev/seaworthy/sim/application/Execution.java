package dev.seaworthy.sim.application;

import dev.seaworthy.engine.application.ApplicationView;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.session.StateDigest;
import java.util.List;

/**
 * One execution of a committed command.
 *
 * @param result the reply of the sessions
 * @param digest of the sessions, timers and events afterwards, and of the state if that is in memory
 * @param byPreviousCode whether the code before an upgrade executed it
 */
public record Execution(
        LogEntry entry,
        byte[] result,
        List<HandlerCall> calls,
        ApplicationView view,
        StateDigest digest,
        boolean byPreviousCode) {}

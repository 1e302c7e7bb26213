package dev.seaworthy.engine.session;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jetbrains.annotations.ApiStatus;

/**
 * The answers that the sessions of a state machine keep at one moment. Immutable. Internal: not part of the supported
 * API.
 */
@ApiStatus.Internal
public final class RetainedAnswers {
    private final SortedTree<Long, Session> sessions;
    private final SessionLimits limits;
    private final long bytes;

    private RetainedAnswers(SessionTable.View table, long bytes) {
        sessions = table.sessions();
        limits = table.limits();
        this.bytes = bytes;
    }

    /** Takes constant time. */
    public static RetainedAnswers of(SessionedStateMachine machine) {
        return new RetainedAnswers(machine.tableView(), machine.resultBytes());
    }

    /** Whether a command would reach the state machine as the next entry, unless its session expires at that entry. */
    public boolean wouldExecute(SessionCommand.Execute command) {
        Session session = sessions.get(command.clientId());
        if (session == null) {
            return false;
        }
        long ahead = command.sequence() - Math.max(session.firstUnanswered(), command.firstUnanswered());
        return ahead >= 0
                && ahead < limits.outstandingMax()
                && session.answers().get(command.sequence()) == null;
    }

    /** Their total size. */
    public long bytes() {
        return bytes;
    }

    /**
     * The sessions to close so that at most so many bytes are left, beginning with the client that has been silent
     * longest.
     */
    public List<Long> sessionsAbove(long bytesMax) {
        TreeMap<Long, Session> bySilence = new TreeMap<>();
        sessions.forEach(entry -> bySilence.put(entry.value().activeIndex(), entry.value()));
        List<Long> clientIds = new ArrayList<>();
        for (long left = bytes; left > bytesMax; ) {
            Session session = bySilence.pollFirstEntry().getValue();
            long before = left;
            for (var answer : session.answers()) {
                left -= answer.value().result().length;
            }
            if (left < before) {
                clientIds.add(session.clientId());
            }
        }
        return clientIds;
    }
}

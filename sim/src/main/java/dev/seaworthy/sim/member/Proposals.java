package dev.seaworthy.sim.member;

import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.sim.client.ClientRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * The request behind each command in the log, for clients without sessions, whose commands do not name them. A leader's
 * log holds the very array that was proposed. Not thread safe.
 */
final class Proposals {
    private final boolean needed;
    private final List<ClientRequest> proposed = new ArrayList<>();
    private final TreeMap<EntryId, ClientRequest> appended = new TreeMap<>();

    /** @param needed whether clients have no sessions; if false, nothing is recorded */
    Proposals(boolean needed) {
        this.needed = needed;
    }

    /** A node is asked to propose a command. */
    void proposed(ClientRequest request) {
        if (needed) {
            proposed.add(request);
        }
    }

    /** A node has appended an entry, which may be a proposal. */
    @SuppressWarnings("ReferenceEquality") // equal commands of different requests are different arrays
    void appended(LogEntry entry) {
        for (int i = 0; i < proposed.size(); i++) {
            if (proposed.get(i).body() == entry.payload()) {
                appended.put(new EntryId(entry.term(), entry.index()), proposed.remove(i));
                return;
            }
        }
    }

    /** The request whose command the entry carries. */
    ClientRequest of(LogEntry entry) {
        return appended.get(new EntryId(entry.term(), entry.index()));
    }
}

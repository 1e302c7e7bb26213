package dev.seaworthy.engine.host;

import dev.seaworthy.engine.core.Fitness;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.PeerStatus;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jetbrains.annotations.ApiStatus;

/**
 * Finds a voter with a better, that is lower, election priority. A leader whose priority is not the best possible
 * offers it once per election timeout. A better voter accepts if it could lead, and has applied what was committed at
 * the offer before. The leadership policy learns of the best of those, once that has accepted enough offers in a row.
 *
 * <p>Priorities are totally ordered, so transfers form no cycle. Any message may be lost. Not thread safe, and not part
 * of the supported API.
 */
@ApiStatus.Internal
public final class PreferredLeaderSearch implements ReplicaExtension {
    private static final long OFFERS_MIN = 8;

    /** A voter that has accepted all offers from the first to the last. */
    private record Candidate(int priority, long firstOffer, long lastOffer) {}

    private final TreeMap<Member, Candidate> candidates = new TreeMap<>();
    private ExtensionHost host;
    private long term;
    private long offer;
    private long offeredNanos;
    private long offeredCommitIndex;

    @Override
    public void start(ExtensionHost started) {
        host = started;
    }

    @Override
    public void onMessage(Member from, ExtensionMessage type, DataInputStream body) throws IOException {
        if (type == ExtensionMessage.LEADERSHIP_OFFER) {
            long number = body.readLong();
            if (priority() < body.readInt() && host.hasApplied(body.readLong()) && couldLead()) {
                host.send(from, ExtensionMessage.LEADERSHIP_ACCEPTANCE, out -> {
                    out.writeLong(number);
                    out.writeInt(priority());
                });
            }
        } else if (type == ExtensionMessage.LEADERSHIP_ACCEPTANCE && body.readLong() == offer) {
            Candidate before = candidates.get(from);
            candidates.put(from, new Candidate(body.readInt(), before == null ? offer : before.firstOffer(), offer));
        }
    }

    private boolean couldLead() {
        return LatencyProbes.couldLead(host.core().status())
                && host.replica().leadership().fitness(host.now()) == Fitness.FIT;
    }

    /** A leader runs with each heartbeat, so this needs no deadline. */
    @Override
    public void afterRun() {
        long timeoutNanos = host.limits().electionTimeoutMaxNanos();
        if (priority() == 0 || !host.isReadyLeader() || host.now() - offeredNanos < timeoutNanos) {
            return;
        }
        if (term != host.core().term()) {
            term = host.core().term();
            candidates.clear();
        }
        List<Member> voters = host.core().status().peers().stream()
                .filter(peer -> peer.matchIndex() >= offeredCommitIndex)
                .map(PeerStatus::member)
                .filter(it -> host.core().configuration().voters().contains(it)
                        && host.core().hasHeardFrom(it))
                .toList();
        candidates.keySet().retainAll(voters);
        candidates.values().removeIf(it -> it.lastOffer() < offer);
        candidates.entrySet().stream()
                .min(Map.Entry.comparingByValue(
                        Comparator.comparingInt(Candidate::priority).thenComparingLong(Candidate::firstOffer)))
                .filter(best -> offer - best.getValue().firstOffer() + 1 >= OFFERS_MIN)
                .map(Map.Entry::getKey)
                .ifPresent(best -> host.notifyPolicy(it -> it.onPreferred(host.now(), best)));
        offerTo(voters);
    }

    private void offerTo(List<Member> voters) {
        offer++;
        for (Member voter : voters) {
            host.send(voter, ExtensionMessage.LEADERSHIP_OFFER, out -> {
                out.writeLong(offer);
                out.writeInt(priority());
                out.writeLong(offeredCommitIndex);
            });
        }
        offeredNanos = host.now();
        offeredCommitIndex = host.core().commitIndex();
    }

    private int priority() {
        return host.replica().electionPriority();
    }
}

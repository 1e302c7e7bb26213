package dev.seaworthy.engine.host;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.PeerStatus;
import dev.seaworthy.engine.core.probe.ReplicaProbe;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Returns the leadership to a voter with a better, that is lower, election priority. A leader whose priority is not the
 * best possible offers it once per election timeout. A better voter accepts if it could lead, and has applied what was
 * committed at the offer before. The leader transfers to the best of those, once that has accepted enough offers in a
 * row.
 *
 * <p>Priorities are totally ordered, so transfers form no cycle. If the leadership soon comes back, the leader requires
 * twice as many offers, so an unstable voter causes few elections. Any message may be lost. Not thread safe, and not
 * part of the supported API.
 */
public final class PreferredLeaderPolicy implements ReplicaExtension {
    private static final long OFFERS_MIN = 8;

    /** A transfer counts as a success if this member makes no offer for so many times its next wait. */
    private static final int STABLE_WAITS = 8;

    private static final int DOUBLINGS_MAX = 10;

    /** A voter that has accepted all offers from the first to the last. */
    private record Candidate(int priority, long firstOffer, long lastOffer) {}

    private final TreeMap<Member, Candidate> candidates = new TreeMap<>();
    private ExtensionHost host;
    private long term;
    private long offer;
    private long offeredNanos;
    private long offeredCommitIndex;
    private int doublings;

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
                && !host.replica().hasFaultyDatabase()
                && !host.replica().slowLeaders().distrusts(host.core().self(), host.now());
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
            doublings = (host.now() - offeredNanos) / timeoutNanos > STABLE_WAITS * offersNeeded() ? 0 : doublings;
        }
        List<Member> voters = host.core().status().peers().stream()
                .filter(peer -> peer.matchIndex() >= offeredCommitIndex)
                .map(PeerStatus::member)
                .filter(it -> host.core().configuration().voters().contains(it)
                        && host.replica().features().bothHave(it, ProtocolFeature.LATENCY_PROBES))
                .toList();
        candidates.keySet().retainAll(voters);
        candidates.values().removeIf(it -> it.lastOffer() < offer);
        candidates.entrySet().stream()
                .min(Map.Entry.comparingByValue(
                        Comparator.comparingInt(Candidate::priority).thenComparingLong(Candidate::firstOffer)))
                .filter(best -> offer - best.getValue().firstOffer() + 1 >= offersNeeded())
                .ifPresent(best -> transferTo(best.getKey()));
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

    private void transferTo(Member voter) {
        candidates.clear();
        doublings = Math.min(doublings + 1, DOUBLINGS_MAX);
        host.probe(ReplicaProbe.TRANSFER_FOR_PRIORITY);
        host.replica().transferLeadership(voter.nodeId(), outcome -> {});
    }

    private long offersNeeded() {
        return OFFERS_MIN << doublings;
    }

    private int priority() {
        return host.replica().electionPriority();
    }
}

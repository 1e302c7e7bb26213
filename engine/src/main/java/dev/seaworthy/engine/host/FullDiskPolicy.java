package dev.seaworthy.engine.host;

import dev.seaworthy.engine.core.DiskCondition;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.RaftCore;
import dev.seaworthy.engine.core.RoleName;
import dev.seaworthy.engine.core.Status;
import dev.seaworthy.engine.core.probe.ReplicaProbe;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Keeps the remedies for full disks working. A full follower takes no entries, and a full leader hands over, which is
 * right only while a quorum has space.
 *
 * <p>A full follower therefore answers heartbeats with a notice. A leader that has a quorum only with full disks is
 * <em>restricted</em>: it refuses every command that does not {@linkplain ReplicaExtension#freesSpace free space}, and
 * answers the notices. A follower with such an answer takes all entries, also those from before the restriction, while
 * its store {@linkplain LogStore#hasHeadroom has headroom}. Notices and answers expire, so any of them may be lost.
 * Safety does not depend on them. Not thread safe.
 */
final class FullDiskPolicy implements ReplicaExtension {
    private final LogStore store;
    private final List<ReplicaExtension> classifiers;

    /** The followers whose disks are full, and when their notices expire. */
    private final TreeMap<Member, Long> fullFollowers = new TreeMap<>();

    private ExtensionHost host;
    private boolean full;
    private boolean restricted;
    private boolean usesHeadroom;

    /** The full followers that the core knows of. */
    private List<Member> reportedFollowers = List.of();

    /** The term of the last message. What the messages say ends with it. */
    private long term;

    private boolean reportedFull;
    private long nextNoticeNanos = Long.MIN_VALUE;
    private long leaderRestrictedUntilNanos = Long.MIN_VALUE;

    FullDiskPolicy(LogStore store, List<ReplicaExtension> classifiers) {
        this.store = store;
        this.classifiers = classifiers;
    }

    @Override
    public void start(ExtensionHost started) {
        host = started;
    }

    /** To be called before the core learns of it, so that a restricted leader does not try to hand over. */
    void onDiskCondition(DiskCondition condition) {
        full = condition == DiskCondition.FULL;
        update();
    }

    /** Whether this replica leads, and has to keep the remaining space from this command. */
    boolean refuses(byte[] command) {
        return restricted && classifiers.stream().noneMatch(it -> it.freesSpace(command));
    }

    @Override
    public void onMessage(Member from, ExtensionMessage type, DataInputStream body) throws IOException {
        // Latency delays notices but does not space them out, and one that is stale refuses writes until it expires.
        long expiryNanos = host.now() + host.limits().electionTimeoutMaxNanos();
        if (type == ExtensionMessage.WRITES_RESTRICTED) {
            term = host.core().term();
            leaderRestrictedUntilNanos = expiryNanos;
            // The notice that this answers may have arrived after the one that revokes it.
            reportedFull |= !full;
            update();
        } else if (type == ExtensionMessage.DISK_NOTICE) {
            term = host.core().term();
            boolean isFull = body.readBoolean();
            fullFollowers.put(from, isFull ? expiryNanos : Long.MIN_VALUE);
            update();
            if (restricted && isFull) {
                host.send(from, ExtensionMessage.WRITES_RESTRICTED, out -> {});
            }
        }
    }

    /** To be called in every run, and after every frame, which can change the term, the role or the voters. */
    void update() {
        if (!full && !usesHeadroom && !restricted && fullFollowers.isEmpty()) {
            return;
        }
        RaftCore core = host.core();
        boolean isSameTerm = term == core.term();
        fullFollowers.values().removeIf(expiryNanos -> !isSameTerm || expiryNanos <= host.now());
        restricted = core.role() == RoleName.LEADER && needsFullDisks(core.status());
        boolean isAsked =
                full && isSameTerm && core.role() == RoleName.FOLLOWER && host.now() < leaderRestrictedUntilNanos;
        boolean used = (restricted || isAsked) && (!full || store.hasHeadroom());
        List<Member> followers = List.copyOf(fullFollowers.keySet());
        if (used != usesHeadroom || !followers.equals(reportedFollowers)) {
            usesHeadroom = used;
            reportedFollowers = followers;
            core.onFullDisks(host.now(), used, followers);
            host.replica().carryOut();
            if (restricted) {
                host.probe(ReplicaProbe.WRITES_RESTRICTED);
            }
        }
    }

    private boolean needsFullDisks(Status leader) {
        long sinceNanos = host.now() - host.core().quorumTimeoutNanos();
        TreeSet<Member> responsive = new TreeSet<>(List.of(leader.self()));
        leader.peers().stream().filter(it -> it.contactNanos() > sinceNanos).forEach(it -> responsive.add(it.member()));
        Predicate<Member> hasSpace = it -> it.equals(leader.self()) ? !full : !fullFollowers.containsKey(it);
        return leader.configuration().isQuorum(responsive::contains)
                && !leader.configuration().isQuorum(hasSpace.and(responsive::contains));
    }

    @Override
    public void afterRun() {
        RaftCore core = host.core();
        boolean isDue = full != reportedFull || full && host.now() >= nextNoticeNanos;
        if (isDue && core.role() == RoleName.FOLLOWER && core.leader() != null) {
            reportedFull = full;
            // Less than a heartbeat, or jitter would skip every second one.
            nextNoticeNanos = host.now() + host.limits().heartbeatNanos() / 2;
            host.send(core.leader(), ExtensionMessage.DISK_NOTICE, out -> out.writeBoolean(full));
        }
    }

    /** A quiet leader must run once more to forget a notice. Any other does that with its next heartbeat. */
    @Override
    public long nextDeadlineNanos() {
        return fullFollowers.isEmpty()
                ? Long.MAX_VALUE
                : Collections.min(fullFollowers.values()) + host.limits().heartbeatNanos();
    }
}

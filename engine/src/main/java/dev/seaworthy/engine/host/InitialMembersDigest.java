package dev.seaworthy.engine.host;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.engine.core.Entries;
import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.core.Member;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * The members that a cluster began with, as a 64-bit digest. It belongs to the cluster's identity: nodes that were
 * formatted with different initial members can elect leaders of their own and decide independently of each other,
 * whatever their cluster id is. The digest never changes, however often the membership does. Stateless and thread-safe.
 */
@ApiStatus.Internal
public final class InitialMembersDigest {
    /**
     * The digest of a node that does not know the initial members yet: it has joined later, or an earlier release
     * compacted the first entry of its log.
     */
    public static final long UNKNOWN = 0;

    private InitialMembersDigest() {}

    /** The digest of an initial configuration; {@link #UNKNOWN} for {@link Configuration#NONE}. */
    public static long of(Configuration initial) {
        if (initial.equals(Configuration.NONE)) {
            return UNKNOWN;
        }
        Digest digest = new Digest();
        for (List<Member> members : List.of(initial.voters(), initial.outgoing(), initial.learners())) {
            digest.add(members.size());
            for (Member member : members) {
                digest.add(member.nodeId()).add(member.diskId());
            }
        }
        return digest.high() == UNKNOWN ? 1 : digest.high();
    }

    /**
     * The digest, as far as it can be derived from a disk. The first log entry holds the cluster's actual initial
     * configuration. The configuration with which the disk was formatted counts only until that entry exists: a node
     * formatted with a different member list, which never decided anything with that list, may have followed the
     * cluster ever since.
     */
    public static long of(Restored restored) {
        if (restored.start() != null) {
            return UNKNOWN;
        }
        Entries log = restored.log();
        if (log.count() == 0) {
            return of(restored.configuration());
        }
        return log.kind(0) == EntryKind.CONFIGURATION ? of(log.configuration(0)) : UNKNOWN;
    }

    /** Whether two nodes are known to have begun with different members. */
    public static boolean differ(long one, long other) {
        return one != UNKNOWN && other != UNKNOWN && one != other;
    }
}

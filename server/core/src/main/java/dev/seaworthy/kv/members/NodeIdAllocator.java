package dev.seaworthy.kv.members;

import dev.seaworthy.engine.core.Member;
import java.util.List;

/** Assigns node ids. */
final class NodeIdAllocator {
    private NodeIdAllocator() {}

    /** Creates the record of a node that is about to join; null if the record limit is reached. */
    static MemberRecord record(MemberDirectory directory, MemberCommand.Enroll enroll) {
        long last = Math.max(directory.lastNodeId(), enroll.above());
        if (!hasCapacity(directory) || last >= Long.MAX_VALUE - 1) {
            return null;
        }
        return new MemberRecord(
                new Member(last + 1, enroll.diskId()), "", enroll.peerUrls(), List.of(), enroll.toVote());
    }

    static boolean hasCapacity(MemberDirectory directory) {
        return directory.records().size() < MemberDirectory.RECORDS_MAX;
    }
}

package dev.seaworthy.kv.members;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.health.MemberHealth.Promotion;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The records of all members. Immutable.
 *
 * @param lastNodeId the highest node id ever assigned or recorded; 0 if there was none
 * @param records by node id, ascending
 */
public record MemberDirectory(long lastNodeId, SortedMap<Long, MemberRecord> records) {
    /** A directory without records. */
    public static final MemberDirectory NONE = new MemberDirectory(0, Collections.emptySortedMap());

    /** Maximum number of records; further ones are refused. */
    public static final int RECORDS_MAX = 1024;

    public MemberDirectory {
        records = Collections.unmodifiableSortedMap(new TreeMap<>(records));
    }

    /** Returns the record of a node, or null if there is none. */
    public MemberRecord of(long nodeId) {
        return records.get(nodeId);
    }

    /** Whether the record of this member's node asks for a promotion, in case it is a learner. */
    public Promotion promotionOf(Member member) {
        MemberRecord record = of(member.nodeId());
        if (record != null && record.toVote()) {
            return Promotion.PENDING;
        }
        return record != null && record.member().equals(member) ? Promotion.NONE : Promotion.UNKNOWN;
    }

    /** Returns a directory in which this record replaces the node's previous one, if any. */
    public MemberDirectory with(MemberRecord record) {
        TreeMap<Long, MemberRecord> more = new TreeMap<>(records);
        long nodeId = record.member().nodeId();
        more.put(nodeId, record);
        return new MemberDirectory(Math.max(lastNodeId, nodeId), more);
    }

    /** Returns a directory without the record of this node. Its id is not assigned again. */
    public MemberDirectory without(long nodeId) {
        TreeMap<Long, MemberRecord> fewer = new TreeMap<>(records);
        fewer.remove(nodeId);
        return new MemberDirectory(lastNodeId, fewer);
    }
}

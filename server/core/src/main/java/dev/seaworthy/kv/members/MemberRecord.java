package dev.seaworthy.kv.members;

import dev.seaworthy.engine.core.Member;
import java.util.List;

/**
 * The name and the addresses of a member.
 *
 * @param member the node and its disk
 * @param name its name for people; empty until the node has been started
 * @param peerUrls the URLs at which other members reach it
 * @param clientUrls the URLs at which clients reach it; empty until the node has been started
 * @param toVote whether it is a learner that is to become a voter as soon as it has caught up
 */
public record MemberRecord(Member member, String name, List<String> peerUrls, List<String> clientUrls, boolean toVote) {
    public MemberRecord {
        peerUrls = List.copyOf(peerUrls);
        clientUrls = List.copyOf(clientUrls);
    }

    /** Creates a record with neither name nor URLs. */
    public static MemberRecord unnamed(Member member) {
        return new MemberRecord(member, "", List.of(), List.of(), false);
    }

    /** Returns this record, with an empty name and empty lists of URLs replaced by those of {@code other}. */
    public MemberRecord filledBy(MemberRecord other) {
        return new MemberRecord(
                member,
                name.isEmpty() ? other.name : name,
                peerUrls.isEmpty() ? other.peerUrls : peerUrls,
                clientUrls.isEmpty() ? other.clientUrls : clientUrls,
                toVote);
    }

    MemberRecord withToVote(boolean isTo) {
        return new MemberRecord(member, name, peerUrls, clientUrls, isTo);
    }
}

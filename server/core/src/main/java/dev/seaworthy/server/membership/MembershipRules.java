package dev.seaworthy.server.membership;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.Status;
import dev.seaworthy.kv.members.MemberDirectory;
import dev.seaworthy.kv.members.MemberRecord;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.MemberRequest;
import dev.seaworthy.server.port.ServerPorts;
import java.util.Comparator;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * The membership as the leader sees it at one moment, and the rules for changing it.
 *
 * @param replica the leader's consensus state, with a committed configuration that is not joint
 * @param records the members' records, read after {@code replica}
 * @param parseUrl see {@link ServerPorts}
 */
record MembershipRules(
        Status replica, MemberDirectory records, MemberDescriptions descriptions, UnaryOperator<String> parseUrl) {
    /** The maximum number of learners, each of which receives the whole log. */
    static final int LEARNERS_MAX = 4;

    /** How many records of removed nodes are kept as evidence for {@link RemovalDetector}. */
    static final int FORMER_RECORDS_MAX = 64;

    /** The name of a member whose removal has begun before it has announced a name of its own. */
    private static final String REMOVING = "(removing)";

    private static final List<String> NAMES_BEFORE_START = List.of("", REMOVING);

    /** Characters that would control a terminal or forge lines where a name is shown. */
    private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");

    Configuration configuration() {
        return replica.configuration();
    }

    long highestNodeId() {
        return configuration().members().stream()
                .mapToLong(Member::nodeId)
                .max()
                .orElse(0);
    }

    /** The member with this node id; null if there is none. */
    Member member(long nodeId) {
        return configuration().members().stream()
                .filter(it -> it.nodeId() == nodeId)
                .findFirst()
                .orElse(null);
    }

    /** The configuration without a node, which has two members while its disk is being replaced. */
    Configuration withoutNode(long nodeId) {
        Configuration rest = configuration();
        for (Member member : configuration().members()) {
            if (member.nodeId() == nodeId) {
                rest = rest.without(member);
            }
        }
        return rest;
    }

    /** A member's record completed from the configuration file; null if that adds nothing to the record. */
    MemberRecord introduction(Member member) {
        MemberRecord shown = descriptions.describe(records, member);
        MemberRecord known = records.of(member.nodeId());
        return known != null && known.filledBy(shown).equals(known) ? null : shown;
    }

    /** The record that proves to {@link RemovalDetector} that a node has been a member; null if there is one. */
    MemberRecord evidenceOf(Member leaving) {
        return RemovalDetector.hasBeenMember(records, leaving.nodeId())
                ? null
                : descriptions
                        .describe(records, leaving)
                        .filledBy(new MemberRecord(leaving, REMOVING, List.of(), List.of(), false));
    }

    /** The node ids of the records without a member, except the highest ones, which include any that is being added. */
    List<Long> expiredRecords() {
        return records.records().keySet().stream()
                .filter(nodeId -> member(nodeId) == null)
                .sorted(Comparator.reverseOrder())
                .skip(FORMER_RECORDS_MAX)
                .toList();
    }

    /** Why a change is not allowed; null if it is. The engine also checks that the voters after it can be reached. */
    Cause rejectionCause(MemberRequest.Change change) {
        return switch (change) {
            case MemberRequest.Add add -> {
                Cause urls = objectionToPeerUrls(add.peerUrls(), 0);
                yield urls == null && configuration().learners().size() >= LEARNERS_MAX
                        ? Cause.TOO_MANY_LEARNERS
                        : urls;
            }
            case MemberRequest.Remove remove -> objectionToRemoving(remove.nodeId());
            case MemberRequest.Promote promote -> objectionToPromoting(member(promote.nodeId()), promote.replaces());
            case MemberRequest.Update update -> objectionToUpdating(update);
            case MemberRequest.Rebind rebind -> objectionToRebinding(member(rebind.nodeId()));
        };
    }

    private Cause objectionToRemoving(long nodeId) {
        if (member(nodeId) == null) {
            return Cause.MEMBER_NOT_FOUND;
        }
        return configuration().voters().stream().allMatch(it -> it.nodeId() == nodeId) ? Cause.LAST_VOTER : null;
    }

    private Cause objectionToPromoting(Member member, long replaces) {
        if (member == null) {
            return Cause.MEMBER_NOT_FOUND;
        }
        if (!configuration().learners().contains(member)) {
            return Cause.NOT_A_LEARNER;
        }
        if (replica.peers().stream().noneMatch(peer -> peer.member().equals(member) && peer.caughtUp())) {
            return Cause.LEARNER_NOT_READY;
        }
        boolean replaceable = configuration().voters().stream().anyMatch(voter -> voter.nodeId() == replaces);
        return replaces == 0 || replaceable ? null : Cause.MEMBER_NOT_FOUND;
    }

    private Cause objectionToUpdating(MemberRequest.Update update) {
        if (INVISIBLE.matcher(update.name()).find()) {
            return Cause.BAD_MEMBER_NAME;
        }
        if (member(update.nodeId()) == null) {
            return Cause.MEMBER_NOT_FOUND;
        }
        if (!areValid(update.clientUrls())) {
            return Cause.BAD_MEMBER_URLS;
        }
        boolean keepsPeerUrls = update.peerUrls().isEmpty()
                && !(update.name().isEmpty() && update.clientUrls().isEmpty());
        return keepsPeerUrls ? null : objectionToPeerUrls(update.peerUrls(), update.nodeId());
    }

    /** Only a learner that has never run may get another disk id; a directory with the old one then has no member. */
    private Cause objectionToRebinding(Member member) {
        if (member == null) {
            return Cause.MEMBER_NOT_FOUND;
        }
        MemberRecord record = records.of(member.nodeId());
        boolean named = record == null || !NAMES_BEFORE_START.contains(record.name());
        boolean heard =
                replica.peers().stream().anyMatch(peer -> peer.member().equals(member) && peer.matchIndex() > 0);
        return configuration().isVoter(member) || named || heard ? Cause.MEMBER_HAS_RUN : null;
    }

    private Cause objectionToPeerUrls(List<String> urls, long nodeId) {
        if (urls.isEmpty() || !areValid(urls)) {
            return Cause.BAD_MEMBER_URLS;
        }
        List<String> wanted = urls.stream().map(parseUrl).toList();
        boolean taken = configuration().members().stream()
                .filter(other -> other.nodeId() != nodeId)
                .flatMap(other -> descriptions.describe(records, other).peerUrls().stream())
                .anyMatch(url -> wanted.contains(parseUrl.apply(url)));
        return taken ? Cause.PEER_URL_EXISTS : null;
    }

    private boolean areValid(List<String> urls) {
        return urls.stream().allMatch(url -> parseUrl.apply(url) != null);
    }
}

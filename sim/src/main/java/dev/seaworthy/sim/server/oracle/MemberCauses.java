package dev.seaworthy.sim.server.oracle;

import static dev.seaworthy.sim.server.oracle.MemberOracle.has;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.kv.members.MemberRecord;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.Credentials;
import dev.seaworthy.server.api.MaintenanceRequest;
import dev.seaworthy.server.api.MemberList;
import dev.seaworthy.server.api.MemberRequest;
import dev.seaworthy.server.api.Request;
import dev.seaworthy.sim.oracle.ghost.MemberName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Decides whether the rejection of a request about members was true.
 *
 * @param configurations those that were committed at some moment of the call
 */
record MemberCauses(
        ClusterFacts cluster, CommittedLog log, Collection<Configuration> configurations, CallRecord<?> call) {
    private static final int LEARNERS_MAX = 4;

    /** Why a request must fail in every state; null if it need not. */
    static Cause invalidity(Request<?> request) {
        if (request instanceof MemberRequest.Update update) {
            if (update.name().chars().anyMatch(Character::isISOControl)) {
                return Cause.BAD_MEMBER_NAME;
            }
            boolean isEmpty = update.name().isEmpty()
                    && update.peerUrls().isEmpty()
                    && update.clientUrls().isEmpty();
            return isEmpty || hasBadUrl(update.peerUrls()) || hasBadUrl(update.clientUrls())
                    ? Cause.BAD_MEMBER_URLS
                    : null;
        }
        return request instanceof MemberRequest.Add add && (add.peerUrls().isEmpty() || hasBadUrl(add.peerUrls()))
                ? Cause.BAD_MEMBER_URLS
                : null;
    }

    private static boolean hasBadUrl(List<String> urls) {
        return urls.stream().anyMatch(url -> !url.startsWith("http://"));
    }

    boolean explain(Cause cause) {
        if (call.request() instanceof MemberRequest.Join join) {
            // Its member may also know the URL from its own configuration file.
            return cause == Cause.MEMBER_NOT_FOUND
                            && (call.excuse() != null || !wasAlwaysTaken(List.of(join.peerUrl())))
                    || cause == Cause.MEMBER_HAS_RUN;
        }
        return configurations.stream().anyMatch(members -> holdsIn(members, cause));
    }

    /** Whether the request had to fail, instead of giving this list. */
    boolean forbid(MemberList result) {
        Request<?> request = call.request();
        return switch (request) {
            case MemberRequest.Add add ->
                wasAlwaysTaken(add.peerUrls())
                        || configurations.stream().allMatch(it -> holdsIn(it, Cause.TOO_MANY_LEARNERS));
            case MemberRequest.Update update -> wasAlwaysTaken(update.peerUrls());
            case MemberRequest.Join join ->
                !join.certifiedNodeIds().isEmpty()
                        && !join.certifiedNodeIds()
                                .contains(result.members().get(0).member().nodeId());
            default -> configurations.stream().allMatch(it -> holdsIn(it, Cause.MEMBER_NOT_FOUND));
        };
    }

    /** Whether the record of another member has had one of these URLs throughout the call. */
    private boolean wasAlwaysTaken(List<String> urls) {
        return cluster.configuration().members().stream()
                .filter(member ->
                        member.nodeId() != nodeId() && configurations.stream().allMatch(it -> it.contains(member)))
                .anyMatch(member -> log.since(call.committedIndex).stream()
                        .map(state -> state.members().of(member.nodeId()))
                        .allMatch(it -> it != null
                                && it.member().equals(member)
                                && !Collections.disjoint(it.peerUrls(), urls)));
    }

    private boolean holdsIn(Configuration members, Cause cause) {
        Request<?> request = call.request();
        long nodeId = nodeId();
        return switch (cause) {
            case MEMBER_NOT_FOUND ->
                nodeId != 0 && !has(members.members(), nodeId)
                        || request instanceof MemberRequest.Promote it
                                && it.replaces() != 0
                                && !has(members.voters(), it.replaces());
            case PEER_URL_EXISTS ->
                request instanceof MemberRequest.Add add && isTaken(add.peerUrls(), members)
                        || request instanceof MemberRequest.Update update && isTaken(update.peerUrls(), members);
            case MEMBER_HAS_RUN ->
                request instanceof MemberRequest.Rebind
                        && members.members().stream().anyMatch(it -> it.nodeId() == nodeId && mayHaveRun(it));
            case NOT_A_LEARNER -> request instanceof MemberRequest.Promote && has(members.voters(), nodeId);
            case LEARNER_NOT_READY ->
                request instanceof MemberRequest.Promote
                        && members.learners().stream()
                                .anyMatch(it -> it.nodeId() == nodeId && (!serves(it) || isSlow()));
            case TOO_MANY_LEARNERS ->
                request instanceof MemberRequest.Add && members.learners().size() >= LEARNERS_MAX;
            case LAST_VOTER ->
                request instanceof MemberRequest.Remove
                        && members.voters().stream().allMatch(it -> it.nodeId() == nodeId);
            case UNHEALTHY_CLUSTER -> !remainingVotersServe(members);
            case BAD_TRANSFEREE ->
                request instanceof MaintenanceRequest.MoveLeader
                        && (!has(members.voters(), nodeId)
                                || !hasBegunTransfer()
                                        && members.voters().stream()
                                                .anyMatch(it -> it.nodeId() == nodeId && (!serves(it) || isSlow())));
            default -> false;
        };
    }

    /** The node that the request names; 0 for none. */
    private long nodeId() {
        Request<?> request = call.request();
        return switch (request) {
            case MemberRequest.Remove remove -> remove.nodeId();
            case MemberRequest.Promote promote -> promote.nodeId();
            case MemberRequest.Update update -> update.nodeId();
            case MemberRequest.Rebind rebind -> rebind.nodeId();
            case MaintenanceRequest.MoveLeader move -> move.nodeId();
            default -> 0;
        };
    }

    private boolean isTaken(List<String> urls, Configuration members) {
        return members.members().stream()
                .map(Member::nodeId)
                .filter(other -> other != nodeId())
                .anyMatch(other -> urls.stream().anyMatch(url -> url.contains("/n" + other + ":"))
                        || recordsOf(other).anyMatch(it -> !Collections.disjoint(it.peerUrls(), urls)));
    }

    /** A name counts as evidence, even if a client has set it. */
    private boolean mayHaveRun(Member member) {
        return member.nodeId() <= cluster.scenario().nodes()
                        && member.diskId() / MemberName.DISKS_PER_NODE == member.nodeId()
                || recordsOf(member.nodeId()).anyMatch(it -> !it.name().isEmpty());
    }

    private Stream<MemberRecord> recordsOf(long nodeId) {
        return log.since(call.committedIndex).stream()
                .map(state -> state.members().of(nodeId))
                .filter(Objects::nonNull);
    }

    private boolean remainingVotersServe(Configuration members) {
        List<Member> voters = new ArrayList<>(members.voters());
        if (call.request() instanceof MemberRequest.Promote promote) {
            voters.removeIf(it -> it.nodeId() == promote.replaces());
            members.learners().stream()
                    .filter(it -> it.nodeId() == promote.nodeId())
                    .forEach(voters::add);
        } else if (call.request() instanceof MemberRequest.Remove remove) {
            voters.removeIf(it -> it.nodeId() == remove.nodeId());
        } else {
            return true;
        }
        return 2 * voters.stream().filter(this::serves).count() > voters.size();
    }

    /** Such a call needs no read before, so it is either rejected at once, or its transfer begins. */
    private boolean hasBegunTransfer() {
        return call.atServingMember
                && !(call.credentials instanceof Credentials.Token)
                && cluster.now() - call.arrivedNanos
                        > cluster.scenario().limits().electionTimeoutMinNanos();
    }

    private boolean serves(Member member) {
        return call.isServingThroughout(member);
    }

    /** A learner must catch up within an election timeout, and a voter whose syncs take longer may not lead. */
    private boolean isSlow() {
        return cluster.scenario().progressUnitNanos()
                > cluster.scenario().limits().electionTimeoutMaxNanos();
    }
}

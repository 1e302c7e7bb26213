package dev.seaworthy.cli.client;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.seaworthy.cli.common.Json;
import dev.seaworthy.cli.common.NumberFormats;
import dev.seaworthy.engine.condition.Divergence;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.etcd.ReplicaDetails;
import dev.seaworthy.service.grpc.ReplicaMessages;
import dev.seaworthy.storage.remedy.Remedy;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The quorum of one Raft group, judged by its replicas' answers. Only a voter that has answered counts as working, and
 * only one that was asked counts as failed. Immutable.
 */
final class QuorumAssessment {
    /** From the worst to the best. */
    enum State {
        NO_QUORUM,
        NO_LEADER,
        DEGRADED,
        UNKNOWN,
        HEALTHY
    }

    /** §5.4.1: the order in which an election compares logs. */
    private static final Comparator<ReplicaReport> BY_LOG = Comparator.<ReplicaReport>comparingLong(
                    it -> it.details().getLastTerm())
            .thenComparingLong(it -> it.details().getLastIndex());

    private final OptionalLong group;
    private final List<ReplicaReport> reports;
    private final boolean hasLeader;

    /** The details of the leader; if that has not answered, those of the most recent log. */
    private final ReplicaDetails ofLeader;

    private final List<Divergence> divergences;
    /** The sets of voters that each need a majority: two during a joint change, none if they are unknown. */
    private final List<List<Long>> voterSets = new ArrayList<>();

    private final Map<Long, ReplicaFault> faults = new TreeMap<>();

    /**
     * @param group empty for a cluster of members
     * @param known the nodes that are known to be silent or lost
     * @param placed the voters to assume if no running replica has answered
     */
    QuorumAssessment(
            OptionalLong group, List<ReplicaReport> reports, Map<Long, ReplicaFault> known, List<Long> placed) {
        this.group = group;
        this.reports = reports;
        hasLeader = reports.stream().anyMatch(it -> it.leader() != 0);
        ReplicaDetails latest = latest(reports);
        ofLeader = reports.stream()
                .filter(it -> it.leader() == it.node())
                .max(BY_LOG)
                .map(ReplicaReport::details)
                .orElse(latest);
        divergences = ofLeader.getDivergencesList().stream()
                .map(ReplicaMessages::divergence)
                .toList();
        List<ReplicaDetails.Id> voters = latest.getVotersCount() > 0
                ? latest.getVotersList()
                : placed.stream()
                        .map(it -> ReplicaDetails.Id.newBuilder().setNode(it).build())
                        .toList();
        for (List<ReplicaDetails.Id> set : List.of(voters, latest.getOutgoingList())) {
            if (!set.isEmpty()) {
                voterSets.add(set.stream().map(ReplicaDetails.Id::getNode).toList());
            }
            set.forEach(
                    voter -> faults.computeIfAbsent(voter.getNode(), node -> known.getOrDefault(node, faultOf(voter))));
        }
        divergences.stream()
                .filter(it -> it.verdict() == Divergence.Verdict.HALTED)
                .forEach(it -> faults.replace(it.member().nodeId(), ReplicaFault.DIVERGED));
        for (ReplicaReport report : reports) {
            report.details().getClonedList().forEach(it -> faults.put(it.getNode(), ReplicaFault.CLONED));
            report.details().getSplitBrainList().stream()
                    .filter(it -> reports.stream()
                            .noneMatch(own -> own.details().getSelf().equals(it)))
                    .forEach(it -> faults.put(it.getNode(), ReplicaFault.SPLIT_BRAIN));
        }
    }

    /** The details of the most recent log, whose configuration is taken as the group's; empty if there is none. */
    static ReplicaDetails latest(List<ReplicaReport> reports) {
        return reports.stream()
                .filter(it -> it.details().getVotersCount() > 0)
                .max(BY_LOG)
                .map(ReplicaReport::details)
                .orElse(ReplicaDetails.getDefaultInstance());
    }

    private ReplicaFault faultOf(ReplicaDetails.Id voter) {
        ReplicaReport report = reports.stream()
                .filter(it -> it.node() == voter.getNode())
                .findAny()
                .orElse(null);
        if (report == null) {
            return ReplicaFault.UNKNOWN;
        }
        if (report.details().hasSelf() && !report.details().getSelf().equals(voter)) {
            return voter.getDisk() == 0 ? ReplicaFault.NOT_RUNNING : ReplicaFault.LOST;
        }
        if (report.fault() != null) {
            return report.fault();
        }
        if (hasLeader && report.leader() == 0) {
            return ReplicaFault.CUT_OFF;
        }
        return ofLeader.getUnresponsiveList().contains(voter) ? ReplicaFault.UNRESPONSIVE : null;
    }

    /** By how many voters the majority is exceeded without those that have such a fault; negative if it is missed. */
    private int margin(Predicate<ReplicaFault> counted) {
        return voterSets.stream()
                .mapToInt(set -> (set.size() - 1) / 2
                        - (int) set.stream()
                                .map(faults::get)
                                .filter(Objects::nonNull)
                                .filter(counted)
                                .count())
                .min()
                .orElse(0);
    }

    private boolean isComplete() {
        return !voterSets.isEmpty() && !faults.containsValue(ReplicaFault.UNKNOWN);
    }

    State state() {
        if (margin(it -> it != ReplicaFault.UNKNOWN) < 0) {
            // A leader steps down without a majority, so the silent voters may be unreachable only from here.
            boolean mayServe = hasLeader && margin(it -> it != ReplicaFault.UNKNOWN && it != ReplicaFault.SILENT) >= 0;
            return mayServe ? State.UNKNOWN : State.NO_QUORUM;
        }
        if (!hasLeader && isComplete()) {
            return State.NO_LEADER;
        }
        if (hasUnsoundReplica() || faults.values().stream().anyMatch(it -> it != ReplicaFault.UNKNOWN)) {
            return State.DEGRADED;
        }
        return isComplete() ? State.HEALTHY : State.UNKNOWN;
    }

    /** Whether a replica that knows its leader makes no progress, or one is damaged or has or may get another state. */
    boolean hasUnsoundReplica() {
        return !damaged().isEmpty()
                || faults.containsValue(ReplicaFault.STALLED)
                || faults.containsValue(ReplicaFault.SPLIT_BRAIN)
                || faults.containsValue(ReplicaFault.CLONED)
                || faults.containsValue(ReplicaFault.UNRESPONSIVE)
                || divergences.stream().anyMatch(Divergence::isOfState);
    }

    /** The nodes with a damaged database or snapshot. They still vote, and an only copy still serves. */
    List<Long> damaged() {
        return reports.stream()
                .filter(it -> it.details().getDamaged())
                .map(ReplicaReport::node)
                .toList();
    }

    /** Whether there is anything to report. Results that differ leave the quorum healthy. */
    boolean needsAttention() {
        return state() != State.HEALTHY || !divergences.isEmpty();
    }

    /** How many more voters may fail; null if that is unknown. */
    Integer toleratedFailures() {
        return switch (state()) {
            case NO_QUORUM, NO_LEADER -> 0;
            case UNKNOWN -> null;
            case DEGRADED, HEALTHY -> isComplete() ? margin(any -> true) : null;
        };
    }

    private long voters() {
        return voterSets.stream().flatMap(List::stream).distinct().count();
    }

    private long workingVoters() {
        return voterSets.stream()
                .flatMap(List::stream)
                .distinct()
                .filter(it -> !faults.containsKey(it))
                .count();
    }

    /**
     * The voters that are known not to work, by node, without the faults that pass with every creation and election.
     */
    Map<Long, ReplicaFault> lastingFaults() {
        Map<Long, ReplicaFault> lasting = new TreeMap<>(faults);
        lasting.replaceAll((node, fault) -> lasting(node, fault));
        lasting.values().removeIf(Objects::isNull);
        return lasting;
    }

    /** The same for a node that is yet to become a voter; null if it has none. */
    ReplicaFault faultOfLearner(long node) {
        return lasting(
                node,
                reports.stream()
                        .filter(it -> it.node() == node)
                        .findAny()
                        .map(ReplicaReport::fault)
                        .orElse(null));
    }

    private ReplicaFault lasting(long node, ReplicaFault fault) {
        if (fault != null
                && fault != ReplicaFault.UNKNOWN
                && fault != ReplicaFault.NOT_RUNNING
                && fault != ReplicaFault.CUT_OFF) {
            return fault;
        }
        return ofLeader.getUnresponsiveList().stream().anyMatch(it -> it.getNode() == node)
                ? ReplicaFault.UNRESPONSIVE
                : null;
    }

    boolean isVoter(long node) {
        return voterSets.stream().anyMatch(it -> it.contains(node));
    }

    boolean hasMajorityWithout(Set<Long> nodes) {
        return voterSets.stream()
                .allMatch(set -> set.stream().filter(it -> !nodes.contains(it)).count() > set.size() / 2);
    }

    /** Whether no replica knows a leader, although a working voter or all voters were asked. */
    boolean isLeaderless() {
        return !hasLeader && (isComplete() || workingVoters() > 0);
    }

    /** Whether a replica has another state than the others, and has not halted for it. */
    boolean hasDifferingStates() {
        return divergences.stream().anyMatch(it -> it.isOfState() && it.verdict() != Divergence.Verdict.HALTED);
    }

    /** As {@code recover} chooses: what is left of a damaged log is sound, and may still be the most recent. */
    private Optional<ReplicaReport> survivor() {
        return reports.stream()
                .filter(it -> it.details().getVotersCount() > 0)
                .max(BY_LOG.thenComparing(it -> !it.details().getRecovering()));
    }

    private String nodeName(long node) {
        return (group.isEmpty() ? "member " : "host ") + node;
    }

    /** @param node 0 if it concerns the whole group */
    private record Problem(long node, String problem, String remedy) {}

    private List<Problem> problems() {
        List<Problem> problems = new ArrayList<>();
        boolean hasQuorum = hasLeader && margin(it -> it != ReplicaFault.UNKNOWN) >= 0;
        faults.forEach((node, fault) -> problems.add(
                new Problem(node, nodeName(node) + " " + fault.description(), fault.remedy(group, node, hasQuorum))));
        divergences.forEach(it -> problems.add(new Problem(it.member().nodeId(), it.describe(), it.remedy())));
        damaged()
                .forEach(node -> problems.add(new Problem(
                        node,
                        nodeName(node) + " has a damaged database or snapshot",
                        "check the disk; "
                                + (voters() == 1 ? "since no other voter has a copy" : "if it does not repair itself")
                                + ", see docs/operators/damage.md")));
        if (state() == State.NO_LEADER) {
            problems.add(
                    new Problem(0, "no leader is elected", "if that lasts, check the network between the peer ports"));
        } else if (!hasLeader
                && margin(ReplicaFault::mayBePermanent) < 0
                // The logs of two histories cannot be ranked.
                && !faults.containsValue(ReplicaFault.SPLIT_BRAIN)) {
            boolean canReturn = margin(it -> it == ReplicaFault.RECOVERING) >= 0;
            problems.add(new Problem(
                    0,
                    "a majority is missing",
                    (canReturn ? "only if it is lost permanently, " : "it cannot return by itself, so ")
                            + survivor().map(this::recovery).orElse("recover a stopped survivor, or restore a backup")
                            + "; see docs/operators/disaster-recovery.md"));
        }
        return problems;
    }

    private String recovery(ReplicaReport survivor) {
        boolean replacesAll = group.orElse(GroupOption.CATALOG) != GroupOption.CATALOG;
        List<ReplicaReport> replaced = replacesAll ? reports : List.of(survivor);
        boolean isDamaged = replaced.stream().anyMatch(it -> it.details().getRecovering());
        EntryId last =
                new EntryId(survivor.details().getLastTerm(), survivor.details().getLastIndex());
        Remedy remedy = replacesAll
                ? new Remedy.RecoverGroup(group.getAsLong(), isDamaged)
                : new Remedy.StopAndRecover(survivor.node(), group.isPresent(), last, isDamaged);
        String ifEmpty = replacesAll && last.index() == 0
                ? "; if that finds no data, run 'seaworthy snapshot restore FILE --replace' with a backup, or"
                        + " 'seaworthy group delete " + group.getAsLong() + "'"
                : "";
        // It continues a sentence, in the quotes that scripts know from earlier releases.
        return Character.toLowerCase(remedy.text().charAt(0))
                + remedy.text().substring(1).replace('`', '\'')
                + ifEmpty;
    }

    void print(PrintWriter out) {
        String subject = group.isEmpty()
                ? "The cluster"
                : group.getAsLong() == GroupOption.CATALOG ? "The catalog" : "Group " + group.getAsLong();
        String tolerance = toleratedFailures() == null ? "" : ", and tolerates " + failures(toleratedFailures());
        String verdict = switch (state()) {
            case NO_QUORUM -> "has no quorum";
            case NO_LEADER -> "has no leader";
            case DEGRADED -> "is degraded" + tolerance;
            case UNKNOWN -> "cannot be assessed";
            case HEALTHY -> "has all its voters" + tolerance;
        };
        out.println(subject + " " + verdict
                + (voterSets.isEmpty()
                        ? ": its voters are unknown."
                        : ". Voters known to work: " + workingVoters() + " of " + voters() + "."));
        problems().forEach(it -> out.println("  " + it.problem() + ": " + it.remedy()));
    }

    static String failures(int count) {
        return count == 0 ? "no more failures" : NumberFormats.count(count, "more failure");
    }

    ObjectNode toJson() {
        ObjectNode json = Json.object();
        group.ifPresent(id -> json.put("group", id));
        json.put("state", state().name().toLowerCase(Locale.ROOT))
                .put("voters", voters())
                .put("workingVoters", workingVoters())
                .put("toleratedFailures", toleratedFailures());
        survivor().filter(any -> !hasLeader).ifPresent(it -> json.put("bestSurvivor", it.node()));
        ArrayNode problems = json.putArray("problems");
        problems()
                .forEach(it -> problems.addObject()
                        .put("node", it.node())
                        .put("problem", it.problem())
                        .put("remedy", it.remedy()));
        return json;
    }
}

package dev.seaworthy.engine.digest;

import dev.seaworthy.engine.condition.Divergence;
import dev.seaworthy.engine.condition.Divergence.Kind;
import dev.seaworthy.engine.condition.Divergence.Verdict;
import dev.seaworthy.engine.condition.DivergencePolicy;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Compares the windows of all members during one leader's term, and keeps at most one finding for each member. A
 * finding ends when its member leaves the configuration, or agrees with a majority after a restart or a snapshot.
 *
 * <p>A learner may differ only because it has replayed old commands in a new environment. So it first gets a snapshot,
 * and halts only if it differs after that too. Not thread safe.
 */
final class DigestJudge {
    /** For so many intervals, a difference waits for the voters that could still form a majority. */
    private static final int PATIENCE_INTERVALS = 3;

    /** The process of a member that has reported last. */
    private static final class Reporter {
        private final Member member;
        private final long process;
        private final DivergencePolicy policy;

        /** The last index at which it has agreed with a majority, and with another member. */
        private final Map<Kind, Long> agreed = new EnumMap<>(Kind.class);

        /** The last index at which its state was that of a majority, which a sole voter is by itself. */
        private long verifiedIndex;

        /** The last index at which its state was compared with that of any voter, and whether all of those differed. */
        private long comparedIndex;

        private boolean isOpposed;

        /** The entry that the snapshot which corrects it will have; 0 unless it was given one. */
        private long correctionIndex;

        private long receivedIndex;
        private long restoredIndex;

        Reporter(Member member, DigestReport report) {
            this.member = member;
            process = report.process();
            policy = report.policy();
        }
    }

    private record Sample(Reporter from, long version, DigestWindow window) {
        /** Null if there is nothing to compare. */
        Object value(Kind kind) {
            if (kind == Kind.STATE) {
                return window.state();
            }
            return window.firstIndex() > window.lastIndex() ? null : window.results();
        }

        boolean isComparableTo(Sample other, Kind kind) {
            return value(kind) != null
                    && (kind == Kind.STATE
                            ? version == other.version
                            : window.firstIndex() == other.window.firstIndex());
        }
    }

    /** The windows that end at one index. */
    private record Comparison(long sinceNanos, List<Sample> samples) {}

    private final long intervalNanos;
    private final TreeMap<Member, Reporter> reporters = new TreeMap<>();
    private final TreeMap<Member, Finding> findings = new TreeMap<>();
    private final TreeMap<Long, Comparison> comparisons = new TreeMap<>();

    /** The indexes of the comparisons that have new samples, or that wait for a majority. */
    private final TreeSet<Long> undecided = new TreeSet<>();

    private Configuration members = Configuration.NONE;
    private long sequence;

    /** @param inherited what earlier leaders have found */
    DigestJudge(long intervalNanos, List<Finding> inherited) {
        this.intervalNanos = intervalNanos;
        inherited.forEach(it -> findings.put(it.divergence().member(), it));
    }

    void add(Member member, DigestReport report, long nowNanos) {
        Reporter known = reporters.get(member);
        Reporter from = known != null && known.process == report.process() ? known : new Reporter(member, report);
        reporters.put(member, from);
        if (report.restoredIndex() > from.restoredIndex && members.learners().contains(member)) {
            // The snapshot may have corrected its replay. Late voters must not decide those windows when it is a voter.
            comparisons
                    .values()
                    .forEach(it -> it.samples().removeIf(sample -> sample.from().equals(from)));
        }
        from.restoredIndex = Math.max(from.restoredIndex, report.restoredIndex());
        findings.computeIfPresent(
                member,
                (key, found) -> found.process() == from.process ? found : found.afterRestart(report.version() != 0));
        for (DigestWindow window : report.windows()) {
            if (window.lastIndex() > from.receivedIndex) {
                from.receivedIndex = window.lastIndex();
                comparisons
                        .computeIfAbsent(window.lastIndex(), index -> new Comparison(nowNanos, new ArrayList<>()))
                        .samples()
                        .add(new Sample(from, report.version(), window));
                undecided.add(window.lastIndex());
            }
        }
    }

    /** Judges what has been added, in the order of the log. */
    void judge(Configuration configuration, long nowNanos) {
        members = configuration;
        reporters.keySet().removeIf(it -> !members.contains(it));
        findings.keySet().removeIf(it -> !members.contains(it));
        undecided.removeIf(index -> decide(comparisons.get(index), nowNanos));
        long passedIndex = members.members().stream()
                .mapToLong(it -> reporters.containsKey(it) ? reporters.get(it).receivedIndex : 0)
                .min()
                .orElse(0);
        long expiredNanos = nowNanos - DigestRecorder.RETAINED_INTERVALS * intervalNanos;
        // The last one stays, for a member that restarts while the group is idle.
        while (comparisons.size() > 1) {
            Map.Entry<Long, Comparison> first = comparisons.firstEntry();
            boolean isNeeded = undecided.contains(first.getKey())
                    || first.getKey() > passedIndex && first.getValue().sinceNanos() > expiredNanos;
            if (isNeeded && comparisons.size() <= DigestRecorder.WINDOWS_MAX) {
                break;
            }
            undecided.remove(comparisons.pollFirstEntry().getKey());
        }
    }

    /** Returns false if a difference still waits for more voters. */
    private boolean decide(Comparison comparison, long nowNanos) {
        List<Sample> samples = comparison.samples();
        samples.removeIf(it -> !it.from().equals(reporters.get(it.from().member)));
        boolean isFinal = nowNanos - comparison.sinceNanos() >= PATIENCE_INTERVALS * intervalNanos;
        boolean decided = true;
        samples.stream()
                .filter(it -> members.learners().contains(it.from().member))
                .forEach(it -> compareWithVoters(it, samples));
        for (Kind kind : List.of(Kind.STATE, Kind.RESULTS)) {
            for (Sample sample : samples) {
                if (sample.value(kind) == null
                        || judgeByMajority(sample, samples, kind)
                        || !isDisputed(sample, samples, kind)) {
                    continue;
                }
                decided &= isFinal;
                if (isFinal) {
                    onDiffers(sample, kind, Verdict.NO_MAJORITY);
                }
            }
        }
        return decided;
    }

    private void compareWithVoters(Sample learner, List<Sample> all) {
        List<Sample> voters = all.stream()
                .filter(it -> members.voters().contains(it.from().member))
                .toList();
        Reporter from = learner.from();
        if (!voters.isEmpty() && learner.window().lastIndex() >= from.comparedIndex) {
            List<Object> states = voters.stream()
                    .filter(it -> it.isComparableTo(learner, Kind.STATE))
                    .map(it -> it.value(Kind.STATE))
                    .toList();
            from.comparedIndex = learner.window().lastIndex();
            from.isOpposed = learner.value(Kind.STATE) != null
                    && !states.isEmpty()
                    && !states.contains(learner.value(Kind.STATE));
        }
    }

    /**
     * Whether a learner's state is known to be right at this index or later. Voters that are down or run other code
     * must not block the replacement of a member. So in the end, it is enough that one voter agrees, or that none can
     * compare.
     */
    boolean confirms(Member learner, long index, long waitedNanos) {
        Reporter from = reporters.get(learner);
        if (from == null || !from.policy.haltsOn(Kind.STATE)) {
            return from != null;
        }
        Finding finding = findings.get(learner);
        boolean isUnopposed =
                waitedNanos >= PATIENCE_INTERVALS * intervalNanos && from.comparedIndex >= index && !from.isOpposed;
        if (finding != null && finding.process() == from.process && finding.disqualifies()) {
            // Only a majority withdraws a finding, and the voters may have none.
            return isUnopposed && isReplaced(from, finding) && from.comparedIndex >= from.restoredIndex;
        }
        return from.verifiedIndex >= index || isUnopposed;
    }

    /** The learners whose states differ, and that have not been given a snapshot for that. */
    List<Member> learnersToCorrect() {
        return members.learners().stream()
                .filter(it -> reporters.containsKey(it) && needsCorrection(reporters.get(it), findings.get(it)))
                .toList();
    }

    private static boolean needsCorrection(Reporter learner, Finding finding) {
        return finding != null
                && finding.process() == learner.process
                && finding.divergence().isOfState()
                && !finding.halts()
                && (finding.hasMajority() || learner.isOpposed)
                && learner.policy.haltsOn(Kind.STATE)
                && learner.correctionIndex == 0;
    }

    /** @param index the entry that the snapshot will have; 0 if there will be none */
    void onSnapshotDue(Member learner, long index) {
        reporters.get(learner).correctionIndex = index;
    }

    private boolean halts(Sample sample, Kind kind) {
        Reporter from = sample.from();
        boolean awaitsCorrection = members.learners().contains(from.member)
                && (kind == Kind.STATE
                        || hasFinding(sample, it -> it.divergence().isOfState()))
                && (from.correctionIndex == 0 || sample.window().lastIndex() < from.correctionIndex);
        return from.policy.haltsOn(kind) && !awaitsCorrection;
    }

    /** Returns false if no majority agrees on a value that the sample can be compared with. */
    private boolean judgeByMajority(Sample sample, List<Sample> all, Kind kind) {
        List<Sample> witnesses = all.stream()
                .filter(it -> it.isComparableTo(sample, kind)
                        && (it.equals(sample) || !hasFinding(it, Finding::disqualifies)))
                .toList();
        for (Sample candidate : witnesses) {
            Object value = candidate.value(kind);
            List<Reporter> agreeing = witnesses.stream()
                    .filter(it -> it.value(kind).equals(value))
                    .map(Sample::from)
                    .toList();
            if (isQuorum(agreeing.stream())) {
                if (value.equals(sample.value(kind))) {
                    onAgrees(sample, kind, agreeing.size() > 1);
                } else if (isQuorum(agreeing.stream().filter(it -> it.restoredIndex < disputedSince(sample, kind)))) {
                    onDiffers(sample, kind, halts(sample, kind) ? Verdict.HALTED : Verdict.REPORTED);
                }
                return true;
            }
        }
        return false;
    }

    private boolean isQuorum(Stream<Reporter> agreeing) {
        return members.isQuorum(agreeing.map(it -> it.member).toList()::contains);
    }

    /** A snapshot from this index on may be a copy of the other side of a dispute, and so cannot decide it. */
    private long disputedSince(Sample sample, Kind kind) {
        Finding known = findings.get(sample.from().member);
        return known == null
                        || known.hasMajority()
                        || kind.compareTo(known.divergence().kind()) > 0
                ? Long.MAX_VALUE
                : known.divergence().firstIndex();
    }

    /**
     * A difference from a member that was outvoted says nothing about this one, unless no majority is left without it.
     */
    private boolean isDisputed(Sample sample, List<Sample> all, Kind kind) {
        boolean majorityRemains = members.isQuorum(
                it -> !findings.containsKey(it) || !findings.get(it).hasMajority());
        return all.stream()
                .anyMatch(it -> it.isComparableTo(sample, kind)
                        && !it.value(kind).equals(sample.value(kind))
                        && !(majorityRemains && hasFinding(it, Finding::hasMajority)));
    }

    private boolean hasFinding(Sample sample, Predicate<Finding> wanted) {
        Finding finding = findings.get(sample.from().member);
        return finding != null && wanted.test(finding);
    }

    private void onAgrees(Sample sample, Kind kind, boolean hasWitness) {
        Reporter from = sample.from();
        DigestWindow window = sample.window();
        if (hasWitness) {
            from.agreed.merge(kind, window.lastIndex(), Math::max);
        }
        if (kind == Kind.STATE) {
            from.verifiedIndex = Math.max(from.verifiedIndex, window.lastIndex());
        }
        Finding known = findings.get(from.member);
        if (known == null
                || known.divergence().kind() != kind
                || window.lastIndex() < known.divergence().lastIndex()) {
            return;
        }
        boolean coversFinding =
                kind == Kind.STATE || window.firstIndex() <= known.divergence().lastIndex();
        if (known.process() != from.process || isReplaced(from, known) || !known.hasMajority() && coversFinding) {
            findings.remove(from.member);
        }
    }

    /** Whether a snapshot has replaced the state that a finding is about. */
    private static boolean isReplaced(Reporter from, Finding finding) {
        return finding.divergence().isOfState()
                && !finding.halts()
                && from.restoredIndex > finding.divergence().lastIndex();
    }

    private void onDiffers(Sample sample, Kind kind, Verdict verdict) {
        Reporter from = sample.from();
        DigestWindow window = sample.window();
        long agreedIndex = from.agreed.getOrDefault(kind, 0L);
        // A state carries every difference since it last agreed. Results belong to their window.
        long firstIndex = Math.max(
                kind == Kind.STATE ? 1 : window.firstIndex(), agreedIndex < window.lastIndex() ? agreedIndex + 1 : 1);
        Finding found =
                new Finding(from.process, new Divergence(from.member, kind, verdict, firstIndex, window.lastIndex()));
        findings.merge(
                from.member,
                found,
                (known, next) -> known.process() != next.process() || Finding.BY_SEVERITY.compare(next, known) > 0
                        ? next
                        : known);
    }

    /** Whether {@link #judge} has to be called again even if nothing is added. */
    boolean isWaiting() {
        return !undecided.isEmpty();
    }

    DigestVerdict verdictFor(Member member) {
        Reporter to = reporters.get(member);
        List<Finding> all = List.copyOf(findings.values());
        return to == null
                ? new DigestVerdict(++sequence, 0, 0, 0, all)
                : new DigestVerdict(++sequence, to.process, to.receivedIndex, to.verifiedIndex, all);
    }
}

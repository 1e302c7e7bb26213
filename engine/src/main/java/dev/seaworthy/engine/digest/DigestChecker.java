package dev.seaworthy.engine.digest;

import dev.seaworthy.engine.condition.Divergence;
import dev.seaworthy.engine.condition.DivergencePolicy;
import dev.seaworthy.engine.core.HaltCode;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.RaftCore;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.host.ApplyListener;
import dev.seaworthy.engine.host.ExtensionHost;
import dev.seaworthy.engine.host.ExtensionMessage;
import dev.seaworthy.engine.host.PromotionCheck;
import dev.seaworthy.engine.host.ReplicaExtension;
import dev.seaworthy.engine.host.Scrubber;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Exchanges the digests of one replica, and halts it if it has diverged. The package description has the protocol.
 * Whatever may have been lost is repeated at doubling intervals, so an idle group falls silent even if its leader
 * compares no digests. Not thread safe.
 */
public final class DigestChecker implements PromotionCheck, ApplyListener {
    private static final int DOUBLINGS_MAX = 16;

    /** A learner's promotion waits for its report, so that is repeated within {@link #PROMOTION_INTERVALS}. */
    private static final int LEARNER_DOUBLINGS_MAX = 2;

    private static final int INITIAL_CHECK_INTERVALS = 5;
    private static final int PROMOTION_INTERVALS = 5;
    private static final String AFTER_HALT =
            ". It keeps its data, and starts again only with the divergence policy 'report'";

    private final DigestSource source;
    private final DigestOptions options;
    private final DigestRecorder recorder;
    private ExtensionHost host;
    private List<Finding> findings = List.of();
    private long verifiedIndex;
    private long initialIndex;
    private long initialDeadlineNanos;

    // These are valid for one leader's term.
    private Member leader;
    private long term;
    private long verdictSequence;
    private long acknowledgedIndex;

    /** Null unless this replica leads. */
    private DigestJudge judge;

    /** The entry after which this leader takes a snapshot for a learner that differs; 0 if there is none. */
    private long snapshotIndex;

    private long reportedIndex;
    private long reportedNanos;
    private int repetitions;

    /** Null unless the replica is about to halt. */
    private String haltEvidence;

    private long haltDeadlineNanos;

    private DigestChecker(DigestSource source, DigestOptions options) {
        this.source = source;
        this.options = options;
        recorder = new DigestRecorder(
                source,
                options.intervalNanos(),
                () -> host.core().configuration().isVoter(host.core().self()));
    }

    /** A new checker for one replica; empty if the options disable it. */
    public static Optional<DigestChecker> of(DigestSource source, DigestOptions options) {
        return options.intervalNanos() == 0 ? Optional.empty() : Optional.of(new DigestChecker(source, options));
    }

    /** Returns a replica's extensions with its checker, and with the scrubber that the checker's options ask for. */
    public static List<ReplicaExtension> addTo(List<ReplicaExtension> extensions, Optional<DigestChecker> checker) {
        Stream<ReplicaExtension> scrubber = checker.stream()
                .map(it -> it.options)
                .filter(it -> it.scrubNanos() > 0)
                .map(it -> new Scrubber(it.intervalNanos(), it.scrubNanos()));
        return Stream.concat(Stream.concat(extensions.stream(), checker.stream()), scrubber)
                .toList();
    }

    @Override
    public void start(ExtensionHost started) {
        host = started;
        reportedNanos = host.now() - options.intervalNanos();
        if (host.core().hardState().diverged() && options.policy() == DivergencePolicy.REPORT) {
            host.saveDiverged(false);
        }
    }

    @Override
    public void beforeApply(LogEntry entry) {
        recorder.beforeApply(entry);
    }

    @Override
    public void afterApply(LogEntry entry, byte[] result) {
        recorder.afterApply(entry.index(), result);
    }

    /**
     * Whether a server that has caught up may begin to serve, as far as {@link DigestOptions#verifiesAtStart} is
     * concerned. The first call begins the check. As in etcd, the server goes on if no majority can compare.
     */
    public boolean pollInitialCheck() {
        if (!options.verifiesAtStart()) {
            return true;
        }
        if (initialIndex == 0) {
            initialIndex = host.replica().appliedIndex();
            reportedNanos = host.now() - options.intervalNanos();
            initialDeadlineNanos = host.now() + INITIAL_CHECK_INTERVALS * options.intervalNanos();
        }
        boolean isOver = verifiedIndex >= initialIndex || host.now() >= initialDeadlineNanos;
        if (!isOver) {
            // A majority may have formed since the last verdict, so ask again.
            acknowledgedIndex = Math.min(acknowledgedIndex, initialIndex - 1);
            repetitions = 0;
        }
        return isOver && haltEvidence == null;
    }

    /** A learner of an older release never reports. Until its first answers, a newer one may look the same. */
    @Override
    public boolean permits(Member learner, long waitedNanos) {
        followLeader();
        if (judge == null || host.isLoading()) {
            return false;
        }
        return source.version() == 0 || judge.confirms(learner, host.core().configurationIndex(), waitedNanos);
    }

    @Override
    public long timeoutNanos() {
        return PROMOTION_INTERVALS * options.intervalNanos();
    }

    @Override
    public void onMessage(Member from, ExtensionMessage type, DataInputStream body) throws IOException {
        if (haltEvidence != null) {
            return;
        }
        followLeader();
        if (type == ExtensionMessage.DIGEST_REPORT && judge != null) {
            judge.add(from, DigestReport.read(body), host.now());
            judgeAll();
            sendVerdict(from);
        } else if (type == ExtensionMessage.DIGEST_VERDICT && from.equals(leader)) {
            onVerdict(DigestVerdict.read(body));
        }
    }

    private void followLeader() {
        RaftCore core = host.core();
        if (term != core.term() || !Objects.equals(leader, core.leader())) {
            verdictSequence = term == core.term() ? verdictSequence : 0;
            term = core.term();
            leader = core.leader();
            acknowledgedIndex = 0;
            repetitions = 0;
            snapshotIndex = 0;
            judge = core.self().equals(leader) ? new DigestJudge(options.intervalNanos(), findings) : null;
        }
    }

    @Override
    public void afterRun() {
        if (haltEvidence != null) {
            boolean isSaved = host.core().hardState().diverged() && host.core().isHardStateDurable();
            if (isSaved || host.now() >= haltDeadlineNanos) {
                host.halt(HaltCode.DIVERGED, haltEvidence);
            }
            return;
        }
        followLeader();
        if (snapshotIndex > 0 && host.replica().appliedIndex() >= snapshotIndex && !host.isLoading()) {
            snapshotIndex = 0;
            host.replica().takeSnapshot(saved -> {});
        }
        if (host.now() < nextDeadlineNanos()) {
            return;
        }
        boolean isLearner =
                host.core().configuration().learners().contains(host.core().self());
        repetitions = hasNews() ? 0 : Math.min(repetitions + 1, isLearner ? LEARNER_DOUBLINGS_MAX : DOUBLINGS_MAX);
        reportedIndex = host.replica().appliedIndex();
        reportedNanos = host.now();
        if (judge == null) {
            if (host.core().hasHeardFrom(leader)) {
                report().ifPresent(it -> host.send(leader, ExtensionMessage.DIGEST_REPORT, it));
            }
        } else if (!judgeAll() && !findings.isEmpty()) {
            host.core().configuration().members().forEach(this::sendVerdict);
        }
    }

    private boolean hasNews() {
        return host.replica().appliedIndex() != reportedIndex || judge != null && judge.isWaiting();
    }

    @Override
    public long nextDeadlineNanos() {
        if (haltEvidence != null) {
            return haltDeadlineNanos;
        }
        boolean hasWork = acknowledgedIndex < host.replica().appliedIndex()
                || judge != null && (judge.isWaiting() || !findings.isEmpty());
        return hasWork && leader != null && !host.isLoading()
                ? Math.max(host.now(), reportedNanos + (options.intervalNanos() << (hasNews() ? 0 : repetitions)))
                : Long.MAX_VALUE;
    }

    /** Empty if the state machine cannot be used. */
    private Optional<DigestReport> report() {
        if (host.isLoading()) {
            return Optional.empty();
        }
        try {
            List<DigestWindow> windows =
                    recorder.windowsAfter(acknowledgedIndex, host.replica().appliedIndex());
            return Optional.of(new DigestReport(
                    host.processId(), source.version(), options.policy(), recorder.restoredIndex(), windows));
        } catch (RuntimeException e) {
            host.halt(HaltCode.STATE_MACHINE_FAILED, "the state machine failed to compute its digest: " + e);
            return Optional.empty();
        }
    }

    /** Returns whether the findings have changed, in which case they have been sent to all members. */
    private boolean judgeAll() {
        List<Finding> before = findings;
        report().ifPresent(own -> judge.add(leader, own, host.now()));
        judge.judge(host.core().configuration(), host.now());
        onVerdict(judge.verdictFor(leader));
        if (!judge.learnersToCorrect().isEmpty()) {
            host.execute(this::correctLearners);
        }
        if (findings.equals(before)) {
            return false;
        }
        repetitions = 0;
        host.core().configuration().members().forEach(this::sendVerdict);
        return true;
    }

    private void correctLearners() {
        followLeader();
        for (Member learner : judge == null ? List.<Member>of() : judge.learnersToCorrect()) {
            long index = host.resendState(learner);
            judge.onSnapshotDue(learner, index);
            snapshotIndex = Math.max(snapshotIndex, index);
        }
    }

    private void sendVerdict(Member to) {
        if (!to.equals(leader) && host.core().hasHeardFrom(to)) {
            host.send(to, ExtensionMessage.DIGEST_VERDICT, judge.verdictFor(to));
        }
    }

    private void onVerdict(DigestVerdict verdict) {
        if (verdict.sequence() <= verdictSequence) {
            return;
        }
        verdictSequence = verdict.sequence();
        boolean isForThisProcess = verdict.process() == host.processId();
        acknowledgedIndex = isForThisProcess ? verdict.receivedIndex() : 0;
        verifiedIndex = isForThisProcess ? verdict.verifiedIndex() : 0;
        findings = verdict.findings();
        host.reportDivergences(findings.stream().map(Finding::divergence).toList());
        for (Finding finding : findings) {
            Divergence found = finding.divergence();
            if (finding.halts()
                    && finding.process() == host.processId()
                    && found.member().equals(host.core().self())) {
                haltEvidence = found.describe() + ": " + found.remedy() + AFTER_HALT;
                // A stalled disk must not keep it serving. Without the mark, its next process is found out again.
                haltDeadlineNanos = host.now() + options.intervalNanos();
                host.saveDiverged(true);
            }
        }
    }
}

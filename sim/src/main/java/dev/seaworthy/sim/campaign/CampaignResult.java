package dev.seaworthy.sim.campaign;

import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.sim.RunResult;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * The result of a campaign.
 *
 * @param totals the sums over all runs
 * @param violations how many runs broke a property
 * @param findings the violations of the lowest seeds, at most {@link Campaign#FINDINGS_MAX}, in order of seed
 * @param wallNanos how long the campaign took
 * @param busyNanos the total busy time of its threads
 */
@ApiStatus.Internal
public record CampaignResult(Totals totals, long violations, List<Finding> findings, long wallNanos, long busyNanos) {
    private static final double NANOS_PER_SECOND = 1e9;
    private static final int HALF_HASH_DIGITS = 16;

    /** The result of no runs. */
    static final CampaignResult EMPTY = new CampaignResult(withoutCounts(0, hex(0, 0)), 0, List.of(), 0, 0);

    public CampaignResult {
        findings = List.copyOf(findings);
    }

    /** The result of a campaign that consists of this run. */
    public static CampaignResult ofOne(RunResult run, long wallNanos) {
        Totals totals = new Totals(
                1,
                run.events(),
                run.virtualNanos(),
                run.elections(),
                run.commits(),
                run.operations(),
                run.unknownOperations(),
                run.faults(),
                hashOf(run.seed(), run.hash()),
                run.probes(),
                run.cases());
        List<Finding> found =
                run.violation().map(it -> new Finding(run.seed(), it)).stream().toList();
        return new CampaignResult(totals, found.size(), found, wallNanos, wallNanos);
    }

    /** Only the cases and the violation of a run that is no seed of the campaign. It leaves the hash of a sum alone. */
    public static CampaignResult ofChecks(RunResult run) {
        Totals cases = new Totals(0, 0, 0, 0, 0, 0, 0, new TreeMap<>(), hex(0, 0), new TreeMap<>(), run.cases());
        CampaignResult whole = ofOne(run, 0);
        return new CampaignResult(cases, whole.violations, whole.findings, 0, 0);
    }

    /** The result of a campaign whose only run threw {@code failure}. */
    public static CampaignResult ofCrash(long seed, Throwable failure, long wallNanos) {
        Totals totals = withoutCounts(1, hashOf(seed, CrashViolation.PROPERTY));
        Finding crash = new Finding(seed, CrashViolation.of(failure));
        return new CampaignResult(totals, 1, List.of(crash), wallNanos, wallNanos);
    }

    /**
     * Combines campaigns over different seeds. The result is that of one campaign over all of their seeds, with the
     * times added up.
     */
    public static CampaignResult sum(List<CampaignResult> parts) {
        return parts.stream().reduce(EMPTY, CampaignResult::plus);
    }

    /** Keeps the findings of the lowest seeds, so that the selection does not depend on thread timing. */
    CampaignResult plus(CampaignResult other) {
        Stream<Finding> bySeed = Stream.concat(findings.stream(), other.findings.stream())
                .sorted(Comparator.comparingLong(Finding::seed)
                        .thenComparing(it -> it.violation().story()));
        return new CampaignResult(
                add(totals, other.totals),
                violations + other.violations,
                bySeed.limit(Campaign.FINDINGS_MAX).toList(),
                wallNanos + other.wallNanos,
                busyNanos + other.busyNanos);
    }

    private static Totals add(Totals a, Totals b) {
        return new Totals(
                a.seeds() + b.seeds(),
                a.events() + b.events(),
                a.virtualNanos() + b.virtualNanos(),
                a.elections() + b.elections(),
                a.commits() + b.commits(),
                a.operations() + b.operations(),
                a.unknownOperations() + b.unknownOperations(),
                add(a.faults(), b.faults()),
                hex(halfOfHash(a, 0) + halfOfHash(b, 0), halfOfHash(a, 1) + halfOfHash(b, 1)),
                add(a.probes(), b.probes()),
                add(a.cases(), b.cases()));
    }

    private static SortedMap<String, Long> add(SortedMap<String, Long> a, SortedMap<String, Long> b) {
        SortedMap<String, Long> sum = new TreeMap<>(a);
        b.forEach((name, count) -> sum.merge(name, count, Long::sum));
        return sum;
    }

    private static Totals withoutCounts(long seeds, String hash) {
        return new Totals(seeds, 0, 0, 0, 0, 0, 0, new TreeMap<>(), hash, new TreeMap<>(), new TreeMap<>());
    }

    private static String hashOf(long seed, String runHash) {
        Digest digest = new Digest().add(seed).add(runHash.getBytes(StandardCharsets.UTF_8));
        return hex(digest.high(), digest.low());
    }

    private static long halfOfHash(Totals totals, int half) {
        return HexFormat.fromHexDigitsToLong(totals.hash(), half * HALF_HASH_DIGITS, (half + 1) * HALF_HASH_DIGITS);
    }

    private static String hex(long high, long low) {
        return HexFormat.of().toHexDigits(high) + HexFormat.of().toHexDigits(low);
    }

    /** Whether every property held in every run. */
    public boolean isClean() {
        return violations == 0;
    }

    /** Events per second of wall time. */
    public double eventsPerSecond() {
        return rate(wallNanos);
    }

    /** Events per second of thread time. */
    public double eventsPerSecondPerCore() {
        return rate(busyNanos);
    }

    /** Seeds per second of thread time. */
    public double seedsPerSecondPerCore() {
        return busyNanos == 0 ? 0 : totals.seeds() * NANOS_PER_SECOND / busyNanos;
    }

    private double rate(long nanos) {
        return nanos == 0 ? 0 : totals.events() * NANOS_PER_SECOND / nanos;
    }
}

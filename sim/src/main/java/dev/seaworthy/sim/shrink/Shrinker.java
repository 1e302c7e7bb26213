package dev.seaworthy.sim.shrink;

import dev.seaworthy.sim.Violation;
import dev.seaworthy.sim.campaign.Runs;
import dev.seaworthy.sim.scenario.ClientStep;
import dev.seaworthy.sim.scenario.FailureSignature;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.shrink.Variants.Simplification;
import dev.seaworthy.sim.story.TracedRun;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * Reduces a failing scenario as long as it fails the same way, as judged by {@link FailureSignature}.
 *
 * <p>The shrinker repeats its steps until a whole round changes nothing. Each round cuts off everything after the
 * failure; removes {@linkplain RemovableParts parts} in halves, quarters and so on down to single ones, as in delta
 * debugging; then {@linkplain EnvironmentShrinker simplifies the environment} and {@linkplain ValueShrinker rounds the
 * numbers} of what remains, which may make further parts unnecessary. The result is therefore 1-minimal: without any
 * one of its parts, it no longer fails this way. If many parts remain, the shrinker also tries other seeds, because the
 * delays drawn from another seed may make other parts unnecessary.
 *
 * <p>Each step takes the first candidate, in order, that fails the same way, no matter how many are tested at once or
 * which test ends first. The result therefore does not depend on the {@link CandidateSearch}. Not thread safe.
 */
public final class Shrinker {
    /** A generous limit on the number of candidates in a search. */
    public static final long TRIES_MAX = 20_000;

    private static final long MILLI = 1_000_000;

    /**
     * A failure with this many faults, actions and operations is easy enough to read; no other seeds are tried for it.
     */
    private static final int PARTS_FEW = 8;

    /** How many other seeds are tried. */
    private static final int SEEDS = 30;

    private final Runs runs;
    private final CandidateSearch probe;
    private final ShrinkProgress progress;
    private final long triesMax;
    private Scenario smallest;
    private FailureSignature signature;
    private long tries;

    /**
     * Creates a shrinker, which can shrink any number of scenarios, one after the other.
     *
     * @param triesMax the number of candidates after which a search ends; {@link #TRIES_MAX} is plenty
     */
    public Shrinker(Runs runs, CandidateSearch probe, ShrinkProgress progress, long triesMax) {
        this.runs = runs;
        this.probe = probe;
        this.progress = progress;
        this.triesMax = triesMax;
    }

    /**
     * Shrinks a scenario. Empty if the scenario does not fail.
     *
     * @throws UnrepeatableException if the same run fails once and then does not, or fails differently
     */
    public Optional<ShrinkResult> shrink(Scenario scenario) {
        TracedRun first = TracedRun.of(runs, scenario);
        if (first.violation().isEmpty()) {
            return Optional.empty();
        }
        tries = 0;
        signature = first.violation().get().signature();
        smallest = spelledOut(scenario, first);
        Scenario before;
        do {
            before = smallest;
            cutTail();
            takeOut();
            if (scenario.hosts() == null) {
                ShrinkCandidates.CALMER.forEach(this::simplify);
                simplify(EnvironmentShrinker::clients);
                simplify(ValueShrinker::faults);
                simplify(ValueShrinker::actions);
                simplify(ValueShrinker::operations);
            } else {
                // The other settings of hosts depend on each other, and their oracles' bounds on them.
                simplify(ValueShrinker::faults);
            }
        } while ((!smallest.equals(before) || takeOutWithOtherDraws()) && !isSpent());
        return Optional.of(new ShrinkResult(smallest, again(), tries, !isSpent()));
    }

    /** The same run, with every client operation listed individually. */
    private Scenario spelledOut(Scenario scenario, TracedRun run) {
        List<ClientStep> operations = scenario.operations() == null && scenario.hosts() == null
                ? run.operations(scenario)
                : scenario.operations();
        Scenario spelledOut = Variants.changed(
                        scenario, it -> it.set("expect", signature).set("operations", operations))
                .orElse(scenario);
        if (!fails(spelledOut)) {
            throw new UnrepeatableException(scenario.seed());
        }
        return spelledOut;
    }

    /** How the smallest scenario found so far fails. */
    private Violation again() {
        return TracedRun.of(runs, smallest).violation().orElseThrow(() -> new UnrepeatableException(smallest.seed()));
    }

    private void cutTail() {
        long failedAt = again().atNanos();
        long heal = smallest.healNanos();
        long end = Math.min(heal, (failedAt / MILLI + 1) * MILLI);
        Simplification cutOff = (scenario, variants) -> variants.add(it -> RemovableParts.endAt(scenario, end, it));
        List<Scenario> cut = Variants.of(smallest, failedAt < heal ? cutOff : ShrinkCandidates::healEarlier);
        acceptFirstFailing(0, cut.size(), i -> Optional.of(cut.get(i)));
    }

    private void takeOut() {
        int chunk = Math.max(1, RemovableParts.count(smallest));
        while (chunk >= 1) {
            boolean any = takeOut(chunk);
            // Repeat single parts until none can be removed; larger chunks get another chance in the next round.
            chunk = chunk == 1 && any ? 1 : chunk / 2;
        }
    }

    /**
     * Removes unnecessary chunks of {@code chunk} parts, from the last to the first. Returns whether any was removed.
     */
    private boolean takeOut(int chunk) {
        boolean any = false;
        int end = RemovableParts.count(smallest);
        while (end > 0 && !isSpent()) {
            int chunks = (end + chunk - 1) / chunk;
            int last = end;
            int taken = acceptFirstFailing(
                    0,
                    chunks,
                    i -> RemovableParts.without(smallest, Math.max(0, last - (i + 1) * chunk), last - i * chunk));
            if (taken < 0) {
                break;
            }
            any = true;
            end = Math.max(0, last - (taken + 1) * chunk);
        }
        return any;
    }

    /**
     * Removes a chunk under another seed. If many parts are left, some may be needed only because of the times that
     * this seed draws. Returns whether a chunk was removed, in which case the remaining parts need another round.
     */
    private boolean takeOutWithOtherDraws() {
        int count = RemovableParts.count(smallest);
        if (count <= PARTS_FEW || smallest.hosts() != null) {
            return false;
        }
        for (int chunk = (count + 1) / 2; chunk >= 1; chunk /= 2) {
            int size = chunk;
            int chunks = (count + chunk - 1) / chunk;
            int taken = acceptFirstFailing(
                    0,
                    chunks * SEEDS,
                    i -> RemovableParts.without(
                            smallest, i / SEEDS * size, Math.min(count, (i / SEEDS + 1) * size), 1 + i % SEEDS));
            if (taken >= 0) {
                return true;
            }
        }
        return false;
    }

    private void simplify(Simplification simplification) {
        int from = 0;
        while (!isSpent()) {
            List<Scenario> forms = Variants.of(smallest, simplification);
            int taken = acceptFirstFailing(from, forms.size(), i -> Optional.of(forms.get(i)));
            if (taken < 0) {
                break;
            }
            from = taken;
        }
    }

    /** Continues with the first candidate that fails the same way. Returns its number, or -1 if there is none. */
    private int acceptFirstFailing(int from, int to, IntFunction<Optional<Scenario>> candidates) {
        if (from >= to || isSpent()) {
            return -1;
        }
        int taken = probe.first(
                to - from, i -> candidates.apply(from + i).filter(this::fails).isPresent());
        tries += taken < 0 ? to - from : taken + 1;
        if (taken >= 0) {
            smallest = candidates.apply(from + taken).orElseThrow();
        }
        progress.tried(tries, smallest);
        return taken < 0 ? -1 : from + taken;
    }

    private boolean fails(Scenario candidate) {
        return runs.run(candidate, null)
                .map(Violation::signature)
                .filter(signature::equals)
                .isPresent();
    }

    private boolean isSpent() {
        return tries >= triesMax;
    }
}

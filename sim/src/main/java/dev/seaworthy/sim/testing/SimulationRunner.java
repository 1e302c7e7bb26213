package dev.seaworthy.sim.testing;

import dev.seaworthy.checker.History;
import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.sim.Breakpoint;
import dev.seaworthy.sim.RunResult;
import dev.seaworthy.sim.RunSink;
import dev.seaworthy.sim.ScenarioRun;
import dev.seaworthy.sim.Violation;
import dev.seaworthy.sim.application.ApplicationCode;
import dev.seaworthy.sim.campaign.CampaignResult;
import dev.seaworthy.sim.campaign.CrashViolation;
import dev.seaworthy.sim.campaign.EndlessRunException;
import dev.seaworthy.sim.campaign.Finding;
import dev.seaworthy.sim.campaign.Runs;
import dev.seaworthy.sim.client.Subject;
import dev.seaworthy.sim.event.Stacks;
import dev.seaworthy.sim.event.Violated;
import dev.seaworthy.sim.kernel.OutsideTheWorld;
import dev.seaworthy.sim.report.ReportPage;
import dev.seaworthy.sim.report.RunFindings;
import dev.seaworthy.sim.report.RunRecorder;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.scratch.MachineSource;
import dev.seaworthy.sim.scratch.ScratchMachine;
import dev.seaworthy.sim.scratch.SecondJvm;
import dev.seaworthy.sim.shrink.CandidateSearch;
import dev.seaworthy.sim.shrink.FaultNecessity;
import dev.seaworthy.sim.shrink.ShrinkProgress;
import dev.seaworthy.sim.shrink.ShrinkResult;
import dev.seaworthy.sim.shrink.Shrinker;
import dev.seaworthy.sim.shrink.UnrepeatableException;
import dev.seaworthy.sim.story.Evidence;
import dev.seaworthy.sim.story.Story;
import dev.seaworthy.sim.story.TracedRun;
import dev.seaworthy.sim.story.UnusedInput;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import org.jetbrains.annotations.ApiStatus;

/**
 * Runs, replays, shrinks and reports for both kinds of simulation, each time under a watchdog. Internal: public only
 * for the JUnit extension. Not thread safe.
 */
@OutsideTheWorld
@ApiStatus.Internal
public final class SimulationRunner {
    /** The property that names the event of a replay at which {@link Breakpoint#reached} is called. */
    public static final String BREAK_AT = "seaworthy.breakAt";

    /** How often a shrunk scenario is repeated to check that its run is deterministic. */
    private static final int REPEATS = 3;

    /** A report runs a scenario once without each of its faults, which takes too long for one that was not shrunk. */
    private static final int EXAMINED_FAULTS_MAX = 16;

    private static final int GROUP_SHRINK_TRIES_MAX = 200;

    private final SeededSimulation simulation;
    private final Subject subject;
    private final Settings settings;
    private List<String> origin = List.of();
    private Set<String> delivered = new TreeSet<>();
    private RunSink observer = (atNanos, event) -> {};

    SimulationRunner(SeededSimulation simulation, Subject subject, Settings settings) {
        this.simulation = simulation;
        this.subject = subject;
        this.settings = settings;
        if (subject instanceof UserSubject user) {
            user.requireWorkload();
        }
    }

    public static SimulationRunner of(SeededSimulation simulation) {
        return simulation instanceof Simulation one ? one.runner() : ((GroupSimulation) simulation).runner();
    }

    /** Names the class by which a second JVM can create this simulation's state machine, and its argument. */
    public SimulationRunner createdBy(Class<? extends MachineSource> source, String argument) {
        origin = List.of(source.getName(), argument);
        return this;
    }

    /** Omits the warnings of an {@link InspectingWorkload} that are in this set, and adds the others to it. */
    public SimulationRunner warningOnce(Set<String> earlier) {
        delivered = earlier;
        return this;
    }

    /** Creates instances of the user's state machine. */
    public ScratchMachine.Factory machines() {
        UserSubject user = (UserSubject) subject;
        return directory -> user.application() instanceof ApplicationCode.Durable durable
                ? durable.current().open(directory)
                : user.stateMachine();
    }

    /** See {@link Simulation#run}. */
    public SimulationResult run() {
        SimulationResult result = runLastSeeds();
        if (result.isClean() && lacksSuccess()) {
            throw new AssertionError(InspectingWorkload.NO_SUCCESS);
        }
        return result;
    }

    /** See {@link InspectingWorkload#lacksSuccess}. */
    public boolean lacksSuccess() {
        return inspecting().filter(InspectingWorkload::lacksSuccess).isPresent();
    }

    /** Like {@link #run}, for the last range of a test's seeds, in which no command needs to succeed. */
    public SimulationResult runLastSeeds() {
        SimulationResult result = runSeeds();
        return Optional.of(settings.fromSeed())
                .filter(seed -> result.isClean())
                .flatMap(seed -> checkScratch(simulation.scenario(seed)))
                .map(failure -> new SimulationResult(result.totals(), 1, List.of(failure), result.hash()))
                .orElse(result);
    }

    /** The same without the checks on scratch instances. */
    public SimulationResult runSeeds() {
        // The warnings may explain why the runs do not end, or end the JVM.
        inspecting().ifPresent(it -> deliver(it.warningsBeforeSeeds()));
        Map<Long, String> hashes = new ConcurrentSkipListMap<>();
        boolean hasGroups = simulation instanceof GroupSimulation;
        CampaignResult result = settings.run(seed -> {
            RunResult run = watch(simulation.scenario(seed), null);
            hashes.put(seed, run.hash());
            return run;
        });
        inspecting().filter(any -> result.violations() == 0).ifPresent(it -> deliver(it.warningsAfterSeeds()));
        List<Failure> failures = result.findings().stream()
                .limit(Simulation.FAILURES_MAX)
                .map(this::explain)
                .map(it -> hasGroups ? shrink(it, GROUP_SHRINK_TRIES_MAX) : it)
                .toList();
        return new SimulationResult(
                result.totals(),
                result.violations(),
                failures,
                hasGroups ? result.totals().hash() : combine(hashes));
    }

    private Optional<InspectingWorkload> inspecting() {
        return subject instanceof UserSubject user && user.workload() instanceof InspectingWorkload workload
                ? Optional.of(workload)
                : Optional.empty();
    }

    private void deliver(List<String> warnings) {
        List<String> fresh = warnings.stream().filter(delivered::add).toList();
        if (!fresh.isEmpty() && inspecting().orElseThrow().isStrict()) {
            throw new AssertionError("the simulation is strict, and has warnings:\n" + String.join("\n", fresh));
        }
        fresh.forEach(settings.warnings());
    }

    private String combine(Map<Long, String> hashes) {
        Digest all = new Digest();
        for (long seed = settings.fromSeed(); seed <= settings.toSeed(); seed++) {
            // A run that threw has no hash.
            String hash = hashes.getOrDefault(seed, "0".repeat(32));
            all.add(seed)
                    .add(Long.parseUnsignedLong(hash.substring(0, 16), 16))
                    .add(Long.parseUnsignedLong(hash.substring(16), 16));
        }
        return all.hex();
    }

    private RunResult watch(Scenario scenario, RunSink listener) {
        return WatchedRun.of(progress -> new ScenarioRun(scenario, subject, listener).runReporting(progress));
    }

    private Failure explain(Finding finding) {
        Scenario scenario = simulation.scenario(finding.seed());
        return finding.isEndless()
                ? withoutRun(
                        scenario,
                        finding.violation(),
                        String.join(
                                "\n",
                                Stacks.lines(
                                        finding.violation().violated().thrown().original())))
                : trace(scenario, 0).orElseThrow(() -> new UnrepeatableException(finding.seed(), finding.violation()));
    }

    private static Failure withoutRun(Scenario scenario, Violation violation, String story) {
        return new Failure(
                scenario.seed(), violation, story, scenario, History.builder().build());
    }

    /** Whether running its scenario shows a failure again, and ends. */
    private static boolean hasRun(Failure failure) {
        return !failure.property().equals(SecondJvm.PROPERTY)
                && !new Finding(failure.seed(), failure.violation()).isEndless();
    }

    private Optional<Failure> checkScratch(Scenario scenario) {
        if (!(subject instanceof UserSubject user && settings.checksScratch())) {
            return Optional.empty();
        }
        Settings strict = settings.withWarnings(reason -> {
            throw new InvalidTestException("the saved failure cannot be replayed: " + reason, null);
        });
        return new ScratchChecks(user, machines(), scenario.expect() == null ? settings : strict, this::deliver)
                .run(scenario.seed(), origin, scenario.expect() != null)
                .map(found -> withoutRun(
                        scenario.expecting(found.signature()),
                        found,
                        (found.story().equals(Story.headline(found)) ? "" : "In full: " + found.story() + ".\n\n")
                                + SecondJvm.ADVICE));
    }

    Optional<Failure> replay(Scenario scenario) {
        return replay(scenario, Long.getLong(BREAK_AT, 0));
    }

    /**
     * Also warns of input without effect.
     *
     * @param breakAt the number of an event, which turns the watchdog off; 0 for none
     */
    public Optional<Failure> replaySaved(Path file, Scenario scenario, long breakAt) {
        UnusedInput unused = new UnusedInput(scenario);
        observer = unused;
        Optional<Failure> failure = replay(scenario, breakAt);
        unused.warnings().forEach(it -> settings.warnings().accept(file + ": " + it));
        return failure;
    }

    private Optional<Failure> replay(Scenario scenario, long breakAt) {
        boolean isOfSample =
                scenario.expect() != null && scenario.expect().property().equals(SecondJvm.PROPERTY);
        return isOfSample ? checkScratch(scenario) : trace(scenario, breakAt);
    }

    private Optional<Failure> trace(Scenario scenario, long breakAt) {
        ScenarioRun[] last = new ScenarioRun[1];
        TracedRun run = TracedRun.of(
                (same, listener) -> CrashViolation.orViolation(() -> {
                    RunSink sink = breakAt == 0 ? listener : new Breakpoint(breakAt, listener, Settings::log);
                    Function<Runnable, RunResult> work = progress -> {
                        last[0] = new ScenarioRun(same, subject, sink);
                        return last[0].runReporting(progress);
                    };
                    return breakAt == 0 ? WatchedRun.of(work) : work.apply(() -> {});
                }),
                scenario);
        run.events().forEach(it -> observer.event(it.atNanos(), it.event()));
        Optional<Failure> failure = run.violation()
                .map(violation -> new Failure(
                        scenario.seed(),
                        violation,
                        subject instanceof UserSubject ? FailureStory.of(run, violation) : Evidence.withStory(run),
                        scenario,
                        last[0] == null ? History.builder().build() : last[0].history()));
        if (failure.flatMap(Failure::cause).orElse(null) instanceof InvalidTestException mistake) {
            throw mistake;
        }
        return failure;
    }

    Runs runs() {
        return (scenario, listener) -> CrashViolation.orViolation(() -> watch(scenario, listener));
    }

    String report(Failure failure, String command) {
        RunRecorder recorder = new RunRecorder(null);
        Optional<Violation> violation =
                hasRun(failure) ? runs().run(failure.scenario(), recorder) : Optional.of(failure.violation());
        List<FaultNecessity> needs = violation
                .filter(found -> hasRun(failure) && failure.scenario().faults().size() <= EXAMINED_FAULTS_MAX)
                .map(found -> FaultNecessity.ofFaults(runs(), failure.scenario(), found))
                .orElse(List.of());
        RunFindings findings = new RunFindings(failure.scenario(), violation, command, null, needs, List.of());
        return subject instanceof UserSubject user
                ? ReportPage.withCallsFirst(recorder.recording(), findings, StampedModel.ifTimed(user.model()))
                : ReportPage.of(recorder.recording(), findings);
    }

    Failure shrink(Failure failure, long triesMax) {
        if (!hasRun(failure)) {
            return failure;
        }
        try {
            Failure small = new Shrinker(this::runUnlessEndless, CandidateSearch.IN_TURN, ShrinkProgress.NONE, triesMax)
                    .shrink(failure.scenario())
                    .flatMap(shrunk -> trace(shrunk.scenario(), 0))
                    .map(found -> withStackOf(failure, found))
                    .map(it -> it.withStory(it.story()
                            + ShrinkResult.seedChange(
                                    failure.scenario().seed(), it.scenario().seed())))
                    .orElseThrow(() -> new UnrepeatableException(failure.seed()));
            return isRepeatable(small.scenario())
                    ? small
                    : small.withStory(small.story() + "\n\nThe same scenario, run again, is another run: "
                            + UnrepeatableException.CAUSES + ".");
        } catch (UnrepeatableException e) {
            return failure.withStory(failure.story() + "\n\nNot shrunk: " + e.getMessage() + ".");
        } catch (EndlessRunException e) {
            return failure.withStory(failure.story() + "\n\nNot shrunk: in a smaller run, " + Stacks.describe(e) + ".");
        }
    }

    private Optional<Violation> runUnlessEndless(Scenario scenario, RunSink listener) {
        return WatchedRun.of(progress ->
                CrashViolation.orViolation(() -> new ScenarioRun(scenario, subject, listener).runReporting(progress)));
    }

    /** The JVM omits the stack of an exception that compiled code has thrown often, as it does during shrinking. */
    private static Failure withStackOf(Failure original, Failure small) {
        if (small.cause().isEmpty() || small.cause().get().getStackTrace().length > 0) {
            return small;
        }
        Violated found = small.violation().violated();
        Violated withStack = new Violated(
                found.property(),
                found.code(),
                found.story(),
                original.violation().violated().thrown());
        return new Failure(
                small.seed(),
                new Violation(withStack, small.violation().atNanos()),
                small.story(),
                small.scenario(),
                small.history());
    }

    /** Whether repeated runs of the scenario have the same hash. */
    private boolean isRepeatable(Scenario scenario) {
        TreeSet<String> hashes = new TreeSet<>();
        for (int i = 0; i < REPEATS; i++) {
            try {
                hashes.add(watch(scenario, null).hash());
            } catch (RuntimeException | Error crash) {
                hashes.add(CrashViolation.of(crash).story());
            }
        }
        return hashes.size() == 1;
    }
}

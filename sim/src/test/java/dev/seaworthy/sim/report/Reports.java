package dev.seaworthy.sim.report;

import dev.seaworthy.sim.RunSink;
import dev.seaworthy.sim.ScenarioRun;
import dev.seaworthy.sim.Violation;
import dev.seaworthy.sim.event.RunEvent;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.event.ThrownException;
import dev.seaworthy.sim.event.Violated;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.scenario.ScenarioGenerator;
import dev.seaworthy.sim.scenario.ScenarioJson;
import dev.seaworthy.sim.shrink.FaultNecessity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Creates reports for tests. */
final class Reports {
    /** Markup that would do harm if it were not escaped. */
    static final String SCRIPT = "</script><script>window.owned = 1</script><img src=x onerror=\"window.owned = 2\">";

    private Reports() {}

    /** The scenario of the zoo whose name begins with this. */
    static Scenario recorded(String prefix) throws IOException {
        Path corpus = Path.of(System.getProperty("seaworthy.home"), "sim/src/test/resources/corpus");
        try (var files = Files.newDirectoryStream(corpus, prefix + "*.json")) {
            return ScenarioJson.read(files.iterator().next());
        }
    }

    /** The report of a seed's run in which no property is broken. */
    static String clean(long seed) {
        return clean(ScenarioGenerator.generate(seed, 0));
    }

    static String clean(Scenario scenario) {
        RunRecorder recorder = new RunRecorder(null);
        ScenarioRun.run(scenario, recorder);
        return page(scenario, recorder, Optional.empty());
    }

    /**
     * The report of a seed's run that is cut off at a time, at which a property is reported as broken with a story that
     * contains markup.
     */
    static String broken(long seed, long atNanos) {
        Scenario scenario = ScenarioGenerator.generate(seed, 0);
        Violation violation = new Violation("ElectionSafety", "n2 became leader " + SCRIPT, atNanos);
        RunRecorder recorder = new RunRecorder(null);
        ScenarioRun.run(scenario, new UntilBroken(recorder, violation));
        return page(scenario, recorder, Optional.of(violation));
    }

    /** The report of a seed's run that is cut off at a time, at which the code is reported to have thrown. */
    static String crashed(long seed, long atNanos) {
        Scenario scenario = ScenarioGenerator.generate(seed, 0);
        String message = "storage batch refused, nothing was written: base 6 of term 2";
        List<String> frames =
                List.of("BatchContract.breach:183", "BatchContract.check:54", "SimStore.write:7", "Replica.flush:238");
        ThrownException thrown = new ThrownException("java.lang.IllegalStateException", message, frames, null);
        Sentence story = Sentence.of("java.lang.IllegalStateException: ", message);
        Violation violation = new Violation(new Violated("Crash", "", story, thrown), 0);
        RunRecorder recorder = new RunRecorder(null);
        ScenarioRun.run(scenario, new UntilBroken(recorder, new Violation(violation.violated(), atNanos)));
        return page(scenario, recorder, Optional.of(violation));
    }

    /** The report of a handwritten recording of three nodes, with a violation. */
    static String told(RunRecorder recorder, Violation violation) {
        recorder.event(violation.atNanos(), violation.violated());
        return page(ScenarioGenerator.generate(46, 0), recorder, Optional.of(violation));
    }

    private static String page(Scenario scenario, RunRecorder recorder, Optional<Violation> violation) {
        List<FaultNecessity> needs = violation.isPresent()
                ? Collections.nCopies(scenario.faults().size(), FaultNecessity.NEEDED)
                : List.of();
        return ReportPage.of(
                recorder.recording(),
                new RunFindings(scenario, violation, "./seaworthy replay report.html", null, needs, List.of(SCRIPT)));
    }

    /** Forwards the events of a run up to the time of a violation. */
    private static final class UntilBroken implements RunSink {
        private final RunRecorder recorder;
        private final Violation violation;
        private boolean isOver;

        UntilBroken(RunRecorder recorder, Violation violation) {
            this.recorder = recorder;
            this.violation = violation;
        }

        private boolean goesOn(long atNanos) {
            if (!isOver && atNanos >= violation.atNanos()) {
                isOver = true;
                if (!violation.property().equals("Crash")) {
                    recorder.event(atNanos, violation.violated());
                }
            }
            return !isOver;
        }

        @Override
        public void event(long atNanos, RunEvent event) {
            if (goesOn(atNanos)) {
                recorder.event(atNanos, event);
            }
        }
    }
}

package dev.seaworthy.sim.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.seaworthy.checker.explain.Browser;
import dev.seaworthy.sim.Violation;
import dev.seaworthy.sim.event.GroupEvent;
import dev.seaworthy.sim.event.RunEvent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every kind of message and event is drawn without a script error. Skipped without a browser. */
@Tag("e2e")
class ReportDrawingTest {
    /** Draws the whole run in every view, then selects and draws one event of each wording close up. */
    private static final String DRAW_EVERYTHING = """
            (() => {
              const click = selector => document.querySelector(selector).click();
              for (const axis of ['time', 'steps']) for (const mode of ['story', 'calm', 'all']) {
                click(`[data-axis=${axis}]`); click(`[data-mode=${mode}]`); click('#fit'); diagram.draw();
              }
              const slider = document.querySelector('#slider'), seen = new Set();
              model.events.filter(layout.isShown).forEach((e, position) => {
                const wording = model.data.forms[e.form].split(' ', 4) + e.flight?.kind + e.flight?.fate;
                if (seen.has(wording)) return;
                seen.add(wording);
                diagram.fit(e.t, e.t);
                slider.value = position; slider.dispatchEvent(new Event('input'));
                diagram.draw();
                const text = ['#details', '#nodes'].map(it => document.querySelector(it).textContent).join();
                if (/undefined|NaN/.test(text) || !isFinite(diagram.spot(e))) throw new Error(text);
              });
              return seen.size;
            })()""";

    private static final String KINDS_WITH_A_COLOUR = """
            [...new Set(model.events.filter(e => e.flight).map(e => e.flight.kind))]
              .filter(kind => diagram.colour[kind]).sort().join(' ')""";

    @TempDir
    private Path folder;

    @ParameterizedTest(name = "hosts: {0}")
    @ValueSource(booleans = {false, true})
    void everyTypeOfMessageAndEventIsDrawn(boolean hosts) throws Exception {
        RunRecorder recorder = new RunRecorder(null);
        List<RunEvent> events = SampleEvents.all();
        for (int i = 0; i < events.size(); i++) {
            recorder.event(SampleEvents.nanosOf(i), hosts ? new GroupEvent(1, events.get(i)) : events.get(i));
        }
        Violation violation = new Violation("ElectionSafety", "two leaders", SampleEvents.nanosOf(events.size()));

        assertEquals(
                Stream.of(MessageKind.values()).map(MessageKind::code).sorted().toList(),
                drawnKinds(Reports.told(recorder, violation)));
    }

    @ParameterizedTest
    @CsvSource({"144-, relay", "478-, entries"})
    void recordedRunsOfMembersAndHostsAreDrawn(String recording, String kind) throws Exception {
        assertTrue(drawnKinds(Reports.clean(Reports.recorded(recording))).contains(kind));
    }

    private List<String> drawnKinds(String page) throws Exception {
        assumeTrue(Browser.program().isPresent(), "skipped: there is no Chromium on the PATH");
        Path file = Files.writeString(folder.resolve("report.html"), page);
        try (Browser browser = Browser.open(Browser.program().orElseThrow(), file, 1500, 1400, false)) {
            assertTrue(Integer.parseInt(browser.evaluate(DRAW_EVERYTHING)) > 10);
            browser.settle();
            assertEquals(List.of(), browser.complaints());
            return List.of(browser.evaluate(KINDS_WITH_A_COLOUR).split(" "));
        }
    }
}

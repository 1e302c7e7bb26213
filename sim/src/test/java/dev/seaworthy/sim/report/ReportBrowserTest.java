package dev.seaworthy.sim.report;

import static dev.seaworthy.sim.event.TestEvents.appended;
import static dev.seaworthy.sim.event.TestEvents.batch;
import static dev.seaworthy.sim.event.TestEvents.committed;
import static dev.seaworthy.sim.event.TestEvents.held;
import static dev.seaworthy.sim.event.TestEvents.received;
import static dev.seaworthy.sim.event.TestEvents.reply;
import static dev.seaworthy.sim.event.TestEvents.request;
import static dev.seaworthy.sim.event.TestEvents.role;
import static dev.seaworthy.sim.event.TestEvents.sent;
import static dev.seaworthy.sim.event.TestEvents.started;
import static dev.seaworthy.sim.event.TestEvents.synced;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.checker.explain.Browser;
import dev.seaworthy.sim.Violation;
import dev.seaworthy.sim.event.ClientEvent;
import dev.seaworthy.sim.event.DiskEvent;
import dev.seaworthy.sim.event.MessageType;
import dev.seaworthy.sim.event.Packet;
import dev.seaworthy.sim.event.ProtocolEvent;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.event.StoredEntry;
import dev.seaworthy.sim.event.Violated;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the report in a real browser, if one is installed. Screenshots are saved to {@code target/pages}. */
@Tag("e2e")
@Tag("release")
class ReportBrowserTest {
    private static final Path SHOTS = Path.of("target", "pages");
    /** A run of three nodes. */
    private static final long SEED = 46;

    private static final long LARGE_SEED = 50;
    /** In this run, a vote is refused because the candidate's log is behind. */
    private static final long REFUSALS_SEED = 1;

    private static final long BROKEN_AT = 1_500_000_000;
    private static final String HEAD = "document.querySelector('#details h2').textContent";
    private static final String SLIDER = "document.querySelector('#slider').value";

    /** Counts the pixels of the diagram that differ from its background. */
    private static final String DRAWN = "(() => { const c = document.querySelector('#canvas');"
            + " const d = c.getContext('2d').getImageData(0, 0, c.width, c.height).data; let n = 0;"
            + " for (let i = 4; i < d.length; i += 4) if (d[i] !== d[0] || d[i + 1] !== d[1]) n++; return n; })()";

    @TempDir
    private Path folder;

    private Path program;

    @BeforeEach
    void findTheBrowser() {
        Optional<Path> found = Browser.program();
        Assumptions.assumeTrue(found.isPresent(), "skipped: there is no Chromium on the PATH");
        program = found.get();
    }

    @Test
    void reportRendersAndShowsTheFailureFirst() throws Exception {
        try (Browser browser = open(Reports.broken(SEED, BROKEN_AT), false)) {
            assertEquals("true", browser.evaluate("document.body.dataset.ready"));
            assertTrue(browser.evaluate(HEAD).startsWith("oracle: ElectionSafety is violated"), browser.evaluate(HEAD));
            // Read the canvas only once: a second read makes the browser log a warning.
            int drawn = Integer.parseInt(browser.evaluate(DRAWN));
            assertTrue(drawn > 20_000, drawn + " pixels");
            assertEquals("3", browser.evaluate("document.querySelectorAll('#nodes tbody tr').length"));
            assertEquals("undefined", browser.evaluate("typeof window.owned"));
            assertEquals("0", browser.evaluate("document.querySelectorAll('img, script[src]').length"));
            assertEquals(List.of(), browser.complaints());
            keep(browser, "report-light");
        }
    }

    @Test
    void reportIsReadableInDarkMode() throws Exception {
        try (Browser browser = open(Reports.broken(SEED, BROKEN_AT), true)) {
            assertEquals("rgb(20, 24, 29)", browser.evaluate("getComputedStyle(document.body).backgroundColor"));
            String corner = "document.querySelector('#canvas').getContext('2d').getImageData(1, 1, 1, 1).data.join()";
            assertEquals("20,24,29,255", browser.evaluate(corner));
            keep(browser, "report-dark");
        }
    }

    @Test
    void clickSelectsAndShowsTheCauses() throws Exception {
        try (Browser browser = open(Reports.broken(SEED, BROKEN_AT), false)) {
            String failure = browser.evaluate(HEAD);
            browser.evaluate(
                    "(() => { const got = model.events.filter(e => e.kind === 'got' && e.place === 'n1'"
                            + " && layout.isShown(e)"
                            + " && diagram.spot(e) > 200 && diagram.spot(e) < 1000).pop(); window.wanted = got;"
                            + " window.px = Math.round(diagram.spot(got)); window.py = diagram.lanes.get('n1'); return 1; })()");
            int x = Integer.parseInt(browser.evaluate("window.px"));
            int y = Integer.parseInt(browser.evaluate("window.py"));
            browser.clickAt("#canvas", x, y);
            browser.settle();
            assertNotEquals(failure, browser.evaluate(HEAD));
            assertTrue(browser.evaluate(HEAD).startsWith("n1: "), browser.evaluate(HEAD));
            assertTrue(browser.evaluate("document.querySelector('#details').textContent")
                    .contains("caused by"));
            String before = browser.evaluate(HEAD);
            browser.evaluate("document.querySelector('#details .links button').click()");
            assertNotEquals(before, browser.evaluate(HEAD), "a cause can be followed");
            assertEquals(List.of(), browser.complaints());
            keep(browser, "report-selected");
        }
    }

    @Test
    void theSliderMovesThroughTime() throws Exception {
        try (Browser browser = open(Reports.broken(SEED, BROKEN_AT), false)) {
            String before = browser.evaluate("document.querySelector('#nodes').textContent");
            browser.evaluate("(() => { const s = document.querySelector('#slider'); s.value = 3;"
                    + " s.dispatchEvent(new Event('input')); return 1; })()");
            browser.settle();
            assertNotEquals(before, browser.evaluate("document.querySelector('#nodes').textContent"));
            browser.click("#forward");
            browser.settle();
            assertEquals("4", browser.evaluate(SLIDER));
            browser.click("#back");
            browser.click("#back");
            browser.settle();
            assertEquals("2", browser.evaluate(SLIDER));
            browser.click("#jump");
            assertTrue(browser.evaluate(HEAD).startsWith("oracle: "));
        }
    }

    @Test
    void everythingCanBeDoneByKeyboard() throws Exception {
        try (Browser browser = open(Reports.broken(SEED, BROKEN_AT), false)) {
            browser.evaluate("document.querySelector('#chart').focus()");
            browser.press("Home");
            assertEquals("0", browser.evaluate(SLIDER));
            browser.press("ArrowRight");
            assertEquals("1", browser.evaluate(SLIDER));
            String place = browser.evaluate(HEAD).substring(0, 2);
            browser.press("ArrowDown");
            assertNotEquals(place, browser.evaluate(HEAD).substring(0, 2));
            browser.press("3");
            String all = browser.evaluate("document.querySelector('#slider').max");
            browser.press("2");
            assertNotEquals(all, browser.evaluate("document.querySelector('#slider').max"));
            String scale = browser.evaluate("diagram.view.scale");
            browser.press("+");
            assertNotEquals(scale, browser.evaluate("diagram.view.scale"));
            browser.press("t");
            assertEquals(
                    "true",
                    browser.evaluate("document.querySelector('[data-axis=time]').getAttribute('aria-pressed')"));
            browser.press("e");
            String failure = browser.evaluate(HEAD);
            assertTrue(failure.startsWith("oracle: "));
            browser.press("c");
            assertNotEquals(failure, browser.evaluate(HEAD));
            browser.press("S");
            browser.press("s");
            browser.press("Escape");
            assertEquals("No event selected", browser.evaluate(HEAD));
            browser.settle();
            assertEquals(List.of(), browser.complaints());
        }
    }

    @Test
    void eventBetweenTheStepsHasItsTextItsStateAndItsNeighbours() throws Exception {
        try (Browser browser = open(Reports.broken(SEED, BROKEN_AT), false)) {
            browser.press("3");
            browser.evaluate("document.querySelector('#first').click()");
            assertEquals(browser.evaluate(HEAD), browser.evaluate("document.querySelector('#caption').textContent"));
            assertEquals(
                    "false", browser.evaluate("document.querySelector('#nodes').textContent.includes('not a member')"));
            browser.press("s");
            String firstStep = browser.evaluate(HEAD);
            browser.press("ArrowLeft");
            browser.press("S");
            assertEquals(firstStep, browser.evaluate(HEAD));

            String last = "(e, id) => model.stateAt(id)[Number(e.place.slice(1))].last";
            assertEquals(
                    "true",
                    browser.evaluate("((e, last) => last(e, e.id) > last(e, e.id - 1))"
                            + "(model.events.find(e => e.io && /^appends/.test(model.text(e))), " + last + ")"));
        }
    }

    @Test
    void arrowKeysContinueFromAClickedStoryStep() throws Exception {
        try (Browser browser = open(Reports.broken(SEED, BROKEN_AT), false)) {
            browser.clickAt(".story li button", 12, 8);
            browser.settle();
            assertEquals(
                    "true",
                    browser.evaluate("document.querySelector('.story li button').getAttribute('aria-current')"));
            int clicked = Integer.parseInt(browser.evaluate(SLIDER));
            browser.press("ArrowRight");
            browser.press("ArrowRight");
            assertEquals(String.valueOf(clicked + 2), browser.evaluate(SLIDER));
            browser.press("ArrowLeft");
            assertEquals(String.valueOf(clicked + 1), browser.evaluate(SLIDER));
            String lane = browser.evaluate(HEAD).substring(0, 2);
            browser.press("ArrowDown");
            assertNotEquals(lane, browser.evaluate(HEAD).substring(0, 2), "up and down too: the diagram has the focus");
            // Left and right work wherever the focus is.
            browser.evaluate("document.querySelector('#copy').focus()");
            int before = Integer.parseInt(browser.evaluate(SLIDER));
            browser.press("ArrowLeft");
            assertEquals(String.valueOf(before - 1), browser.evaluate(SLIDER));
        }
    }

    @Test
    void refusalsShowTheirReasonInEventsAndOnArrows() throws Exception {
        try (Browser browser = open(Reports.clean(REFUSALS_SEED), false)) {
            String refused = "model.events.filter(e => / (RequestVoteReply|PreVoteReply) term \\d+ refused/"
                    + ".test(model.text(e)) && e.flight)";
            assertNotEquals("0", browser.evaluate(refused + ".length"));
            assertEquals("0", browser.evaluate(refused + ".filter(e => !/ refused: ./.test(model.text(e))).length"));
            String behind = "model.events.find(e => e.flight && /refused: the log is behind/.test(model.text(e)))";
            assertTrue(
                    browser.evaluate(behind + ".flight.label").matches(".*: \\d+@\\d+ is behind \\d+@\\d+"),
                    browser.evaluate(behind + ".flight.label"));
            browser.evaluate(
                    "(() => { const f = document.querySelector('#find'); f.value = 'refused: the log is behind';"
                            + " f.dispatchEvent(new Event('input')); return 1; })()");
            browser.settle();
            assertTrue(browser.evaluate(HEAD).contains("refused: the log is behind, n"), browser.evaluate(HEAD));
            assertTrue(
                    browser.evaluate("document.querySelector('#found').textContent")
                            .matches("1 of \\d+"),
                    "which of how many");
            assertEquals(List.of(), browser.complaints());
        }
    }

    /** An entry of term 1 reaches the disk, but its replacement of term 3 does not. Replies about both are sent. */
    private static String answersThatWaited() {
        RunRecorder recorder = new RunRecorder(null);
        Packet first = reply(MessageType.APPEND_ENTRIES_REPLY, 2, 1, 1, true, 1);
        Packet second = reply(MessageType.APPEND_ENTRIES_REPLY, 2, 3, 3, true, 1);
        recorder.event(1, started(2, 1, 0));
        recorder.event(2, appended(2, 1, 1, 2));
        recorder.event(2, held(first, 2));
        recorder.event(2, batch(2, 2, 0, new StoredEntry(1, 1, "put a b")));
        recorder.event(3, new ProtocolEvent.EntriesRemoved(2, 1, 5));
        recorder.event(3, appended(2, 1, 1, 6));
        recorder.event(3, held(second, 4));
        recorder.event(3, held(second, 4));
        recorder.event(3, batch(2, 6, 1, new StoredEntry(1, 3, "put c d")));
        recorder.event(9, synced(2, 2));
        recorder.event(9, sent(first));
        recorder.event(9, synced(2, 4));
        recorder.event(9, sent(second));
        recorder.event(9, sent(second));
        return Reports.told(recorder, new Violation("PersistBeforeSend", "n2 acknowledged index 1 to n3", 9));
    }

    @Test
    void diskStateIsDistinguishedFromMemoryState() throws Exception {
        try (Browser browser = open(answersThatWaited(), false)) {
            // Compare plain ASCII only, because other characters are returned escaped.
            String odd = "document.querySelector('#odd').innerText.replace(/[^ -~]/g, '')";
            assertEquals(
                    "n2 acknowledges entry 1 of term 3, which is not on its disk: the disk has entry 1 of"
                            + " term 1; the reply waited for io 4, but io 6 writes the entry 2, first: 0.000 ms  n2 "
                            + " sends to n3: AppendEntriesReply term 3 matches to 1",
                    browser.evaluate(odd).strip());
            String row = browser.evaluate("document.querySelectorAll('#nodes tbody tr')[1].innerText");
            assertTrue(row.contains("up to 1 (1@1 on disk, 1@3 in memory)"), row);
            assertTrue(row.contains("on disk t1"), row);
            String members = "{ voters: [1, 2], outgoing: [1, 3], learners: [4] }";
            assertEquals(
                    "voter; voter, joining; voter, leaving; learner; not a member",
                    browser.evaluate("[1, 2, 3, 4, 5].map(n => model.standing(n, " + members + ")).join('; ')"));
            assertEquals(List.of(), browser.complaints());
        }
    }

    @Test
    void tableOfLogsBeginsJustBeforeTheConflict() throws Exception {
        for (Sentence story : List.of(Sentence.of("the logs differ"), Sentence.of(Sentence.index(20), " differs"))) {
            RunRecorder recorder = new RunRecorder(null);
            for (int node = 1; node <= 2; node++) {
                recorder.event(1, started(node, 2, 0));
                for (int index = 1; index <= 60; index++) {
                    recorder.event(1, batch(node, index, 0, new StoredEntry(index, index < 20 ? 1 : node, "put")));
                }
            }
            Violation violation = new Violation(new Violated("LogMatching", "", story, null), 9);
            try (Browser browser = open(Reports.told(recorder, violation), false)) {
                assertEquals("17", browser.evaluate("document.querySelector('#nodes th.index').textContent"));
            }
        }
    }

    /** The log store reports more than it wrote: the disk itself still has no vote. */
    @Test
    void voteThatIsNotOnDiskIsShownForItsCandidate() throws Exception {
        RunRecorder recorder = new RunRecorder(null);
        Packet request = request(MessageType.REQUEST_VOTE, 1, 2, 1);
        recorder.event(0, started(1, 0, 0));
        recorder.event(1, new DiskEvent.BatchSubmitted(1, 1, 1, 1, 0, -1, 0, List.of()));
        recorder.event(2, synced(1, 1));
        recorder.event(2, sent(request));
        recorder.event(2, started(2, 0, 0));
        recorder.event(3, received(request));
        recorder.event(3, committed(1, 1, "", "n1", false));
        Violation violation = new Violation("PersistBeforeSend", "a vote of n1 for n1 left", 3);
        try (Browser browser = open(Reports.told(recorder, violation), false)) {
            assertEquals(
                    "n1 campaigns in term 1, but its vote for itself is not on its disk: the disk has term"
                            + " 0, no vote",
                    browser.evaluate("document.querySelector('#odd li').innerText.replace(/[^ -~]/g, '')")
                            .strip()
                            .replaceFirst(": 0.000 ms.*", ""));
            assertEquals(
                    "commits to 1 although none of the voters n1 has it, 1 needed (configuration of entry 1); too few",
                    browser.evaluate("model.events.flatMap(e => e.notes).pop()"));
            assertEquals(
                    "2 events, notes: ",
                    browser.evaluate("(seen => seen.length + ' events, notes: ' + seen.flatMap(e => e.notes).join())"
                            + "(model.events.filter(e => e.place === 'n2'))"),
                    "who receives a RequestVote does not campaign");
            String row = browser.evaluate("document.querySelectorAll('#nodes tbody tr')[0].innerText");
            assertFalse(row.contains("vote n1"), row);
            assertEquals(List.of(), browser.complaints());
        }
    }

    /**
     * Only one of three nodes sends messages. Another one starts and gets a client request, which is not part of the
     * protocol.
     */
    @Test
    void uninvolvedNodeGetsAThinLane() throws Exception {
        RunRecorder recorder = new RunRecorder(null);
        recorder.event(1, started(1, 0, 0));
        recorder.event(2, role(2, "CANDIDATE", 1));
        recorder.event(2, new ProtocolEvent.HardStateSaved(2, 1, null, 0, false, 1));
        recorder.event(3, new ClientEvent.RequestSent(1, 0, 1, 1, 4));
        recorder.event(4, new ClientEvent.RequestReceived(1, 0, 1, 1, true));
        String page = Reports.told(recorder, new Violation("ElectionSafety", "n2 became leader", 9));
        try (Browser browser = open(page, false)) {
            String room = "['n2', 'n3'].map((name, i) => diagram.lanes.get(name) - diagram.lanes.get('n' + (i + 1)))";
            assertEquals("1,3", browser.evaluate("[...layout.quiet].join()"));
            String[] rooms = browser.evaluate(room + ".join()").split(",");
            assertTrue(Integer.parseInt(rooms[0]) < 60 && Integer.parseInt(rooms[1]) < 60, String.join(" ", rooms));
            assertEquals(List.of(), browser.complaints());
        }
        try (Browser browser = open(Reports.broken(SEED, BROKEN_AT), false)) {
            assertEquals("0", browser.evaluate("layout.quiet.size"));
            assertTrue(Integer.parseInt(browser.evaluate("diagram.lanes.get('n2') - diagram.lanes.get('n1')")) > 60);
        }
    }

    @Test
    void crashShowsActorAndActionAndItsExceptionOnAClick() throws Exception {
        try (Browser browser = open(Reports.crashed(SEED, BROKEN_AT), false)) {
            String title = browser.evaluate("document.querySelector('h1').textContent");
            assertTrue(
                    title.matches("n\\d crashed at \\d+\\.\\d ms (?:when it|at the step) .*: its storage refused .*"),
                    title);
            assertFalse(title.contains("Exception"), title);
            String shown = browser.evaluate("document.querySelector('header').innerText");
            assertTrue(shown.contains("nothing was written: base 6 of term 2"), shown);
            assertFalse(shown.contains("Exception") || shown.contains("Replica.flush"), shown);
            browser.evaluate("document.querySelector('.facts summary').click()");
            browser.settle();
            assertEquals("Replica.flush:238", browser.evaluate("document.querySelector('.facts li').innerText"));
            assertTrue(browser.evaluate("document.querySelector('header').innerText")
                    .contains("java.lang.IllegalStateException"));
            assertEquals(List.of(), browser.complaints());
            keep(browser, "report-crash");
        }
    }

    @Test
    void largeRunIsDrawnOnlyWithinTheViewport() throws Exception {
        String page = Reports.clean(LARGE_SEED);
        try (Browser browser = open(page, false)) {
            int events = Integer.parseInt(browser.evaluate("model.events.length"));
            int atFirst = strokes(browser);
            browser.press("0");
            browser.settle();
            int whole = strokes(browser);
            System.out.println(events + " events: " + page.length() + " characters, " + atFirst
                    + " strokes at first, the whole run in " + whole);
            assertTrue(events > 10_000, () -> events + " events");
            assertTrue(atFirst > 100 && atFirst < events / 10, () -> atFirst + " strokes at first");
            assertTrue(whole > 100 && whole < events, () -> whole + " strokes of the whole run");
            assertFalse(browser.evaluate("document.body.textContent").contains("VIOLATION of"));
            assertEquals(List.of(), browser.complaints());
            keep(browser, "report-large");
        }
    }

    /** Counts the canvas operations of one frame. */
    private static int strokes(Browser browser) throws Exception {
        return Integer.parseInt(browser.evaluate("""
                (() => {
                  const ink = CanvasRenderingContext2D.prototype, kept = {};
                  let count = 0;
                  for (const name of ['stroke', 'fill', 'fillRect', 'fillText']) {
                    kept[name] = ink[name];
                    ink[name] = function (...given) { count++; return kept[name].apply(this, given); };
                  }
                  diagram.draw();
                  Object.assign(ink, kept);
                  return count;
                })()"""));
    }

    private Browser open(String page, boolean dark) throws Exception {
        Path file = Files.writeString(folder.resolve("report.html"), page);
        Browser browser = Browser.open(program, file, 1500, 1400, dark);
        browser.settle();
        return browser;
    }

    private static void keep(Browser browser, String name) throws Exception {
        Files.createDirectories(SHOTS);
        Files.write(SHOTS.resolve(name + ".png"), browser.screenshot());
    }
}

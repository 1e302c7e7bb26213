package dev.seaworthy.sim.campaign;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.depth.Depth;
import dev.seaworthy.sim.RunResult;
import dev.seaworthy.sim.RunSink;
import dev.seaworthy.sim.scenario.Portfolio;
import dev.seaworthy.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class CampaignTest {
    @Test
    void totalsAreTheSumsOverAllSeeds() throws InterruptedException {
        Totals totals = run(new CampaignPlan(1, 4, Portfolio.ofNodes(5), 1, CampaignPlan.NO_END))
                .totals();
        assertEquals(4, totals.seeds());
        assertEquals(100, totals.events());
        assertEquals(200, totals.virtualNanos());
        assertEquals(8, totals.elections());
        assertEquals(30, totals.commits());
        assertEquals(16, totals.operations());
        assertEquals(20, totals.unknownOperations());
        assertEquals("{ALL=10, EVEN=2}", totals.faults().toString());
    }

    @Tag("slow")
    @Test
    void theNumberOfThreadsChangesNothingButTime() throws InterruptedException {
        CampaignResult alone =
                run(new CampaignPlan(7, Depth.of(300, 3_000), Portfolio.DEFAULT, 1, CampaignPlan.NO_END));
        for (int jobs : new int[] {2, 5}) {
            CampaignResult together =
                    run(new CampaignPlan(7, Depth.of(300, 3_000), Portfolio.DEFAULT, jobs, CampaignPlan.NO_END));
            assertEquals(alone.totals(), together.totals());
            assertEquals(alone.violations(), together.violations());
            assertEquals(alone.findings(), together.findings());
        }
    }

    @Tag("slow")
    @Test
    void allViolationsAreCountedAndTheLowestSeedsAreKept() throws InterruptedException {
        CampaignResult result = run(new CampaignPlan(1, 2_000, Portfolio.DEFAULT, 2, CampaignPlan.NO_END));
        assertFalse(result.isClean());
        assertEquals(200, result.violations());
        assertEquals(Campaign.FINDINGS_MAX, result.findings().size());
        for (int i = 0; i < Campaign.FINDINGS_MAX; i++) {
            assertEquals(10L * i + 3, result.findings().get(i).seed());
            assertEquals("NoThrees", result.findings().get(i).violation().property());
        }
    }

    @Test
    void runThatThrowsIsAFindingAndTheOthersContinue() throws InterruptedException {
        for (Throwable failure : List.of(
                new IllegalStateException("no"),
                new AssertionError("no"),
                new StackOverflowError(),
                new Exception("no"))) {
            Simulator simulator = new ArithmeticSimulator(2, failure);
            CampaignPlan plan = new CampaignPlan(1, 5, Portfolio.DEFAULT, 2, CampaignPlan.NO_END);
            CampaignResult result = new Campaign(
                            simulator,
                            plan,
                            CampaignTest::standingStill,
                            CampaignTest::standingStill,
                            CampaignProgress.NONE)
                    .run();
            assertEquals(5, result.totals().seeds());
            assertEquals(10 * (1 + 3 + 4 + 5), result.totals().events());
            assertEquals(2, result.violations());
            Finding crash = result.findings().get(0);
            assertEquals(2, crash.seed());
            assertEquals(CrashViolation.PROPERTY, crash.violation().property());
            assertTrue(crash.violation().story().startsWith(failure.getClass().getName()));
        }
    }

    @Test
    void noSeedIsBegunAfterTheTimeIsOver() throws InterruptedException {
        AtomicLong calls = new AtomicLong();
        LongSupplier tenNanosAnAnswer = () -> 10 * calls.getAndIncrement();
        CampaignPlan plan = new CampaignPlan(1, 1_000, Portfolio.DEFAULT, 1, 95);
        CampaignResult result = new Campaign(
                        new ArithmeticSimulator(),
                        plan,
                        tenNanosAnAnswer,
                        CampaignTest::standingStill,
                        CampaignProgress.NONE)
                .run();
        // One reading at the start, then one before each seed: 10, 20, ..., 90.
        assertEquals(9, result.totals().seeds());
        assertEquals(10 * 45, result.totals().events());
    }

    @Test
    void workIsMeasuredByTheThreadsThatDoIt() throws InterruptedException {
        AtomicLong calls = new AtomicLong();
        LongSupplier tenNanosAnAnswer = () -> 10 * calls.getAndIncrement();
        CampaignPlan plan = new CampaignPlan(1, 4, Portfolio.DEFAULT, 1, CampaignPlan.NO_END);
        Campaign campaign = new Campaign(
                new ArithmeticSimulator(), plan, CampaignTest::standingStill, tenNanosAnAnswer, CampaignProgress.NONE);
        CampaignResult result = campaign.run();
        assertEquals(4 * 10, result.busyNanos());
        assertEquals(0, result.wallNanos());
    }

    @Test
    void runThatNeverEndsIsAFindingAndIsAbandoned() throws InterruptedException {
        CountDownLatch never = new CountDownLatch(1);
        CampaignPlan plan = new CampaignPlan(2, 2, Portfolio.DEFAULT, 1, CampaignPlan.NO_END);
        CampaignResult result = new Campaign(
                        new StuckSimulator(never),
                        plan,
                        CampaignTest::standingStill,
                        CampaignTest::standingStill,
                        CampaignProgress.NONE)
                .run(new RunWatchdog(1));
        assertEquals(1, result.totals().seeds());
        Finding endless = result.findings().get(0);
        assertEquals(2, endless.seed());
        assertEquals(CrashViolation.PROPERTY, endless.violation().property());
        assertTrue(endless.violation().story().contains("the run did not end within"));
        never.countDown();
    }

    /** A simulator whose runs do not end before the latch opens. */
    private record StuckSimulator(CountDownLatch end) implements Simulator {
        @Override
        public Scenario scenario(long seed, Portfolio portfolio) {
            return new ArithmeticSimulator().scenario(seed, portfolio);
        }

        @Override
        public RunResult run(Scenario scenario, RunSink trace) {
            try {
                end.await();
            } catch (InterruptedException nobodyDoes) {
                throw new AssertionError(nobodyDoes);
            }
            return new ArithmeticSimulator().run(scenario, trace);
        }
    }

    @Test
    void progressIsReportedAfterEverySeed() throws InterruptedException {
        List<String> told = new ArrayList<>();
        CampaignProgress progress = (seeds, events, violations) -> told.add(seeds + " " + events + " " + violations);
        CampaignPlan plan = new CampaignPlan(2, 4, Portfolio.DEFAULT, 1, CampaignPlan.NO_END);
        new Campaign(
                        new ArithmeticSimulator(),
                        plan,
                        CampaignTest::standingStill,
                        CampaignTest::standingStill,
                        progress)
                .run();
        assertEquals(List.of("1 20 0", "2 50 1", "3 90 1"), told);
    }

    @Test
    void aWatcherThatThrowsIsNotTakenForACrashOfTheRun() {
        CampaignProgress angry = (seeds, events, violations) -> {
            throw new IllegalArgumentException("I do not want to know");
        };
        CampaignPlan plan = new CampaignPlan(1, 2, Portfolio.DEFAULT, 1, CampaignPlan.NO_END);
        Campaign campaign = new Campaign(
                new ArithmeticSimulator(), plan, CampaignTest::standingStill, CampaignTest::standingStill, angry);
        assertThrows(IllegalStateException.class, campaign::run);
    }

    @Test
    void ratesAreEventsPerSecondOfWallTimeAndOfWork() {
        CampaignResult result = new CampaignResult(
                CampaignResult.ofOne(new ArithmeticSimulator().run(new ArithmeticSimulator().scenario(5, 0), null), 1)
                        .totals(),
                0,
                List.of(),
                500_000_000L,
                1_000_000_000L);
        assertEquals(100.0, result.eventsPerSecond());
        assertEquals(50.0, result.eventsPerSecondPerCore());
    }

    @Test
    void invalidPlansAreRefused() {
        assertThrows(IllegalArgumentException.class, () -> new CampaignPlan(2, 1, Portfolio.DEFAULT, 1, 1));
        assertThrows(
                IllegalArgumentException.class, () -> new CampaignPlan(1, Long.MAX_VALUE, Portfolio.DEFAULT, 1, 1));
        assertThrows(IllegalArgumentException.class, () -> new CampaignPlan(1, 2, Portfolio.DEFAULT, 0, 1));
        assertThrows(IllegalArgumentException.class, () -> new CampaignPlan(1, 2, Portfolio.DEFAULT, 1, -1));
    }

    private static CampaignResult run(CampaignPlan plan) throws InterruptedException {
        return new Campaign(
                        new ArithmeticSimulator(),
                        plan,
                        CampaignTest::standingStill,
                        CampaignTest::standingStill,
                        CampaignProgress.NONE)
                .run();
    }

    private static long standingStill() {
        return 0;
    }
}

package dev.seaworthy.cli.zoo;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.NumberFormats;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.zoo.PatchCompiler;
import dev.seaworthy.zoo.PatchableSimulator;
import dev.seaworthy.zoo.PatchedBuild;
import dev.seaworthy.zoo.Reproducer;
import dev.seaworthy.zoo.ZooCorpus;
import dev.seaworthy.zoo.ZooPatch;
import dev.seaworthy.zoo.ZooPatchException;
import dev.seaworthy.zoo.ZooReplay;
import dev.seaworthy.zoo.ZooRow;
import dev.seaworthy.zoo.ZooShrink;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Compiles, replays and searches for many bugs in parallel, with one simulator per thread. Its methods throw
 * {@link BadInputException} for an unusable patch or scenario.
 */
final class ZooRunner implements AutoCloseable {
    private final Path home;
    private final PrintWriter progress;
    private final ExecutorService threads;

    @SuppressWarnings("ThreadLocalUsage") // The threads end with this object.
    private final ThreadLocal<PatchableSimulator> simulators = ThreadLocal.withInitial(PatchableSimulator::new);

    ZooRunner(Path home, int jobs, PrintWriter progress) {
        this.home = home;
        this.progress = progress;
        threads = Executors.newFixedThreadPool(jobs);
    }

    List<PatchedBuild> compile(List<ZooPatch> patches) throws InterruptedException {
        try (PatchCompiler compiler = new PatchCompiler(home)) {
            return inParallel(patches, compiler::compile);
        }
    }

    /** Replays those bugs that have a reproducer in the corpus. */
    List<ZooReplay> replay(List<PatchedBuild> builds, ZooCorpus corpus) throws InterruptedException {
        List<PatchedBuild> recorded = builds.stream()
                .filter(build -> Files.exists(corpus.fileOf(build.patch())))
                .toList();
        AtomicInteger done = new AtomicInteger();
        return inParallel(recorded, build -> {
            Reproducer reproducer = corpus.read(build.patch()).orElseThrow();
            ZooReplay replay = ZooReplay.of(build, reproducer, simulators.get().with(build));
            printProgress(done, recorded.size(), build.patch(), replay.problem().orElse("replayed"));
            return replay;
        });
    }

    List<ZooRow> search(List<PatchedBuild> builds, BugSearch search) throws InterruptedException {
        AtomicInteger done = new AtomicInteger();
        return inParallel(builds, build -> {
            ZooRow row = search.run(build, simulators.get());
            printProgress(done, builds.size(), build.patch(), summary(row));
            return row;
        });
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }

    private static String summary(ZooRow row) {
        String found = row.found().isFound()
                ? "found in "
                        + row.found()
                                .step()
                                .map(step -> "step " + step)
                                .orElse("seed " + row.found().seed())
                : "not found";
        if (row.shrink() == null) {
            return found;
        }
        Scenario small = row.shrink().shrunk().scenario();
        return found + ", shrunk to " + NumberFormats.count(ZooShrink.faults(small), "fault") + " and "
                + NumberFormats.count(small.operationCount(), "operation");
    }

    private synchronized void printProgress(AtomicInteger done, int all, ZooPatch patch, String result) {
        progress.println(done.incrementAndGet() + "/" + all + " " + patch.name() + ": " + result);
        progress.flush();
    }

    private interface Step<A, B> {
        B of(A input) throws ZooPatchException;
    }

    /** The results in the order of the inputs. */
    private <A, B> List<B> inParallel(List<A> inputs, Step<A, B> step) throws InterruptedException {
        List<Future<B>> futures = new ArrayList<>();
        for (A input : inputs) {
            futures.add(threads.submit(() -> step.of(input)));
        }
        List<B> results = new ArrayList<>();
        try {
            for (Future<B> future : futures) {
                results.add(future.get());
            }
        } catch (ExecutionException failure) {
            if (failure.getCause() instanceof ZooPatchException unusable) {
                throw new BadInputException(unusable.getMessage(), unusable);
            }
            throw new IllegalStateException("a run of the zoo failed", failure.getCause());
        }
        return results;
    }
}

package dev.seaworthy.cli.torture;

import dev.seaworthy.checker.History;
import dev.seaworthy.storage.concurrent.DaemonThreads;
import dev.seaworthy.torture.ConvergenceCheck;
import dev.seaworthy.torture.Endpoints;
import dev.seaworthy.torture.FailoverTimes;
import dev.seaworthy.torture.FaultKind;
import dev.seaworthy.torture.FaultSchedule;
import dev.seaworthy.torture.FaultTargets;
import dev.seaworthy.torture.FaultType;
import dev.seaworthy.torture.KvTraffic;
import dev.seaworthy.torture.MinorityCheck;
import dev.seaworthy.torture.Nemesis;
import dev.seaworthy.torture.NemesisLog;
import dev.seaworthy.torture.ProxyNetwork;
import dev.seaworthy.torture.workload.WorkloadKind;
import dev.seaworthy.torture.workload.WorkloadRunner;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** A schedule carried out on a running cluster, with clients at work: what came of it. One thread. */
public record TortureRun(
        FaultSchedule schedule, FaultTargets victims, ProxyNetwork network, NemesisLog nemesisLog, int clients) {
    private static final Duration CONVERGENCE = Duration.ofSeconds(60);

    private static final long POLL_MILLIS = 50;

    /**
     * What came of it.
     *
     * @param history what the clients saw
     * @param transactions what those of the workload {@code appends} saw
     * @param faults how often each form was carried out
     * @param losses how long writes were unavailable after the leader was lost
     * @param workloads how many observations of each workload were checked
     * @param nanos how long clients were at work
     * @param problems what must not be, each in a sentence
     */
    public record Outcome(
            History history,
            History transactions,
            Map<FaultType, Integer> faults,
            Map<FaultKind, FailoverTimes.Losses> losses,
            Map<WorkloadKind, Long> workloads,
            long nanos,
            List<String> problems) {
        static Outcome notStarted(List<String> problems) {
            return new Outcome(History.of(List.of()), History.of(List.of()), Map.of(), Map.of(), Map.of(), 0, problems);
        }
    }

    /** Notified periodically of the progress. */
    @FunctionalInterface
    public interface Progress {
        void at(long millis, long operations, String doing);
    }

    /**
     * Carries it out.
     *
     * @param mayKill whether the last check may kill a minority
     * @param fallen reports a node that exited without being killed, which ends the run
     * @throws IOException where the machine does not let it, which is no fault of the nodes
     */
    public Outcome run(WorkloadRunner workloads, boolean mayKill, Supplier<Optional<String>> fallen, Progress progress)
            throws IOException, InterruptedException {
        workloads.prepare();
        Endpoints cluster = new Endpoints(victims.clients(), workloads.root(), workloads.groups());
        if (cluster.groups() > 0) {
            List<String> early = workloads.violations().isEmpty()
                    ? new ConvergenceCheck(cluster, CONVERGENCE)
                            .problem().stream().toList()
                    : workloads.violations();
            if (!early.isEmpty()) {
                return Outcome.notStarted(early);
            }
        }
        FailoverTimes recovery = new FailoverTimes();
        Nemesis nemesis = new Nemesis(schedule, victims, network, recovery, nemesisLog);
        KvTraffic traffic = new KvTraffic(cluster, clients, schedule.seed(), recovery);
        List<String> problems = new ArrayList<>();
        long start = System.nanoTime();
        traffic.start();
        workloads.start();
        try {
            injectFaults(nemesis, cluster, () -> {
                progress.at(millisSince(start), traffic.answered(), nemesis.currentActivity());
                fallen.get().ifPresent(problems::add);
                return !problems.isEmpty() || !workloads.violations().isEmpty();
            });
        } finally {
            traffic.stop();
        }
        long nanos = System.nanoTime() - start;
        workloads.stop();
        network.heal();
        if (problems.isEmpty() && workloads.violations().isEmpty()) {
            checkAfterFaults(cluster, traffic, workloads, mayKill).ifPresent(problems::add);
            fallen.get().ifPresent(problems::add);
        }
        problems.forEach(nemesisLog::log);
        problems.addAll(workloads.violations());
        return new Outcome(
                traffic.history(),
                workloads.transactions(),
                nemesis.done(),
                recovery.byKind(),
                workloads.counts(),
                nanos,
                List.copyOf(problems));
    }

    /** Runs the nemesis until the schedule's time is over or {@code failed}, which is polled, returns true. */
    private void injectFaults(Nemesis nemesis, Endpoints cluster, BooleanSupplier failed)
            throws IOException, InterruptedException {
        AtomicBoolean over = new AtomicBoolean();
        AtomicReference<Exception> failure = new AtomicReference<>();
        Thread thread = DaemonThreads.daemon("torture-nemesis", () -> runNemesis(nemesis, cluster, over, failure));
        long start = System.nanoTime();
        thread.start();
        try {
            while (!failed.getAsBoolean() && failure.get() == null && millisSince(start) < schedule.millis()) {
                TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
            }
        } finally {
            over.set(true);
            thread.join();
        }
        if (failure.get() instanceof IOException refused) {
            throw refused;
        } else if (failure.get() != null) {
            throw new IllegalStateException("the schedule could not be carried out", failure.get());
        }
    }

    private Optional<String> checkAfterFaults(
            Endpoints cluster, KvTraffic traffic, WorkloadRunner workloads, boolean mayKill)
            throws IOException, InterruptedException {
        nemesisLog.log("clients have stopped; all faults have ended");
        workloads.settle(CONVERGENCE);
        if (!workloads.violations().isEmpty()) {
            return Optional.empty();
        }
        Optional<String> problem = new ConvergenceCheck(cluster, CONVERGENCE).problem();
        if (problem.isPresent()) {
            return problem;
        }
        if (!traffic.readBack(CONVERGENCE)) {
            return Optional.of("the keys cannot be read, although no fault is active");
        }
        workloads.finish(traffic.history(), CONVERGENCE);
        return !mayKill || schedule.faults().isEmpty() || schedule.nodes() < 3
                ? Optional.empty()
                : checkWithoutMinority(cluster);
    }

    private Optional<String> checkWithoutMinority(Endpoints cluster) throws IOException, InterruptedException {
        nemesisLog.log("checking the service with a minority down");
        Optional<String> problem = MinorityCheck.problem(cluster, victims, CONVERGENCE);
        return problem.isPresent() ? problem : new ConvergenceCheck(cluster, CONVERGENCE).problem();
    }

    private static void runNemesis(
            Nemesis nemesis, Endpoints cluster, AtomicBoolean over, AtomicReference<Exception> failure) {
        try {
            nemesis.run(cluster, over::get);
        } catch (IOException | RuntimeException e) {
            failure.set(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            failure.set(e);
        }
    }

    private static long millisSince(long start) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
    }
}

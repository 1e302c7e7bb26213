package dev.seaworthy.bench.embedded;

import dev.seaworthy.bench.machine.MachineCpuTime;
import dev.seaworthy.bench.machine.ResourceUsage;
import dev.seaworthy.bench.machine.Spread;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * One turn of a system under a load of puts.
 *
 * @param stolenShare the part of the processors' time that the machine's host took
 */
public record PutRun(long puts, double seconds, long failures, ResourceUsage usage, double stolenShare) {
    private static final int RAMP_MILLIS = 500;

    /** Processes that use less of a processor than this have finished their compactions. */
    private static final double IDLE_CORES_MAX = 0.2;

    private static final int IDLE_CHECK_MILLIS = 200;

    /** Runs the load, with so many puts in flight, and waits until the processes are idle again. */
    static PutRun measure(HostProcesses hosts, int valueBytes, int inFlight, int seconds)
            throws IOException, InterruptedException {
        hosts.ask("value " + valueBytes);
        return measure(hosts, inFlight, seconds);
    }

    /** The same with the load that the hosts were last set to. */
    public static PutRun measure(HostProcesses hosts, int inFlight, int seconds)
            throws IOException, InterruptedException {
        hosts.ask("load " + inFlight);
        TimeUnit.MILLISECONDS.sleep(RAMP_MILLIS);
        PutRun run = observe(hosts, seconds);
        hosts.ask("load 0");
        awaitIdle(hosts);
        return run;
    }

    /** Measures a load that is already running, and leaves it running. */
    static PutRun observe(HostProcesses hosts, int seconds) throws IOException, InterruptedException {
        long failedBefore = hosts.ask("failures");
        MachineCpuTime machineBefore = MachineCpuTime.now();
        ResourceUsage compilersBefore = ResourceUsage.of(hosts.pids());
        long before = hosts.ask("committed");
        long begun = System.nanoTime();
        ResourceUsage usageBefore = ResourceUsage.totalsOf(hosts.pids());
        TimeUnit.SECONDS.sleep(seconds);
        long puts = hosts.ask("committed") - before;
        double elapsed = (System.nanoTime() - begun) / 1e9;
        ResourceUsage usage = ResourceUsage.totalsOf(hosts.pids()).since(usageBefore);
        double compilingSeconds =
                ResourceUsage.of(hosts.pids()).since(compilersBefore).compilingSeconds();

        return new PutRun(
                puts,
                elapsed,
                hosts.ask("failures") - failedBefore,
                new ResourceUsage(usage.cpuSeconds(), compilingSeconds, usage.writtenBytes()),
                MachineCpuTime.now().since(machineBefore).stolenShare());
    }

    /** The background work of one system must not fall into the turn of the next. */
    private static void awaitIdle(HostProcesses hosts) throws IOException, InterruptedException {
        ResourceUsage before;
        do {
            before = ResourceUsage.of(hosts.pids());
            TimeUnit.MILLISECONDS.sleep(IDLE_CHECK_MILLIS);
        } while (ResourceUsage.of(hosts.pids()).since(before).cpuSeconds() > IDLE_CORES_MAX * IDLE_CHECK_MILLIS / 1e3);
    }

    /** The successful calls per second. */
    public double perSecond() {
        return puts / seconds;
    }

    /** The processor time of all processes per successful call. */
    public double cpuMicrosPerPut() {
        return 1e6 * usage.cpuSeconds() / puts;
    }

    private double bytesPerPutAndNode() {
        return (double) usage.writtenBytes() / puts / HostProcesses.HOSTS;
    }

    /** The medians of a system's runs. */
    static String summarize(List<PutRun> runs) {
        return String.format(
                Locale.ROOT,
                "%,8.0f puts/s; %5.1f us of processor time per put, %2.0f %% compiling;"
                        + " %,6.0f B written per put and node; %,d failed; CPU steal up to %.0f %%",
                Spread.of(runs, PutRun::perSecond).median(),
                Spread.of(runs, PutRun::cpuMicrosPerPut).median(),
                Spread.of(runs, it -> 100 * it.usage.compilingSeconds() / it.usage.cpuSeconds())
                        .median(),
                Spread.of(runs, PutRun::bytesPerPutAndNode).median(),
                runs.stream().mapToLong(PutRun::failures).sum(),
                100 * Spread.of(runs, PutRun::stolenShare).max());
    }

    /** The ratios of a system's runs to another system's runs in the same turns. */
    static String ratios(List<PutRun> runs, List<PutRun> baseline) {
        return "puts/s %s; processor time per put %s; bytes written per put %s"
                .formatted(
                        Spread.ofRatios(runs, baseline, PutRun::perSecond),
                        Spread.ofRatios(runs, baseline, PutRun::cpuMicrosPerPut),
                        Spread.ofRatios(runs, baseline, PutRun::bytesPerPutAndNode));
    }
}

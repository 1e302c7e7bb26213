package dev.seaworthy.bench.embedded;

import dev.seaworthy.bench.machine.Footprint;
import dev.seaworthy.bench.machine.MachineCpuTime;
import dev.seaworthy.bench.machine.ResourceUsage;
import dev.seaworthy.bench.machine.Spread;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * One turn of a system without a load. The figures are sums over its three processes.
 *
 * @param cores the processor time per second
 * @param stolenShare the part of the processors' time that the machine's host took
 */
record IdleRun(double cores, Footprint footprint, double stolenShare) {
    static IdleRun observe(HostProcesses hosts, int seconds) throws IOException, InterruptedException {
        MachineCpuTime machineBefore = MachineCpuTime.now();
        ResourceUsage before = ResourceUsage.totalsOf(hosts.pids());
        long begun = System.nanoTime();
        TimeUnit.SECONDS.sleep(seconds);
        double cpuSeconds = ResourceUsage.totalsOf(hosts.pids()).since(before).cpuSeconds();
        return new IdleRun(
                cpuSeconds * 1e9 / (System.nanoTime() - begun),
                Footprint.of(hosts.pids()),
                MachineCpuTime.now().since(machineBefore).stolenShare());
    }

    private double residentMib() {
        return footprint.residentBytes() / (double) (1 << 20);
    }

    /** The medians of a system's runs. */
    static String summarize(List<IdleRun> runs) {
        return String.format(
                Locale.ROOT,
                "%,6.0f MiB resident; %5.1f %% of a core; CPU steal up to %.0f %%",
                Spread.of(runs, IdleRun::residentMib).median(),
                100 * Spread.of(runs, IdleRun::cores).median(),
                100 * Spread.of(runs, IdleRun::stolenShare).max());
    }

    /** The ratios of a system's runs to another system's runs in the same turns. */
    static String ratios(List<IdleRun> runs, List<IdleRun> baseline) {
        return "resident memory %s; processor time %s"
                .formatted(
                        Spread.ofRatios(runs, baseline, IdleRun::residentMib),
                        Spread.ofRatios(runs, baseline, IdleRun::cores));
    }
}

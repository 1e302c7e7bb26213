package dev.seaworthy.bench.node;

import dev.seaworthy.bench.machine.ResourceUsage;
import org.HdrHistogram.Histogram;

/**
 * The results of one period of load.
 *
 * @param seconds its duration
 * @param nanos the latencies of the requests answered during that time
 * @param failures the number of failed requests
 * @param servers the resources used by the servers
 * @param foreignCores how many processors were busy with neither this process nor a server, on average
 * @param stolenShare the fraction of CPU time taken by the host
 */
record RoundResult(
        double seconds,
        Histogram nanos,
        long failures,
        ResourceUsage servers,

        double foreignCores,
        double stolenShare) {
    private static final double MICROS_PER_SECOND = 1e6;
    private static final double NANOS_PER_MILLI = 1e6;

    double perSecond() {
        return nanos.getTotalCount() / seconds;
    }

    double p50Millis() {
        return nanos.getValueAtPercentile(50) / NANOS_PER_MILLI;
    }

    double p99Millis() {
        return nanos.getValueAtPercentile(99) / NANOS_PER_MILLI;
    }

    double p999Millis() {
        return nanos.getValueAtPercentile(99.9) / NANOS_PER_MILLI;
    }

    /** Of all servers, per request. */
    double cpuMicros() {
        return perRequest(servers.cpuSeconds() * MICROS_PER_SECOND);
    }

    /** The part of the servers' processor time that JIT compilers took, from 0 to 1. */
    double compilingShare() {
        return servers.cpuSeconds() == 0 ? 0 : servers.compilingSeconds() / servers.cpuSeconds();
    }

    /** By all servers, per request. */
    double writtenBytes() {
        return perRequest((double) servers.writtenBytes());
    }

    private double perRequest(double total) {
        return total / (double) Math.max(1, nanos.getTotalCount());
    }
}

package dev.seaworthy.sim.world;

import dev.seaworthy.engine.core.Limits;
import dev.seaworthy.engine.group.HostOptions;
import dev.seaworthy.sim.scenario.HostSpec;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.storage.MarkSync;
import dev.seaworthy.storage.thread.StorageLimits;
import java.util.Objects;

/** A scenario's settings in the types of production. */
public record HostSettings(
        HostSpec hosts, HostOptions options, StorageLimits storage, MarkSync markSync, long frameNanos) {
    public static HostSettings of(Scenario scenario) {
        HostSpec hosts = scenario.hosts();
        HostOptions options = hosts.options(scenario.limits(), scenario.replica());
        Long markNanos = scenario.disk().markNanos();
        StorageLimits usual = StorageLimits.DEFAULT;
        StorageLimits storage = new StorageLimits(
                scenario.disk().mergeBytesMax(),
                usual.queueBatchesMax(),
                options.memoryPartBytes(),
                hosts.stalledNanos(),
                hosts.stalledNanos(),
                usual.fullBytes(),
                usual.spaceAgainBytes(),
                hosts.pollNanos(),
                Objects.requireNonNullElse(markNanos, usual.markNanos()),
                usual.closePatienceNanos());
        return new HostSettings(
                hosts,
                options,
                storage,
                markNanos == null ? MarkSync.BEFORE_ACKNOWLEDGING : MarkSync.LATER,
                scenario.network().delayMaxNanos());
    }

    public Limits limits() {
        return options.limits();
    }
}

package dev.seaworthy.sim.scenario;

import dev.seaworthy.kv.KvLimits;
import dev.seaworthy.kv.mvcc.StoreLimits;
import dev.seaworthy.kv.watch.WatcherRegistry;
import dev.seaworthy.server.port.CompactionPolicy;
import dev.seaworthy.server.port.ServerLimits;
import dev.seaworthy.server.watch.WatchLimits;
import dev.seaworthy.sim.kernel.RecordDraft;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Draws the server of a scenario. Each group of limits is either ample, or so small that it is reached. Not thread
 * safe.
 */
final class ServerSpecGenerator {
    private static final long SECOND_NANOS = 1_000_000_000;

    private static final int STRESS_PERCENT = 25;
    private static final List<RequestFeature> OF_CANARIES = List.of(RequestFeature.FOLLOW_UPS, RequestFeature.CANARIES);

    private final Dice random;
    private final long unitNanos;
    private final ServerSpec plain;

    /** @param unitNanos the scenario's {@link Scenario#progressUnitNanos} */
    ServerSpecGenerator(Dice random, long unitNanos) {
        this.random = random;
        this.unitNanos = unitNanos;
        plain = ServerSpec.plain(unitNanos);
    }

    /**
     * @param changesMembers whether clients may change the membership and move the leadership
     * @param scarcePercent how likely its queues and budgets are small
     */
    ServerSpec draw(int nodes, boolean changesMembers, int scarcePercent) {
        boolean scarce = random.chance(scarcePercent);
        ServerLimits limits = new ServerLimits(
                calls(scarce && random.chance(60)),
                responses(scarce && random.chance(70)),
                forwarding(),
                leases(),
                users(scarce && random.chance(60)),
                random.chance(15) ? random.logUniform(2_000, 40_000) : ServerSpec.AMPLE);
        int valueBytesMax = random.chance(40) ? random.logUniform(16, 600) : 0;
        boolean hasSmallQuota = limits.storeBytesMax() < ServerSpec.AMPLE;
        ServerSpec drawn = new ServerSpec(
                limits,
                random.chance(70) ? watches() : plain.watchLimits(),
                random.logUniform(10_000, unitNanos / 10 + 10_000),
                random.oneOf(0, 500_000, 500_000, 1_000_000),
                changesMembers ? share(25, 40_000, 200_000) : 0,
                share(40, 20_000, 150_000),
                share(25, 50_000, 300_000),
                share(70, 100_000, 900_000),
                share(60, 10_000, 200_000),
                share(50, 20_000, 600_000),
                valueBytesMax,
                random.chance(20)
                        ? random.between(unitNanos, 20 * unitNanos)
                        : null, // As in production, an attempt may last longer than a short lease.
                random.chance(10) ? unitNanos + random.between(SECOND_NANOS / 4, 2 * SECOND_NANOS) : null,
                random.chance(10) ? random.between(unitNanos, 10 * unitNanos) : null,
                requestFeatures(),
                random.chance(70) ? storeLimits(valueBytesMax) : null,
                random.chance(hasSmallQuota ? 60 : 15) ? compaction() : null,
                random.chance(hasSmallQuota ? 70 : 15) ? true : null,
                null,
                null);
        ApplicationSpec application = drawn.applicationPpm() > 0 && random.chance(60) ? application(nodes) : null;
        StressSpec stress = new StressSpec(random.between(10, 30), percentOfUnit(2, 8));
        return random.chance(STRESS_PERCENT)
                ? withSmallStore(drawn).with(application, stress)
                : drawn.with(application, null);
    }

    /** Draws a server whose limits are never reached, and whose clients use every feature. */
    ServerSpec drawForCanaries(int nodes, boolean changesMembers) {
        List<RequestFeature> features = new ArrayList<>(Objects.requireNonNullElse(requestFeatures(), List.of()));
        features.addAll(OF_CANARIES);
        return new RecordDraft<>(plain)
                .set("limits.users", users(false))
                .set("workerMeanNanos", random.logUniform(10_000L, 300_000L))
                .set("etcdClientPpm", 500_000)
                .set("memberPpm", changesMembers ? share(25, 40_000, 100_000) : 0)
                .set("maintenancePpm", 120_000)
                .set("applicationPpm", 350_000)
                .set("burstPpm", share(50, 100_000, 600_000))
                .set("valueBytesMax", random.logUniform(16, 2_000))
                .set("requestFeatures", features)
                .set("application", application(nodes))
                .build();
    }

    /** Draws only the limits that do not depend on the sizes of a user's commands and answers. */
    ServerSpec drawForApplication() {
        return new RecordDraft<>(plain)
                .set("limits.calls", calls(random.chance(30)))
                .build();
    }

    /** Often lowers the quota to one that bursts of writes reach. */
    private ServerSpec withSmallStore(ServerSpec spec) {
        long quota = random.chance(50)
                ? random.logUniform(2_000, 20_000)
                : spec.limits().storeBytesMax();
        return new RecordDraft<>(spec).set("limits.storeBytesMax", quota).build();
    }

    private ApplicationSpec application(int nodes) {
        return new ApplicationSpec(
                random.logUniform(2, 40),
                random.logUniform(300, 20_000),
                random.between(1, 3),
                percentOfUnit(30, 200),
                percentOfUnit(20, 600),
                random.between(1, 3),
                IntStream.rangeClosed(1, nodes)
                        .filter(any -> random.chance(40))
                        .boxed()
                        .toList(),
                random.between(1, 4) == 4 ? true : null,
                random.chance(50) ? true : null);
    }

    private CompactionPolicy compaction() {
        CompactionPolicy.Mode mode = random.oneOf(CompactionPolicy.Mode.values());
        long retention = mode == CompactionPolicy.Mode.REVISION ? random.logUniform(1, 30) : percentOfUnit(50, 3_000);
        return new CompactionPolicy(mode, retention, percentOfUnit(30, 300));
    }

    /** A reply can always hold one pair, which is all that a lock reads. */
    private StoreLimits storeLimits(int valueBytesMax) {
        return new StoreLimits(
                random.chance(40) ? valueBytesMax + random.logUniform(100L, 1_000L) : KvLimits.REPLY_BYTES_MAX,
                random.chance(50) ? random.between(1, 2) : KvLimits.EXPIRIES_MAX,
                random.logUniform(1, 16),
                random.logUniform(1, 30));
    }

    private List<RequestFeature> requestFeatures() {
        List<RequestFeature> features = Stream.of(RequestFeature.values())
                .filter(feature -> !OF_CANARIES.contains(feature)
                        && random.chance(
                                switch (feature) {
                                    case BACKOFF -> 90;
                                    case SYNCED_ENDPOINTS -> 80;
                                    default -> 50;
                                }))
                .toList();
        return features.isEmpty() ? null : features;
    }

    private int share(int percent, int minPpm, int maxPpm) {
        return random.chance(percent) ? random.logUniform(minPpm, maxPpm) : 0;
    }

    private long percentOfUnit(int min, int max) {
        return 1 + unitNanos * random.logUniform(min, max) / 100;
    }

    private ServerLimits.Calls calls(boolean scarce) {
        return new ServerLimits.Calls(
                random.chance(30) ? percentOfUnit(100, 400) : percentOfUnit(600, 1000),
                percentOfUnit(8, 30),
                scarce ? random.logUniform(1, 12) : ServerSpec.AMPLE,
                scarce && random.chance(50) ? random.logUniform(300, 5_000) : ServerSpec.AMPLE,
                percentOfUnit(100, 400),
                percentOfUnit(30, 200));
    }

    private ServerLimits.Responses responses(boolean scarce) {
        long bytesMax = scarce ? random.logUniform(2_000, 40_000) : ServerSpec.AMPLE;
        long smallBytes = random.logUniform(200, 2_000);
        return new ServerLimits.Responses(
                bytesMax,
                scarce ? bytesMax / random.between(1, 4) : bytesMax,
                smallBytes,
                random.logUniform(1, smallBytes),
                random.chance(60) ? random.between(1, 4) : 1_000,
                random.between(1, 3),
                scarce ? random.between(1, 2) : ServerSpec.AMPLE);
    }

    private ServerLimits.Forwarding forwarding() {
        return new ServerLimits.Forwarding(
                percentOfUnit(5, 50),
                random.chance(40) ? random.logUniform(30, 3_000) : ServerSpec.AMPLE,
                random.chance(50) ? random.logUniform(60, 2_000) : 1 << 16);
    }

    private ServerLimits.Leases leases() {
        return new ServerLimits.Leases(
                random.between(1, 2),
                random.between(1, 3),
                percentOfUnit(50, 400),
                percentOfUnit(5, 50),
                random.logUniform(1, 20),
                random.chance(50) ? random.between(1, 3) : KvLimits.RENEWALS_MAX);
    }

    private ServerLimits.Users users(boolean scarce) {
        return new ServerLimits.Users(
                random.chance(70)
                        ? random.between(1, 3) * SECOND_NANOS
                        : plain.limits().users().tokenTtlNanos(),
                random.between(1, 3),
                scarce ? random.between(1, 3) : ServerSpec.AMPLE);
    }

    private WatchLimits watches() {
        return new WatchLimits(
                random.logUniform(1, 2_000),
                random.logUniform(1, 500),
                random.between(1, 4),
                new WatcherRegistry.Buffer(random.logUniform(1, 8), random.logUniform(200, 5_000)),
                percentOfUnit(50, 300),
                percentOfUnit(5, 200));
    }
}

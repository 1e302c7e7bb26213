package dev.seaworthy.sim.scenario;

import dev.seaworthy.engine.core.InternalLimits;
import dev.seaworthy.engine.core.Limits;
import dev.seaworthy.engine.session.SessionLimits;
import dev.seaworthy.sim.kernel.KeyedRandom;
import dev.seaworthy.sim.scenario.Hazards.Circumstance;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Draws the settings of a scenario, as opposed to its events: limits, network, disks and machines. In the swarm profile
 * they range over orders of magnitude. Immutable.
 */
record SettingsGenerator(KeyedRandom draws, Profile profile, Hazards hazards, Set<TemplateRequirement> requirements) {
    /** How many turns leave work on a slow state machine to the next one. */
    private static final int SLOW_TURNS_PPM = 100_000;

    private static final int DRIFT_MAX_PPM = 50_000;
    private static final long OFFSET_MAX_NANOS = 1_000_000_000;
    private static final int MILLION = 1_000_000;

    /**
     * Draws how many of {@code nodes} machines are voters at first. If {@code nodes} is 0, draws the number of voters
     * freely.
     */
    int voters(int nodes) {
        Dice random = randomFor(Dice.Part.NODES);
        int percent = random.between(0, 99);
        int voters;
        if (requirements.contains(TemplateRequirement.THREE_VOTERS)) {
            voters = percent < 85 ? 3 : 4;
        } else if (requirements.contains(TemplateRequirement.EVEN_VOTERS)) {
            voters = percent < 70 ? 4 : percent < 85 ? 2 : 3;
        } else if (profile == Profile.TRIGGERED || profile == Profile.DEGRADED) {
            voters = percent < 45 ? 3 : percent < 95 ? 5 : 4;
        } else {
            voters = percent < 50 ? 3 : percent < 86 ? 5 : percent < 92 ? 4 : percent < 96 ? 2 : 1;
        }
        if (nodes == 0) {
            return voters;
        }
        return nodes < 4 || random.chance(50) ? nodes : Math.max(3, nodes - random.between(1, 2));
    }

    /** Draws how many machines there are in addition to the voters. */
    int spares(int voters) {
        Dice random = randomFor(Dice.Part.SPARES);
        if (requirements.contains(TemplateRequirement.SPARES)) {
            return random.between(1, voters > 4 ? 1 : 2);
        }
        return random.chance(profile == Profile.DEGRADED ? 10 : 40) ? random.between(1, 2) : 0;
    }

    Limits limits() {
        Dice random = randomFor(Dice.Part.LIMITS);
        Limits usual = Limits.DEFAULT;
        long electionMinNanos = usual.electionTimeoutMinNanos();
        long electionMaxNanos = usual.electionTimeoutMaxNanos();
        long heartbeatNanos = usual.heartbeatNanos();
        if (profile == Profile.SWARM) {
            electionMinNanos = random.logUniform(40_000_000L, 300_000_000L);
            electionMaxNanos = electionMinNanos * random.between(120, 200) / 100;
            heartbeatNanos = electionMinNanos * random.between(15, 48) / 100;
        }
        if (profile == Profile.SLOW) {
            // With few entries in flight, a slow cluster would commit less than its clients ask for.
            return usual.withTrailingEntries(random.between(0, 60))
                    .withDiskStallNanos(electionMaxNanos * random.between(100, 350) / 100);
        }
        boolean small =
                requirements.contains(TemplateRequirement.SMALL_MESSAGES) ? random.chance(80) : random.chance(25);
        int appendEntriesMax = small ? random.between(1, 3) : usual.appendEntriesMax();
        int inflightMessagesMax = small || random.chance(10) ? random.between(1, 2) : usual.inflightMessagesMax();
        int appendBytesMax = random.chance(10) ? random.logUniform(64, 4096) : usual.appendBytesMax();
        long inflightBytesMax = random.chance(10) ? random.logUniform(64L, 8192L) : usual.inflightBytesMax();
        long uncommittedBytesMax = random.chance(10) ? random.logUniform(64L, 8192L) : usual.uncommittedBytesMax();
        boolean smallChunks =
                requirements.contains(TemplateRequirement.SMALL_CHUNKS) ? random.chance(85) : random.chance(40);
        int chunkBytesMax = smallChunks ? random.logUniform(200, 2_000) : usual.chunkBytesMax();
        boolean shortLogs =
                requirements.contains(TemplateRequirement.SHORT_LOGS) ? random.chance(90) : random.chance(70);
        int trailingEntries = shortLogs ? random.between(0, 6) : random.between(0, 60);
        long diskStallNanos = electionMaxNanos * random.between(100, 350) / 100;
        return new Limits(
                electionMinNanos,
                electionMaxNanos,
                heartbeatNanos,
                appendBytesMax,
                appendEntriesMax,
                inflightMessagesMax,
                inflightBytesMax,
                uncommittedBytesMax,
                usual.entryBytesMax(),
                chunkBytesMax,
                trailingEntries,
                diskStallNanos,
                random.chance(50) ? random.logUniform(1L, heartbeatNanos) : 0);
    }

    ReplicaSpec replica(List<MachineSpec> machines) {
        Dice snapshots = randomFor(Dice.Part.SNAPSHOTS);
        boolean frequent = requirements.contains(TemplateRequirement.FREQUENT_SNAPSHOTS);
        int snapshotEntries = snapshots.logUniform(4, frequent ? 12 : 60);
        Dice cache = randomFor(Dice.Part.CACHE);
        long logCacheBytesMax = cache.chance(requirements.contains(TemplateRequirement.SLOW_READS) ? 95 : 50)
                ? cache.logUniform(1L, 2_000L) - 1
                : 64L << 20;
        Dice leases = randomFor(Dice.Part.LEASES);
        boolean leased = requirements.contains(TemplateRequirement.LEASES) ? leases.chance(90) : leases.chance(25);
        return new ReplicaSpec(
                snapshotEntries,
                logCacheBytesMax,
                leased ? driftBoundPpm(machines) : ReplicaSpec.NO_LEASES,
                SLOW_TURNS_PPM,
                cache.chance(30) ? cache.logUniform(1L, 2_000L) - 1 : null,
                snapshots.chance(40) ? snapshots.logUniform(300L, frequent ? 1_500L : 12_000L) : null,
                internalLimits(),
                null,
                null,
                null);
    }

    private InternalLimits internalLimits() {
        Dice random = randomFor(Dice.Part.INTERNAL_LIMITS);
        return random.chance(35)
                ? new InternalLimits(random.logUniform(50L, 3_000L), random.logUniform(1, 40), random.logUniform(1, 40))
                : null;
    }

    /** The tightest drift bound that holds for all clocks: how much faster the fastest runs than the slowest. */
    private static int driftBoundPpm(List<MachineSpec> machines) {
        long fastest = -MILLION;
        long slowest = MILLION;
        for (MachineSpec machine : machines) {
            fastest = Math.max(fastest, machine.driftPpm());
            slowest = Math.min(slowest, machine.driftPpm());
        }
        return fastest == slowest ? 0 : (int) ((fastest - slowest) * MILLION / (MILLION + slowest)) + 1;
    }

    /**
     * Draws the network. If few entries are in flight at a time, a follower that fell behind needs a round trip for
     * each batch and is held up by every lost message. The network is then drawn better, so that the follower catches
     * up in reasonable time.
     */
    NetworkSpec network(Limits limits) {
        Dice queue = randomFor(Dice.Part.SEND_QUEUE);
        return links(limits).withQueueBytesMax(queue.chance(60) ? queue.logUniform(500L, 100_000L) : null);
    }

    private NetworkSpec links(Limits limits) {
        Dice random = randomFor(Dice.Part.NETWORK);
        boolean movesSlowly = movesSlowly(limits);
        if (profile != Profile.SWARM) {
            int noisePpm = movesSlowly ? 2_000 : 10_000;
            long meanNanos = random.logUniform(200_000L, movesSlowly ? 800_000L : 3_000_000L);
            boolean inOrder = random.chance(25);
            boolean noisy = profile == Profile.EVERYTHING && hazards.allows(Circumstance.NOISE);
            return new NetworkSpec(
                    100_000,
                    meanNanos,
                    noisy ? noisePpm : 0,
                    limits.electionTimeoutMinNanos() / 3,
                    noisy ? noisePpm : 0,
                    noisy ? noisePpm : 0,
                    inOrder);
        }
        long slowestNanos = limits.electionTimeoutMinNanos() / (movesSlowly ? 80 : 12);
        int tailPpm = random.chance(50) ? random.logUniform(500, movesSlowly ? 5_000 : 30_000) : 0;
        int lossPpm = random.chance(50) ? random.logUniform(500, movesSlowly ? 5_000 : 40_000) : 0;
        int duplicationPpm = random.chance(50) ? random.logUniform(500, 100_000) : 0;
        boolean noisy = hazards.allows(Circumstance.NOISE);
        return new NetworkSpec(
                random.logUniform(10_000L, slowestNanos / 2),
                random.logUniform(10_000L, slowestNanos),
                noisy ? tailPpm : 0,
                random.logUniform(1_000_000L, limits.electionTimeoutMinNanos() * 2),
                noisy ? lossPpm : 0,
                noisy ? duplicationPpm : 0,
                random.chance(25));
    }

    /** Only odd seeds get the files of LevelDB, because even ones are compared with a backing store. */
    DiskSpec disk(Limits limits, long seed) {
        Dice random = randomFor(Dice.Part.DISK);
        long slowestNanos = limits.electionTimeoutMinNanos() / (movesSlowly(limits) ? 80 : 12);
        Dice queue = randomFor(Dice.Part.LOG_QUEUE);
        boolean queued = queue.chance(requirements.contains(TemplateRequirement.UNQUEUED_LOG) ? 25 : 80);
        return new DiskSpec(
                random.logUniform(10_000L, slowestNanos / 2),
                random.logUniform(20_000L, slowestNanos),
                random.logUniform(
                        requirements.contains(TemplateRequirement.SLOW_READS) ? slowestNanos / 2 : 10_000L,
                        slowestNanos),
                random.logUniform(100_000L, limits.electionTimeoutMaxNanos()),
                queued ? queue.logUniform(200L, 200_000L) : null,
                queued && queue.chance(30) ? queue.logUniform(2, 50) : null,
                /* snapshotsNeedSpace= */ true,
                queued && queue.chance(60)
                        ? queue.logUniform(limits.heartbeatNanos(), 20 * limits.heartbeatNanos())
                        : null,
                queued && seed % 2 != 0 && queue.chance(60)
                        ? new StoreSpec(queue.logUniform(50, 2_000), queue.logUniform(500, 50_000))
                        : null);
    }

    List<MachineSpec> machines(int nodes) {
        Dice clocks = randomFor(Dice.Part.CLOCKS);
        boolean drifting = (requirements.contains(TemplateRequirement.DRIFTING_CLOCKS)
                        || profile == Profile.EVERYTHING
                        || !clocks.chance(50))
                && hazards.allows(Circumstance.DRIFT);
        int driftMaxPpm = profile == Profile.SWARM ? clocks.logUniform(10, DRIFT_MAX_PPM) : DRIFT_MAX_PPM;
        Dice priorities = randomFor(Dice.Part.PRIORITIES);
        boolean ranked = priorities.chance(15);
        List<MachineSpec> machines = new ArrayList<>();
        for (int node = 1; node <= nodes; node++) {
            machines.add(new MachineSpec(
                    drifting ? clocks.between(0, OFFSET_MAX_NANOS) : 0,
                    drifting ? clocks.between(-driftMaxPpm, driftMaxPpm) : 0,
                    ranked && node > 1 ? priorities.between(0, 2) : 0));
        }
        return machines;
    }

    SessionLimits sessions(int clients, long healNanos) {
        Dice random = randomFor(Dice.Part.SESSIONS);
        boolean few = requirements.contains(TemplateRequirement.SHORT_SESSIONS) ? random.chance(50) : random.chance(12);
        boolean brief =
                requirements.contains(TemplateRequirement.SHORT_SESSIONS) ? random.chance(70) : random.chance(12);
        boolean terse =
                requirements.contains(TemplateRequirement.SHORT_SESSIONS) ? random.chance(30) : random.chance(6);
        SessionLimits usual = SessionLimits.DEFAULT;
        return new SessionLimits(
                few ? random.between(1, clients) : usual.sessionsMax(),
                terse ? random.between(1, 4) : usual.outstandingMax(),
                terse ? random.between(0, 200) : usual.resultBytesMax(),
                brief ? random.logUniform(healNanos / 400, healNanos / 10) : usual.sessionTtlNanos());
    }

    private static boolean movesSlowly(Limits limits) {
        return limits.appendEntriesMax() * limits.inflightMessagesMax() < 16 || limits.appendBytesMax() < 1024;
    }

    private Dice randomFor(Dice.Part part) {
        return new Dice(draws, part);
    }
}

package dev.seaworthy.sim.scenario;

import dev.seaworthy.sim.kernel.KeyedRandom;
import dev.seaworthy.sim.kernel.RecordDraft;
import dev.seaworthy.sim.scenario.HostStep.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * The scenarios of a service that is divided by key. They are those of hosts, but with a fixed set of groups, more
 * clients, backups of all groups, and sometimes a fault that outlasts a lease. Deterministic.
 */
@ApiStatus.Internal
public final class ShardScenarios {
    private static final String BANK = ApplicationScenarios.OF_TYPED_SERVICE + " in shards";
    private static final String UPGRADE = " with an upgrade";

    /** An application has so many times the state of a counter, and it goes on changing after the heal. */
    private static final int SNAPSHOT_FACTOR = 32;

    private static final int BANK_GROUPS_MAX = 5;
    private static final int UPGRADE_PERCENT = 30;
    private static final int LONG_FAULT_PERCENT = 20;
    private static final long LONG_FAULT_NANOS = 40_000_000_000L;
    private static final int BACKUP_PERCENT = 70;
    private static final int RESTORE_PERCENT = 50;

    private final Scenario drawn;
    private final Dice dice;
    private final int groups;
    private final long timeoutNanos;
    private final List<HostStep> steps = new ArrayList<>();
    private final List<Fault> faults;
    private long healNanos;

    private ShardScenarios(long seed, int groups, boolean upgrades) {
        this.groups = groups;
        drawn = GroupScenarioGenerator.forUser(seed, groups, /* durable= */ false, upgrades);
        dice = new Dice(new KeyedRandom(seed), Dice.Part.SHARDS);
        timeoutNanos = drawn.limits().electionTimeoutMaxNanos();
        faults = new ArrayList<>(drawn.faults());
        healNanos = drawn.healNanos();
    }

    /** The scenario of a seed for a user's service in exactly so many groups. */
    public static Scenario forUser(long seed, int groups, boolean upgrades) {
        return new ShardScenarios(seed, groups, upgrades).build(ApplicationScenarios.OF_USER + " in shards");
    }

    /** The same for the simulator's own bank. */
    public static Scenario ofBank(long seed) {
        Dice dice = new Dice(new KeyedRandom(seed), Dice.Part.TYPED_SERVICE);
        boolean upgrades = dice.chance(UPGRADE_PERCENT);
        return new ShardScenarios(seed, dice.between(2, BANK_GROUPS_MAX), upgrades)
                .build(BANK + (upgrades ? UPGRADE : ""));
    }

    public static boolean isOfBank(Scenario scenario) {
        return scenario.profile().startsWith(BANK);
    }

    public static boolean upgradesBank(Scenario scenario) {
        return scenario.profile().startsWith(BANK + UPGRADE);
    }

    /** The number of groups: the highest id that any step names. */
    public static int groupsOf(Scenario scenario) {
        return (int) scenario.hosts().steps().stream()
                .mapToLong(HostStep::groupId)
                .max()
                .orElse(1);
    }

    private Scenario build(String profile) {
        for (long groupId = 1; groupId <= groups; groupId++) {
            add(timeoutNanos + dice.between(0, timeoutNanos / 4), Kind.CREATE, groupId, 0);
        }
        drawn.hosts().steps().forEach(this::adopt);
        if (dice.chance(LONG_FAULT_PERCENT)) {
            PartitionShape shape = dice.oneOf(PartitionShape.ISOLATE, PartitionShape.ISOLATE_FROM_PEERS);
            int id = faults.stream().mapToInt(Fault::id).max().orElse(0) + 1;
            int host = dice.between(1, drawn.voters());
            faults.add(new Fault(id, FaultKind.PARTITION, shape, host, healNanos, null, LONG_FAULT_NANOS));
            addCalls(healNanos - timeoutNanos, 3);
            healNanos += LONG_FAULT_NANOS + 1;
        }
        for (int left = dice.between(2, 6); left > 0; left--) {
            addCalls(anyTime(), 1);
        }
        if (dice.chance(BACKUP_PERCENT)) {
            long atNanos = anyTime();
            // So that messages are under way.
            addCalls(atNanos - timeoutNanos / 4, 4);
            add(atNanos, dice.chance(RESTORE_PERCENT) ? Kind.RESTORE_ALL : Kind.SAVE_ALL, 1, 0);
        }
        steps.sort(Comparator.comparingLong(HostStep::atNanos));
        return new RecordDraft<>(drawn)
                .set("profile", profile)
                .set("faults", faults)
                .set("limits.chunkBytesMax", SNAPSHOT_FACTOR * drawn.limits().chunkBytesMax())
                .set(
                        "hosts.snapshotBytesPerSecond",
                        SNAPSHOT_FACTOR * drawn.hosts().snapshotBytesPerSecond())
                .set("healNanos", healNanos)
                .set("hosts.groupsPerHostMax", Math.max(groups, drawn.hosts().groupsPerHostMax()))
                .set("hosts.steps", steps)
                .build();
    }

    private void adopt(HostStep step) {
        Kind kind = switch (step.kind()) {
            case CREATE -> null;
            case DELETE -> Kind.MOVE;
            case FLOOD, SLOW_GROUP, SUBSCRIBE -> Kind.CALLS;
            default -> step.kind();
        };
        if (kind != null) {
            long groupId = 1 + (step.groupId() - 1) % groups;
            steps.add(new HostStep(step.atNanos(), kind, step.host(), groupId, step.forNanos(), step.choice()));
        }
    }

    private long anyTime() {
        return dice.between(3 * timeoutNanos, Math.max(3 * timeoutNanos, healNanos - 1));
    }

    private void addCalls(long atNanos, int clients) {
        for (int left = clients; left > 0; left--) {
            add(atNanos, Kind.CALLS, dice.between(1, groups), dice.logUniform(timeoutNanos / 2, 4 * timeoutNanos));
        }
    }

    private void add(long atNanos, Kind kind, long groupId, long forNanos) {
        steps.add(new HostStep(
                atNanos, kind, dice.between(1, drawn.voters()), groupId, forNanos, dice.between(0, 1L << 60)));
    }
}

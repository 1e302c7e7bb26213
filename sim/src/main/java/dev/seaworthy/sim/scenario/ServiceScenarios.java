package dev.seaworthy.sim.scenario;

import dev.seaworthy.sim.kernel.KeyedRandom;
import dev.seaworthy.sim.kernel.RecordDraft;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * The scenarios in which the simulator runs its own typed service. Their profile says where it keeps its tables, and
 * with which code it starts. Deterministic.
 */
@ApiStatus.Internal
public final class ServiceScenarios {
    private static final String ON_DISK = " on disk";
    private static final int ON_DISK_PERCENT = 30;
    private static final int SERVED_PERCENT = 70;
    private static final int FEW_ANSWERS_PERCENT = 40;
    private static final int SHORT_LOG_PERCENT = 30;
    private static final int EARLY_UPGRADE_PERCENT = 30;
    private static final int GROUPS_ON_DISK_MAX = 3;

    /** The code with which a cluster begins. */
    public enum Start {
        /** The newest. */
        NEW(""),
        /** That of an earlier version. */
        OUTCOMES(" with an upgrade"),
        /** The same with a release that replicates commands. */
        COMMANDS(" with a switch to outcomes");

        private final String words;

        Start(String words) {
            this.words = words;
        }
    }

    private final long seed;
    private final Dice dice;
    private final boolean onDisk;
    private final Start start;

    private ServiceScenarios(long seed) {
        this.seed = seed;
        dice = new Dice(new KeyedRandom(seed), Dice.Part.TYPED_SERVICE);
        onDisk = dice.chance(ON_DISK_PERCENT);
        start = dice.oneOf(Start.NEW, Start.NEW, Start.NEW, Start.OUTCOMES, Start.COMMANDS, Start.COMMANDS);
    }

    /** The scenario of a seed with members. */
    public static Scenario ofMembers(long seed) {
        return new ServiceScenarios(seed).members();
    }

    /** The scenario of a seed with hosts. */
    public static Scenario ofHosts(long seed) {
        ServiceScenarios drawn = new ServiceScenarios(seed);
        int groupsMax = drawn.onDisk ? GROUPS_ON_DISK_MAX : GroupScenarioGenerator.GROUPS_MAX;
        return new RecordDraft<>(
                        GroupScenarioGenerator.forUser(seed, groupsMax, drawn.onDisk, drawn.start != Start.NEW))
                .set("profile", drawn.profile(Profile.GROUPS.word()))
                .build();
    }

    private Scenario members() {
        Scenario drawn = ApplicationScenarios.forUser(
                ScenarioGenerator.generateWithoutServer(seed, Portfolio.DEFAULT),
                Portfolio.DEFAULT,
                onDisk,
                start != Start.NEW);
        RecordDraft<Scenario> draft = ApplicationScenarios.withoutStore(
                        new RecordDraft<>(drawn), drawn, drawn.workload().clients())
                .set("profile", profile(drawn.profile()));
        if (dice.chance(FEW_ANSWERS_PERCENT)) {
            // Sessions then end between the evaluation of their calls and the commit, which makes entries void.
            draft.set("sessions.resultBytesMax", (long) dice.logUniform(200, 600));
        }
        if (dice.chance(SHORT_LOG_PERCENT)) {
            draft.set("limits.uncommittedBytesMax", (long) dice.logUniform(1_000, 5_000));
        }
        if (start == Start.COMMANDS && dice.chance(EARLY_UPGRADE_PERCENT)) {
            // The first command may then reach a leader that could switch, among members that cannot.
            FaultPlan plan = FaultPlan.of(drawn, Hazards.ALL);
            IntStream.range(1, drawn.voters()).forEach(node -> plan.at(1, FaultKind.UPGRADE, null, node, 1));
            draft.set("faults", plan.faults());
        }
        Scenario plain = draft.build();
        return dice.chance(SERVED_PERCENT) ? ApplicationScenarios.behindServer(plain) : plain;
    }

    private String profile(String ofFaults) {
        return ApplicationScenarios.OF_TYPED_SERVICE + (onDisk ? ON_DISK : "") + start.words + ", " + ofFaults;
    }

    public static boolean isOnDisk(Scenario scenario) {
        return scenario.profile().startsWith(ApplicationScenarios.OF_TYPED_SERVICE + ON_DISK);
    }

    public static Start startOf(Scenario scenario) {
        return Stream.of(Start.OUTCOMES, Start.COMMANDS)
                .filter(it -> scenario.profile().contains(it.words))
                .findFirst()
                .orElse(Start.NEW);
    }
}

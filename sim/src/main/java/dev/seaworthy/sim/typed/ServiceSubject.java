package dev.seaworthy.sim.typed;

import dev.seaworthy.engine.evaluation.EvaluationProbe;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.sim.application.ApplicationCode;
import dev.seaworthy.sim.client.Script;
import dev.seaworthy.sim.client.Specification;
import dev.seaworthy.sim.client.Subject;
import dev.seaworthy.sim.kernel.KeyedRandom;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.oracle.ghost.ViolationSink;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.scenario.ServiceScenarios;
import dev.seaworthy.sim.scenario.Variation;
import dev.seaworthy.sim.scenario.WorkloadSpec;
import dev.seaworthy.sim.world.SimEvaluation;
import dev.seaworthy.typed.Declaration;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.Transaction;
import dev.seaworthy.typed.runtime.MemoryMachine;
import java.time.Duration;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;

/** The service of {@link Cells} as the subject of one run. Not thread safe. */
public final class ServiceSubject implements Subject {
    private static final int HANGING_PPM = 300_000;
    private static final int SESSION_UNITS_MIN = 20;
    private static final int SESSION_BYTES_MIN = 10_000;

    private final Scenario scenario;
    private final ServiceScenarios.Start start;
    private final ApplicationCode code;
    private final TreeSet<UUID> drawn = new TreeSet<>();
    private long revisions;
    private long clock;

    /** @param scenario one of {@link ServiceScenarios} */
    public ServiceSubject(Scenario scenario) {
        this.scenario = scenario;
        start = ServiceScenarios.startOf(scenario);
        boolean upgrades = start != ServiceScenarios.Start.NEW;
        code = ServiceScenarios.isOnDisk(scenario)
                ? new ApplicationCode.Durable(
                        directory -> new ServiceOnDisk(directory, newCode(false)),
                        upgrades ? directory -> new ServiceOnDisk(directory, newCode(true)) : null,
                        machine -> ((ServiceOnDisk) machine).dump())
                : new ApplicationCode.InMemory(upgrades ? () -> newCode(true).get() : null);
    }

    private int firstFreeVersion() {
        return start == ServiceScenarios.Start.COMMANDS ? 2 : 1;
    }

    /** The state machines of a process that starts. */
    private Supplier<ServiceInMemory> newCode(boolean isPrevious) {
        long revision = ++revisions;
        boolean exercises = scenario.replica().has(Variation.TABLE_OPERATIONS);
        Declaration[] tables =
                exercises ? new Declaration[] {TableExercise.ROWS, TableExercise.COPY} : new Declaration[0];
        Function<Transaction, CellRules> rules =
                tx -> new CellRules(tx, firstFreeVersion(), revision, () -> ++clock, drawn::add, exercises);
        Service<?> service = isPrevious || start == ServiceScenarios.Start.NEW
                ? Service.of(Cells.class, rules, tables)
                : Service.of(Cells.Next.class, rules, tables);
        Service<?> limited = service.withCallTimeout(
                Duration.ofNanos(SimEvaluation.CALL_TIMEOUTS * scenario.limits().electionTimeoutMaxNanos()));
        return () -> new ServiceInMemory((MemoryMachine) limited.inMemory(), !isPrevious || previousHasOutcomes());
    }

    @Override
    public StateMachine stateMachine() {
        return newCode(false).get();
    }

    @Override
    public Class<? extends Enum<?>> probes() {
        return EvaluationProbe.class;
    }

    @Override
    public ApplicationCode application() {
        return code;
    }

    @Override
    public boolean previousHasOutcomes() {
        return start != ServiceScenarios.Start.COMMANDS;
    }

    @Override
    public Script script(int client, WorkloadSpec spec, KeyedRandom draws) {
        int delayMillisMax = (int) Math.max(2, scenario.limits().electionTimeoutMaxNanos() / 1_000_000);
        // If a call outlasted its session, the client would repeat it forever.
        boolean hangs = new KeyedRandom(scenario.seed()).chance(HANGING_PPM, RandomStream.EVALUATION, 0, 1, 0)
                && (scenario.sessions() == null
                        || scenario.sessions().sessionTtlNanos() / SESSION_UNITS_MIN >= scenario.progressUnitNanos()
                                && scenario.sessions().resultBytesMax() >= SESSION_BYTES_MIN);
        return new CellScript(client, spec, draws, firstFreeVersion(), delayMillisMax, hangs);
    }

    @Override
    public long closingOperations(WorkloadSpec spec) {
        return spec.keys();
    }

    @Override
    public boolean usesClientLibrary() {
        return true;
    }

    @Override
    public Specification specification(ViolationSink sink) {
        return new CellSpecification(sink);
    }
}

package dev.seaworthy.sim.bank;

import dev.seaworthy.engine.evaluation.EvaluationProbe;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.sim.application.ApplicationCode;
import dev.seaworthy.sim.client.Script;
import dev.seaworthy.sim.client.Specification;
import dev.seaworthy.sim.client.Subject;
import dev.seaworthy.sim.group.GroupWorkload;
import dev.seaworthy.sim.group.HostCluster;
import dev.seaworthy.sim.kernel.KeyedRandom;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.oracle.ghost.ViolationSink;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.scenario.ShardScenarios;
import dev.seaworthy.sim.scenario.WorkloadSpec;
import dev.seaworthy.sim.shard.ShardRun;
import dev.seaworthy.sim.shard.ShardedApplication;
import dev.seaworthy.sim.typed.ServiceInMemory;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.runtime.CallObserver;
import dev.seaworthy.typed.runtime.Execution;
import dev.seaworthy.typed.runtime.MemoryMachine;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** The {@link Bank} as the subject of one run. Not thread safe. */
public final class BankSubject implements Subject, GroupWorkload.Source {
    /** About two messages. */
    private static final long SMALL_OUTBOX_BYTES = 600;

    private static final int SMALL_OUTBOX_PPM = 400_000;
    private static final int MISUSE_PPM = 400_000;

    private final Service<Bank.Next> service;
    private final ApplicationCode code;

    /** Rows that were written together keep the number of groups from changing. */
    private final boolean misuses;

    /** @param scenario one of {@link ShardScenarios#ofBank} */
    public BankSubject(Scenario scenario) {
        KeyedRandom random = new KeyedRandom(scenario.seed());
        long outboxBytes =
                random.chance(SMALL_OUTBOX_PPM, RandomStream.EVALUATION, 0, 2, 0) ? SMALL_OUTBOX_BYTES : 1 << 20;
        misuses = random.chance(MISUSE_PPM, RandomStream.EVALUATION, 0, 3, 0);
        service = BankRules.NextRules.SERVICE.withOutboxBytesMax(outboxBytes);
        Service<Bank> previous = BankRules.FIRST.withOutboxBytesMax(outboxBytes);
        code = new ApplicationCode.InMemory(ShardScenarios.upgradesBank(scenario) ? () -> machineOf(previous) : null);
    }

    private static StateMachine machineOf(Service<?> service) {
        MemoryMachine silent = new MemoryMachine(((MemoryMachine) service.inMemory()).definition(), new CallObserver() {
            @Override
            public void onAnswered(Execution execution, Execution.Result result) {}

            @Override
            public void onIndexChanged(String name, boolean isReady) {}
        });
        return new ServiceInMemory(silent, /* hasOutcomes= */ true);
    }

    @Override
    public GroupWorkload workloadOf(HostCluster cluster) {
        List<ShardedApplication.Script<Bank.Next>> scripts = new ArrayList<>(BankClients.ORDERLY);
        if (misuses) {
            scripts.addAll(List.of(BankClients::misuse, BankClients::misuse));
        }
        return new ShardRun<>(
                cluster,
                new ShardedApplication<>(
                        service,
                        it -> ((ServiceInMemory) it).machine(),
                        scripts,
                        List.of(),
                        new TreeMap<>(),
                        BankChecks.ALL,
                        !misuses));
    }

    @Override
    public StateMachine stateMachine() {
        return machineOf(service);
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
    public Script script(int client, WorkloadSpec spec, KeyedRandom draws) {
        throw new UnsupportedOperationException("the bank has its own clients");
    }

    @Override
    public long closingOperations(WorkloadSpec spec) {
        return 0;
    }

    @Override
    public Specification specification(ViolationSink sink) {
        throw new UnsupportedOperationException("the bank has its own checks");
    }
}

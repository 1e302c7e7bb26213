package dev.seaworthy.sim.testing;

import dev.seaworthy.checker.Model;
import dev.seaworthy.engine.core.Probes;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.sim.application.ApplicationCode;
import dev.seaworthy.sim.client.Script;
import dev.seaworthy.sim.client.Specification;
import dev.seaworthy.sim.client.Subject;
import dev.seaworthy.sim.group.GroupWorkload;
import dev.seaworthy.sim.group.HostCluster;
import dev.seaworthy.sim.kernel.KeyedRandom;
import dev.seaworthy.sim.oracle.ghost.ViolationSink;
import dev.seaworthy.sim.scenario.WorkloadSpec;
import java.util.List;
import java.util.function.Function;

/**
 * A user's state machine as the subject of a run.
 *
 * @param machine its code
 * @param timers by its id, the model's operation for a timer that fires, or null
 * @param workload the calls of clients; null if not set yet, in which case nothing can be run
 * @param closing the calls of each client after everything is healed and its other calls are done
 * @param model judges the answers
 */
record UserSubject(
        UserMachine machine, Function<String, Call> timers, Workload workload, List<Call> closing, Model<?> model)
        implements Subject, GroupWorkload.Source {
    UserSubject {
        closing = List.copyOf(closing);
    }

    UserSubject(UserMachine machine) {
        this(machine, timerId -> null, null, List.of(), new AnyAnswer());
    }

    /** Without a workload, every seed would fail at its first call. */
    void requireWorkload() {
        if (workload == null) {
            throw new IllegalStateException(
                    "the simulation has no workload: say what clients ask, by workload(...), before it is run");
        }
    }

    UserSubject with(UserMachine other) {
        return new UserSubject(other, timers, workload, closing, model);
    }

    @Override
    public Class<? extends Enum<?>> probes() {
        return machine.probes();
    }

    @Override
    public ApplicationCode application() {
        return machine.application();
    }

    @Override
    public UserOperation timerOperation(String timerId, long number) {
        Call call = timers.apply(timerId);
        // Whatever the call says, a timer is in the log and has no answer.
        return call == null
                ? null
                : new UserOperation(
                        0,
                        number,
                        false,
                        Call.timer(call.function()).on(call.key()).with(call.input()));
    }

    @Override
    public StateMachine stateMachine() {
        return stateMachine(Probes.NONE);
    }

    @Override
    public StateMachine stateMachine(Probes sink) {
        return machine.instances().apply(sink);
    }

    @Override
    public Script script(int client, WorkloadSpec spec, KeyedRandom draws) {
        return new UserScript(client, spec, draws, workload, closing);
    }

    @Override
    public long closingOperations(WorkloadSpec spec) {
        return closing.size();
    }

    @Override
    public GroupWorkload workloadOf(HostCluster cluster) {
        return workload instanceof GroupWorkload.Source source ? source.workloadOf(cluster) : null;
    }

    @Override
    public boolean usesClientLibrary() {
        return true;
    }

    @Override
    public Specification specification(ViolationSink sink) {
        return new ModelReplay<>(model, timerId -> timerOperation(timerId, 0), sink);
    }
}

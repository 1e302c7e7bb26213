package dev.seaworthy.sim.client;

import dev.seaworthy.engine.core.Probes;
import dev.seaworthy.engine.core.probe.ReplicaProbe;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.sim.application.ApplicationCode;
import dev.seaworthy.sim.kernel.KeyedRandom;
import dev.seaworthy.sim.oracle.ghost.ViolationSink;
import dev.seaworthy.sim.scenario.WorkloadSpec;

/**
 * The subject of a test: a state machine, the operations of its clients, and its correct answers. Everything else in a
 * simulated world is the same for every subject. Thread safe, because concurrent runs share a subject.
 */
public interface Subject {
    /** Creates an empty state machine, for a process that starts. */
    StateMachine stateMachine();

    /** Like {@link #stateMachine()}, for one that may report probes. */
    default StateMachine stateMachine(Probes probes) {
        return stateMachine();
    }

    /** The enum with the subject's probes, beside those that every replica has. */
    default Class<? extends Enum<?>> probes() {
        return ReplicaProbe.class;
    }

    /** The code that runs with the replica's extensions; null for a plain state machine. */
    default ApplicationCode application() {
        return null;
    }

    /** Whether the code before an upgrade can apply outcomes, if the newest code can. */
    default boolean previousHasOutcomes() {
        return true;
    }

    /** The operation of client 0 that stands for a timer in the history; null if the model ignores the timer. */
    default ClientOperation timerOperation(String timerId, long number) {
        return null;
    }

    /** The operations of one client, for one run. */
    Script script(int client, WorkloadSpec spec, KeyedRandom draws);

    /** How many closing operations each client performs after the heal, when it has completed all others. */
    long closingOperations(WorkloadSpec spec);

    /** Whether clients with sessions run the code of the client library, as those of this subject do in production. */
    default boolean usesClientLibrary() {
        return false;
    }

    /** The correct answers, for one run. */
    Specification specification(ViolationSink sink);
}

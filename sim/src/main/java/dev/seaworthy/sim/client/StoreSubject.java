package dev.seaworthy.sim.client;

import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.kv.store.KvStateMachine;
import dev.seaworthy.server.port.ServerProbe;
import dev.seaworthy.sim.kernel.KeyedRandom;
import dev.seaworthy.sim.oracle.ghost.ViolationSink;
import dev.seaworthy.sim.scenario.WorkloadSpec;

/** The replicated key-value store as the subject of a run. */
public final class StoreSubject implements Subject {
    @Override
    public Class<? extends Enum<?>> probes() {
        return ServerProbe.class;
    }

    @Override
    public StateMachine stateMachine() {
        return new KvStateMachine();
    }

    @Override
    public Script script(int client, WorkloadSpec spec, KeyedRandom draws) {
        return new StoreScript(client, spec, StoreScript.ABOUT_ALL_PPM, draws);
    }

    @Override
    public long closingOperations(WorkloadSpec spec) {
        return (long) StoreScript.FINAL_ROUNDS * spec.keys();
    }

    @Override
    public Specification specification(ViolationSink sink) {
        return new LogReplay(sink);
    }
}

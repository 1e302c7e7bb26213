package dev.seaworthy.sim.application;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.fail;

import dev.seaworthy.engine.session.SessionCommand;
import dev.seaworthy.engine.session.SessionLimits;
import dev.seaworthy.engine.session.SessionedStateMachine;
import dev.seaworthy.kv.Put;
import dev.seaworthy.kv.codec.KvCodec;
import dev.seaworthy.kv.store.KvStateMachine;
import org.junit.jupiter.api.Test;

class MonitoredMachineTest {
    @Test
    void onlyCommandsThatPassTheSessionCheckCountAsExecuted() {
        MonitoredMachine store = new MonitoredMachine(new KvStateMachine(), "n1", found -> fail(found.toString()));
        SessionedStateMachine sessions = new SessionedStateMachine(store, SessionLimits.DEFAULT);
        byte[] put = KvCodec.encode(new Put(new byte[] {1}, new byte[] {2}, false));
        sessions.apply(2, 0, new SessionCommand.Open(9).encode());
        assertEquals(0, store.lastExecuted());
        byte[] command = new SessionCommand.Execute(2, 1, put).encode();
        sessions.apply(3, 0, command);
        assertEquals(3, store.lastExecuted());
        sessions.apply(4, 0, command);
        assertEquals(3, store.lastExecuted());
        assertEquals(4, sessions.lastApplied());
    }
}

package dev.seaworthy.sim.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.kv.KvReply;
import dev.seaworthy.kv.KvReply.Reason;
import dev.seaworthy.kv.KvReply.Refusal;
import dev.seaworthy.kv.codec.KvCodec;
import dev.seaworthy.kv.store.KvStateMachine;
import dev.seaworthy.sim.kernel.KeyedRandom;
import dev.seaworthy.sim.scenario.WorkloadSpec;
import java.util.EnumMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AuthScriptTest {
    /** Otherwise the oracle would have nothing to judge. */
    @Test
    void usersAreOftenAllowedAndOftenRefused() {
        WorkloadSpec spec = new WorkloadSpec(3, 400, 1, 0, 0, 0, 0, 1, 1).with(null, null, 1_000_000);
        AuthScript[] clients = new AuthScript[spec.clients()];
        for (int i = 0; i < clients.length; i++) {
            clients[i] = new AuthScript(i + 1, spec, new KeyedRandom(7));
        }
        KvStateMachine store = new KvStateMachine();
        Map<Reason, Integer> refused = new EnumMap<>(Reason.class);
        int allowed = 0;
        long index = 0;
        for (int number = 0; number < spec.operationsPerClient(); number++) {
            for (AuthScript client : clients) {
                SpecialOperation operation = client.operation(number);
                KvReply reply = KvCodec.decodeReply(
                        operation.isRead()
                                ? store.query(operation.encode())
                                : store.apply(++index, 0, operation.encode()));
                client.answered(operation, reply);
                if (reply instanceof Refusal refusal) {
                    refused.merge(refusal.reason(), 1, Integer::sum);
                } else {
                    allowed++;
                }
            }
        }
        assertTrue(allowed > 400, () -> refused.toString());
        assertTrue(refused.getOrDefault(Reason.PERMISSION_DENIED, 0) > 100, refused::toString);
        assertTrue(refused.getOrDefault(Reason.IDENTITY_OUTDATED, 0) > 2, refused::toString);
        assertEquals(0, refused.getOrDefault(Reason.MALFORMED, 0));
        assertEquals(0, refused.getOrDefault(Reason.NOT_AUTHENTICATED, 0));
    }
}

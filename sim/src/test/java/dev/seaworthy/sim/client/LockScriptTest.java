package dev.seaworthy.sim.client;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.kv.Compare;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.KeyValue;
import dev.seaworthy.kv.KvCodec;
import dev.seaworthy.kv.KvCommand;
import dev.seaworthy.kv.KvReply;
import dev.seaworthy.kv.KvStateMachine;
import dev.seaworthy.kv.LeaseCommand;
import dev.seaworthy.kv.Put;
import dev.seaworthy.kv.Range;
import dev.seaworthy.kv.Transaction;
import dev.seaworthy.sim.kernel.Draws;
import dev.seaworthy.sim.oracle.FencingOracle;
import dev.seaworthy.sim.scenario.WorkloadSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class LockScriptTest {
    private static final long NANOS_PER_COMMAND = 50_000_000;

    private final List<String> violations = new ArrayList<>();
    private final FencingOracle oracle = new FencingOracle(found -> violations.add(found.code()));
    private final KvStateMachine store = new KvStateMachine();
    private final WorkloadSpec spec = new WorkloadSpec(3, 400, 1, 0, 0, 0, 0, 1, 1).with(1, null, null, 1_000_000);
    private final Draws draws = new Draws(7);
    private long index;

    /** Otherwise the oracle would have nothing to judge. */
    @Test
    void theLockChangesHandsOftenAndSomeHoldersAreFencedOff() {
        List<LockScript> clients =
                List.of(new LockScript(1, spec, draws), new LockScript(2, spec, draws), new LockScript(3, spec, draws));
        TreeSet<Long> fences = new TreeSet<>();
        int fencedOff = 0;
        execute(new LeaseCommand.Enable());
        for (int number = 0; number < spec.operationsPerClient(); number++) {
            for (LockScript client : clients) {
                KvCommand command = client.command(number);
                KvReply reply = execute(command);
                client.answered(reply);
                if (command instanceof Transaction asked && asked.otherwise().isEmpty()) {
                    fences.add(asked.conditions().get(0).number());
                    fencedOff += ((KvReply.TransactionReply) reply).succeeded() ? 0 : 1;
                }
            }
            execute(new LeaseCommand.Expire());
        }
        assertEquals(List.of(), violations);
        assertTrue(fences.size() > 50 && fencedOff > 10, fences.size() + " holders, " + fencedOff + " fenced off");
    }

    @Test
    void theSecondInLineWaitsUntilTheFirstReleasesTheLock() {
        List<LockScript> clients = List.of(new LockScript(1, spec, draws), new LockScript(2, spec, draws));
        execute(new LeaseCommand.Enable());
        execute(new LeaseCommand.Grant(1, 3_600));
        execute(new LeaseCommand.Grant(2, 3_600));
        TreeSet<String> writers = new TreeSet<>();
        for (int number = 0; number < 40; number++) {
            for (LockScript client : clients) {
                KvCommand command = client.command(number);
                KvReply reply = execute(command);
                client.answered(reply);
                Transaction asked = (Transaction) command;
                if (asked.otherwise().isEmpty()) {
                    assertTrue(((KvReply.TransactionReply) reply).succeeded(), "no lease has ended");
                }
                for (KeyValue guarded : pairs(KeyRange.single(FencingOracle.GUARDED.getBytes(US_ASCII)))) {
                    writers.add(new String(guarded.value(), US_ASCII));
                }
            }
        }
        assertEquals(List.of("lock/1", "lock/2"), List.copyOf(writers));
        assertEquals(List.of(), violations);
    }

    private List<KeyValue> pairs(KeyRange keys) {
        return ((KvReply.RangeReply) store.view().query(Range.of(keys))).pairs();
    }

    @Test
    void anotherHolderWithTheSameRevisionIsReported() {
        write("lock/1", 5);
        write("lock/1", 5);
        assertEquals(List.of(), violations);
        write("lock/2", 5);
        assertEquals(List.of("SAME_REVISION"), violations);
    }

    @Test
    void anEarlierHolderThatWritesAgainIsReported() {
        write("lock/1", 5);
        write("lock/2", 6);
        write("lock/1", 5);
        assertEquals(List.of("EARLIER_HOLDER"), violations);
    }

    /** Writes whether or not the key has this revision, as a store with a bug would. */
    private void write(String holder, long fence) {
        KeyRange key = KeyRange.single(holder.getBytes(US_ASCII));
        Put put = new Put(FencingOracle.GUARDED.getBytes(US_ASCII), new byte[0], false);
        Compare held = Compare.number(key, Compare.Target.CREATE_REVISION, Compare.Relation.EQUAL, fence);
        execute(new Transaction(List.of(held), List.of(put), List.of(put)));
    }

    private KvReply execute(KvCommand command) {
        index++;
        byte[] reply = store.apply(index, index * NANOS_PER_COMMAND, KvCodec.encode(command));
        oracle.executed(index, command, store.view());
        return KvCodec.decodeReply(reply);
    }
}

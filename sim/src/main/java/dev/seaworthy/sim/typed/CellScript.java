package dev.seaworthy.sim.typed;

import dev.seaworthy.sim.client.ClientOperation;
import dev.seaworthy.sim.client.ClientRequest;
import dev.seaworthy.sim.client.Script;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.kernel.KeyedRandom;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.scenario.WorkloadSpec;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * The calls of one client.
 *
 * @param firstFreeVersion see {@link CellRules}; calls that would halt a cluster of commands wait for it
 * @param delayMillisMax for timers
 * @param hangs whether any call of the run hangs. That makes a whole cluster wait, so most runs have none
 */
record CellScript(
        int client, WorkloadSpec spec, KeyedRandom random, int firstFreeVersion, int delayMillisMax, boolean hangs)
        implements Script {
    private static final int PUT_PERCENT = 30;
    private static final int RETRY_PERCENT = 6;
    private static final int HANG_PERCENT = 15;
    private static final int WITHOUT_AMOUNT_PERCENT = 20;
    private static final int PADDING_BYTES_MAX = 4_000;

    private static final Set<Cells.Action> DETERMINISTIC = EnumSet.of(
            Cells.Action.NOTHING,
            Cells.Action.WRITE_MUCH,
            Cells.Action.SCHEDULE,
            Cells.Action.CANCEL,
            Cells.Action.REJECT);

    @Override
    public ClientOperation operation(long number) {
        DrawSequence draws = new DrawSequence(random, RandomStream.OPERATION, client, number);
        long closing = number - spec.operationsPerClient();
        String key = "k" + (closing >= 0 ? closing : draws.below(spec.keys()));
        if (closing >= 0 || draws.chance(spec.getPpm())) {
            boolean isLocal = closing < 0 && draws.chance(spec.localPpm());
            ClientRequest.Kind kind = isLocal ? ClientRequest.Kind.LOCAL_READ : ClientRequest.Kind.READ;
            return new CellOperation(client, number, kind, CellOperation.GET, key, null, 0, 1);
        } else if (draws.percent(PUT_PERCENT)) {
            return command(number, CellOperation.PUT, key, 1);
        } else if (draws.percent(RETRY_PERCENT)) {
            return command(number, CellOperation.RETRY, key, firstFreeVersion);
        }
        Cells.Action action = draws.oneOf(List.of(Cells.Action.values()));
        if (action == Cells.Action.HANG && !(hangs && draws.percent(HANG_PERCENT))) {
            action = Cells.Action.SCHEDULE;
        }
        int amountMax = action == Cells.Action.WRITE_MUCH ? PADDING_BYTES_MAX : delayMillisMax;
        return new CellOperation(
                client,
                number,
                ClientRequest.Kind.PROPOSAL,
                CellOperation.ACT,
                key,
                action,
                draws.percent(WITHOUT_AMOUNT_PERCENT) ? 0 : draws.below(amountMax),
                DETERMINISTIC.contains(action) ? 1 : firstFreeVersion);
    }

    private CellOperation command(long number, String function, String key, int version) {
        return new CellOperation(client, number, ClientRequest.Kind.PROPOSAL, function, key, null, 0, version);
    }

    @Override
    public Object decodeAnswer(ClientOperation operation, byte[] result) {
        return CellOperation.Answer.decode(result);
    }
}

package dev.seaworthy.sim.testing;

import dev.seaworthy.sim.client.ClientOperation;
import dev.seaworthy.sim.client.Script;
import dev.seaworthy.sim.kernel.KeyedRandom;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.scenario.WorkloadSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The operations of one client: those of a {@link Workload}, followed by the closing calls. Not thread safe. */
final class UserScript implements Script {
    /** The draw number for the local-read decision, beyond any number that a turn can reach. */
    private static final long LOCAL = Long.MAX_VALUE;

    /** The default limit of the servers' client ports. */
    private static final int COMMAND_BYTES_MAX = 3 << 19;

    private final int client;
    private final WorkloadSpec spec;
    private final KeyedRandom draws;
    private final Workload workload;
    private final List<Call> closing;
    private Map<String, List<byte[]>> events = new TreeMap<>();
    private Call lastCall;
    private Object lastAnswer;

    UserScript(int client, WorkloadSpec spec, KeyedRandom draws, Workload workload, List<Call> closing) {
        this.client = client;
        this.spec = spec;
        this.draws = draws;
        this.workload = workload;
        this.closing = closing;
    }

    @Override
    public ClientOperation operation(long number) {
        long closingNumber = number - spec.operationsPerClient();
        if (closingNumber >= 0) {
            return new UserOperation(client, number, false, closing.get((int) closingNumber));
        }
        Call call;
        try {
            call = workload.next(new Turn(client, number, new Turn.Observations(lastCall, lastAnswer, events), draws));
            events = new TreeMap<>();
        } catch (RuntimeException e) {
            throw new InvalidTestException("the workload threw " + e, e);
        }
        if (call == null) {
            throw new InvalidTestException("the workload returned null instead of a call for c" + client, null);
        }
        if (call.command() && call.bytes().length > COMMAND_BYTES_MAX) {
            throw new InvalidTestException(
                    "the workload returned a command '" + call.function() + "' of " + call.bytes().length
                            + " bytes, but a server takes at most " + COMMAND_BYTES_MAX + ": divide it",
                    null);
        }
        boolean local = !call.command() && draws.chance(spec.localPpm(), RandomStream.OPERATION, client, number, LOCAL);
        return new UserOperation(client, number, local, call);
    }

    @Override
    public Object decodeAnswer(ClientOperation operation, byte[] result) {
        UserOperation.ObservedAnswer observed = ((UserOperation) operation).decodeAnswer(result);
        lastAnswer = observed.value();
        lastCall = ((UserOperation) operation).call();
        return observed;
    }

    @Override
    public void onEvent(String topic, byte[] payload) {
        events.computeIfAbsent(topic, none -> new ArrayList<>()).add(payload);
    }
}

package dev.seaworthy.sim.shard;

import dev.seaworthy.checker.Model;
import dev.seaworthy.checker.model.Models;
import dev.seaworthy.sim.client.ClientOperation;
import dev.seaworthy.sim.client.Specification;
import dev.seaworthy.sim.oracle.ghost.ViolationSink;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks that each client gets the answer of its own command. Whether that is right is up to the application's checks.
 */
final class ExactAnswers implements Specification {
    private final ViolationSink sink;
    private final Map<Integer, String> results = new TreeMap<>();

    ExactAnswers(ViolationSink sink) {
        this.sink = sink;
    }

    /** It judges an empty history. */
    @Override
    public Model<?> model() {
        return Models.counter();
    }

    @Override
    public void invoked(ClientOperation operation) {}

    @Override
    public void executed(long index, int client, long number, byte[] command, byte[] result) {
        results.put(client, new String(result, StandardCharsets.UTF_8));
    }

    @Override
    public void answered(ClientOperation operation, long index, Object answer) {
        String result = results.remove(operation.client());
        if (!answer.equals(result)) {
            sink.report(AS_SPECIFIED, "WRONG_ANSWER", operation, " is answered with ", answer, " instead of " + result);
        }
    }

    @Override
    public void read(ClientOperation operation, long appliedIndex, Object answer) {}
}

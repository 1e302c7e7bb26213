package dev.seaworthy.cli.node;

import dev.seaworthy.etcd.mvccpb.KeyValue;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Compares the pairs of a node with the writes of the demo, which puts each key once.
 *
 * @param lost acknowledged writes that are missing, or have another value
 * @param unexpected keys that were not written
 * @param repeated writes that were executed more than once
 */
record WriteCheck(long lost, long unexpected, long repeated) {
    /** @param unknown the keys of writes with an unknown outcome */
    static WriteCheck of(List<KeyValue> found, Map<String, String> acknowledged, Set<String> unknown) {
        long lost = acknowledged.size();
        long unexpected = 0;
        long repeated = 0;
        for (KeyValue pair : found) {
            String key = pair.getKey().toStringUtf8();
            lost -= pair.getValue().toStringUtf8().equals(acknowledged.get(key)) ? 1 : 0;
            unexpected += acknowledged.containsKey(key) || unknown.contains(key) ? 0 : 1;
            repeated += pair.getVersion() > 1 ? 1 : 0;
        }
        return new WriteCheck(lost, unexpected, repeated);
    }

    boolean passed() {
        return lost + unexpected + repeated == 0;
    }

    String summary() {
        return lost + " lost, " + unexpected + " unexpected"
                + (repeated == 0 ? "" : ", " + repeated + " executed more than once");
    }
}

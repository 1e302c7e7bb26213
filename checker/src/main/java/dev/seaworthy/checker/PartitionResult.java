package dev.seaworthy.checker;

/**
 * The result of one algorithm for one partition.
 *
 * @param verdict the answer
 * @param algorithm the name of the algorithm
 * @param order history indexes in the order found; null unless LINEARIZABLE
 * @param conflict null unless NOT_LINEARIZABLE
 * @param reason null unless UNKNOWN
 * @param visited how many configurations were entered
 */
record PartitionResult(Verdict verdict, String algorithm, int[] order, Conflict conflict, String reason, long visited) {
    static PartitionResult linearizable(String algorithm, int[] order, long visited) {
        return new PartitionResult(Verdict.LINEARIZABLE, algorithm, order, null, null, visited);
    }

    static PartitionResult notLinearizable(String algorithm, Conflict conflict, long visited) {
        return new PartitionResult(Verdict.NOT_LINEARIZABLE, algorithm, null, conflict, null, visited);
    }

    static PartitionResult unknown(String algorithm, String reason, long visited) {
        return new PartitionResult(Verdict.UNKNOWN, algorithm, null, null, reason, visited);
    }

    /** Adds to the reason, if there is one. */
    PartitionResult withRemark(String remark) {
        return reason == null ? this : unknown(algorithm, reason + "; " + remark, visited);
    }

    PartitionResult withVisited(long all) {
        return new PartitionResult(verdict, algorithm, order, conflict, reason, all);
    }
}

package dev.seaworthy.sim.scenario;

import dev.seaworthy.sim.kernel.RecordDraft;

/**
 * The behavior of the network without faults. Probabilities are in parts per million.
 *
 * @param delayMinNanos the shortest delay of a message
 * @param delayMeanNanos mean of the exponentially distributed delay added to it
 * @param tailPpm probability that a message takes {@code tailNanos} longer
 * @param tailNanos the additional delay of those messages. If that would cause an election on ordered links, it ends at
 *     the heal
 * @param lossPpm probability that a message is lost
 * @param duplicationPpm probability that a message arrives twice
 * @param inOrder whether each link preserves the order of its messages, as a TCP connection does
 * @param delayMaxNanos the longest delay, apart from the tail; null for no limit
 * @param queueBytesMax how much may wait for each peer in the queue of production; null if frames are sent at once
 */
public record NetworkSpec(
        long delayMinNanos,
        long delayMeanNanos,
        int tailPpm,
        long tailNanos,
        int lossPpm,
        int duplicationPpm,
        boolean inOrder,
        Long delayMaxNanos,
        Long queueBytesMax) {
    /** Every message takes exactly one millisecond; none is lost, duplicated or reordered. */
    public static final NetworkSpec PLAIN = new NetworkSpec(1_000_000, 0, 0, 0, 0, 0, true);

    private static final int CERTAIN_PPM = 1_000_000;

    /** A network without queues, and with delays of any length. */
    public NetworkSpec(
            long delayMinNanos,
            long delayMeanNanos,
            int tailPpm,
            long tailNanos,
            int lossPpm,
            int duplicationPpm,
            boolean inOrder) {
        this(delayMinNanos, delayMeanNanos, tailPpm, tailNanos, lossPpm, duplicationPpm, inOrder, null, null);
    }

    public NetworkSpec {
        if (delayMaxNanos != null && delayMaxNanos < Math.max(1, delayMinNanos)) {
            throw new IllegalArgumentException("delayMaxNanos is at least 1 and delayMinNanos, not " + delayMaxNanos);
        }
        if (queueBytesMax != null && queueBytesMax < 1) {
            throw new IllegalArgumentException("queueBytesMax is at least 1, not " + queueBytesMax);
        }
        if (delayMinNanos < 0 || delayMeanNanos < 0 || tailNanos < 0) {
            throw new IllegalArgumentException("a network's delays are not negative");
        }
        for (int ppm : new int[] {tailPpm, lossPpm, duplicationPpm}) {
            if (ppm < 0 || ppm > CERTAIN_PPM) {
                throw new IllegalArgumentException(
                        "a network's probabilities lie between 0 and 1000000 ppm, not at " + ppm);
            }
        }
    }

    /** Whether no message is lost, duplicated or delayed beyond the usual. */
    public boolean hasNoNoise() {
        return tailPpm == 0 && lossPpm == 0 && duplicationPpm == 0;
    }

    /** This network with another {@code queueBytesMax}. */
    public NetworkSpec withQueueBytesMax(Long bytes) {
        return new RecordDraft<>(this).set("queueBytesMax", bytes).build();
    }
}

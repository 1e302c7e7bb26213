package dev.seaworthy.sim.scenario;

import dev.seaworthy.sim.kernel.RecordDraft;

/**
 * What clients do. Each client has one open operation at a time and tries other nodes until the operation is answered
 * or the client gives up.
 *
 * @param clients the number of clients
 * @param operationsPerClient how many operations each client starts before the heal time
 * @param keys the number of keys
 * @param getPpm the share of gets among the operations, in parts per million; the rest are puts, deletes and
 *     compare-and-sets in equal shares
 * @param anywherePpm the share of operations that are first sent to any node instead of to the leader, in parts per
 *     million
 * @param localPpm the share of gets that are local reads, which may return stale state, in parts per million
 * @param thinkMeanNanos mean pause between two operations of a client
 * @param retryNanos how long a client waits for a node's answer before it tries the next node
 * @param giveUpNanos after how long a client gives up and records an unknown outcome
 * @param leasePpm the share of operations that are about leases and the keys attached to them, in parts per million;
 *     null for none
 * @param watchers how many others watch what happens to the keys; null for none
 * @param userPpm the share of operations that are about users and their keys, in parts per million; null for none, and
 *     for no users at all
 * @param lockPpm where there are leases, the share of operations that take a lock, write under it or release it, in
 *     parts per million; null for none
 */
public record WorkloadSpec(
        int clients,
        int operationsPerClient,
        int keys,
        int getPpm,
        int anywherePpm,
        int localPpm,
        long thinkMeanNanos,
        long retryNanos,
        long giveUpNanos,
        Integer leasePpm,
        Integer watchers,
        Integer userPpm,
        Integer lockPpm) {
    private static final int CERTAIN_PPM = 1_000_000;
    private static final int WATCHERS_MAX = 1_000;

    /** A workload without leases, watchers, users and locks. */
    public WorkloadSpec(
            int clients,
            int operationsPerClient,
            int keys,
            int getPpm,
            int anywherePpm,
            int localPpm,
            long thinkMeanNanos,
            long retryNanos,
            long giveUpNanos) {
        this(
                clients,
                operationsPerClient,
                keys,
                getPpm,
                anywherePpm,
                localPpm,
                thinkMeanNanos,
                retryNanos,
                giveUpNanos,
                null,
                null,
                null,
                null);
    }

    public WorkloadSpec {
        if (clients < 1 || operationsPerClient < 1 || keys < 1) {
            throw new IllegalArgumentException(
                    "a workload has at least one client, one operation of each, and one key");
        }
        for (int ppm : new int[] {getPpm, anywherePpm, localPpm, orZero(leasePpm), orZero(userPpm), orZero(lockPpm)}) {
            if (ppm < 0 || ppm > CERTAIN_PPM) {
                throw new IllegalArgumentException(
                        "a workload's probabilities lie between 0 and 1000000 ppm, not at " + ppm);
            }
        }
        if (watchers != null && (watchers < 0 || watchers > WATCHERS_MAX)) {
            throw new IllegalArgumentException("a workload has 0 to " + WATCHERS_MAX + " watchers, not " + watchers);
        }
        if (thinkMeanNanos < 0 || retryNanos < 1 || giveUpNanos < 1) {
            throw new IllegalArgumentException("need thinkMeanNanos >= 0, retryNanos >= 1 and giveUpNanos >= 1, got "
                    + thinkMeanNanos + ", " + retryNanos + ", " + giveUpNanos);
        }
    }

    private static int orZero(Integer number) {
        return number == null ? 0 : number;
    }

    /** The same workload with these shares of operations about leases and users, and this many watchers. */
    public WorkloadSpec with(Integer leases, Integer watching, Integer users) {
        return with(leases, watching, users, leases == null ? null : lockPpm);
    }

    /** The same, with this share of operations about a lock. */
    public WorkloadSpec with(Integer leases, Integer watching, Integer users, Integer locks) {
        return new RecordDraft<>(this)
                .set("leasePpm", leases)
                .set("watchers", watching)
                .set("userPpm", users)
                .set("lockPpm", locks)
                .build();
    }

    /** Whether some operations are about leases. */
    public boolean hasLeases() {
        return orZero(leasePpm) > 0;
    }

    /** Whether some operations are about a lock. */
    public boolean hasLocks() {
        return hasLeases() && orZero(lockPpm) > 0;
    }

    /** Whether there are users, and some operations are about them. */
    public boolean hasUsers() {
        return orZero(userPpm) > 0;
    }

    /** The number of watchers; 0 if there are none. */
    public int watcherCount() {
        return orZero(watchers);
    }
}

package dev.seaworthy.service.http;

import dev.seaworthy.engine.group.FairShare;

/**
 * The memory for requests that have not arrived completely, in gRPC and HTTP, on all connections. Admission control and
 * authentication see only complete ones. A connection may take more only while it holds less than is still free.
 * Thread-safe.
 */
final class RequestMemory {
    /** Each connection has so much beyond the budget, so that small requests do not depend on other clients. */
    static final int FREE_BYTES = 8 << 10;

    private final FairShare share;
    private long refusals;

    /** What one connection holds. Used only by its thread. */
    final class Account {
        private long heldBytes;

        boolean tryTake(long bytes) {
            if (heldBytes + bytes > FREE_BYTES && !admits(charge(heldBytes))) {
                return false;
            }
            add(bytes);
            return true;
        }

        /** How often any connection has been refused memory so far. */
        long refusals() {
            synchronized (RequestMemory.this) {
                return refusals;
            }
        }

        void release(long bytes) {
            add(-bytes);
        }

        private void add(long bytes) {
            long difference = charge(heldBytes + bytes) - charge(heldBytes);
            heldBytes += bytes;
            if (difference != 0) {
                take(difference);
            }
        }
    }

    RequestMemory(long bytes) {
        share = new FairShare(bytes);
    }

    Account newAccount() {
        return new Account();
    }

    private static long charge(long heldBytes) {
        return Math.max(0, heldBytes - FREE_BYTES);
    }

    private synchronized boolean admits(long chargedBytes) {
        boolean admits = share.admits(chargedBytes);
        refusals += admits ? 0 : 1;
        return admits;
    }

    private synchronized void take(long bytes) {
        share.take(bytes);
    }
}

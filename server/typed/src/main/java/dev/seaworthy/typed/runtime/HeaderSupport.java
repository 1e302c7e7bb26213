package dev.seaworthy.typed.runtime;

import java.util.concurrent.atomic.AtomicInteger;

/** Remembers that a cluster whose log still has commands refuses headers. Thread-safe. */
final class HeaderSupport {
    /** After a refusal, so many calls are sent without them. */
    private static final int CALLS_WITHOUT_HEADERS = 1_000;

    private final AtomicInteger callsWithoutHeaders = new AtomicInteger();

    /** Whether the next call may have headers. */
    boolean allowsNext() {
        return callsWithoutHeaders.get() == 0 || callsWithoutHeaders.getAndUpdate(left -> Math.max(0, left - 1)) == 0;
    }

    void onRefused() {
        callsWithoutHeaders.set(CALLS_WITHOUT_HEADERS);
    }
}

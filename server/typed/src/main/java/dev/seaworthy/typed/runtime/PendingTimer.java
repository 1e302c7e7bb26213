package dev.seaworthy.typed.runtime;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** A timer as it is stored: the wall-clock time at which it is due, a space, and its request. */
record PendingTimer(long dueMillis, byte[] request) {
    /** Stands for one whose row was lost to damage. It fails when it fires. */
    static final PendingTimer LOST = new PendingTimer(0, "[\"$lostToDamage\"]".getBytes(StandardCharsets.UTF_8));

    static PendingTimer after(long epochMillis, Duration delay, byte[] request) {
        long nanos = Math.max(0, TimeUnit.NANOSECONDS.convert(delay));
        return new PendingTimer(epochMillis - Math.floorDiv(-nanos, TimeUnit.MILLISECONDS.toNanos(1)), request);
    }

    static PendingTimer decode(byte[] row) {
        String[] parts = new String(row, StandardCharsets.UTF_8).split(" ", 2);
        return new PendingTimer(Long.parseLong(parts[0]), parts[1].getBytes(StandardCharsets.UTF_8));
    }

    byte[] encode() {
        return (dueMillis + " " + new String(request, StandardCharsets.UTF_8)).getBytes(StandardCharsets.UTF_8);
    }
}

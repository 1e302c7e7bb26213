package dev.seaworthy.service.http;

import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Limits the pending calls of a gateway. A group gets another one only while it has fewer than are left, so groups that
 * are down cannot take them all. A member's only service may. Thread-safe.
 */
final class GroupShares {
    private final Map<OptionalLong, Integer> pending = new HashMap<>();
    private int left;

    GroupShares(int callsMax) {
        left = callsMax;
    }

    synchronized boolean tryAcquire(OptionalLong groupId) {
        if (left <= (groupId.isEmpty() ? 0 : pending.getOrDefault(groupId, 0))) {
            return false;
        }
        left--;
        pending.merge(groupId, 1, Integer::sum);
        return true;
    }

    synchronized void release(OptionalLong groupId) {
        left++;
        pending.computeIfPresent(groupId, (_, count) -> count == 1 ? null : count - 1);
    }
}

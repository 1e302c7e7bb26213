package dev.seaworthy.engine.group;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.TreeMap;

/** The groups of a host, and whose turn it is: round robin among those with work. Quiet groups cost no time. */
final class GroupScheduler {
    private record Timer(long nanos, Group group) {}

    private final TreeMap<Long, Group> groups = new TreeMap<>();
    private final ArrayDeque<Group> ready = new ArrayDeque<>();

    /** A timer that an earlier one has replaced stays here until it expires, and is then ignored. */
    private final PriorityQueue<Timer> timers = new PriorityQueue<>(Comparator.comparingLong(Timer::nanos));

    /** Null if the host has no replica of the group. */
    Group get(long groupId) {
        return groups.get(groupId);
    }

    Collection<Group> all() {
        return groups.values();
    }

    /** The group with the next higher id, or else the first one. */
    Group after(long groupId) {
        Long next = groups.higherKey(groupId);
        return next == null ? groups.firstEntry().getValue() : groups.get(next);
    }

    void add(Group group) {
        groups.put(group.groupId(), group);
    }

    void remove(Group group) {
        groups.remove(group.groupId());
    }

    void markReady(Group group) {
        if (!group.queued) {
            group.queued = true;
            ready.add(group);
        }
    }

    /** Gives the groups that are ready one turn each, as far as the budget allows. */
    void run(long nowNanos, HostBudget budget) {
        while (!timers.isEmpty() && timers.peek().nanos() <= nowNanos) {
            Timer timer = timers.remove();
            if (timer.group().timerNanos == timer.nanos()) {
                timer.group().timerNanos = Long.MAX_VALUE;
                markReady(timer.group());
            }
        }
        int turns = ready.size();
        for (int done = 0; done < turns && budget.mayRunGroup(done); done++) {
            Group group = ready.remove();
            group.queued = false;
            long deadline = group.run(budget);
            if (deadline <= nowNanos) {
                markReady(group);
            } else if (deadline < group.timerNanos) {
                group.timerNanos = deadline;
                timers.add(new Timer(deadline, group));
            }
        }
    }

    long nextDeadlineNanos(long nowNanos) {
        if (!ready.isEmpty()) {
            return nowNanos;
        }
        return timers.isEmpty() ? Long.MAX_VALUE : timers.peek().nanos();
    }
}

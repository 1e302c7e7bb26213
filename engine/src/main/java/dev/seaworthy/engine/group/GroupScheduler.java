package dev.seaworthy.engine.group;

import dev.seaworthy.engine.core.Limits;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The groups of a host, and whose turn it is: round robin among those with work. Quiet groups cost no time.
 *
 * <p>A call of a state machine cannot be interrupted, and a request takes several turns. If a slow group ran between
 * all of them, each would wait for one of its commands. So while other groups are active, a group that has blocked the
 * thread and has more work waits as long as it has run.
 */
final class GroupScheduler {
    /** A run is slow if it takes more than this part of the longest election timeout. */
    private static final int SLOW_RUN_DIVISOR = 64;

    private record Timer(long nanos, Group group) {}

    private final TreeMap<Long, Group> groups = new TreeMap<>();
    private final ArrayDeque<Group> ready = new ArrayDeque<>();

    /** A timer that an earlier one has replaced stays here until it expires, and is then ignored. */
    private final PriorityQueue<Timer> timers = new PriorityQueue<>(Comparator.comparingLong(Timer::nanos));

    private final Limits limits;
    private final Consumer<HostProbe> probes;

    /** The group that had the last turn; null before the first. */
    private Group last;

    /** Whether it had that turn in the last run and has more work, so that the next run follows at once. */
    private boolean lastHasWork;

    private long lastRunNanos;

    /** When a turn last went to another group than the turn before. */
    private long switchedNanos;

    GroupScheduler(Limits limits, Consumer<HostProbe> probes) {
        this.limits = limits;
        this.probes = probes;
    }

    /** Null if the host has no replica of the group. */
    Group get(long groupId) {
        return groups.get(groupId);
    }

    Collection<Group> all() {
        return groups.values();
    }

    Stream<Long> idsAfter(long groupId) {
        return groups.tailMap(groupId, false).keySet().stream();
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
        postponeIfSlow(nowNanos);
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
            long deadline =
                    nowNanos < group.postponedUntilNanos ? group.postponedUntilNanos : runTurn(group, nowNanos, budget);
            if (deadline <= nowNanos) {
                markReady(group);
            } else if (deadline < group.timerNanos) {
                group.timerNanos = deadline;
                timers.add(new Timer(deadline, group));
            }
        }
    }

    private long runTurn(Group group, long nowNanos, HostBudget budget) {
        long deadline = group.run(budget);
        if (group != last) {
            last = group;
            switchedNanos = nowNanos;
        }
        lastHasWork = deadline <= nowNanos;
        return deadline;
    }

    /** A slow turn ends its run, so it is the last one. A pause of the process is taken for one, and costs little. */
    private void postponeIfSlow(long nowNanos) {
        long tookNanos = nowNanos - lastRunNanos;
        long timeoutNanos = limits.electionTimeoutMaxNanos();
        if (lastHasWork && tookNanos > timeoutNanos / SLOW_RUN_DIVISOR && nowNanos - switchedNanos < timeoutNanos) {
            last.postponedUntilNanos = nowNanos + Math.min(tookNanos, limits.heartbeatNanos());
            probes.accept(HostProbe.SLOW_GROUP_POSTPONED);
        }
        lastHasWork = false;
        lastRunNanos = nowNanos;
    }

    long nextDeadlineNanos(long nowNanos) {
        if (!ready.isEmpty()) {
            return nowNanos;
        }
        return timers.isEmpty() ? Long.MAX_VALUE : timers.peek().nanos();
    }
}

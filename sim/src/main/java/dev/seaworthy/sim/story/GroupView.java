package dev.seaworthy.sim.story;

import dev.seaworthy.sim.event.GroupEvent;
import dev.seaworthy.sim.event.MachineEvent;
import dev.seaworthy.sim.event.MessageEvent;
import dev.seaworthy.sim.event.OperatorEvent;
import dev.seaworthy.sim.event.RunEvent;
import dev.seaworthy.sim.event.Violated;
import dev.seaworthy.sim.story.TracedRun.Timed;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Presents the events of a run as those of one group whose messages are routed when they are sent. */
public final class GroupView {
    private static final Pattern GROUP = Pattern.compile("\\bg(?:roup )?(\\d{1,18})\\b");

    private GroupView() {}

    /**
     * Numbers the events. Keeps those of the hosts and the calls, and the protocol of the group that was violated or
     * else was active last.
     */
    public static List<Timed> of(List<Timed> run) {
        long shown = shownGroup(run);
        List<Timed> view = new ArrayList<>();
        if (shown >= 0) {
            view.add(new Timed(
                    0,
                    new OperatorEvent.HostsStep("of all groups, only the protocol of "
                            + (shown == 0 ? "the catalog" : "group " + shown) + " is shown")));
        }
        // Equal messages of hosts have the same number.
        Map<Long, ArrayDeque<Integer>> queued = new TreeMap<>();
        int lines = 0;
        boolean hasFailed = false;
        for (Timed timed : run) {
            int number = timed.event().line() == null ? 0 : ++lines;
            if (timed.event() instanceof GroupEvent other && other.groupId() != shown) {
                if (other.event() instanceof MachineEvent.ApplicationStep step) {
                    view.add(new Timed(
                            timed.atNanos(), new MachineEvent.ApplicationStep(step.node(), other.line()), number));
                } else if (other.event() instanceof OperatorEvent.HostsStep) {
                    view.add(new Timed(timed.atNanos(), new OperatorEvent.HostsStep(other.line()), number));
                }
                continue;
            }
            RunEvent event = timed.event() instanceof GroupEvent own ? own.event() : timed.event();
            hasFailed |= event instanceof Violated;
            if (hasFailed && event instanceof MachineEvent.DiskReplaced) {
                // The simulator's reaction would be taken for the cause.
                continue;
            }
            if (event instanceof MessageEvent.Queued it) {
                queued.computeIfAbsent(it.frame(), frame -> new ArrayDeque<>()).add(view.size());
                view.add(new Timed(
                        timed.atNanos(),
                        new MessageEvent.Routed(it.from(), it.to(), it.frame(), MessageEvent.Fate.LOST, -1, -1)));
            } else if (event instanceof MessageEvent.Routed it && queued.containsKey(it.frame())) {
                int place = queued.get(it.frame()).removeLast();
                // The catalog of a fenced host may repeat a message, and reports no queuing.
                queued.computeIfPresent(it.frame(), (frame, places) -> places.isEmpty() ? null : places);
                view.set(place, new Timed(view.get(place).atNanos(), it));
            } else {
                view.add(new Timed(timed.atNanos(), event, number));
            }
        }
        return view;
    }

    private static long shownGroup(List<Timed> run) {
        long last = -1;
        for (Timed timed : run) {
            if (timed.event() instanceof GroupEvent it) {
                last = it.groupId();
            }
            if (timed.event() instanceof Violated violated) {
                Matcher named = GROUP.matcher(violated.story().words());
                return last >= 0 && named.find() ? Long.parseLong(named.group(1)) : last;
            } else if (timed.event() instanceof GroupEvent it && it.event() instanceof Violated) {
                break;
            }
        }
        return last;
    }
}

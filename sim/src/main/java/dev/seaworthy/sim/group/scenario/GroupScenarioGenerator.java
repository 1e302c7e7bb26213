package dev.seaworthy.sim.group.scenario;

import dev.seaworthy.sim.group.scenario.HostStep.Kind;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.kernel.KeyedRandom;
import dev.seaworthy.sim.kernel.RandomStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Draws a scenario in the style of swarm testing: each seed enables its own subset of the kinds of steps. Steps come in
 * episodes. An episode is a storm of many steps or a single one, and may follow a pause in which all groups go quiet.
 */
final class GroupScenarioGenerator {
    /** Long enough for the oracles to regard the cluster as settled, in longest election timeouts. */
    private static final int PAUSE_TIMEOUTS = 5;

    /** Long enough for a removed host to be forgotten. */
    private static final int FORGET_TIMEOUTS = 22;

    /** Long enough for a request to the catalog to time out. */
    private static final int OUTAGE_TIMEOUTS = 13;

    private static final Set<Kind> LOSES_DATA = EnumSet.of(Kind.BIT_FLIP, Kind.LOST_COMMITS, Kind.LOST_DISK);
    private static final Set<Kind> OF_CATALOG = EnumSet.of(Kind.CREATE, Kind.MOVE, Kind.DELETE);

    /** Steps that follow another one closely, so that they meet its effects and leave the pauses intact. */
    private static final EnumSet<Kind> ACCOMPANYING = EnumSet.of(Kind.CHANGE_MEMBERS, Kind.INSPECT, Kind.INVALID_CALL);

    /** Steps that matter only while clients call. */
    private static final List<Kind> NEED_CALLS = List.of(Kind.FLOOD, Kind.SLOW_GROUP, Kind.THROWING_MACHINE, Kind.LOSS);

    private static final List<Kind> CRASHES = List.of(Kind.POWER_FAILURE, Kind.KILL);

    private final long seed;
    private final DrawSequence draws;
    private final int hosts;
    private final int founders;
    private final int groups;
    private final int fragileHost;
    private final List<Kind> kinds = new ArrayList<>();
    private final List<HostStep> steps = new ArrayList<>();
    private final HostSpec spec;
    private final long timeoutNanos;

    GroupScenarioGenerator(long seed, int groupsMax) {
        this.seed = seed;
        draws = new DrawSequence(new KeyedRandom(seed), RandomStream.SCENARIO, 0, 0);
        hosts = draws.oneOf(List.of(3, 3, 3, 4, 4, 5));
        founders = hosts > 3 && draws.percent(25) ? hosts - 1 : hosts;
        groups = (int) draws.logUniform(Math.min(2, groupsMax), draws.percent(8) ? groupsMax : Math.min(7, groupsMax));
        fragileHost = draws.percent(30) ? 1 + draws.below(founders) : 0;
        drawKinds();
        spec = HostSpec.draw(draws, groups, kinds.contains(Kind.LOST_COMMITS));
        timeoutNanos = spec.limits().electionTimeoutMaxNanos();
    }

    private void drawKinds() {
        int percent = draws.oneOf(List.of(15, 30, 60));
        for (Kind kind : EnumSet.complementOf(ACCOMPANYING)) {
            if (LOSES_DATA.contains(kind) ? fragileHost != 0 && draws.percent(60) : draws.percent(percent)) {
                kinds.add(kind);
            }
        }
        kinds.add(draws.oneOf(CRASHES));
        if (draws.percent(60)) {
            kinds.addAll(Collections.nCopies(1 + kinds.size() / 3, Kind.MOVE));
        }
        if (founders < hosts) {
            kinds.add(Kind.ADD_HOST);
        }
    }

    GroupScenario generate() {
        for (long groupId = 1; groupId <= groups; groupId++) {
            add(timeoutNanos + draws.between(0, timeoutNanos / 4), Kind.CREATE, groupId);
        }
        long nowNanos = 3 * timeoutNanos;
        addCalls(nowNanos, timeoutNanos, 1 + draws.below(4));
        for (int episodes = 1 + draws.below(3); episodes > 0; episodes--) {
            boolean pauses = draws.percent(45);
            nowNanos += pauses ? (PAUSE_TIMEOUTS + 1) * timeoutNanos : 0;
            nowNanos = pauses && draws.percent(75) ? settled(nowNanos) : storm(nowNanos);
        }
        accompany();
        steps.sort(Comparator.comparingLong(HostStep::atNanos));
        boolean removes = steps.stream().anyMatch(step -> step.kind() == Kind.REMOVE_HOST);
        int restTimeouts = removes && draws.percent(20) ? FORGET_TIMEOUTS : draws.percent(20) ? PAUSE_TIMEOUTS : 0;
        return new GroupScenario(
                seed, hosts, founders, fragileHost, draws.percent(2), spec, steps, end(), restTimeouts * timeoutNanos);
    }

    private void accompany() {
        DrawSequence own = new DrawSequence(new KeyedRandom(seed), RandomStream.SCENARIO, 1, 0);
        List<HostStep> others = List.copyOf(steps);
        for (Kind kind : ACCOMPANYING) {
            int most = kind == Kind.CHANGE_MEMBERS ? 2 : 8;
            for (int left = own.percent(35) ? 1 + own.below(most) : 0; left > 0; left--) {
                HostStep other = own.oneOf(others);
                long atNanos = other.atNanos()
                        + (own.percent(30) ? other.forNanos() : 0)
                        + own.logUniform(spec.frameNanos(), timeoutNanos);
                int host = own.percent(30) ? other.host() : 1 + own.below(hosts);
                steps.add(new HostStep(atNanos, kind, host, other.groupId(), 0, own.between(0, 1L << 60)));
            }
        }
    }

    /** One step that strikes a settled cluster, so that the bounds on failover and latency apply. */
    private long settled(long atNanos) {
        HostStep step = add(atNanos, draws.oneOf(draws.percent(30) ? NEED_CALLS : kinds), anyGroup());
        if (NEED_CALLS.contains(step.kind()) || draws.percent(50)) {
            addCalls(atNanos, step.forNanos() / 2, 4);
        }
        return Math.max(end(), atNanos + 3 * timeoutNanos);
    }

    private long storm(long fromNanos) {
        long lengthNanos = draws.logUniform(timeoutNanos, 5 * timeoutNanos);
        long favorite = anyGroup();
        for (int left = (int) draws.logUniform(2, 14); left > 0; left--) {
            long atNanos = fromNanos + draws.between(0, lengthNanos);
            HostStep step = add(atNanos, draws.oneOf(kinds), draws.percent(50) ? favorite : anyGroup());
            if (OF_CATALOG.contains(step.kind()) && draws.percent(50)) {
                interrupt(step);
            } else if (step.kind() == Kind.LOST_COMMITS) {
                add(atNanos + step.forNanos() / 8, Kind.CREATE, groups + anyGroup());
            } else if (step.forNanos() > timeoutNanos && draws.percent(isOutage(step) ? 100 : 30)) {
                changeCatalogDuring(step);
            }
        }
        add(fromNanos + draws.between(0, lengthNanos), Kind.CALLS, favorite);
        addCalls(fromNanos, lengthNanos, draws.below(5));
        return fromNanos + lengthNanos;
    }

    /** Hits the short time in which the hosts carry a command out. */
    private void interrupt(HostStep command) {
        if (command.kind() == Kind.MOVE && draws.percent(40)) {
            add(command.atNanos(), Kind.TRIGGERED_MOVE, command.groupId());
        }
        if (draws.percent(30)) {
            add(command.atNanos(), Kind.TRIGGERED_CRASH, command.groupId());
        }
        for (int left = 1 + draws.below(2); left > 0; left--) {
            Kind next = draws.oneOf(draws.percent(60) ? kinds : CRASHES);
            add(command.atNanos() + draws.logUniform(spec.frameNanos(), timeoutNanos), next, command.groupId());
        }
    }

    /** The host that is down or cut off finds the catalog changed when it returns, and may soon lead or crash. */
    private void changeCatalogDuring(HostStep fault) {
        long endNanos = fault.atNanos() + fault.forNanos();
        boolean creates = draws.percent(25);
        long groupId = creates ? groups + anyGroup() : fault.groupId();
        long heartbeatNanos = spec.limits().heartbeatNanos();
        // A move that begins just before the fault leaves the host with an outdated target.
        long firstNanos = fault.atNanos() + (creates || draws.percent(40) ? heartbeatNanos : -heartbeatNanos);
        add(firstNanos, creates ? Kind.CREATE : Kind.MOVE, groupId, fault.host());
        add(draws.between(fault.atNanos(), endNanos), Kind.MOVE, groupId);
        add(draws.between(fault.atNanos(), endNanos), creates || draws.percent(20) ? Kind.DELETE : Kind.MOVE, groupId);
        if (creates || draws.percent(50)) {
            Kind crash = draws.percent(50) ? Kind.TRIGGERED_CRASH : draws.oneOf(CRASHES);
            add(endNanos + (draws.percent(50) ? 0 : draws.between(0, timeoutNanos)), crash, groupId, fault.host());
        } else {
            add(endNanos + draws.between(heartbeatNanos, timeoutNanos), Kind.TRANSFER, groupId, fault.host());
        }
    }

    private boolean isOutage(HostStep step) {
        return step.forNanos() == OUTAGE_TIMEOUTS * timeoutNanos;
    }

    private void addCalls(long fromNanos, long withinNanos, int count) {
        for (int i = 0; i < count; i++) {
            add(fromNanos + draws.between(0, withinNanos), Kind.CALLS, anyGroup());
        }
    }

    private long anyGroup() {
        return draws.between(1, groups);
    }

    private HostStep add(long atNanos, Kind kind, long groupId) {
        return add(atNanos, kind, groupId, draws.percent(50) ? HostStep.LEADER : 1 + draws.below(hosts));
    }

    private HostStep add(long atNanos, Kind kind, long groupId, int wantedHost) {
        // Some creations take a new id, and the others one that exists or was deleted.
        long id = kind == Kind.CREATE && steps.size() >= groups && draws.percent(50) ? groupId + groups : groupId;
        int host = LOSES_DATA.contains(kind) ? fragileHost : wantedHost;
        HostStep step = new HostStep(atNanos, kind, host, id, duration(kind), draws.between(0, 1L << 60));
        steps.add(step);
        return step;
    }

    private long duration(Kind kind) {
        return switch (kind) {
            case CREATE, MOVE, TRIGGERED_MOVE, DELETE, TRANSFER, SNAPSHOT, ADD_HOST, REMOVE_HOST -> 0;
            case CALLS, FLOOD, SLOW_GROUP -> draws.logUniform(timeoutNanos / 4, 2 * timeoutNanos);
            default ->
                draws.percent(35)
                        ? draws.logUniform(timeoutNanos / 200, timeoutNanos / 2)
                        : draws.percent(kind == Kind.PARTITION ? 25 : 3)
                                ? OUTAGE_TIMEOUTS * timeoutNanos
                                : draws.logUniform(timeoutNanos / 2, 4 * timeoutNanos);
        };
    }

    private long end() {
        return steps.stream()
                        .mapToLong(step -> step.atNanos() + step.forNanos())
                        .max()
                        .orElseThrow()
                + 1;
    }
}

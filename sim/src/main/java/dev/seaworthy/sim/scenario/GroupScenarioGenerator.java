package dev.seaworthy.sim.scenario;

import dev.seaworthy.engine.group.HostOptions;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.kernel.KeyedRandom;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.scenario.HostStep.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Draws a scenario in the style of swarm testing: each seed enables its own subset of the kinds of steps. Steps come in
 * episodes. An episode is a storm of many steps or a single one, and may follow a pause in which all groups go quiet.
 */
@ApiStatus.Internal
public final class GroupScenarioGenerator {
    /** The most groups that a seed has unless its caller says otherwise. */
    public static final int GROUPS_MAX = 36;

    /** The profile of a scenario among those of members, with which its faults are counted. */
    public static final String IN_MIXTURE = "hosts";

    /** The same for one whose episodes are {@link Overlaps}. */
    public static final String OVERLAPS_IN_MIXTURE = "hosts: overlap";

    /** A fault or a step. Its kind is a {@link FaultKind}, the shape of a partition, or a {@link Kind}. */
    private record Planned(long atNanos, Enum<?> kind, int host, long groupId, long forNanos, long choice) {}

    private static final Set<FaultKind> OF_ALL_LINKS =
            EnumSet.of(FaultKind.LOSS, FaultKind.DUPLICATION, FaultKind.DELAY, FaultKind.STALE);

    /** The steps take its place. */
    private static final WorkloadSpec NO_WORKLOAD = new WorkloadSpec(1, 1, 1, 0, 0, 0, 1, 1, 1);

    /** Long enough for the oracles to regard the cluster as settled, in longest election timeouts. */
    private static final int PAUSE_TIMEOUTS = 5;

    /** Long enough for a removed host to be forgotten. */
    private static final int FORGET_TIMEOUTS = 22;

    /** Long enough for a request to the catalog to time out. */
    private static final int OUTAGE_TIMEOUTS = 13;

    /** The other runs have ordinary calls in place of floods, which are costly, and excuse the calls of their group. */
    private static final int FLOODS_PERCENT = 50;

    private static final int DEGRADED_PERCENT = 25;
    private static final int SUBSCRIBERS_PERCENT = 30;
    private static final int RESTART_PERCENT = 15;
    private static final int DISASTER_PERCENT = 15;
    private static final int RESTART_TIMEOUTS = 10;

    /** Longer than the bound on an election. */
    private static final int DEGRADED_TIMEOUTS = 24;

    private static final List<Enum<?>> LOSES_DATA =
            List.of(FaultKind.BIT_ROT, FaultKind.LOSE_SUFFIX, FaultKind.WIPE, FaultKind.LOSE_FILES);
    private static final List<Enum<?>> OF_CATALOG = List.of(Kind.CREATE, Kind.MOVE, Kind.DELETE);

    /** Steps that follow another one closely, so that they meet its effects and leave the pauses intact. */
    private static final List<Enum<?>> ACCOMPANYING = List.of(Kind.CHANGE_MEMBERS, Kind.INSPECT, Kind.INVALID_CALL);

    /** Steps that matter only while clients call. */
    private static final List<Enum<?>> NEED_CALLS =
            List.of(Kind.FLOOD, Kind.SLOW_GROUP, Kind.THROWING_MACHINE, FaultKind.LOSS);

    private static final List<Enum<?>> CRASHES = List.of(FaultKind.CRASH, FaultKind.KILL);

    private final long seed;
    private final DrawSequence draws;
    private final DrawSequence details;
    private final int hosts;
    private final int founders;
    private final int groups;
    private final int fragileHost;
    private final List<Enum<?>> kinds = new ArrayList<>();
    private final List<Planned> steps = new ArrayList<>();
    private final HostSettingsGenerator settings;
    private final long timeoutNanos;

    private GroupScenarioGenerator(long seed, int groupsMax, HostSettingsGenerator.Sizes sizes) {
        this.seed = seed;
        draws = new DrawSequence(new KeyedRandom(seed), RandomStream.SCENARIO, 0, 0);
        hosts = draws.oneOf(List.of(3, 3, 3, 4, 4, 5));
        founders = hosts > 3 && draws.percent(25) ? hosts - 1 : hosts;
        groups = (int) draws.logUniform(Math.min(2, groupsMax), draws.percent(8) ? groupsMax : Math.min(7, groupsMax));
        fragileHost = draws.percent(30) ? 1 + draws.below(founders) : 0;
        drawKinds();
        details = new DrawSequence(new KeyedRandom(seed), RandomStream.SCENARIO, 2, 0);
        settings =
                new HostSettingsGenerator(draws, details, hosts, groups, kinds.contains(FaultKind.LOSE_SUFFIX), sizes);
        timeoutNanos = settings.limits.electionTimeoutMaxNanos();
    }

    private void drawKinds() {
        int percent = draws.oneOf(List.of(15, 30, 60));
        for (Enum<?> kind : HostHazards.KINDS) {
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

    /** The scenario of a seed, with up to so many groups at its start. Not part of the supported API. */
    public static Scenario generate(long seed, int groupsMax, String profile) {
        return new GroupScenarioGenerator(seed, groupsMax, HostSettingsGenerator.Sizes.SMALL)
                .generate(profile, /* upgrades= */ false);
    }

    /** The same for a user's state machine, whose commands and files are larger. Not part of the supported API. */
    public static Scenario forUser(long seed, int groupsMax, boolean durable, boolean upgrades) {
        HostSettingsGenerator.Sizes sizes = new HostSettingsGenerator.Sizes(
                HostOptions.DEFAULT.limits().entryBytesMax(), durable ? ApplicationScenarios.USER_BLOCK_BYTES_MIN : 1);
        return new GroupScenarioGenerator(seed, groupsMax, sizes)
                .generate(ApplicationScenarios.OF_USER + Profile.GROUPS.word(), upgrades);
    }

    private Scenario generate(String profile, boolean upgrades) {
        for (long groupId = 1; groupId <= groups; groupId++) {
            add(timeoutNanos + draws.between(0, timeoutNanos / 4), Kind.CREATE, groupId);
        }
        long nowNanos = 3 * timeoutNanos;
        addCalls(nowNanos, timeoutNanos, 1 + draws.below(4));
        boolean overlaps = profile.equals(OVERLAPS_IN_MIXTURE);
        nowNanos = overlaps ? overlap(nowNanos) : nowNanos;
        for (int episodes = overlaps ? 0 : 1 + draws.below(3); episodes > 0; episodes--) {
            boolean pauses = draws.percent(45);
            nowNanos += pauses ? (PAUSE_TIMEOUTS + 1) * timeoutNanos : 0;
            nowNanos = pauses && draws.percent(75) ? settled(nowNanos) : storm(nowNanos);
        }
        accompany();
        boolean durable = draws.percent(profile.startsWith(IN_MIXTURE) ? 15 : 2);
        DrawSequence last = new DrawSequence(new KeyedRandom(seed), RandomStream.SCENARIO, 3, 0);
        if (fragileHost != 0 && last.percent(durable ? 80 : 15)) {
            add(last.between(0, end()), FaultKind.LOSE_FILES, 1);
        }
        if (last.percent(durable ? 50 : DEGRADED_PERCENT) && !overlaps) {
            degrade(end(), durable);
        } else if (last.percent(RESTART_PERCENT)) {
            restartAll(last.percent(50) ? end() : last.between(0, end()));
        } else if (founders < hosts) {
            cutOneWay();
        }
        boolean runsStore = profile.startsWith(IN_MIXTURE) || profile.equals(Profile.GROUPS.word());
        // With three hosts, a recovery never has to choose between survivors.
        if (last.percent(hosts > 3 && profile.equals(IN_MIXTURE) ? 4 * DISASTER_PERCENT : DISASTER_PERCENT)
                && runsStore) {
            steps.add(new Planned(0, Kind.DISASTER, 1, 1, 0, 0));
        }
        if (last.percent(SUBSCRIBERS_PERCENT)) {
            subscribe(last);
        } else if (runsStore && fragileHost == 0 && last.percent(durable ? 70 : 2 * DISASTER_PERCENT)) {
            steps.add(new Planned(last.between(2 * timeoutNanos, end() - 1), Kind.LOSE_HOSTS, 1, 1, 0, 1));
        }
        for (int host = 1; upgrades && host <= hosts; host++) {
            // Late enough that both versions of the code get commands.
            steps.add(new Planned(
                    last.between(3 * timeoutNanos, (3 * timeoutNanos + nowNanos) / 2),
                    FaultKind.UPGRADE,
                    host,
                    1,
                    timeoutNanos / 4,
                    0));
        }
        steps.sort(Comparator.comparingLong(Planned::atNanos));
        boolean removes = steps.stream().anyMatch(step -> step.kind() == Kind.REMOVE_HOST);
        int restTimeouts = removes && draws.percent(20) ? FORGET_TIMEOUTS : draws.percent(20) ? PAUSE_TIMEOUTS : 0;
        return scenario(profile, durable, restTimeouts * timeoutNanos);
    }

    /** Each subscription begins shortly before calls of its group. */
    private void subscribe(DrawSequence own) {
        List<Planned> calls =
                steps.stream().filter(it -> it.kind() == Kind.CALLS).toList();
        for (int left = 1 + own.below(3); left > 0; left--) {
            Planned call = own.oneOf(calls);
            long atNanos = Math.max(0, call.atNanos() - own.between(0, timeoutNanos));
            steps.add(new Planned(
                    atNanos,
                    Kind.SUBSCRIBE,
                    1,
                    call.groupId(),
                    own.between(0, end() - atNanos - 1),
                    own.between(0, 1L << 60)));
        }
    }

    private Scenario scenario(String profile, boolean durable, long restNanos) {
        List<Fault> faults = new ArrayList<>();
        List<HostStep> others = new ArrayList<>();
        boolean floods = new Dice(new KeyedRandom(seed), Dice.Part.FLOODS).chance(FLOODS_PERCENT);
        for (Planned it : steps) {
            if (it.kind() instanceof Kind drawn) {
                Kind kind = !floods && (drawn == Kind.FLOOD || drawn == Kind.SLOW_GROUP) ? Kind.CALLS : drawn;
                others.add(new HostStep(it.atNanos(), kind, it.host(), it.groupId(), it.forNanos(), it.choice()));
            } else {
                faults.add(fault(faults.size() + 1, it));
            }
        }
        for (int left = details.percent(15) ? 3 : 0; left > 0; left--) {
            Trigger trigger = new Trigger(details.oneOf(HostHazards.TRIGGERS), 0, (int) details.logUniform(1, 30), 0);
            faults.add(new Fault(
                    faults.size() + 1,
                    FaultKind.CRASH,
                    null,
                    0,
                    0,
                    trigger,
                    details.logUniform(timeoutNanos / 200, timeoutNanos)));
        }
        Coincidences.loseFramesInFlight(seed, faults);
        SilentFaults silent = new SilentFaults(seed, timeoutNanos);
        faults.addAll(silent.draw(faults.size() + 1, founders, fragileHost, end()));
        silent.drawSplitBrain(faults.size() + 1, fragileHost, end()).ifPresent(faults::add);
        return new Scenario(
                Scenario.FORMAT,
                seed,
                profile,
                hosts,
                founders,
                settings.limits,
                silent.configure(settings.replica),
                settings.network,
                settings.disk,
                settings.machines,
                null,
                NO_WORKLOAD,
                List.of(),
                faults,
                end(),
                null,
                null,
                null,
                null,
                durable,
                settings.hosts(fragileHost, restNanos, others));
    }

    private Fault fault(int id, Planned it) {
        FaultKind kind = it.kind() instanceof FaultKind given ? given : FaultKind.PARTITION;
        if (kind == FaultKind.LOSE_SUFFIX) {
            // After the creation that accompanies it.
            return new Fault(id, kind, null, it.host(), it.atNanos() + it.forNanos() / 2, null, it.forNanos() / 2);
        }
        if (OF_ALL_LINKS.contains(kind)) {
            return new Fault(id, kind, null, 0, it.atNanos(), null, it.forNanos());
        }
        PartitionShape shape = it.kind() instanceof PartitionShape given
                ? given
                : kind == FaultKind.PARTITION ? details.oneOf(HostHazards.PARTIAL_SHAPES) : null;
        return new Fault(id, kind, shape, it.host(), it.atNanos(), null, it.forNanos(), it.groupId());
    }

    private void accompany() {
        DrawSequence own = new DrawSequence(new KeyedRandom(seed), RandomStream.SCENARIO, 1, 0);
        List<Planned> others = List.copyOf(steps);
        for (Enum<?> kind : ACCOMPANYING) {
            int most = kind == Kind.CHANGE_MEMBERS ? 2 : 8;
            for (int left = own.percent(35) ? 1 + own.below(most) : 0; left > 0; left--) {
                Planned other = own.oneOf(others);
                long atNanos = other.atNanos()
                        + (own.percent(30) ? other.forNanos() : 0)
                        + own.logUniform(settings.network.delayMaxNanos(), timeoutNanos);
                int host = own.percent(30) ? other.host() : 1 + own.below(hosts);
                steps.add(new Planned(atNanos, kind, host, other.groupId(), 0, own.between(0, 1L << 60)));
            }
        }
        // Delays keep the order of a connection, and are short. Frames must also reach replicas that came much later.
        others.stream()
                .filter(it -> it.kind() == FaultKind.DELAY)
                .forEach(
                        it -> steps.add(new Planned(it.atNanos(), FaultKind.STALE, 0, it.groupId(), it.forNanos(), 0)));
        for (FaultKind kind : HostHazards.ACCOMPANYING_FAULTS) {
            if (details.percent(kind == FaultKind.BANDWIDTH ? 25 : 10)) {
                Planned other = details.oneOf(others);
                long forNanos = details.logUniform(timeoutNanos / 2, 4 * timeoutNanos);
                long atNanos = other.atNanos() + (details.percent(50) ? other.forNanos() : 0);
                steps.add(new Planned(atNanos, kind, other.host(), other.groupId(), forNanos, 0));
            }
        }
    }

    /** One step that strikes a settled cluster, so that the bounds on failover and latency apply. */
    private long settled(long atNanos) {
        Planned step = add(atNanos, draws.oneOf(draws.percent(30) ? NEED_CALLS : kinds), anyGroup());
        if (NEED_CALLS.contains(step.kind()) || draws.percent(50)) {
            addCalls(atNanos, step.forNanos() / 2, 4);
        }
        return Math.max(end(), atNanos + 3 * timeoutNanos);
    }

    /**
     * One host stays broken until the heal, while clients call and the operator goes on, and may drain and remove it.
     */
    private void degrade(long fromNanos, boolean durable) {
        long forNanos = DEGRADED_TIMEOUTS * timeoutNanos;
        long groupId = durable ? 1 : anyGroup();
        // Any other host also has a halted replica, or has just started.
        int host = details.percent(durable ? 80 : 50) ? HostStep.LEADER : 1 + details.below(founders);
        steps.add(new Planned(
                fromNanos,
                durable
                        ? draws.oneOf(List.of(FaultKind.STALL_DATABASE, FaultKind.SLOW_DATABASE))
                        : draws.oneOf(HostHazards.LASTING),
                host,
                groupId,
                forNanos,
                0));
        add(fromNanos - 1, draws.percent(50) ? Kind.REMOVE_HOST : Kind.CALLS, groupId, HostStep.LEADER);
        if (host != HostStep.LEADER) {
            add(
                    fromNanos - timeoutNanos,
                    details.oneOf(List.of(Kind.THROWING_MACHINE, Kind.THROWING_MACHINE, FaultKind.KILL)),
                    anyGroup(),
                    host);
        }
        for (Kind kind : List.of(Kind.INSPECT, Kind.INVALID_CALL, Kind.TRANSFER, Kind.SNAPSHOT, Kind.MOVE, Kind.MOVE)) {
            add(
                    fromNanos + draws.between(0, kind == Kind.MOVE ? forNanos / 3 : forNanos),
                    kind,
                    details.percent(60) ? groupId : anyGroup());
        }
        addCalls(fromNanos, forNanos - 2 * timeoutNanos, 12);
        Planned creation = add(fromNanos + forNanos / 2, Kind.CREATE, groups + anyGroup());
        add(fromNanos + forNanos * 3 / 4, Kind.CALLS, creation.groupId());
    }

    /** Returns when the last episode has ended. */
    private long overlap(long fromNanos) {
        List<Enum<?>> faults = Stream.<Enum<?>>concat(
                        HostHazards.KINDS.stream(), HostHazards.ACCOMPANYING_FAULTS.stream())
                .filter(it -> !(it instanceof Kind) || it == Kind.TRIGGERED_CRASH || it == Kind.THROWING_MACHINE)
                .toList();
        for (var episode : new Overlaps(seed, hosts, timeoutNanos).draw(faults, HostHazards.REQUESTS, fromNanos)) {
            Overlaps.Event<Kind> request = episode.request();
            Planned asked = add(
                    request.atNanos(),
                    request.kind(),
                    request.kind() == Kind.CREATE ? groups + anyGroup() : anyGroup(),
                    request.node());
            for (var it : episode.faults()) {
                // Only one host may lose data, and only if the settings allow for that kind of loss.
                boolean losesData = LOSES_DATA.contains(it.kind());
                Enum<?> kind = losesData && !kinds.contains(it.kind()) ? FaultKind.CRASH : it.kind();
                int host = losesData && fragileHost != 0 ? fragileHost : it.node();
                steps.add(new Planned(
                        it.atNanos(), kind, host, asked.groupId(), it.forNanos(), draws.between(0, 1L << 60)));
            }
            add(asked.atNanos() + draws.between(0, timeoutNanos), Kind.CALLS, asked.groupId());
        }
        return end();
    }

    /** The newest host misses one direction of its links while all groups are quiet, and no call follows. */
    private void cutOneWay() {
        Dice dice = new Dice(new KeyedRandom(seed), Dice.Part.ONE_WAY_FAULT);
        steps.add(new Planned(2 * timeoutNanos, Kind.ADD_HOST, 1, 1, 0, 0));
        steps.add(new Planned(
                end() + PAUSE_TIMEOUTS * timeoutNanos,
                dice.oneOf(PartitionShape.DEAF, PartitionShape.DEAF, PartitionShape.MUTE),
                hosts,
                1,
                dice.between(timeoutNanos, 3 * timeoutNanos),
                0));
    }

    private void restartAll(long fromNanos) {
        long forNanos = RESTART_TIMEOUTS * timeoutNanos;
        steps.add(new Planned(fromNanos, Kind.ROLLING_RESTART, 1, 1, forNanos, 0));
        addCalls(fromNanos, forNanos - 2 * timeoutNanos, 8);
    }

    private long storm(long fromNanos) {
        long lengthNanos = draws.logUniform(timeoutNanos, 5 * timeoutNanos);
        long favorite = anyGroup();
        for (int left = (int) draws.logUniform(2, 14); left > 0; left--) {
            long atNanos = fromNanos + draws.between(0, lengthNanos);
            Planned step = add(atNanos, draws.oneOf(kinds), draws.percent(50) ? favorite : anyGroup());
            if (OF_CATALOG.contains(step.kind()) && draws.percent(50)) {
                interrupt(step);
            } else if (step.kind() == FaultKind.LOSE_SUFFIX) {
                add(atNanos + step.forNanos() / 8, Kind.CREATE, groups + anyGroup());
                if (details.percent(50)) {
                    // Before the host has created its lost replicas again.
                    steps.add(new Planned(atNanos + step.forNanos() + 1, FaultKind.KILL, fragileHost, 1, 1, 0));
                }
            } else if (step.forNanos() > timeoutNanos && draws.percent(isOutage(step) ? 100 : 30)) {
                changeCatalogDuring(step);
            }
        }
        add(fromNanos + draws.between(0, lengthNanos), Kind.CALLS, favorite);
        addCalls(fromNanos, lengthNanos, draws.below(5));
        return fromNanos + lengthNanos;
    }

    /** Hits the short time in which the hosts carry a command out. */
    private void interrupt(Planned command) {
        if (command.kind() == Kind.MOVE && draws.percent(40)) {
            add(command.atNanos(), Kind.TRIGGERED_MOVE, command.groupId());
        }
        if (draws.percent(30)) {
            add(command.atNanos(), Kind.TRIGGERED_CRASH, command.groupId());
        }
        for (int left = 1 + draws.below(2); left > 0; left--) {
            Enum<?> next = draws.oneOf(draws.percent(60) ? kinds : CRASHES);
            add(
                    command.atNanos() + draws.logUniform(settings.network.delayMaxNanos(), timeoutNanos),
                    next,
                    command.groupId());
        }
    }

    /** The host that is down or cut off finds the catalog changed when it returns, and may soon lead or crash. */
    private void changeCatalogDuring(Planned fault) {
        long endNanos = fault.atNanos() + fault.forNanos();
        boolean creates = draws.percent(25);
        long groupId = creates ? groups + anyGroup() : fault.groupId();
        long heartbeatNanos = settings.limits.heartbeatNanos();
        // A move that begins just before the fault leaves the host with an outdated target.
        long firstNanos = fault.atNanos() + (creates || draws.percent(40) ? heartbeatNanos : -heartbeatNanos);
        add(firstNanos, creates ? Kind.CREATE : Kind.MOVE, groupId, fault.host());
        add(draws.between(fault.atNanos(), endNanos), Kind.MOVE, groupId);
        add(draws.between(fault.atNanos(), endNanos), creates || draws.percent(20) ? Kind.DELETE : Kind.MOVE, groupId);
        if (creates || draws.percent(50)) {
            Enum<?> crash = draws.percent(50) ? Kind.TRIGGERED_CRASH : draws.oneOf(CRASHES);
            add(endNanos + (draws.percent(50) ? 0 : draws.between(0, timeoutNanos)), crash, groupId, fault.host());
        } else {
            add(endNanos + draws.between(heartbeatNanos, timeoutNanos), Kind.TRANSFER, groupId, fault.host());
        }
    }

    private boolean isOutage(Planned step) {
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

    private Planned add(long atNanos, Enum<?> kind, long groupId) {
        return add(atNanos, kind, groupId, draws.percent(50) ? HostStep.LEADER : 1 + draws.below(hosts));
    }

    private Planned add(long atNanos, Enum<?> kind, long groupId, int wantedHost) {
        // Some creations take a new id, and the others one that exists or was deleted.
        long id = kind == Kind.CREATE && steps.size() >= groups && draws.percent(50) ? groupId + groups : groupId;
        int host = LOSES_DATA.contains(kind) ? fragileHost : wantedHost;
        Planned step = new Planned(atNanos, kind, host, id, duration(kind), draws.between(0, 1L << 60));
        steps.add(step);
        return step;
    }

    private long duration(Enum<?> planned) {
        if (!(planned instanceof Kind kind)) {
            return faultNanos(planned instanceof PartitionShape ? 25 : 3);
        }
        return switch (kind) {
            case TRIGGERED_CRASH, DRAIN, THROWING_MACHINE -> faultNanos(3);
            case CALLS, FLOOD, SLOW_GROUP -> draws.logUniform(timeoutNanos / 4, 2 * timeoutNanos);
            default -> 0;
        };
    }

    private long faultNanos(int outagePercent) {
        if (draws.percent(35)) {
            return draws.logUniform(timeoutNanos / 200, timeoutNanos / 2);
        }
        return draws.percent(outagePercent)
                ? OUTAGE_TIMEOUTS * timeoutNanos
                : draws.logUniform(timeoutNanos / 2, 4 * timeoutNanos);
    }

    private long end() {
        return steps.stream()
                        .mapToLong(step -> step.atNanos() + step.forNanos())
                        .max()
                        .orElseThrow()
                + 1;
    }
}

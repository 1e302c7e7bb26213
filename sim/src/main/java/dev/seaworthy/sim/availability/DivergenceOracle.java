package dev.seaworthy.sim.availability;

import dev.seaworthy.engine.condition.Divergence;
import dev.seaworthy.engine.condition.DivergencePolicy;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.digest.DigestOptions;
import dev.seaworthy.engine.digest.DigestSource;
import dev.seaworthy.engine.entry.ConfigurationCodec;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.host.Replica;
import dev.seaworthy.engine.session.StateDigest;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.oracle.Oracles;
import dev.seaworthy.sim.oracle.ghost.Check;
import dev.seaworthy.sim.oracle.ghost.Obligation;
import dev.seaworthy.sim.oracle.ghost.TimeBound;
import dev.seaworthy.sim.scenario.FailureSignature;
import dev.seaworthy.sim.scenario.Fault;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.scenario.Variation;
import dev.seaworthy.sim.world.World;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Makes replicas of one group differ, and checks both directions of the comparison: every reported divergence was
 * injected, within the entries that it names, and every injected one is reported while all members serve. A learner
 * that differs only through its replay neither votes nor halts, but gets the state of the others.
 */
public final class DivergenceOracle {
    private static final String DIVERGENCE = "Divergence";
    private static final int SCRUB_INTERVALS = 5;
    private static final int PROMOTION_INTERVALS = 5;

    private final World world;
    private final ServiceModel model;
    private final Map<Integer, Source> current = new TreeMap<>();
    private final List<Source> diverged = new ArrayList<>();
    private final Set<Divergence> reported = new LinkedHashSet<>();

    /** The members that have applied a command. Only their first process can replay differently. */
    private final Set<Member> begun = new TreeSet<>();

    private final Set<Member> uncorrected = new TreeSet<>();
    private long restoredNanos;

    /** Whether a voter that differs may have been a majority alone. */
    private boolean hadSoleVoter;

    DivergenceOracle(World world, ServiceModel model) {
        this.world = world;
        this.model = model;
    }

    /** The options of a process. Some operators ignore a divergence, which also lets a halted replica start again. */
    public static DigestOptions optionsOf(World world, int node, int process) {
        DrawSequence draws = world.draws(RandomStream.DAMAGE, -node, process);
        return new DigestOptions(
                draws.oneOf(List.of(DivergencePolicy.values())),
                Objects.requireNonNullElse(world.scenario().replica().digestNanos(), 0L),
                false,
                scrubNanos(world.scenario()));
    }

    /** The period of the scrub; 0 if there is none. */
    public static long scrubNanos(Scenario scenario) {
        Long intervalNanos = scenario.replica().digestNanos();
        return intervalNanos != null && scenario.replica().has(Variation.SCRUBS) ? SCRUB_INTERVALS * intervalNanos : 0;
    }

    /** For how long a leader may wait for the digests of a learner before it promotes it. */
    public static long promotionNanos(Scenario scenario) {
        return PROMOTION_INTERVALS
                * Objects.requireNonNullElse(scenario.replica().digestNanos(), 0L);
    }

    /** Whether a replica has a wrong state that no snapshot corrects, so that the digests need not agree. */
    public boolean hasLastingDifference() {
        return current.values().stream().anyMatch(Source::differsForGood);
    }

    /**
     * The members whose wrong states keep a learner from agreeing with any voter, while no majority can halt them:
     * either all voters, or such learners themselves.
     */
    public List<Member> blockingPromotions() {
        List<Member> disputed = reported.stream()
                .filter(it -> it.isOfState() && it.verdict() == Divergence.Verdict.NO_MAJORITY)
                .map(Divergence::member)
                .toList();
        Configuration members = model.replicas.oracles().committedConfiguration();
        return !disputed.isEmpty() && members.voters().stream().allMatch(this::differsForGood)
                ? members.voters()
                : members.learners().stream()
                        .filter(it -> disputed.contains(it) && differsForGood(it))
                        .toList();
    }

    private boolean differsForGood(Member member) {
        Source source = current.get((int) member.nodeId());
        return source != null && source.differsForGood();
    }

    /** Whether a leader may have begun to correct this member, which has loaded no snapshot since. */
    public boolean awaitsCorrection(Member member) {
        return uncorrected.contains(member);
    }

    /** Whether a leader has told a replica to halt. */
    public boolean hasHaltedReplica() {
        return reported.stream().anyMatch(it -> it.verdict() == Divergence.Verdict.HALTED);
    }

    /**
     * Whether a learner gets no entries, because its replay is known to differ and a snapshot has yet to correct that.
     * It need not serve meanwhile, but {@link Obligation#REPLICATION} and {@link Obligation#SERVICE} bound the wait.
     */
    boolean awaitsCorrection(int node) {
        Source source = current.get(node);
        return source != null
                && source.isOfReplay
                && !source.isCorrected
                && reported.stream().anyMatch(it -> it.member().nodeId() == node);
    }

    /** Returns the source for a replica that starts. */
    public DigestSource onStarting(int node, DigestSource real, DivergencePolicy policy) {
        onRestored();
        current.put(node, new Source(node, real, policy));
        return current.get(node);
    }

    /** A replica has skipped entries, so it cannot compare the results of its current window. */
    private void onRestored() {
        restoredNanos = world.now();
    }

    /** The replica of a node has loaded a snapshot. */
    public void onRestored(int node) {
        onRestored();
        uncorrected.removeIf(it -> it.nodeId() == node);
        if (current.containsKey(node)) {
            current.get(node).mayReplay = false;
            if (!current.get(node).differsInDatabase) {
                onReplaced(node);
            }
        }
    }

    /** The replica of a node has got the state of another, which ends a difference that its replay has caused. */
    public void onReplaced(int node) {
        Source source = current.get(node);
        if (source != null && source.isOfReplay) {
            source.isCorrected = true;
        }
    }

    /** A leader has appended an entry. Returns the members for which that may begin a correction by a snapshot. */
    public List<Member> onLed(int leader, LogEntry entry) {
        if (entry.kind() == EntryKind.CONFIGURATION) {
            for (Member voter : ConfigurationCodec.decode(entry.payload()).voters()) {
                Source source = current.get((int) voter.nodeId());
                if (source != null && model.runs(voter) && source.isOfReplay && !source.isCorrected) {
                    report(
                            "PROMOTED",
                            Sentence.node(leader),
                            " lets ",
                            Sentence.node(source.node),
                            " vote, although its state has differed since ",
                            Sentence.index(source.index));
                }
            }
        }
        List<Member> differing = reported.stream()
                .filter(it -> entry.kind() == EntryKind.NOOP && it.isOfState())
                .map(Divergence::member)
                .toList();
        uncorrected.addAll(differing);
        return differing;
    }

    /** Makes the running replica of a node differ from its next command on. */
    public void inject(int node, Fault fault) {
        Source source = current.get(node);
        if (source != null && source.kind == null && world.scenario().replica().digestNanos() != null) {
            boolean comparesAllStates = world.scenario().replica().otherDigestNode() == null;
            source.mayReplay = false;
            source.kind = fault.id() % 3 == 0 || !comparesAllStates ? Divergence.Kind.RESULTS : Divergence.Kind.STATE;
        }
    }

    /** A replica has learned of a divergence. The first one to do so is the leader that has found it. */
    public void onReported(Divergence found, Configuration members) {
        hadSoleVoter |= members.voters().size() == 1;
        boolean blamesMember = found.verdict() != Divergence.Verdict.NO_MAJORITY && !hadSoleVoter;
        boolean isTrue = diverged.stream()
                .filter(it -> it.kind == found.kind() && it.index <= found.lastIndex())
                .anyMatch(it -> !blamesMember || it.node == found.member().nodeId() && it.index >= found.firstIndex());
        if (reported.add(found) && !isTrue) {
            report("FALSE_ALARM", "a leader reports that ", found.describe(), ", but no fault has caused that");
        }
    }

    /** A replica halts for a divergence. */
    public void onHalted(int node, HardState state) {
        DivergencePolicy policy = current.get(node).policy;
        if (policy == DivergencePolicy.REPORT
                || !state.diverged()
                || reported.stream()
                        .noneMatch(it -> it.member().nodeId() == node && it.verdict() == Divergence.Verdict.HALTED)) {
            report(
                    "WRONG_HALT",
                    Sentence.node(node),
                    " halts against its policy, without a verdict, or without a mark");
        }
        if (current.get(node).isOfReplay && diverged.stream().allMatch(it -> it.isOfReplay)) {
            report("NOT_CORRECTED", Sentence.node(node), " halts, although a snapshot would have corrected its state");
        }
        current.get(node).halted = true;
        world.disturbances().occur(node);
    }

    /** A replica has applied an entry. */
    public void onApplied(int node, LogEntry entry, boolean startedAsDiverged) {
        Source source = current.get(node);
        if (source != null && entry.kind() == EntryKind.COMMAND && replaysDifferently(source, entry)) {
            source.isOfReplay = true;
            // A server's snapshot has its store, and only the checkpoint has its database.
            source.differsInDatabase = model.replicas.hasDatabase(node)
                    && (world.scenario().server() == null
                            || CompositeStateMachine.APPLICATION.matches(entry.payload()));
            source.kind = Divergence.Kind.STATE;
        }
        if (source != null && source.kind != null && entry.kind() == EntryKind.COMMAND) {
            // The fault strikes even if the replica never asks for digests.
            source.addEffects(entry.index(), new Digest());
        }
        if (startedAsDiverged && source.policy != DivergencePolicy.REPORT) {
            report("RUNS_AGAIN", Sentence.node(node), " has halted for a divergence, but runs after a restart");
        }
    }

    /** Whether this is the first command of a new replica, older than its admission, and all can compare its state. */
    private boolean replaysDifferently(Source source, LogEntry command) {
        Replica replica = model.replicas.replica(source.node);
        if (!world.scenario().replica().has(Variation.DIFFERENT_REPLAYS)
                || replica == null
                || !begun.add(replica.core().self())) {
            return false;
        }
        Oracles oracles = model.replicas.oracles();
        return source.mayReplay
                && source.policy != DivergencePolicy.REPORT
                && source.real.state() != null
                && world.scenario().replica().digestNanos() != null
                && world.scenario().replica().otherDigestNode() == null
                && oracles.committedConfiguration()
                        .learners()
                        .contains(replica.core().self())
                && !oracles.configurationAt(command.index())
                        .contains(replica.core().self());
    }

    private void awaitReport(Source source) {
        long intervalNanos = world.scenario().replica().digestNanos();
        long sinceNanos = world.now() - 2 * intervalNanos;
        // Whatever a fault has lost is repeated at doubling intervals.
        long waitNanos =
                TimeBound.REMEDY.units() * intervalNanos + 2 * model.callNanos() + world.now() - source.sinceNanos;
        world.checkBeforeEnd(waitNanos, () -> {
            Replica replica = model.replicas.replica(source.node);
            if (source.isCorrected) {
                world.judges(Check.DIVERGENCE_IS_REPORTED, null);
                return;
            } else if (replica == null || !source.equals(current.get(source.node))) {
                world.judges(Check.DIVERGENCE_IS_REPORTED, source.halted ? null : "the process has ended");
                return;
            }
            boolean isOfState = source.kind == Divergence.Kind.STATE;
            boolean isComparable = model.allServe(sinceNanos)
                    && model.isMember(source.node)
                    && replica.core().configuration().voters().size() > 1
                    && (isOfState ? sinceNanos > world.scenario().healNanos() : restoredNanos < sinceNanos);
            if (world.judges(Check.DIVERGENCE_IS_REPORTED, isComparable ? null : "not all members could compare")) {
                requireReport(source, replica);
            } else if (isOfState && sinceNanos <= world.scenario().healNanos()) {
                awaitReport(source);
            }
        });
    }

    private void requireReport(Source source, Replica replica) {
        Optional<Divergence> own = replica.condition().divergences().stream()
                .filter(it -> it.member().nodeId() == source.node)
                .findAny();
        if (own.isEmpty()) {
            report(
                    "UNREPORTED",
                    Sentence.node(source.node),
                    " has differed since ",
                    Sentence.index(source.index),
                    " without a report");
        } else if (own.get().verdict() != Divergence.Verdict.NO_MAJORITY
                && source.policy.haltsOn(own.get().kind())
                && own.get().lastIndex() >= source.index) {
            report("STILL_RUNS", Sentence.node(source.node), " differs from the majority, but does not halt");
        }
    }

    private void report(String code, Object... story) {
        model.replicas.report(new FailureSignature(DIVERGENCE, code), story);
    }

    /** The real digests of one process, with the injected difference. */
    private final class Source implements DigestSource {
        private final int node;
        private final DigestSource real;
        private final DivergencePolicy policy;

        /** Null without a fault. */
        private Divergence.Kind kind;

        /** The command from which it differs; 0 until then. */
        private long index;

        private long sinceNanos;
        private boolean halted;

        /** False once it has loaded a snapshot, or has another fault. */
        private boolean mayReplay = true;

        /** Whether only its replay has made it differ, and whether it has got another state since. */
        private boolean isOfReplay;

        private boolean isCorrected;
        private boolean differsInDatabase;

        Source(int node, DigestSource real, DivergencePolicy policy) {
            this.node = node;
            this.real = real;
            this.policy = policy;
        }

        boolean differsForGood() {
            return index > 0 && kind == Divergence.Kind.STATE && !isOfReplay;
        }

        @Override
        public StateDigest state() {
            StateDigest state = real.state();
            return state != null && (index > 0 && kind == Divergence.Kind.STATE && !isCorrected || hasOtherVersion())
                    ? new StateDigest(state.high(), state.low() + node)
                    : state;
        }

        @Override
        public long version() {
            // Not the next version, which the other nodes may reach.
            return real.version() != 0 && hasOtherVersion() ? ~real.version() : real.version();
        }

        private boolean hasOtherVersion() {
            return Objects.equals(world.scenario().replica().otherDigestNode(), node);
        }

        @Override
        public boolean addEffects(long command, Digest digest) {
            boolean isKnown = real.addEffects(command, digest);
            if (!isKnown) {
                onRestored();
            } else if (kind != null && index == 0) {
                index = command;
                sinceNanos = world.now();
                if (kind == Divergence.Kind.RESULTS || real.state() == null) {
                    kind = Divergence.Kind.RESULTS;
                    digest.add(node);
                }
                diverged.add(this);
                awaitReport(this);
            }
            return isKnown;
        }
    }
}

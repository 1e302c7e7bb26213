package dev.seaworthy.engine.application;

import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.engine.digest.DigestSource;
import dev.seaworthy.engine.entry.Encodable;
import dev.seaworthy.engine.evaluation.EvaluatingHandler;
import dev.seaworthy.engine.evaluation.EvaluationPorts;
import dev.seaworthy.engine.evaluation.Evaluator;
import dev.seaworthy.engine.host.IncrementalWork;
import dev.seaworthy.engine.host.ReplicaExtension;
import dev.seaworthy.engine.host.SnapshotLoader;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.engine.machine.CommandHandler;
import dev.seaworthy.engine.machine.InMemoryStateMachine;
import dev.seaworthy.engine.machine.IncompatibleStateException;
import dev.seaworthy.engine.machine.LeaderStamp;
import dev.seaworthy.engine.session.Digested;
import dev.seaworthy.engine.session.RetainedAnswers;
import dev.seaworthy.engine.session.SessionCommand;
import dev.seaworthy.engine.session.SessionLoader;
import dev.seaworthy.engine.session.SessionedStateMachine;
import dev.seaworthy.engine.session.SnapshotOutput;
import dev.seaworthy.engine.session.StateDigest;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;

/**
 * Applies {@link ApplicationCommand}s to a user's state machine, and keeps its sessions, timers, events and version.
 *
 * <p>While the {@link ApplicationView} is the initial one, a snapshot is that of a {@link SessionedStateMachine}, as in
 * release 0.2.0. Otherwise the byte 3, or 4 after the switch to outcomes, and the view precede it.
 *
 * <p>The result of a void entry is empty, which that of a client's command never is otherwise. Not thread safe.
 */
public final class ApplicationStateMachine implements HostedApplication, IncrementalWork, Digested {
    /** The first byte of the snapshots of a durable application, which this class cannot restore. */
    public static final byte DURABLE_FORMAT = 'D';

    private static final byte FORMAT_WITH_VIEW = 3;
    private static final byte FORMAT_WITH_OUTCOMES = 4;
    private static final byte[] NOTHING = {};

    /** The result of a part, or of a timer's outcome, that is not void. */
    private static final byte[] APPLIED = {1};

    private final StateMachine inner;
    private final ApplicationLimits limits;
    private final SessionedStateMachine sessions;
    private final int supportedVersion;
    private ApplicationView view = ApplicationView.INITIAL;
    /** That of the last command; null if it had none. */
    private LeaderStamp stamp;

    private long schemaIndex;

    /** The digest of the timers and events of the last command. */
    private long effects;

    /**
     * Wraps a state machine that has applied nothing.
     *
     * @param inner gets contexts and timers if it is an {@link InMemoryStateMachine}
     */
    public ApplicationStateMachine(StateMachine inner, ApplicationLimits limits) {
        this.inner = inner;
        this.limits = limits;
        sessions = new SessionedStateMachine(inner, limits.sessions());
        supportedVersion = inner instanceof InMemoryStateMachine handler ? handler.version() : 1;
        if (supportedVersion < 1) {
            throw new IllegalArgumentException(
                    "the state machine's version() is " + supportedVersion + ", but versions begin at 1");
        }
    }

    @Override
    public byte[] apply(long index, long timeNanos, byte[] bytes) {
        effects = 0;
        StampedCommand stamped = StampedCommand.decode(bytes);
        stamp = stamped.stamp();
        if (lastApplied() == 0 && Renumbering.isRestored(index)) {
            // The backup had no application yet, so the log could not begin with a command for it.
            restartEvents(index);
        }
        ApplicationCommand command = ApplicationCommand.decode(stamped.command());
        if (command instanceof ApplicationCommand.Submit submit) {
            if (submit.version() > view.version()) {
                return sessions.apply(index, timeNanos, NOTHING);
            }
            return view.hasOutcomes() && submit.execute() != null
                    ? applyWithoutOutcome(index, timeNanos, submit.execute())
                    : sessions.apply(
                            index, timeNanos, submit.sessionCommand(), own -> execute(index, timeNanos, submit, own));
        } else if (command instanceof ApplicationCommand.Outcome evaluated) {
            return view.hasOutcomes() ? apply(index, timeNanos, evaluated) : sessions.apply(index, timeNanos, NOTHING);
        }
        sessions.advance(index, timeNanos);
        if (command instanceof ApplicationCommand.FireTimers fire && !view.hasOutcomes()) {
            fireTimers(index, timeNanos, fire.countMax());
        } else if (command instanceof ApplicationCommand.Upgrade upgrade) {
            upgrade(upgrade);
        } else if (command instanceof ApplicationCommand.EnableOutcomes enable) {
            enableOutcomes(index, enable);
        } else if (command instanceof ApplicationCommand.DiscardEvents discard) {
            view = view.withEvents(view.events().discardingBefore(discard.before()));
        } else if (command instanceof ApplicationCommand.RestartEvents) {
            restartEvents(index);
        }
        return NOTHING;
    }

    private byte[] execute(long index, long timeNanos, ApplicationCommand.Submit submit, byte[] command) {
        if (!(inner instanceof InMemoryStateMachine handler)) {
            return inner.apply(index, timeNanos, command);
        }
        EntryContext context = new EntryContext(
                new EntryContext.Entry(index, timeNanos, submit.version(), stamp, evaluator() != null), view, limits);
        try {
            byte[] result = handler.apply(context, command);
            close(context);
            return result;
        } catch (Exception e) {
            throw unchecked(e);
        }
    }

    private void restartEvents(long index) {
        if (inner instanceof InMemoryStateMachine) {
            view = view.withEvents(
                    EventLog.startingAt(Math.max(index, view.events().next())));
        }
    }

    private void upgrade(ApplicationCommand.Upgrade upgrade) {
        view = requireSupported(view.withVersion(Math.max(view.version(), upgrade.version())));
    }

    private void enableOutcomes(long index, ApplicationCommand.EnableOutcomes enable) {
        if (supportedVersion >= ApplicationCommand.EnableOutcomes.VERSION_MIN) {
            upgrade(enable.asUpgrade());
        } else if (!view.hasOutcomes()) {
            view = requireSupported(
                    view.withOutcomes(new OutcomeChain(enable.afterCommands() ? index : 0, 0, List.of())));
        }
    }

    private byte[] apply(long index, long timeNanos, ApplicationCommand.Outcome entry) {
        boolean continuesChain = entry.base() == view.outcomes().lastId();
        if (entry.execute() != null) {
            return continuesChain
                    ? sessions.apply(
                            index, timeNanos, entry.execute().encode(), _ -> applyOutcome(index, timeNanos, entry))
                    : applyWithoutOutcome(index, timeNanos, entry.execute());
        }
        sessions.advance(index, timeNanos);
        if (!continuesChain || !entry.isPart() && !isDue(entry.timerId(), timeNanos)) {
            return NOTHING;
        } else if (entry.isPart()) {
            view = view.withOutcomes(view.outcomes().after(entry));
        } else {
            var _ = applyOutcome(index, timeNanos, entry);
        }
        return APPLIED;
    }

    private boolean isDue(String timerId, long timeNanos) {
        return timerId.equals(Evaluator.UPGRADE_TIMER) || view.timers().isDue(timerId, timeNanos);
    }

    /** The sessions still answer a repeated command. They must not store "void" as the answer of a new one. */
    private byte[] applyWithoutOutcome(long index, long timeNanos, SessionCommand.Execute execute) {
        if (answers().wouldExecute(execute)) {
            sessions.advance(index, timeNanos);
            return NOTHING;
        }
        return sessions.apply(index, timeNanos, execute.encode());
    }

    private byte[] applyOutcome(long index, long timeNanos, ApplicationCommand.Outcome last) {
        InputStream whole = view.outcomes().assemble(last);
        view = view.withOutcomes(view.outcomes().after(last));
        EntryContext context = new EntryContext(new EntryContext.Entry(index, timeNanos, 1, null, true), view, limits);
        if (last.timerId() != null) {
            context.cancel(last.timerId());
        }
        try {
            byte[] result = ((EvaluatingHandler) inner).applyOutcome(context, last.timerId(), whole);
            close(context);
            return result;
        } catch (Exception e) {
            throw unchecked(e);
        }
    }

    private void fireTimers(long index, long timeNanos, int countMax) {
        for (int fired = 0; fired < countMax; fired++) {
            TimerTable.Timer timer = view.timers().first();
            if (timer == null || timer.deadlineNanos() > timeNanos) {
                return;
            }
            EntryContext context = new EntryContext(
                    new EntryContext.Entry(index, timeNanos, 1, stamp, evaluator() != null), view, limits);
            context.cancel(timer.id());
            try {
                ((CommandHandler) inner).onTimer(context, timer.id());
            } catch (Exception e) {
                throw unchecked(e);
            }
            close(context);
        }
    }

    private void close(EntryContext context) {
        view = context.close();
        schemaIndex = stamp == null || stamp.schema().isEmpty() ? schemaIndex : context.index();
        effects = Digest.mix(effects + context.effects());
    }

    private ApplicationView requireSupported(ApplicationView next) {
        if (next.version() > supportedVersion) {
            throw new IncompatibleStateException("the cluster runs version " + next.version()
                    + " of the state machine, but this member's code supports only version " + supportedVersion
                    + ": upgrade this member");
        }
        if (next.hasOutcomes() && evaluator() == null) {
            throw new IncompatibleStateException("the cluster's log has the outcomes of a typed service, which this"
                    + " member's state machine cannot apply: give it the service itself, without a wrapper");
        }
        if (!next.isInitial() && !(inner instanceof InMemoryStateMachine)) {
            throw new IllegalArgumentException(
                    "the cluster's state machine has timers or events, but this member's is no"
                            + " InMemoryStateMachine: upgrade this member");
        }
        return next;
    }

    private static RuntimeException unchecked(Exception e) {
        return e instanceof RuntimeException unchecked ? unchecked : new IllegalStateException(e);
    }

    @Override
    public byte[] query(byte[] query) {
        return sessions.query(query);
    }

    @Override
    public SnapshotView snapshot() {
        SnapshotView rest = sessions.snapshot();
        ApplicationView captured = view;
        return captured.isInitial()
                ? rest
                : out -> {
                    SnapshotOutput buffered = SnapshotOutput.over(out);
                    buffered.write(captured.hasOutcomes() ? FORMAT_WITH_OUTCOMES : FORMAT_WITH_VIEW);
                    captured.writeTo(new DataOutputStream(buffered));
                    rest.writeTo(buffered);
                    buffered.flush();
                };
    }

    @Override
    public void restore(InputStream stream) throws IOException {
        load(stream).install();
    }

    @Override
    public SnapshotLoader snapshotLoader() {
        return this::load;
    }

    /** Restores the user's state machine, and leaves all that the replica's thread reads meanwhile to the installer. */
    private SnapshotLoader.Installer load(InputStream stream) throws IOException {
        BufferedInputStream in = new BufferedInputStream(stream);
        in.mark(1);
        int format = in.read();
        ApplicationView restored;
        if (format == DURABLE_FORMAT) {
            throw new IllegalArgumentException(
                    "the cluster's state machine is a DurableStateMachine, but this member's is in"
                            + " memory: start it with the durable one. To move a typed service into memory, restore a"
                            + " backup; with --dir, add --tables memory");
        } else if (format == FORMAT_WITH_VIEW || format == FORMAT_WITH_OUTCOMES) {
            restored = requireSupported(ApplicationView.read(new DataInputStream(in), format == FORMAT_WITH_OUTCOMES));
        } else {
            restored = ApplicationView.INITIAL;
            in.reset();
        }
        SnapshotLoader.Installer ofSessions = new SessionLoader(sessions).load(in);
        return () -> {
            ofSessions.install();
            view = restored;
        };
    }

    @Override
    public long lastApplied() {
        return sessions.lastApplied();
    }

    @Override
    public boolean sharesArrays() {
        return true;
    }

    @Override
    public boolean restoresInBackground() {
        return inner.restoresInBackground();
    }

    @Override
    public ApplicationView view() {
        return view;
    }

    @Override
    public RetainedAnswers answers() {
        return RetainedAnswers.of(sessions);
    }

    @Override
    public int supportedVersion() {
        return supportedVersion;
    }

    @Override
    public ApplicationLimits limits() {
        return limits;
    }

    @Override
    public Optional<String> stampSchema() {
        return inner instanceof InMemoryStateMachine handler && handler.usesStamps(view.version())
                ? Optional.of(handler.stampSchema(view.version()))
                : Optional.empty();
    }

    @Override
    public long schemaIndex() {
        Evaluator evaluator = evaluator();
        return evaluator == null ? schemaIndex : Math.max(schemaIndex, evaluator.schemaIndex());
    }

    @Override
    public Evaluator evaluator() {
        return supportedVersion < ApplicationCommand.EnableOutcomes.VERSION_MIN ? Evaluator.of(inner) : null;
    }

    @Override
    public List<ReplicaExtension> extensions(CommandPrefix prefix, EvaluationPorts ports) {
        return evaluator() == null ? List.of() : List.of(new InMemoryQueries(this, prefix, ports));
    }

    /** The sessions, for inspection only. */
    public SessionedStateMachine sessions() {
        return sessions;
    }

    /** The digest of the timers and events of the last command; 0 if it had none. */
    public long lastEffects() {
        return effects;
    }

    @Override
    public DigestSource digestSource() {
        DigestSource own = DigestSource.of(inner);
        return new DigestSource() {
            @Override
            public StateDigest state() {
                return own.state();
            }

            @Override
            public long version() {
                return own.version() == 0 ? 0 : (long) comparedVersion() << Integer.SIZE | own.version();
            }

            @Override
            public boolean addEffects(long index, Digest digest) {
                digest.add(effects);
                return true;
            }
        };
    }

    /** Takes time for all timers and events. */
    @Override
    public StateDigest digest() {
        StateDigest rest = sessions.digest();
        return view.isInitial()
                ? rest
                : StateDigest.of(new Digest(rest.high(), rest.low()).add(Encodable.toBytes(view)));
    }
}

package dev.seaworthy.engine.application;

import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.engine.evaluation.ServedContext;
import dev.seaworthy.engine.machine.LeaderStamp;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

/** The context of one call of a handler. It collects the call's effects in a new view. Not thread safe. */
final class EntryContext implements ServedContext {
    private static final int SCHEDULE = 1;
    private static final int CANCEL = 2;
    private static final int PUBLISH = 3;

    /** @param stamp null if there is none */
    record Entry(long index, long timeNanos, int commandVersion, LeaderStamp stamp, boolean hasEvaluator) {}

    private final Entry entry;
    private final ApplicationLimits limits;
    private ApplicationView view;
    private boolean closed;

    /** Null until there is an effect. */
    private Digest effects;

    EntryContext(Entry entry, ApplicationView view, ApplicationLimits limits) {
        this.entry = entry;
        this.view = view;
        this.limits = limits;
    }

    @Override
    public long index() {
        return entry.index();
    }

    @Override
    public boolean hasEvaluator() {
        return entry.hasEvaluator();
    }

    @Override
    public long timeNanos() {
        return entry.timeNanos();
    }

    @Override
    public int clusterVersion() {
        return view.version();
    }

    @Override
    public int commandVersion() {
        return entry.commandVersion();
    }

    @Override
    public Optional<LeaderStamp> stamp() {
        return Optional.ofNullable(entry.stamp());
    }

    @Override
    public void schedule(String timerId, Duration delay) {
        requireOpen();
        Objects.requireNonNull(timerId, "timerId");
        long timeNanos = entry.timeNanos();
        // A delay from a client's command must not overflow, which would halt every member.
        boolean overflows = delay.compareTo(Duration.ofNanos(Long.MAX_VALUE - timeNanos)) > 0;
        long deadline = overflows ? Long.MAX_VALUE : timeNanos + (delay.isNegative() ? 0 : delay.toNanos());
        addEffect(SCHEDULE, timerId).add(deadline);
        view = view.withTimers(view.timers().with(new TimerTable.Timer(deadline, timerId)));
    }

    @Override
    public void cancel(String timerId) {
        requireOpen();
        view = view.withTimers(view.timers().without(Objects.requireNonNull(timerId, "timerId")));
        addEffect(CANCEL, timerId);
    }

    @Override
    public void publish(String topic, byte[] payload) {
        requireOpen();
        EventLog events = view.events().with(Objects.requireNonNull(topic, "topic"), payload.clone());
        view = view.withEvents(events.trimmedTo(limits));
        addEffect(PUBLISH, topic).add(payload);
    }

    private Digest addEffect(int kind, String name) {
        effects = effects == null ? new Digest() : effects;
        return effects.add(kind).add(name.getBytes(StandardCharsets.UTF_8));
    }

    /** The digest of the call's timers and events; 0 if there are none, as for a state machine without contexts. */
    long effects() {
        return effects == null ? 0 : effects.low();
    }

    /** Ends the call, and returns the view with its effects. */
    ApplicationView close() {
        closed = true;
        return view;
    }

    private void requireOpen() {
        if (closed) {
            throw new IllegalStateException("the CommandContext of entry " + index()
                    + " is used after its call has returned: use the context of the current command or timer");
        }
    }
}

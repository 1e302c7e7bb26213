package dev.seaworthy.sim.server;

import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.machine.CommandContext;
import dev.seaworthy.engine.machine.InMemoryStateMachine;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.scenario.ActionKind;
import dev.seaworthy.sim.scenario.ApplicationSpec;
import dev.seaworthy.sim.server.oracle.EventOracle;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/**
 * A {@link CounterMachine} that also publishes events and schedules timers. The first replica to apply an entry reports
 * these calls to the oracles; the others must reach the same digest.
 */
record PublishingCounter(CounterMachine counter, Environment world, int version, boolean reports)
        implements InMemoryStateMachine {
    private static final int TIMERS = 4;
    private static final List<ActionKind> REMOVALS =
            List.of(ActionKind.REMOVE, ActionKind.REPLACE, ActionKind.SWAP, ActionKind.REPLACE_UNREADY);

    @Override
    public boolean usesStamps(int clusterVersion) {
        return Boolean.TRUE.equals(world.spec().application().stamps());
    }

    /** Returns the version of a process that starts, and tells it to the oracles. */
    static int startVersion(Environment world, int node, int incarnation) {
        boolean keepsMembers = world.spec().memberPpm() == 0
                && world.scenario().actions().stream()
                        .noneMatch(it -> REMOVALS.contains(it.kind())
                                || it.kind() == ActionKind.EXCEED_LIMITS
                                        && world.scenario().voters() <= 2);
        boolean old = keepsMembers
                && node <= world.scenario().voters()
                && world.spec().application().oldNodes().contains(node);
        int version = old ? Math.min(incarnation, ApplicationSpec.NEWEST_VERSION) : ApplicationSpec.NEWEST_VERSION;
        world.oracles().versions().started(node, version);
        return version;
    }

    @Override
    public byte[] apply(CommandContext context, byte[] command) {
        // No server has the number 0, and every replica draws the same.
        DrawSequence draws = new DrawSequence(world.draws(), RandomStream.SERVER, 0, Arrays.hashCode(command));
        for (int left = draws.below(4); left > 0; left--) {
            publish(context, EventOracle.topic(draws.percent(80) ? 0 : 1), command);
        }
        String timer = "t" + draws.below(TIMERS);
        if (draws.percent(75)) {
            long delayNanos = draws.between(0, world.spec().application().delayNanosMax());
            context.schedule(timer, Duration.ofNanos(delayNanos));
            report(context, () -> world.oracles().timers().scheduled(timer, context.timeNanos() + delayNanos));
        } else {
            context.cancel(timer);
            report(context, () -> world.oracles().timers().cancelled(timer));
        }
        return counter.apply(context.index(), context.timeNanos(), command);
    }

    @Override
    public void onTimer(CommandContext context, String timerId) {
        report(context, () -> world.oracles().timers().fired(timerId, context.timeNanos()));
        publish(context, EventOracle.topic(1), timerId.getBytes(StandardCharsets.US_ASCII));
    }

    private void publish(CommandContext context, String topic, byte[] payload) {
        context.publish(topic, payload);
        report(context, () -> world.oracles().events().published(context.index(), topic, payload));
    }

    private void report(CommandContext context, Runnable call) {
        if (reports && context.index() > world.oracles().log().latest().index()) {
            call.run();
        }
    }

    @Override
    public int version() {
        return version;
    }

    @Override
    public byte[] query(byte[] query) {
        return counter.query(query);
    }

    @Override
    public SnapshotView snapshot() {
        return counter.snapshot();
    }

    @Override
    public void restore(InputStream in) throws IOException {
        counter.restore(in);
    }

    @Override
    public boolean restoresInBackground() {
        return restoresInBackground(world);
    }

    /** Some runs opt in, and the others do not. */
    static boolean restoresInBackground(Environment world) {
        return world.spec().application() != null
                && Boolean.TRUE.equals(world.spec().application().stamps());
    }
}

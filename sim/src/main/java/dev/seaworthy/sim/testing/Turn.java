package dev.seaworthy.sim.testing;

import dev.seaworthy.sim.kernel.KeyedRandom;
import dev.seaworthy.sim.kernel.RandomStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import org.jetbrains.annotations.ApiStatus;

/**
 * A client's opportunity to make a call. Provides the client's number, its last answer and random draws. A draw depends
 * only on the seed, the client, the number of the call, and the number of earlier draws in this turn. For a single
 * call; not thread safe.
 */
public final class Turn {
    private static final long NUMBERS_MAX = 1L << 32;

    private final int client;
    private final long number;
    private final Observations observed;
    private final KeyedRandom draws;
    private long drawn;

    /** Takes nanoseconds; null unless the client has a thread. */
    private LongConsumer sleeper;

    /** What a client has seen before its turn. */
    record Observations(Call lastCall, Object lastAnswer, Map<String, List<byte[]>> events) {}

    Turn(int client, long number, Observations observed, KeyedRandom draws) {
        this.client = client;
        this.number = number;
        this.observed = observed;
        this.draws = draws;
    }

    /** A turn of a client that can wait for so many nanoseconds. Internal: not part of the supported API. */
    @ApiStatus.Internal
    public static Turn withSleep(int client, long number, KeyedRandom draws, LongConsumer sleeper) {
        Turn turn = new Turn(client, number, new Observations(null, null, new TreeMap<>()), draws);
        turn.sleeper = sleeper;
        return turn;
    }

    /**
     * Lets this much simulated time pass, in which other clients, timers and faults go on. It takes little real time.
     *
     * @throws IllegalStateException unless the turn is one of a {@code ShardedSimulation}
     * @throws IllegalArgumentException if the time is negative
     */
    public void sleep(Duration time) {
        if (sleeper == null) {
            throw new IllegalStateException("only the clients of ServiceSimulation.inShards can sleep");
        } else if (time.isNegative()) {
            throw new IllegalArgumentException("a client cannot sleep for " + time);
        }
        sleeper.accept(time.toNanos());
    }

    /** The client, from 1. */
    public int client() {
        return client;
    }

    /** The number of the call within its client, from 0. */
    public long number() {
        return number;
    }

    /** A non-negative number that is unique to this turn within the run. */
    public long unique() {
        return client * NUMBERS_MAX + number;
    }

    /**
     * The client's most recent answer as the history holds it, so every whole number is a {@link Long}; null if there
     * is none or if its call ignores the answer. A call that ends without an answer does not change it.
     */
    public Object lastAnswer() {
        return observed.lastAnswer();
    }

    /** The call to which {@link #lastAnswer} belongs; null until one has been answered. */
    public Call lastCall() {
        return observed.lastCall();
    }

    /** The payloads of the events that were published on a topic since this client's previous turn, oldest first. */
    public List<byte[]> events(String topic) {
        return observed.events().getOrDefault(topic, List.of()).stream()
                .map(byte[]::clone)
                .toList();
    }

    /**
     * A number from 0, inclusive, to {@code bound}, exclusive, uniformly distributed.
     *
     * @throws IllegalArgumentException if the bound is not positive
     */
    public long below(long bound) {
        return draws.below(bound, RandomStream.OPERATION, client, number, drawn++);
    }

    /** Returns true with a probability of {@code percent}. */
    public boolean chance(int percent) {
        return below(100) < percent;
    }

    /**
     * One of the choices, all equally likely.
     *
     * @throws IllegalArgumentException if there are none
     */
    public <T> T oneOf(List<T> choices) {
        return choices.get((int) below(choices.size()));
    }

    /** This turn as it was before its first draw, for a workload that computes a call again. */
    public Turn fromStart() {
        return new Turn(client, number, observed, draws);
    }
}

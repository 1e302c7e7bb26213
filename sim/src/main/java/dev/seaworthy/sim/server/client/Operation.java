package dev.seaworthy.sim.server.client;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.seaworthy.kv.User;
import dev.seaworthy.kv.mvcc.StoreView;
import dev.seaworthy.server.api.AuthRequest;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.api.Request;
import dev.seaworthy.sim.event.ClientEvent;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.scenario.RequestFeature;
import dev.seaworthy.sim.server.Environment;
import dev.seaworthy.sim.server.oracle.CallFormatter;
import dev.seaworthy.sim.server.oracle.CallRecord;
import dev.seaworthy.sim.server.oracle.Passwords;
import java.util.List;
import java.util.function.Supplier;

/** One operation of a client or watcher, which may take many calls. Times are virtual nanoseconds. */
final class Operation {
    private static final int LONG_TIMEOUT_UNITS = 12;

    final Environment world;
    final DrawSequence draws;
    /** The client, from 1; 0 for a watcher. */
    final int client;
    /** The number among the client's operations, or that of the watcher. */
    final long number;

    /** How long each call may take, with all its retries. */
    private long timeoutNanos;
    /** After how long the client cancels each call; 0 if it does not. */
    private long cancelNanos;

    private boolean syncedEndpoints;
    private int attempts;
    private int values;
    private Supplier<String> words;
    private boolean ended;

    Operation(Environment world, int client, long number) {
        this.world = world;
        this.client = client;
        this.number = number;
        draws = new DrawSequence(world.draws(), RandomStream.CALL, client, number);
        List<RequestFeature> features = world.spec().requestFeatures();
        syncedEndpoints = features != null && features.contains(RequestFeature.SYNCED_ENDPOINTS);
        timeoutNanos = draws.percent(50) ? world.scenario().workload().giveUpNanos() : units(LONG_TIMEOUT_UNITS);
        cancelNanos = draws.chance(world.spec().cancelPpm()) ? draws.logUniform(1 + units(1) / 1000, units(2)) : 0;
    }

    /** Makes the operation wait long, and never cancel. */
    Operation withLongTimeout() {
        timeoutNanos = units(LONG_TIMEOUT_UNITS);
        cancelNanos = 0;
        return this;
    }

    /** Makes the operation cancel each call after this time. */
    Operation withCancellation(long nanos) {
        cancelNanos = nanos;
        return this;
    }

    /** Makes the operation use only current members, as an etcd client does after it has synced its endpoints. */
    Operation withSyncedEndpoints() {
        syncedEndpoints = true;
        return this;
    }

    /** Whether a node is among the operation's endpoints. */
    boolean mayAsk(int node) {
        return !syncedEndpoints || world.configuration().members().contains(world.member(node));
    }

    long timeoutNanos() {
        return timeoutNanos;
    }

    /** Schedules the cancellation of a call that begins now, if the client is to cancel it. */
    void scheduleCancel(Runnable cancel) {
        if (cancelNanos > 0) {
            after(cancelNanos, cancel);
        }
    }

    /** So many progress units, in nanoseconds. */
    long units(int count) {
        return count * world.scenario().progressUnitNanos();
    }

    void after(long nanos, Runnable action) {
        world.schedule(world.now() + nanos, 0, action);
    }

    /** The newest state of the store, which stands in for what a user knows from elsewhere, such as a password. */
    StoreView store() {
        return world.oracles().log().latest().store();
    }

    /** A login with the user's current password. */
    AuthRequest.Authenticate login(String user) {
        User known = store().auth().user(user);
        return new AuthRequest.Authenticate(user, known == null ? "" : Passwords.of(known.passwordHash()));
    }

    /** The origin of the next call. */
    CallRecord.Origin nextAttempt() {
        return new CallRecord.Origin(client, number, ++attempts);
    }

    /** A value that nothing else in the run has. */
    byte[] uniqueValue() {
        String name = "c" + client + "." + number + (values++ == 0 ? "" : "/" + values);
        int padding = draws.percent(30) ? draws.below(world.spec().valueBytesMax() + 1) : 0;
        return (name + "_".repeat(padding)).getBytes(US_ASCII);
    }

    /** Notes in the timeline that the operation begins. */
    void begin(Supplier<String> description) {
        words = description;
        world.emit(() -> new ClientEvent.OperationBegun(client, number, -1, description.get()));
    }

    /** Begins an operation that consists of one call. */
    void perform(ClientLibrary library, Request<?> request) {
        begin(() -> CallFormatter.of(request));
        library.call(this, request, this::end);
    }

    /** Ends the operation with the outcome of its last call. */
    void end(Outcome<?> outcome) {
        long index = outcome instanceof Outcome.Done<?> done ? done.index() : 0;
        end(() -> CallFormatter.of(outcome), index);
    }

    /** Ends the operation, unless it has ended. */
    void end(String outcome) {
        end(() -> outcome, 0);
    }

    private void end(Supplier<String> outcome, long index) {
        if (!ended) {
            ended = true;
            world.emit(() -> new ClientEvent.OperationEnded(client, number, words.get(), outcome.get(), index));
        }
    }

    boolean isEnded() {
        return ended;
    }
}

package dev.seaworthy.sim.server;

import dev.seaworthy.server.api.Credentials;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.watch.WatchCommand;
import dev.seaworthy.server.watch.WatchCore;
import dev.seaworthy.server.watch.WatchReply;
import dev.seaworthy.server.watch.WatchStream;
import dev.seaworthy.sim.scenario.Variation;
import dev.seaworthy.sim.server.oracle.StreamOracle;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The messages of a watch stream, with both of its ends. Flow control allows a drawn number of replies that the client
 * has not read yet. Not thread safe.
 */
public final class RemoteWatchStream {
    private static final int WINDOW_MAX = 64;
    private static final int STALLED_WINDOW_MAX = 4;
    private static final int STALLED_PERCENT = 50;

    private final Connection connection;
    private final Environment world;
    private final RemoteCall<Void> call;
    private final int watcher;
    private final Consumer<WatchReply> listener;
    private final boolean slow;
    private final boolean stalled;

    private final ServerEnd end = new ServerEnd();
    private final ArrayDeque<WatchCommand> commands = new ArrayDeque<>();
    private List<WatchReply> unflushed = new ArrayList<>();
    private long credit;
    private long blockedSinceNanos;
    private boolean readable;
    private boolean halfClosed;
    private boolean ended;
    private boolean removed;

    /** Null until the stream is admitted. */
    private SimServer server;

    private Credentials.Verified caller;
    private StreamOracle oracle;

    /** @param call an {@code OpenStream.WATCH} that has just been sent */
    public RemoteWatchStream(Connection connection, RemoteCall<Void> call, int watcher, Consumer<WatchReply> listener) {
        this.connection = connection;
        this.call = call;
        this.watcher = watcher;
        this.listener = listener;
        world = connection.world;
        slow = connection.draws.chance(world.spec().slowReaderPpm());
        stalled =
                world.scenario().replica().has(Variation.STALLED_WATCHERS) && connection.draws.percent(STALLED_PERCENT);
        credit = connection.draws.logUniform(1, stalled ? STALLED_WINDOW_MAX : WINDOW_MAX);
        call.carry(this);
    }

    /** Sends a request. */
    public void send(WatchCommand command) {
        connection.sendToServer(RemoteCall.HEADER_BYTES, at -> {
            commands.add(command);
            read();
        });
    }

    /** Says that no request follows. */
    public void halfClose() {
        connection.sendToServer(RemoteCall.HEADER_BYTES, at -> {
            halfClosed = true;
            read();
        });
    }

    void openAtServer(SimServer at, Credentials.Verified verified) {
        server = at;
        caller = verified;
        oracle = world.oracles().streamOpened(watcher, at.node, verified.user());
        at.watches.post(now -> core().open(end, verified));
    }

    /** @param cancelled whether the replies that the client has not read are gone, too */
    void endAtServer(boolean cancelled) {
        if (server != null && !removed) {
            ended = true;
            server.watches.post(now -> endAtCore(cancelled));
        }
    }

    private void endAtCore(boolean cancelled) {
        core().endStream(end);
        server.watches.oracle.onEnded(oracle);
        if (cancelled || credit > 0) {
            removed = true;
            server.watches.oracle.onRead(oracle);
            core().removeStream(end);
        }
    }

    private WatchCore core() {
        return server.watches.core;
    }

    /** Passes the next request to the core, if it has asked for one. */
    private void read() {
        if (readable && !commands.isEmpty()) {
            readable = false;
            WatchCommand command = commands.remove();
            server.schedule(world.now(), () -> server.input(() -> server.core().recordTokenUse(caller)));
            server.watches.post(now -> {
                oracle.onCommand(command, server.watches.delayNanos(), credit);
                core().onCommand(now, end, command);
            });
        }
        if (halfClosed && commands.isEmpty() && server != null) {
            halfClosed = false;
            server.watches.post(now -> core().onHalfClose(now, end));
        }
    }

    private void receive(List<WatchReply> replies) {
        for (WatchReply reply : replies) {
            if (!call.isEndedAtClient()) {
                listener.accept(reply);
            }
        }
        // The window update needs no message of its own, since nothing depends on its order.
        server.schedule(world.now() + readDelayNanos(), () -> {
            boolean blocked = credit <= 0;
            credit += replies.size();
            if (credit > 0) {
                server.watches.oracle.onRead(oracle);
            }
            if (blocked && ended) {
                server.watches.post(now -> endAtCore(false));
            } else if (blocked) {
                server.watches.post(now -> core().onCredit(now, end));
            }
        });
    }

    private long readDelayNanos() {
        long untilHealNanos = world.scenario().healNanos() - world.now();
        if (untilHealNanos <= 0) {
            return 0;
        }
        return stalled ? untilHealNanos : slow ? call.slowReadNanos() / 4 : 0;
    }

    private final class ServerEnd implements WatchStream {
        @Override
        public boolean hasCredit() {
            return credit > 0;
        }

        @Override
        public void send(WatchReply reply) {
            oracle.onReply(reply, credit);
            if (reply instanceof WatchReply.Events events) {
                server.watches.oracle.onEvents(oracle, events, credit);
            }
            blockedSinceNanos = credit == 1 ? world.now() : blockedSinceNanos;
            credit--;
            unflushed.add(reply);
        }

        @Override
        public void flush() {
            server.watches.oracle.onFlushed(oracle, credit > 0);
            if (!unflushed.isEmpty()) {
                List<WatchReply> replies = unflushed;
                unflushed = new ArrayList<>();
                connection.sendToClient((long) RemoteCall.HEADER_BYTES * replies.size(), () -> receive(replies));
            }
        }

        @Override
        public void readNext() {
            readable = true;
            read();
        }

        @Override
        public void abort() {
            server.watches.oracle.onAborted(oracle, credit > 0 ? 0 : world.now() - blockedSinceNanos);
            connection.reset();
        }

        @Override
        public void complete() {
            server.watches.oracle.onCompleted(oracle);
            call.respond(new Outcome.Done<>(null, 0, 0), false);
            server.schedule(world.now(), () -> server.input(call::closeAtServer));
        }
    }
}

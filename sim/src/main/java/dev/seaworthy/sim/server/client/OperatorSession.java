package dev.seaworthy.sim.server.client;

import dev.seaworthy.server.api.KvRequest;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.api.Request;
import dev.seaworthy.sim.server.Environment;
import dev.seaworthy.sim.server.ResponseListener;
import java.util.function.Consumer;

/** The operator's commands for one action. Each is one call as root to one member, and none begins after the heal. */
record OperatorSession(Operation operation, Channel channel) {
    private static final int TIMEOUT_UNITS = 4;

    Environment world() {
        return operation.world;
    }

    /** A call whose answer does not come in time has an unknown outcome. */
    <R> void call(int node, Request<R> request, Consumer<Outcome<R>> done) {
        if (isOver()) {
            return;
        }
        if (request instanceof KvRequest.Write write) {
            world().oracles().operationBegun(write);
        }
        ResponseListener<R> listener = new ResponseListener<>() {
            private boolean ended;

            @Override
            public void onOutcome(Outcome<R> outcome) {
                if (!ended) {
                    ended = true;
                    done.accept(outcome);
                }
            }
        };
        Channel.Attempt attempt =
                channel.send(operation, node, request, operation.units(TIMEOUT_UNITS), false, listener);
        operation.after(operation.units(TIMEOUT_UNITS + 1), () -> {
            attempt.cancel();
            listener.onConnectionLost(true);
        });
    }

    /** Goes on after a pause. */
    void later(Runnable next) {
        if (!isOver()) {
            operation.after(operation.units(1) / 2, next);
        }
    }

    private boolean isOver() {
        if (world().now() >= world().scenario().healNanos()) {
            operation.end("given up");
        }
        return operation.isEnded();
    }
}

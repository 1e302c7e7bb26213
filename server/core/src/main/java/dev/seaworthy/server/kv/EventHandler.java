package dev.seaworthy.server.kv;

import dev.seaworthy.engine.application.EventLog;
import dev.seaworthy.server.api.ApplicationRequest.AwaitEvents;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.call.ActiveCall;
import dev.seaworthy.server.event.EventPolls;
import dev.seaworthy.server.port.ServerLimits;
import dev.seaworthy.server.read.ReplicaRead;
import dev.seaworthy.server.state.ServerContext;

/** Serves {@link AwaitEvents} at a member, with its access rules and its budget for responses. */
public final class EventHandler {
    private final ServerContext server;
    private final ApplicationHandler application;

    /** Null until the first call, which shows that there is an application. */
    private EventPolls polls;

    /** Creates a handler that applies the access rules of {@code application}. */
    public EventHandler(ServerContext server, ApplicationHandler application) {
        this.server = server;
        this.application = application;
    }

    /** Waits for a page. */
    public void await(AwaitEvents request, ActiveCall<EventLog.Page> call) {
        if (!application.admits(call)) {
            return;
        }
        if (polls == null) {
            ServerLimits limits = server.limits();
            polls = new EventPolls(
                    server.store().application(),
                    server.timers(),
                    new EventPolls.Limits(
                            limits.calls().timeoutNanos(),
                            limits.responses().smallBytes(),
                            limits.responses().shortPairsMax()));
        }
        polls.await(request, new Subscriber(call));
    }

    /** Called after the replica has run. */
    public void afterRun() {
        if (polls != null) {
            polls.afterRun();
        }
    }

    private final class Subscriber implements EventPolls.Subscriber {
        private final ActiveCall<EventLog.Page> call;
        private Runnable onAbort;

        Subscriber(ActiveCall<EventLog.Page> call) {
            this.call = call;
        }

        @Override
        public boolean checkAccess() {
            return application.admits(call);
        }

        @Override
        public void afterBarrier(Runnable action) {
            ReplicaRead.detachedBarrier(server, barrier -> {
                if (barrier.cause() == null) {
                    action.run();
                } else {
                    abort(barrier.cause());
                }
            });
        }

        @Override
        public void onAbort(Runnable action) {
            onAbort = action;
            call.scope().onAbort(this::abort);
        }

        private void abort(Cause cause) {
            onAbort.run();
            call.reject(cause);
        }

        @Override
        public void answer(EventLog.Page page, Runnable retry) {
            long bytes =
                    page.events().stream().mapToLong(EventLog.Event::footprint).sum();
            if (bytes == 0 || call.reservation().tryAcquire(bytes)) {
                call.end(server.done(page));
            } else {
                call.reservation().acquire(bytes, retry);
            }
        }

        @Override
        public void reject(Cause cause) {
            call.reject(cause);
        }
    }
}

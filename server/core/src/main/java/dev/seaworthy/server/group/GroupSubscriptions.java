package dev.seaworthy.server.group;

import dev.seaworthy.engine.application.EventLog;
import dev.seaworthy.engine.application.HostedApplication;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.host.ExtensionHost;
import dev.seaworthy.engine.host.ReadOutcome;
import dev.seaworthy.engine.host.ReplicaControl;
import dev.seaworthy.engine.host.ReplicaExtension;
import dev.seaworthy.server.api.ApplicationRequest.AwaitEvents;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.call.Timers;
import dev.seaworthy.server.event.EventPolls;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** The calls that wait for the events of one replica on a host. See {@link GroupServerCore} for the thread rule. */
final class GroupSubscriptions implements ReplicaExtension {
    /** A host does not notice that a call's client has gone, so the wait also bounds how long it keeps that call. */
    private static final EventPolls.Limits LIMITS = new EventPolls.Limits(10_000_000_000L, 64 << 10, 256);

    private final long groupId;
    private final Consumer<Runnable> tasks;
    private final Timers timers = new Timers();
    private final EventPolls polls;
    private final Set<Subscriber> open = new LinkedHashSet<>();
    private ExtensionHost host;

    GroupSubscriptions(long groupId, HostedApplication application, Consumer<Runnable> tasks) {
        this.groupId = groupId;
        this.tasks = tasks;
        polls = new EventPolls(application, timers, LIMITS);
    }

    /** The replica must be running. */
    void await(AwaitEvents request, Consumer<GroupReply<EventLog.Page>> done) {
        Subscriber call = new Subscriber(done);
        open.add(call);
        tasks.accept(() -> {
            timers.setNow(host.now());
            polls.await(request, call);
        });
    }

    @Override
    public void start(ExtensionHost started) {
        host = started;
    }

    @Override
    public void afterRun() {
        timers.setNow(host.now());
        timers.runDue();
        // Another thread may be replacing the events.
        if (!host.isLoading()) {
            polls.afterRun();
        }
    }

    @Override
    public long nextDeadlineNanos() {
        return timers.nextDeadlineNanos();
    }

    /** Ends all calls, whose clients then ask another host. */
    @Override
    public void stop() {
        List.copyOf(open).forEach(call -> call.abort(Reason.STOPPED, 0));
    }

    private final class Subscriber implements EventPolls.Subscriber {
        private final Consumer<GroupReply<EventLog.Page>> done;
        private Runnable onAbort = () -> {};

        Subscriber(Consumer<GroupReply<EventLog.Page>> done) {
            this.done = done;
        }

        @Override
        public boolean checkAccess() {
            return open.contains(this);
        }

        @Override
        public void afterBarrier(Runnable action) {
            new ReplicaControl(host.replica()).readBarrier(outcome -> {
                if (outcome instanceof ReadOutcome.Failed failed) {
                    abort(failed.reason(), failed.leaderId());
                } else {
                    action.run();
                }
            });
        }

        @Override
        public void onAbort(Runnable action) {
            onAbort = action;
        }

        private void abort(Reason reason, long nextNodeId) {
            onAbort.run();
            end(GroupReply.refusal(groupId, reason, nextNodeId));
        }

        @Override
        public void answer(EventLog.Page page, Runnable retry) {
            end(new GroupReply.Done<>(page));
        }

        @Override
        public void reject(Cause cause) {
            end(new GroupReply.Failed<>(
                    GroupReply.Failure.EVENTS_UNAVAILABLE,
                    "events: this sequence number is outside those that group " + groupId
                            + " retains: subscribe from now, then query the state"));
        }

        private void end(GroupReply<EventLog.Page> reply) {
            if (open.remove(this)) {
                done.accept(reply);
            }
        }
    }
}

package dev.seaworthy.server.group;

import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.catalog.GroupOutcome;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.core.Status;
import dev.seaworthy.engine.group.GroupHost;
import dev.seaworthy.engine.group.GroupStatus;
import dev.seaworthy.engine.host.ReadOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Lets calls wait until this host's copy of the catalog is current. One read is under way at a time, for all calls that
 * came before it began, so that calls for missing groups cannot flood the catalog.
 */
final class CatalogReads {
    private final GroupHost host;
    private final RunningApplications running;
    private List<ReadOutcome.Listener> waiting = new ArrayList<>();
    private boolean reading;

    CatalogReads(GroupHost host, RunningApplications running) {
        this.host = host;
        this.running = running;
    }

    /** Runs a call when the copy has every change that is committed now, or fails it. */
    <T> void whenCurrent(Consumer<GroupReply<T>> done, Runnable call) {
        waiting.add(outcome -> {
            if (outcome instanceof ReadOutcome.Failed failed) {
                done.accept(new GroupReply.Failed<>(
                        GroupReply.Failure.UNAVAILABLE,
                        "the catalog of groups cannot be read: "
                                + failed.reason().sentence()));
            } else {
                call.run();
            }
        });
        read();
    }

    /**
     * Like {@link #whenCurrent}, for a call that needs the hosts. It fails while a change of them may yet be undone.
     */
    <T> void withHosts(Consumer<GroupReply<T>> done, Consumer<Configuration> call) {
        whenCurrent(done, () -> {
            Status status = host.status(GroupCatalog.GROUP_ID).replica();
            if (status.configurationCommitted()) {
                call.accept(status.configuration());
            } else {
                done.accept(GroupReply.refusal(GroupCatalog.GROUP_ID, Reason.CHANGE_PENDING, 0));
            }
        });
    }

    private void read() {
        if (reading || waiting.isEmpty()) {
            return;
        }
        List<ReadOutcome.Listener> served = waiting;
        waiting = new ArrayList<>();
        reading = true;
        host.requests().readCatalog(outcome -> {
            reading = false;
            served.forEach(listener -> listener.onOutcome(outcome));
            read();
        });
    }

    /** Runs a call unless its group is missing. Reads the catalog only if this host has not heard of the group. */
    <T> void whenFound(long groupId, Consumer<GroupReply<T>> done, Runnable call) {
        if (running.of(groupId) != null) {
            call.run();
        } else if (host.status(groupId).state() == GroupStatus.State.UNKNOWN) {
            whenCurrent(done, () -> runUnlessMissing(groupId, done, call));
        } else {
            runUnlessMissing(groupId, done, call);
        }
    }

    private <T> void runUnlessMissing(long groupId, Consumer<GroupReply<T>> done, Runnable call) {
        switch (host.status(groupId).state()) {
            case UNKNOWN -> done.accept(missing(groupId, GroupOutcome.Cause.UNKNOWN_GROUP));
            case DELETED -> done.accept(missing(groupId, GroupOutcome.Cause.GROUP_DELETED));
            case NOT_HOSTED, ACTIVE, QUIET, HALTED -> call.run();
        }
    }

    static <T> GroupReply<T> missing(long groupId, GroupOutcome.Cause cause) {
        return new GroupReply.Failed<>(
                GroupReply.Failure.NO_GROUP, new GroupOutcome.Refused(groupId, cause).sentence());
    }
}

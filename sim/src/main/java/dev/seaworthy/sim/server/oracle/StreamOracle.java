package dev.seaworthy.sim.server.oracle;

import static dev.seaworthy.sim.event.Sentence.node;

import dev.seaworthy.kv.Identity;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.Range;
import dev.seaworthy.kv.watch.Watch;
import dev.seaworthy.server.watch.WatchCommand;
import dev.seaworthy.server.watch.WatchReply;
import dev.seaworthy.sim.oracle.ghost.TimeBound;
import dev.seaworthy.sim.server.oracle.CommittedLog.State;
import java.util.List;
import java.util.TreeMap;

/** Judges what one member sends on one watch stream, whether or not it reaches the client. Not thread safe. */
public final class StreamOracle {

    private final ClusterFacts cluster;
    private final CommittedLog log;
    private final WatchOracle oracle;
    private final int watcher;
    private final int node;
    private final Identity user;
    private final TreeMap<Long, Active> watches = new TreeMap<>();
    /** The command that is being handled; null if it creates no watch. */
    private WatchCommand.Create creating;

    private long creatingIndex;
    /** Whether the last reply was a fragment. A batch that has begun may exceed the credit. */
    private boolean inBatch;

    /** Since when the answer to a progress request has been due; -1 if none is. */
    private long progressDueNanos = -1;

    /** @param sinceIndex what the member had applied when the watch was created */
    private record Active(
            KeyRange keys, long from, WatchCommand.Options options, long sinceIndex, WatchOracle.Cursor cursor) {}

    StreamOracle(ClusterFacts cluster, CommittedLog log, WatchOracle oracle, int watcher, int node, Identity user) {
        this.cluster = cluster;
        this.log = log;
        this.oracle = oracle;
        this.watcher = watcher;
        this.node = node;
        this.user = user;
    }

    /**
     * The watch core gets a command, after the simulator has held up its thread for so long.
     *
     * @param credit how many replies flow control allows; without any, no answer is due
     */
    public void onCommand(WatchCommand command, long delayNanos, long credit) {
        creating = command instanceof WatchCommand.Create create ? create : null;
        creatingIndex = cluster.appliedIndex(node);
        if (progressDueNanos >= cluster.service().servingSinceNanos(node)
                && cluster.now() - delayNanos - progressDueNanos > TimeBound.REACTION.nanos(cluster.scenario())) {
            report("NO_PROGRESS", "has not answered a progress request");
        }
        long next = log.at(creatingIndex).store().revision() + 1;
        if (command instanceof WatchCommand.RequestProgress
                && credit > 0
                && watches.values().stream().allMatch(it -> it.from() <= next)) {
            progressDueNanos = progressDueNanos < 0 ? cluster.now() : progressDueNanos;
        } else {
            progressDueNanos = -1;
        }
    }

    /**
     * The watch core sends a reply.
     *
     * @param credit how many replies flow control allows, this one included
     */
    public void onReply(WatchReply reply, long credit) {
        if (credit <= 1) {
            progressDueNanos = -1;
        } else if (progressDueNanos >= 0 && reply instanceof WatchReply.Events) {
            // Progress must not overtake events, so it is due only when the stream has caught up.
            progressDueNanos = cluster.now();
        }
        if (credit <= 0 && !inBatch && (reply instanceof WatchReply.Events || reply instanceof WatchReply.Progress)) {
            report("NO_CREDIT", "ignores flow control");
        }
        inBatch = reply instanceof WatchReply.Events events && events.fragment();
        Active watch = watches.get(reply.watchId());
        if (reply instanceof WatchReply.Created created) {
            onCreated(created);
        } else if (reply instanceof WatchReply.Rejected rejected) {
            if (rejected.reason() == WatchReply.Reason.PERMISSION_DENIED) {
                checkDenial(creating.keys(), creatingIndex);
            }
        } else if (reply.watchId() == WatchReply.NO_WATCH) {
            progressDueNanos = -1;
            watches.values().forEach(each -> onProgress(each, reply.revision()));
        } else if (watch == null) {
            report("NO_SUCH_WATCH", "sent a reply for watch " + reply.watchId() + ", which does not exist");
        } else {
            onReply(watch, reply);
        }
    }

    /** The size of the events up to a revision that its watches still lack. */
    long bytesDue(long revision) {
        return watches.values().stream()
                .mapToLong(it -> it.cursor().bytesDue(revision, it.options().previous()))
                .sum();
    }

    private void onCreated(WatchReply.Created created) {
        if (created.revision() < log.at(creatingIndex).store().revision()) {
            report("STALE_START", "created a watch at revision " + created.revision() + ", which it had passed");
        }
        if (log.since(creatingIndex).stream().noneMatch(state -> mayRead(state, creating.keys()))) {
            report("FORBIDDEN", "created a watch of " + creating.keys() + " for " + who() + ", who may not read them");
        }
        long from = creating.startRevision() == 0 ? created.revision() + 1 : creating.startRevision();
        WatchCommand.Options options = creating.options();
        Watch watch = new Watch(creating.keys(), from, options.puts(), options.deletes());
        Active active = new Active(watch.keys(), from, options, creatingIndex, oracle.open(watcher, watch));
        if (watches.put(created.watchId(), active) != null) {
            report("DUPLICATE_ID", "created a second watch with id " + created.watchId());
        }
    }

    /** A client resumes after the revision of a progress notification. */
    private void onProgress(Active watch, long revision) {
        if (revision + 1 < watch.from()) {
            report("SET_BACK", "reported progress at revision " + revision + " to a watch from " + watch.from());
        }
        watch.cursor().progressed(revision);
    }

    private void onReply(Active watch, WatchReply reply) {
        if (reply instanceof WatchReply.Events events) {
            if (events.previous() != watch.options().previous()
                    || events.fragment() && !watch.options().fragments()) {
                report("OPTION_IGNORED", "sent events in a form that the watch has not asked for");
            }
            watch.cursor().received(events.events(), events.fragment());
            checkPermission(
                    watch, events.events().get(events.events().size() - 1).revision());
        } else if (reply instanceof WatchReply.Progress) {
            onProgress(watch, reply.revision());
        } else {
            watches.remove(reply.watchId());
            if (reply instanceof WatchReply.Compacted compacted) {
                watch.cursor().compacted(compacted.compactRevision());
            } else if (reply instanceof WatchReply.Denied) {
                checkDenial(watch.keys(), watch.sinceIndex());
            }
        }
    }

    /** The user must have been allowed to read the keys in some state that has the event. */
    private void checkPermission(Active watch, long revision) {
        List<State> states = log.since(watch.sinceIndex());
        for (int i = states.size() - 1; i >= 0 && states.get(i).store().revision() >= revision; i--) {
            if (mayRead(states.get(i), watch.keys())) {
                return;
            }
        }
        report(
                "FORBIDDEN",
                "sent revision " + revision + " of " + watch.keys() + " to " + who() + ", who may not read it");
    }

    private void checkDenial(KeyRange keys, long sinceIndex) {
        if (log.since(sinceIndex).stream().allMatch(state -> mayRead(state, keys))) {
            report("WRONGLY_DENIED", "denied a watch of " + keys + " to " + who() + ", who may read them");
        }
    }

    private String who() {
        return user == null ? "an anonymous caller" : "user " + user.user();
    }

    private boolean mayRead(State state, KeyRange keys) {
        Range count = new Range(keys, 0, 0, Range.Form.COUNT, Range.Filter.NONE, Range.Order.BY_KEY);
        return !state.store().auth().enabled() || CommittedLog.causeOf(log.query(state, user, count)) == null;
    }

    private void report(String code, String what) {
        cluster.report(WatchOracle.WATCHES, code, node(node), ", serving " + WatchOracle.name(watcher) + ", " + what);
    }
}

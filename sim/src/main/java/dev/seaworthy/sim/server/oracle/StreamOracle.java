package dev.seaworthy.sim.server.oracle;

import static dev.seaworthy.sim.event.Sentence.node;

import dev.seaworthy.kv.Identity;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.Range;
import dev.seaworthy.kv.watch.Watch;
import dev.seaworthy.server.watch.WatchCommand;
import dev.seaworthy.server.watch.WatchReply;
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

    /** @param sinceIndex what the member had applied when the watch was created */
    private record Active(KeyRange keys, long sinceIndex, WatchOracle.Cursor cursor) {}

    StreamOracle(ClusterFacts cluster, CommittedLog log, WatchOracle oracle, int watcher, int node, Identity user) {
        this.cluster = cluster;
        this.log = log;
        this.oracle = oracle;
        this.watcher = watcher;
        this.node = node;
        this.user = user;
    }

    /** The watch core gets a command. */
    public void onCommand(WatchCommand command) {
        creating = command instanceof WatchCommand.Create create ? create : null;
        creatingIndex = cluster.appliedIndex(node);
    }

    /** The watch core sends a reply. */
    public void onReply(WatchReply reply) {
        Active watch = watches.get(reply.watchId());
        if (reply instanceof WatchReply.Created created) {
            onCreated(created);
        } else if (reply instanceof WatchReply.Rejected rejected) {
            if (rejected.reason() == WatchReply.Reason.PERMISSION_DENIED) {
                checkDenial(creating.keys(), creatingIndex);
            }
        } else if (reply.watchId() == WatchReply.NO_WATCH) {
            watches.values().forEach(each -> each.cursor().progressed(reply.revision()));
        } else if (watch == null) {
            report("NO_SUCH_WATCH", "sent a reply for watch " + reply.watchId() + ", which does not exist");
        } else {
            onReply(watch, reply);
        }
    }

    private void onCreated(WatchReply.Created created) {
        if (created.revision() < log.at(creatingIndex).store().revision()) {
            report("STALE_START", "created a watch at revision " + created.revision() + ", which it had passed");
        }
        long from = creating.startRevision() == 0 ? created.revision() + 1 : creating.startRevision();
        WatchCommand.Options options = creating.options();
        Watch watch = new Watch(creating.keys(), from, options.puts(), options.deletes());
        watches.put(created.watchId(), new Active(watch.keys(), creatingIndex, oracle.open(watcher, watch)));
    }

    private void onReply(Active watch, WatchReply reply) {
        if (reply instanceof WatchReply.Events events) {
            watch.cursor().received(events.events(), events.fragment());
            checkPermission(
                    watch, events.events().get(events.events().size() - 1).revision());
        } else if (reply instanceof WatchReply.Progress) {
            watch.cursor().progressed(reply.revision());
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
        return !state.store().auth().enabled() || CommittedLog.causeOf(log.query(state, user, Range.of(keys))) == null;
    }

    private void report(String code, String what) {
        cluster.report(WatchOracle.WATCHES, code, node(node), ", serving " + WatchOracle.name(watcher) + ", " + what);
    }
}

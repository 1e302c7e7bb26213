package dev.seaworthy.sim.scenario;

import dev.seaworthy.engine.core.Limits;
import dev.seaworthy.engine.session.SessionLimits;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jetbrains.annotations.ApiStatus;

/**
 * The settings in which a scenario differs from the plainest one, in words. For a shrunk scenario, these are the
 * settings without which it does not fail. Election timeouts, heartbeats and leases are reported elsewhere. Stateless.
 */
@ApiStatus.Internal
public final class Departures {
    private static final double NANOS_PER_MILLI = 1e6;
    private static final double PPM_PER_PERCENT = 1e4;

    private final List<String> words = new ArrayList<>();

    private Departures() {}

    /**
     * One sentence about the settings that a shrunk scenario needs, besides its faults, in order to fail. Empty if all
     * settings are plain, and for a scenario that was not shrunk, where most settings are drawn and irrelevant to the
     * failure.
     */
    public static String sentence(Scenario scenario) {
        List<String> all = scenario.operations() == null ? List.of() : of(scenario);
        return all.isEmpty() ? "" : "Non-default settings: " + String.join("; ", all) + ".";
    }

    /** One phrase for each setting that is not plain. */
    public static List<String> of(Scenario scenario) {
        Departures departures = new Departures();
        departures.limits(scenario.limits());
        if (scenario.hosts() != null) {
            return departures.words;
        }
        departures.replica(scenario.replica());
        departures.network(scenario.network());
        departures.disk(scenario.disk());
        for (int i = 0; i < scenario.machines().size(); i++) {
            departures.machine("n" + (i + 1), scenario.machines().get(i));
        }
        // Behind a server, only a user's state machine has the scenario's sessions.
        if (scenario.effectiveServer() == null || !ApplicationScenarios.isOfStore(scenario)) {
            departures.sessions(scenario.sessions());
        }
        if (scenario.effectiveServer() != null) {
            departures.server(scenario.effectiveServer(), ServerSpec.plain(scenario.progressUnitNanos()));
        }
        return departures.words;
    }

    private void limits(Limits limits) {
        Limits usual = Limits.DEFAULT;
        number(
                "in-flight AppendEntries messages per follower",
                limits.inflightMessagesMax(),
                usual.inflightMessagesMax());
        number("in-flight entry bytes per follower", limits.inflightBytesMax(), usual.inflightBytesMax());
        number("entries per message", limits.appendEntriesMax(), usual.appendEntriesMax());
        number("entry bytes per message", limits.appendBytesMax(), usual.appendBytesMax());
        number("uncommitted entry bytes", limits.uncommittedBytesMax(), usual.uncommittedBytesMax());
        number("bytes per entry", limits.entryBytesMax(), usual.entryBytesMax());
        number("bytes per snapshot chunk", limits.chunkBytesMax(), usual.chunkBytesMax());
        number(
                "entries kept in the log although a snapshot covers them",
                limits.trailingEntries(),
                usual.trailingEntries());
        if (limits.commitDelayNanos() != usual.commitDelayNanos()) {
            words.add("followers learn of a commit after " + millis(limits.commitDelayNanos()));
        }
        if (limits.diskStallNanos() != usual.diskStallNanos()) {
            words.add("a disk counts as stalled after " + millis(limits.diskStallNanos()));
        }
    }

    private void number(String what, long is, long usual) {
        if (is != usual) {
            words.add(String.format(Locale.ROOT, "%s: at most %,d (default %,d)", what, is, usual));
        }
    }

    private void replica(ReplicaSpec replica) {
        if (replica.snapshotEntries() != ReplicaSpec.PLAIN.snapshotEntries()) {
            words.add(
                    replica.snapshotEntries() == 1
                            ? "a snapshot after every entry"
                            : String.format(Locale.ROOT, "a snapshot every %,d entries", replica.snapshotEntries()));
        }
        if (replica.snapshotLogBytesMax() != null) {
            words.add(String.format(
                    Locale.ROOT, "snapshots spaced by their cost, up to %,d bytes", replica.snapshotLogBytesMax()));
        }
        if (replica.internalLimits() != null) {
            words.add("replicas have other internal limits");
        }
        number("bytes of the log cached in memory", replica.logCacheBytesMax(), ReplicaSpec.PLAIN.logCacheBytesMax());
    }

    private void network(NetworkSpec network) {
        if (network.queueBytesMax() != null) {
            words.add("up to " + network.queueBytesMax() + " bytes wait for each link");
        }
        share(network.lossPpm(), "of messages are lost");
        share(network.duplicationPpm(), "of messages arrive twice");
        share(network.tailPpm(), "of messages take " + millis(network.tailNanos()) + " longer");
        if (!network.inOrder()) {
            words.add("messages can arrive out of order");
        }
        NetworkSpec plain = NetworkSpec.PLAIN;
        if (network.delayMinNanos() != plain.delayMinNanos() || network.delayMeanNanos() != plain.delayMeanNanos()) {
            words.add("messages take " + time(network.delayMinNanos(), network.delayMeanNanos()));
        }
    }

    private void share(int ppm, String what) {
        if (ppm > 0) {
            words.add(rounded(ppm / PPM_PER_PERCENT, 2) + " % " + what);
        }
    }

    private void disk(DiskSpec disk) {

        if (disk.syncMinNanos() + disk.syncMeanNanos() > 0) {
            words.add("a sync takes " + time(disk.syncMinNanos(), disk.syncMeanNanos()));
        }
        if (disk.readMeanNanos() > 0) {
            words.add("a disk read takes " + millis(disk.readMeanNanos()) + " on average");
        }
        if (disk.snapshotMeanNanos() > 0) {
            words.add("writing a snapshot takes " + millis(disk.snapshotMeanNanos()) + " on average");
        }
    }

    private static String time(long least, long mean) {
        return millis(least) + (mean == 0 ? "" : " plus " + millis(mean) + " on average");
    }

    private void machine(String name, MachineSpec machine) {
        if (machine.driftPpm() != 0) {
            String share = rounded(Math.abs(machine.driftPpm()) / PPM_PER_PERCENT, 2);
            words.add(name + "'s clock is " + share + " % too " + (machine.driftPpm() > 0 ? "fast" : "slow"));
        }
        if (machine.electionPriority() != 0) {
            words.add(name + " has election priority " + machine.electionPriority());
        }
    }

    private void server(ServerSpec server, ServerSpec plain) {
        words.add("clients call a server");
        if (server.clusterIdChangeNanos() != null) {
            words.add("replies name another cluster from " + server.clusterIdChangeNanos() / 1_000_000 + " ms on");
        }
        if (!server.limits().equals(plain.limits())) {
            words.add("the server has other limits");
        }
        if (!server.watchLimits().equals(plain.watchLimits())) {
            words.add("watches have other limits");
        }
        if (server.storeLimits() != null) {
            words.add("the store has other limits");
        }
        if (server.compaction() != null) {
            words.add("the leader compacts the store automatically");
        }
        share(server.etcdClientPpm(), "of clients follow the rules of etcd's Go client");
        share(server.cancelPpm(), "of operations are cancelled");
        share(server.slowReaderPpm(), "of responses are read slowly");
    }

    private void sessions(SessionLimits sessions) {
        if (sessions == null) {
            words.add("clients use no sessions");
            return;
        }
        SessionLimits usual = SessionLimits.DEFAULT;
        number("sessions", sessions.sessionsMax(), usual.sessionsMax());
        number("stored answers per session", sessions.outstandingMax(), usual.outstandingMax());
        number("bytes of stored answers", sessions.resultBytesMax(), usual.resultBytesMax());
        if (sessions.sessionTtlNanos() != usual.sessionTtlNanos()) {
            words.add("a session expires after " + millis(sessions.sessionTtlNanos()) + " without a request");
        }
    }

    private static String millis(long nanos) {
        return rounded(nanos / NANOS_PER_MILLI, 3) + " ms";
    }

    private static String rounded(double number, int digits) {
        return new BigDecimal(number)
                .round(new MathContext(digits))
                .stripTrailingZeros()
                .toPlainString();
    }
}

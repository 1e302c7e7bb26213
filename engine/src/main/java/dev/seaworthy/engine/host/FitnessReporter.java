package dev.seaworthy.engine.host;

import dev.seaworthy.engine.core.Fitness;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.RaftCore;
import dev.seaworthy.engine.core.RoleName;
import dev.seaworthy.engine.core.probe.ReplicaProbe;
import java.io.DataInputStream;
import java.io.IOException;

/**
 * Determines the fitness of the state machine for the core, and passes a follower's fitness on to its leader. A
 * follower repeats its report while it is not fit. Reports expire, so any may be lost. Not thread safe.
 */
final class FitnessReporter implements ReplicaExtension {
    /** A database counts as hung when a call has taken so many of the longest election timeouts. */
    private static final int HUNG_TIMEOUTS = 5;

    private static final long NEVER = Long.MAX_VALUE;

    private ExtensionHost host;
    private Fitness machine = Fitness.FIT;
    private Fitness reported = Fitness.FIT;
    private long reportedTerm;
    private long nextReportNanos = NEVER;
    private long leadsSinceNanos = NEVER;

    @Override
    public void start(ExtensionHost started) {
        host = started;
    }

    /** To be called in every run, before the core's timer. */
    void update() {
        leadsSinceNanos = host.core().role() == RoleName.LEADER ? Math.min(leadsSinceNanos, host.now()) : NEVER;
        Fitness before = machine;
        machine = measure();
        if (before == Fitness.FIT && machine != before && host.isLoading() && leadsSinceNanos != NEVER) {
            host.probe(ReplicaProbe.TRANSFER_FOR_SNAPSHOT_LOAD);
        }
        host.replica().leadership().onMachineFitness(host.now(), machine);
    }

    private Fitness measure() {
        // A leader answers no write while it loads a snapshot.
        if (isHung() || leadsSinceNanos != NEVER && host.now() >= impairedFromNanos()) {
            return Fitness.UNFIT;
        }
        boolean lacksCheckpoints = host.replica().parts().applier().external().cannotSendCheckpoints();
        return lacksCheckpoints || host.now() >= impairedFromNanos() ? Fitness.IMPAIRED : Fitness.FIT;
    }

    boolean isHung() {
        return host.now() >= hungFromNanos();
    }

    /** A database that was abandoned counts as hung at once. */
    private long hungFromNanos() {
        return Math.min(
                host.replica().parts().applier().external().abandonedSinceNanos(),
                after(
                        host.replica().databaseBusySinceNanos(),
                        HUNG_TIMEOUTS * host.limits().electionTimeoutMaxNanos()));
    }

    /** A long command is no reason for a leader to leave, because its successor has to apply that, too. */
    private long impairedFromNanos() {
        long loadingNanos = host.isLoading() ? host.replica().parts().applier().loadingSinceNanos() : NEVER;
        long sinceNanos = leadsSinceNanos == NEVER
                ? Math.min(loadingNanos, host.replica().databaseBusySinceNanos())
                : Math.max(loadingNanos, leadsSinceNanos);
        return after(sinceNanos, host.limits().electionTimeoutMinNanos());
    }

    private static long after(long sinceNanos, long nanos) {
        return sinceNanos == NEVER ? NEVER : sinceNanos + nanos;
    }

    @Override
    public void onMessage(Member from, ExtensionMessage type, DataInputStream body) throws IOException {
        if (type == ExtensionMessage.FITNESS_REPORT) {
            host.replica().leadership().onReport(host.now(), from, Fitness.of(body.readByte()));
        }
    }

    @Override
    public void afterRun() {
        RaftCore core = host.core();
        Fitness fitness = host.replica().leadership().fitness(host.now());
        if (fitness == (reportedTerm == core.term() ? reported : Fitness.FIT) && host.now() < nextReportNanos) {
            return;
        }
        nextReportNanos = NEVER;
        if (core.role() == RoleName.FOLLOWER && core.leader() != null) {
            reported = fitness;
            reportedTerm = core.term();
            nextReportNanos =
                    fitness == Fitness.FIT ? NEVER : host.now() + host.limits().electionTimeoutMinNanos();
            host.send(core.leader(), ExtensionMessage.FITNESS_REPORT, out -> out.writeByte(fitness.code()));
        } else {
            reported = Fitness.FIT;
        }
    }

    @Override
    public long nextDeadlineNanos() {
        if (measure() != machine) {
            return host.now();
        }
        long worseNanos = switch (machine) {
            case FIT -> Math.min(impairedFromNanos(), hungFromNanos());
            case IMPAIRED -> hungFromNanos();
            case UNFIT -> NEVER;
        };
        return Math.min(nextReportNanos, worseNanos);
    }
}

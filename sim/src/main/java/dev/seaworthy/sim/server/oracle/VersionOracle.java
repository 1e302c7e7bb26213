package dev.seaworthy.sim.server.oracle;

import dev.seaworthy.engine.application.ApplicationCommand;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.server.api.ApplicationRequest;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.port.ServerLimits;
import dev.seaworthy.sim.availability.ServiceModel;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.oracle.ghost.Check;
import dev.seaworthy.sim.oracle.ghost.Obligation;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks that the application's version is raised when all members support it and no earlier, and that exactly the
 * commands above it are rejected. Not thread safe.
 */
public final class VersionOracle {
    private static final String VERSIONS = "Versions";

    private final ClusterFacts cluster;

    /** By node, the version of its newest process. */
    private final Map<Long, Integer> supported = new TreeMap<>();

    /** By index, the cluster's version after it. */
    private final TreeMap<Long, Integer> versionAt = new TreeMap<>();

    VersionOracle(ClusterFacts cluster) {
        this.cluster = cluster;
        versionAt.put(0L, 1);
    }

    /** A process starts with code of this version. */
    public void started(int node, int version) {
        supported.put((long) node, version);
    }

    void executed(long index, ApplicationCommand command) {
        if (command instanceof ApplicationCommand.Upgrade upgrade) {
            versionAt.put(index, Math.max(version(), upgrade.version()));
            for (Member member : cluster.configuration().members()) {
                if (supported.getOrDefault(member.nodeId(), version()) < version()) {
                    cluster.report(
                            VERSIONS,
                            "EARLY_UPGRADE",
                            Sentence.index(index),
                            " upgrades to version " + version() + ", which n" + member.nodeId() + " does not support");
                }
            }
        } else if (command instanceof ApplicationCommand.Submit submit && submit.version() > version()) {
            cluster.report(
                    VERSIONS,
                    "UNSUPPORTED_COMMAND",
                    Sentence.index(index),
                    " has a command of version " + submit.version() + " in a cluster of version " + version());
        }
    }

    void ended(CallRecord<?> call) {
        if (call.rejection() == Cause.VERSION_NOT_SUPPORTED
                && call.request() instanceof ApplicationRequest.Submit submit
                && submit.version() <= versionAt.floorEntry(call.committedIndex).getValue()) {
            call.report(VERSIONS, "WRONGLY_REJECTED", "was rejected for a version that the cluster had");
        } else if (call.rejection() == Cause.VERSION_NOT_SUPPORTED
                && call.request() instanceof ApplicationRequest.Submit submit
                && submit.version() <= supported.getOrDefault((long) call.node, 1)
                && !hasAwaitedUpgrade(call)) {
            call.report(VERSIONS, "UPGRADE_NOT_AWAITED", "was rejected before the cluster had time to upgrade");
        }
    }

    private boolean hasAwaitedUpgrade(CallRecord<?> call) {
        ServerLimits.Calls limits = cluster.spec().limits().calls();
        return call.localNanosSince(call.arrivedNanos)
                >= Math.min(limits.capabilityWaitNanos(), LeaderLossOracle.expectedWaitNanos(call, limits));
    }

    /** Whether all members exist, and support a higher version than the cluster's. The run does not end then. */
    public boolean isUpgradeDue() {
        return cluster.configuration().members().stream()
                .allMatch(it -> supported.getOrDefault(it.nodeId(), 0) > version()
                        && cluster.member((int) it.nodeId()).equals(it));
    }

    void checkProgress() {
        ServiceModel service = cluster.service();
        String excuse = service.allServe(cluster.now()) ? null : "a member has a fault";
        if (isUpgradeDue()) {
            service.pending(Obligation.UPGRADE, version(), excuse, 0, "the cluster stays at version ", version());
        } else if (versionAt.size() > 1) {
            cluster.judges(Check.VERSION_RISES, excuse);
        }
    }

    private int version() {
        return versionAt.lastEntry().getValue();
    }
}

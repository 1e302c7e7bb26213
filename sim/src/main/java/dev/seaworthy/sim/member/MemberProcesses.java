package dev.seaworthy.sim.member;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.health.Health;
import dev.seaworthy.engine.health.MemberHealth.Promotion;
import dev.seaworthy.engine.health.ProcessHealth;
import dev.seaworthy.engine.host.Replica;
import dev.seaworthy.engine.host.ReplicaControl;
import dev.seaworthy.sim.availability.Processes;
import dev.seaworthy.sim.availability.ReplicaSet;
import dev.seaworthy.sim.availability.ServiceModel;
import dev.seaworthy.sim.availability.ServiceMonitor;
import dev.seaworthy.sim.oracle.Oracles;
import dev.seaworthy.sim.oracle.OutcomeOracle;
import dev.seaworthy.sim.scenario.FailureSignature;
import dev.seaworthy.sim.scenario.FaultKind;
import dev.seaworthy.sim.world.World;
import dev.seaworthy.storage.thread.StorageLimits;
import java.util.List;

/** The members as the oracles of service see them. Each process is one replica. */
record MemberProcesses(World world, MemberCluster cluster) implements ReplicaSet, Processes {
    @Override
    public Oracles oracles() {
        return cluster.oracles;
    }

    @Override
    public Replica replica(int node) {
        return cluster.node(node).isUp() ? cluster.node(node).replica() : null;
    }

    @Override
    public boolean isRecovering(int node) {
        return cluster.node(node).isRecovering();
    }

    @Override
    public boolean hasDatabase(int node) {
        return cluster.node(node).hasDatabase() || cluster.served != null && cluster.served.databases() != null;
    }

    @Override
    public boolean suffersFromFullDisk(int node) {
        return cluster.node(node).storage.usableBytes() < Long.MAX_VALUE;
    }

    @Override
    public void report(FailureSignature failure, Object... story) {
        if (judgesCause(failure)) {
            world.report(failure, story);
        }
    }

    @Override
    public ProcessHealth health(int node) {
        SimNode member = cluster.node(node);
        return member.isUp() && !member.isPaused() && !member.core().isHalted()
                ? member.process().health()
                : null;
    }

    /** The read of the readiness probe. */
    @Override
    public void confirmReadiness(int node, Runnable passed) {
        OutcomeOracle.Request read = world.outcomes().read(node, world.now());
        new ReplicaControl(replica(node)).readBarrier(outcome -> {
            read.answered();
            if (Health.read(outcome).isPassed()) {
                passed.run();
            }
        });
        cluster.node(node).run();
    }

    @Override
    public void restart(int node, long downNanos) {
        world.faults().inject(FaultKind.UPGRADE, node, downNanos);
    }

    @Override
    public List<ServiceModel> groups() {
        return List.of(cluster.service);
    }

    /** After many elections, a leader waits longer for its first commit. Until then, the probe's read fails. */
    @Override
    public long heardNanos(int node) {
        ServiceMonitor seen = cluster.service.monitor();
        boolean awaitsFirstCommit = seen.leaderOf(node) == node
                && (seen.appliedIndex(node) == 0
                        || oracles().committedEntry(seen.appliedIndex(node)).term()
                                < oracles().ghost().hardState(node).term());
        return awaitsFirstCommit
                        || seen.configuration(node).isQuorum(cluster.node(node).member()::equals)
                ? world.now()
                : cluster.node(node).monitor.heardNanos();
    }

    @Override
    public boolean isWriting(int node) {
        return cluster.node(node).storage.log().pendingWrites() > 0;
    }

    @Override
    public boolean mustServe(int node, boolean wasReady) {
        SimNode member = cluster.node(node);
        // The first read after a start takes as long as any call.
        long readNanos = wasReady ? 0 : cluster.service.callNanos();
        // Under a load that saturates it, a sound disk is rightly reported as stalled.
        return cluster.service.excuse(node, world.now() - readNanos) == null
                && member.storage.log().waitedNanos() <= StorageLimits.DEFAULT.stalledNanos()
                && !isDueForPromotion(node, oracles().committedConfiguration(), Long.MAX_VALUE);
    }

    @Override
    public boolean awaitsPromotion(int node) {
        ServiceMonitor seen = cluster.service.monitor();
        return isDueForPromotion(node, seen.configuration(node), seen.appliedIndex(node));
    }

    /**
     * Whether the node is a learner that is to vote, by the commands that were committed up to an index. It serves, but
     * must not let a rolling restart go on.
     */
    private boolean isDueForPromotion(int node, Configuration configuration, long index) {
        Member member = cluster.node(node).member();
        return cluster.served != null
                && configuration.learners().contains(member)
                && cluster.served.oracles().log().at(index).members().promotionOf(member) == Promotion.PENDING;
    }

    @Override
    public boolean judgesCause(FailureSignature cause) {
        return cluster.judgesCause(cause);
    }

    @Override
    public boolean isPaused(int node) {
        return cluster.node(node).isPaused();
    }

    @Override
    public boolean awaitsFirstUse() {
        return cluster.application != null && cluster.application.isServed() && !cluster.application.isInUse();
    }

    @Override
    public long loadNanos(int node) {
        return cluster.node(node).storage.work().lastLoadNanos();
    }

    @Override
    public long twoSavesNanos(int node) {
        return cluster.node(node).storage.work().lastTwoSavesNanos();
    }

    @Override
    public long firstIndex(int node) {
        return cluster.node(node).storage.firstIndex();
    }

    @Override
    public long compactableIndex(int node) {
        return cluster.service.monitor().appliedIndex(node) - MemberCluster.logEntriesMax(world.scenario());
    }
}

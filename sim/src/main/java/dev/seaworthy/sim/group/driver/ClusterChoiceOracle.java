package dev.seaworthy.sim.group.driver;

import dev.seaworthy.retry.ClusterChoice;
import dev.seaworthy.sim.group.HostCluster;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.scenario.FaultKind;
import dev.seaworthy.sim.world.World;
import java.util.ArrayList;
import java.util.List;

/**
 * Clients that ask the first hosts for their cluster while those crash and pause. At times, one address leads to a
 * stray cluster, or a restore changes the id at all addresses. A client must avoid the first, and follow the second.
 */
final class ClusterChoiceOracle {
    private static final long STRAY = -1;
    private static final long MILLIS = 1_000_000;
    private static final long PATIENCE_NANOS = 1_000 * MILLIS;
    private static final long TIMEOUT_NANOS = 10_000 * MILLIS;

    /** The answer that is on its way from one address. */
    private record Answer(long clusterId, long atNanos) {}

    private final World world;
    private final HostCluster cluster;
    private final DrawSequence draws;
    private final List<Answer> answers = new ArrayList<>();

    private ClusterChoice choice = new ClusterChoice();
    private long clusterId = 1;
    private boolean hasSeenBoth;
    private long idBefore;
    private long beganNanos;

    ClusterChoiceOracle(HostCluster cluster) {
        this.cluster = cluster;
        world = cluster.world;
        draws = world.draws(RandomStream.OPERATOR, 5, 0);
    }

    /** Begins one round after the other, until the heal. */
    void run() {
        int endpoints = world.scenario().voters();
        if (endpoints < 2 || world.now() >= world.scenario().healNanos()) {
            return;
        } else if (draws.percent(30)) {
            choice = new ClusterChoice();
            hasSeenBoth = false;
        } else if (draws.percent(20)) {
            clusterId++;
        }
        answers.clear();
        idBefore = choice.clusterId();
        beganNanos = world.now();
        int stray = draws.percent(60) ? 1 + draws.below(endpoints) : 0;
        long round = choice.beginRound(endpoints);
        for (int node = 1; node <= endpoints; node++) {
            ask(round, node, node == stray ? STRAY : clusterId);
        }
    }

    private void ask(long round, int node, long id) {
        ClusterChoice asking = choice;
        long nanos = draws.logUniform(MILLIS, draws.percent(80) ? 50 * MILLIS : 3 * PATIENCE_NANOS);
        if (id != STRAY && (!cluster.host(node).isUp() || draws.percent(20))) {
            after(nanos, asking, () -> asking.onFailure(round));
        } else if (id != STRAY && world.faults().suffers(node, FaultKind::stopsProcess)) {
            after(TIMEOUT_NANOS, asking, () -> asking.onFailure(round));
        } else {
            answers.add(new Answer(id, world.now() + nanos));
            after(nanos, asking, () -> asking.onAnswer(world.now(), round, "n" + node, id));
        }
    }

    /** An answer may arrive during a later round. */
    private void after(long nanos, ClusterChoice asking, Runnable event) {
        world.checkAfter(nanos, () -> {
            if (asking != choice || !choice.isAsking()) {
                return;
            }
            long deadlineNanos = choice.nextDeadlineNanos();
            event.run();
            if (!choice.isAsking()) {
                check();
                world.checkAfter(draws.between(0, world.timeoutNanos()), this::run);
            } else if (choice.nextDeadlineNanos() != deadlineNanos) {
                after(choice.nextDeadlineNanos() - world.now(), asking, () -> asking.onTime(world.now()));
            }
        });
    }

    private void check() {
        List<Long> own = answers.stream()
                .filter(it -> it.clusterId() != STRAY)
                .map(Answer::atNanos)
                .sorted()
                .toList();
        boolean hasStray = own.size() < answers.size();
        int majority = world.scenario().voters() / 2 + 1;
        // Only a client without a cluster may give up on the slower addresses.
        long patienceNanos = idBefore == ClusterChoice.UNKNOWN ? PATIENCE_NANOS : TIMEOUT_NANOS;
        boolean couldKnow = hasSeenBoth || !own.isEmpty() && own.getFirst() < beganNanos + patienceNanos;
        if (choice.clusterId() == STRAY && idBefore != STRAY && couldKnow) {
            report("STRAY_CLUSTER", "a client has chosen the stray cluster");
        } else if (!hasStray && own.size() >= majority && own.get(majority - 1) < beganNanos + patienceNanos) {
            if (!choice.isMade() || choice.clusterId() != clusterId) {
                report("CLUSTER_NOT_CHOSEN", "a client has not chosen the only cluster");
            } else if (world.now() > own.get(majority - 1) + PATIENCE_NANOS) {
                report("CLUSTER_CHOSEN_LATE", "a client has waited for a minority");
            }
        }
        hasSeenBoth |= answers.stream()
                        .filter(it -> it.atNanos() < world.now())
                        .map(Answer::clusterId)
                        .distinct()
                        .count()
                > 1;
    }

    private void report(String code, String story) {
        cluster.catalogGroup.report("Client", code, story, "; its round began at ", beganNanos, " ns: ", answers);
    }
}

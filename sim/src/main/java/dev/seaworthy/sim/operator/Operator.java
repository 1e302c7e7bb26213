package dev.seaworthy.sim.operator;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.MembershipChange;
import dev.seaworthy.sim.event.OperatorEvent;
import dev.seaworthy.sim.kernel.KeyedRandom;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.narration.EventEmitter;
import dev.seaworthy.sim.scenario.ActionKind;
import dev.seaworthy.sim.scenario.Manner;
import dev.seaworthy.sim.scenario.MembershipAction;
import dev.seaworthy.sim.scenario.Scenario;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Carries out the scenario's membership actions, one after another.
 *
 * <pre>
 *   idle --due--> looks --configuration--> asks for a change --outcome--> looks again ... --as wanted--> idle
 *                   ^                          |
 *                   +----- pauses &lt;--refused---+
 * </pre>
 *
 * <p>At the heal the operator drops all actions. Instead it replaces every member whose disk is lost. Then, or
 * {@linkplain Scenario#transferAtRest when the cluster has come to rest}, it transfers leadership, unless the leader is
 * the only voter. Both must succeed in bounded time, except that a new member whose state differs gets no vote.
 *
 * <p>Driven by events, each of which carries the virtual time. Not thread safe.
 */
public final class Operator {
    private static final int PAUSE = 2;
    private static final int NODE = 3;
    private static final int GIVE_UP_ELECTIONS = 15;
    private static final int TRANSFERS_MAX = 3;

    /** The id of what the operator does after the heal, which no action of the scenario has. */
    private static final int REPAIR_ID = 0;

    private final KeyedRandom draws;
    private final OperatorWorld world;
    private final long electionNanos;
    private final Deque<Due> due = new ArrayDeque<>();
    private final List<MembershipChange> asked = new ArrayList<>();

    private Due current;
    private ChangePlan plan;
    private long begunAt;
    /** Since when no request has succeeded. */
    private long waitsSince;

    private boolean healed;
    private int requests;
    private OperatorRequest open;
    private int askedNode;
    private int leader;
    private int transfers;
    private boolean transfersAtRest;
    private long wakeToken;
    /** The index of the configuration seen before the newest one; 0 if there is none. */
    private long olderIndex;

    private long newestIndex;

    /** An action that is due, and the node to ask first; 0 for any. */
    private record Due(MembershipAction action, int first) {}

    public Operator(Scenario scenario, KeyedRandom draws, OperatorWorld world) {
        this.draws = draws;
        this.world = world;
        transfersAtRest = Boolean.TRUE.equals(scenario.transferAtRest());
        electionNanos = scenario.progressUnitNanos();
    }

    /** Every change the operator has requested, in order. */
    public List<MembershipChange> asked() {
        return asked;
    }

    /** Whether the operator has nothing left to do. */
    public boolean isDone() {
        return current == null && due.isEmpty();
    }

    /** Since when the operator has been waiting for progress, in virtual nanoseconds; -1 if it is idle. */
    public long waitsSince() {
        return current == null ? -1 : waitsSince;
    }

    /** An action is due; {@code first} is the node to ask first, or 0 for any. */
    public void begin(long now, MembershipAction action, int first) {
        if (!healed) {
            due.add(new Due(action, first));
            next(now);
        }
    }

    /** Every fault is over: drops all actions, and begins the repair. */
    public void heal(long now) {
        healed = true;
        due.clear();
        current = null;
        open = null;
        addRepair(ActionKind.REPLACE);
        if (!transfersAtRest) {
            addRepair(ActionKind.TRANSFER);
        }
        next(now);
    }

    /**
     * The healed cluster has come to rest.
     *
     * @return whether a transfer of leadership begins now, which must succeed, too
     */
    public boolean onRest(long now) {
        boolean transfers = transfersAtRest;
        if (transfers) {
            transfersAtRest = false;
            addRepair(ActionKind.TRANSFER);
            next(now);
        }
        return transfers;
    }

    private void addRepair(ActionKind kind) {
        due.add(new Due(new MembershipAction(REPAIR_ID, kind, Manner.PATIENT, 0, 1, 0, null), 0));
    }

    /** A node's reply arrives; it may be late. */
    public void onReply(long now, int node, OperatorReply reply) {
        if (open == null || reply.number() != open.number()) {
            return;
        }
        OperatorRequest answered = open;
        open = null;
        leader = (int) reply.leaderHint();
        switch (reply.kind()) {
            case SEEN -> onConfiguration(now, node, reply);
            case DONE -> {
                waitsSince = now;
                if (answered.kind() == OperatorRequest.Kind.TRANSFER) {
                    finish(now);
                } else {
                    requestConfiguration(now, node);
                }
            }
            case REFUSED, UNKNOWN -> pause(now);
        }
    }

    /** A wake-up that the operator requested is due; false if it is obsolete. */
    public boolean onWake(long now, long token) {
        if (token != wakeToken || current == null) {
            return false;
        }
        if (open != null) {
            // No reply: the node is down, cut off, or no longer the leader.
            leader = leader == askedNode ? 0 : leader;
            open = null;
        }
        boolean mayNeverEnd = !healed || current.action().kind() == ActionKind.REPLACE && world.statesDiffer();
        if (mayNeverEnd && now - begunAt > GIVE_UP_ELECTIONS * electionNanos) {
            int given = current.action().id();
            world.emit(() -> new OperatorEvent.ActionGivenUp(given));
            finish(now);
        } else {
            requestConfiguration(now, leader);
        }
        return true;
    }

    private void next(long now) {
        if (current == null && !due.isEmpty()) {
            startNextAction(now);
            requestConfiguration(now, current.first() == 0 ? leader : current.first());
        }
    }

    private void startNextAction(long now) {
        current = due.removeFirst();
        plan = new ChangePlan(current.action(), world, draws);
        begunAt = now;
        waitsSince = now;
        transfers = 0;
        MembershipAction action = current.action();
        world.emit(() -> new OperatorEvent.ActionBegun(action.id(), what(action), manner(action)));
    }

    private void requestConfiguration(long now, int node) {
        sendRequest(now, node, OperatorRequest.Kind.LOOK, null, 0);
    }

    private void sendRequest(long now, int node, OperatorRequest.Kind kind, MembershipChange change, long target) {
        requests++;
        askedNode = node != 0
                ? node
                : 1
                        + (int) draws.below(
                                world.nodes(),
                                RandomStream.OPERATOR,
                                current.action().id(),
                                NODE,
                                requests);
        open = new OperatorRequest(requests, kind, change, target);
        wake(now + electionNanos * (kind == OperatorRequest.Kind.LOOK ? 1 : 3));
        world.send(askedNode, open);
    }

    private void onConfiguration(long now, int node, OperatorReply reply) {
        if (reply.leaderHint() != node) {
            if (reply.leaderHint() != 0 && reply.leaderHint() != askedNode) {
                pauseBriefly(now);
            } else {
                pause(now);
            }
            return;
        }
        if (reply.configurationIndex() != newestIndex) {
            olderIndex = newestIndex;
            newestIndex = reply.configurationIndex();
        }
        if (current.action().kind() == ActionKind.TRANSFER) {
            transfer(now, node, reply.configuration());
            return;
        }
        boolean hasty = current.action().manner() == Manner.HASTY;
        if (reply.configuration().isJoint() || !reply.committed() && !hasty) {
            pause(now);
            return;
        }
        Configuration target = plan.next(reply.configuration(), node);
        if (target == null) {
            finish(now);
            return;
        }
        boolean stale = current.action().manner() == Manner.STALE;
        MembershipChange change = new MembershipChange(stale ? olderIndex : reply.configurationIndex(), target);
        asked.add(change);
        world.emit(() -> new OperatorEvent.Asked(
                node,
                "to change the voters to " + EventEmitter.names(target.voters())
                        + (target.learners().isEmpty()
                                ? ""
                                : " and the learners to " + EventEmitter.names(target.learners()))
                        + ", replacing the configuration of entry " + change.expectedIndex()));
        sendRequest(now, node, OperatorRequest.Kind.CHANGE, change, 0);
        if (hasty || stale) {
            // The action does not wait for the outcome; later actions will see it.
            open = null;
            finish(now);
        }
    }

    private void transfer(long now, int node, Configuration configuration) {
        boolean enough = ++transfers > TRANSFERS_MAX;
        if (healed ? configuration.voters().size() == 1 : enough) {
            finish(now);
            return;
        }
        long target = current.action().node() == node ? 0 : current.action().node();
        world.emit(() -> new OperatorEvent.Asked(
                node, "to transfer leadership to " + (target == 0 ? "the best follower" : "n" + target)));
        sendRequest(now, node, OperatorRequest.Kind.TRANSFER, null, target);
        if (current.action().manner() == Manner.HASTY) {
            finish(now);
        }
    }

    private void finish(long now) {
        Due done = current;
        current = null;
        open = null;
        if (due.isEmpty()) {
            return;
        }
        if (done.action().manner() == Manner.PATIENT) {
            next(now);
            return;
        }
        // A brief pause, so that the next look arrives after the request just sent.
        startNextAction(now);
        pauseBriefly(now);
    }

    private void pause(long now, long boundNanos) {
        int action = current.action().id();
        wake(now + 1 + draws.below(boundNanos, RandomStream.OPERATOR, action, PAUSE, requests));
    }

    private void pause(long now) {
        pause(now, electionNanos / 2);
    }

    private void pauseBriefly(long now) {
        pause(now, electionNanos / 16);
    }

    private void wake(long atNanos) {
        world.wakeAt(atNanos, ++wakeToken);
    }

    private static String what(MembershipAction action) {
        String node = action.node() == 0 ? "" : "n" + action.node();
        return switch (action.kind()) {
            case ADD_LEARNER -> "add " + (node.isEmpty() ? "a machine" : node) + " as a learner";
            case PROMOTE -> "make " + (node.isEmpty() ? "a machine" : node) + " a voter";
            case DEMOTE -> "make " + (node.isEmpty() ? "a voter" : node) + " a learner";
            case REMOVE -> "remove " + (node.isEmpty() ? "a member" : node);
            case REPLACE -> "replace the members that lost their disks";
            case SWAP -> "exchange voters for other machines";
            case TRANSFER -> "transfer leadership" + (node.isEmpty() ? "" : " to " + node);
            default -> throw new IllegalArgumentException(action.kind() + " is not a request to a replica");
        };
    }

    private static String manner(MembershipAction action) {
        return switch (action.manner()) {
            case PATIENT -> "waiting for each outcome";
            case HASTY -> "waiting for no outcome";
            case STALE -> "from an outdated configuration";
        };
    }
}

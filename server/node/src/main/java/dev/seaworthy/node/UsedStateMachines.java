package dev.seaworthy.node;

import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.engine.machine.InMemoryStateMachine;
import dev.seaworthy.engine.session.SessionedStateMachine;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;

/**
 * The state machines that nodes of this JVM have used. An object given to a second node would apply the log to a state
 * that includes it already. After its node has stopped, it may be used again by the same cluster if it says how much of
 * the log it reflects, and nothing went wrong.
 */
final class UsedStateMachines {
    private static final List<Use> USES = new ArrayList<>();

    /** The use of a state machine by a node, until {@link #release}. */
    static final class Use {
        private final WeakReference<StateMachine> machine;
        private final long clusterId;
        private final long nodeId;
        private Use before;
        private boolean running = true;
        private boolean sound;

        private Use(StateMachine machine, RaftNodeBuilder wanted) {
            this.machine = new WeakReference<>(machine);
            clusterId = wanted.clusterId;
            nodeId = wanted.member.nodeId();
        }

        /** The node has not started. */
        void cancel() {
            synchronized (USES) {
                USES.remove(this);
                if (before != null) {
                    USES.add(before);
                }
            }
        }

        /** @param isSound whether the state is what the log says */
        void release(boolean isSound) {
            synchronized (USES) {
                running = false;
                before = null;
                sound = isSound;
            }
        }
    }

    private UsedStateMachines() {}

    /** @throws IllegalArgumentException if the state machine cannot be used by this node */
    static Use acquire(RaftNodeBuilder wanted) {
        StateMachine machine = wanted.stateMachine;
        while (machine instanceof SessionedStateMachine sessioned) {
            machine = sessioned.inner();
        }
        if (machine instanceof InMemoryStateMachine) {
            throw new IllegalArgumentException(machine.getClass().getName()
                    + " is an InMemoryStateMachine, but a RaftNode has no timers, events or versions:"
                    + " run it with RaftServer.builder(), or implement only StateMachine");
        }
        synchronized (USES) {
            USES.removeIf(use -> use.machine.get() == null);
            Use now = new Use(machine, wanted);
            for (Use use : USES) {
                if (use.machine.refersTo(machine)) {
                    requireReusable(use, wanted);
                    now.before = use;
                }
            }
            USES.remove(now.before);
            USES.add(now);
            return now;
        }
    }

    private static void requireReusable(Use before, RaftNodeBuilder wanted) {
        String advice = ": give each node that is started a new state machine, by stateMachine(new ...)";
        if (before.running) {
            throw new IllegalArgumentException("node " + wanted.member.nodeId()
                    + " cannot use this state machine, because"
                    + " node " + before.nodeId + " is using the same object, and every command would be applied twice"
                    + advice);
        }
        if (!before.sound || before.clusterId != wanted.clusterId || wanted.stateMachine.lastApplied() == 0) {
            throw new IllegalArgumentException(
                    "node " + wanted.member.nodeId() + " cannot use this state machine, because"
                            + " node " + before.nodeId
                            + " has used the same object before, and commands would be applied again to"
                            + " the state that it left" + advice);
        }
    }
}

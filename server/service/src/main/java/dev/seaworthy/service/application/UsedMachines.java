package dev.seaworthy.service.application;

import dev.seaworthy.engine.host.StateMachine;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.HashSet;
import java.util.Set;

/**
 * Remembers the state machines that the replicas of this process have got, without keeping them alive. A second replica
 * would apply its log to a state that includes it already. Thread-safe.
 */
public final class UsedMachines {
    private static final Set<Identity> USED = new HashSet<>();
    private static final ReferenceQueue<StateMachine> COLLECTED = new ReferenceQueue<>();

    /** New state machines may be equal to each other, so a {@link java.util.WeakHashMap} would not do. */
    private static final class Identity extends WeakReference<StateMachine> {
        private final int hash;

        Identity(StateMachine machine) {
            super(machine, COLLECTED);
            hash = System.identityHashCode(machine);
        }

        @Override
        public boolean equals(Object other) {
            return this == other || other instanceof Identity it && !refersTo(null) && it.refersTo(get());
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }

    private UsedMachines() {}

    /**
     * Returns the state machine, which counts as used from now on.
     *
     * @throws IllegalArgumentException if it was used before; the message ends with the remedy
     */
    public static synchronized StateMachine claim(StateMachine machine, String remedy) {
        for (Reference<?> gone = COLLECTED.poll(); gone != null; gone = COLLECTED.poll()) {
            USED.remove((Identity) gone);
        }
        if (!USED.add(new Identity(machine))) {
            throw new IllegalArgumentException("this state machine was given to a server before: " + remedy);
        }
        return machine;
    }
}

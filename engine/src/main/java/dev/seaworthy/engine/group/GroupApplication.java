package dev.seaworthy.engine.group;

import dev.seaworthy.engine.core.Capabilities;
import dev.seaworthy.engine.host.ReplicaExtension;
import dev.seaworthy.engine.host.StateMachine;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import org.jetbrains.annotations.ApiStatus;

/** What one replica runs. Called on the host's thread. Not part of the supported API. */
@ApiStatus.Internal
public interface GroupApplication {
    /** Opens the applications of a host. Called on the host's thread. */
    interface Factory {
        /**
         * Gets the replicas that the host has found, before any is opened.
         *
         * @param wasRemoved whether the data of another replica, by its replica id, can be deleted. If not, it has to
         *     be set aside, because the replica may be created again
         */
        default void retainOnly(List<ReplicaId> replicas, LongPredicate wasRemoved) {}

        /**
         * Does the part of opening that would block, on another thread.
         *
         * @param ready to be called once, on the host's thread. {@link #open} follows unless the replica has stopped
         */
        default void prepare(ReplicaId replica, Runnable ready) {
            ready.run();
        }

        /**
         * Opens the application of a replica. If this throws, only that replica halts.
         *
         * @param tasks runs a task, and the replica after it; must be called on the host's thread
         */
        GroupApplication open(ReplicaId replica, Consumer<Runnable> tasks);

        /**
         * The log of a retired replica has been durably removed or was never created, so its other data can be deleted.
         */
        default void delete(ReplicaId replica) {}

        /**
         * Called by the runtime on another thread, when the host has stopped and before its directory is released. May
         * block. If this throws, the directory stays locked.
         */
        default void close() {}
    }

    /** The application of a state machine in memory, which restores a leader's snapshot on another thread. */
    static GroupApplication of(StateMachine machine) {
        StateMachine hosted = BackgroundRestore.of(machine);
        return () -> hosted;
    }

    StateMachine stateMachine();

    /** Returns new extensions for the replica. */
    default List<ReplicaExtension> extensions() {
        return List.of();
    }

    /** The {@link Capabilities} that the replica announces beyond those of the engine. */
    default int capabilities() {
        return Capabilities.NONE;
    }

    /** The replica will not run again. Called once; must not block. */
    default void close() {}

    /** The same application with another state machine, which usually wraps this one's. */
    default GroupApplication withStateMachine(StateMachine machine) {
        record Wrapped(GroupApplication inner, StateMachine stateMachine) implements GroupApplication {
            @Override
            public List<ReplicaExtension> extensions() {
                return inner.extensions();
            }

            @Override
            public int capabilities() {
                return inner.capabilities();
            }

            @Override
            public void close() {
                inner.close();
            }
        }
        return new Wrapped(this, machine);
    }
}

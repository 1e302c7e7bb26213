package dev.seaworthy.engine.digest;

import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.engine.session.Digested;
import dev.seaworthy.engine.session.SessionedStateMachine;
import dev.seaworthy.engine.session.StateDigest;

/** What replicas compare of a state machine besides its results. Called on the replica's thread; must be fast. */
public interface DigestSource {
    /** Only the results are compared. */
    DigestSource NONE = new DigestSource() {};

    /** Implemented by a state machine that contains another one. */
    interface Provider {
        /** The source for the whole life of this state machine. */
        DigestSource digestSource();
    }

    /** The source of any state machine. Sessions are left out: they hold results, whose differences may be harmless. */
    static DigestSource of(StateMachine machine) {
        if (machine instanceof Provider provider) {
            return provider.digestSource();
        } else if (machine instanceof SessionedStateMachine sessions) {
            return of(sessions.inner());
        }
        record OfState(Digested digested) implements DigestSource {
            @Override
            public StateDigest state() {
                return digested.digest();
            }

            @Override
            public long version() {
                return digested.digestVersion();
            }
        }
        return machine instanceof Digested digested ? new OfState(digested) : NONE;
    }

    /** The digest of the current state; null if that has no canonical form. */
    default StateDigest state() {
        return null;
    }

    /**
     * Identifies how {@link #state} is computed; 0 if there is none. Only states with the same version are compared.
     */
    default long version() {
        return 0;
    }

    /**
     * Adds the timers and events of the command that has just been applied.
     *
     * @return false if this process has not executed the command, so that its result is unknown too
     */
    default boolean addEffects(long index, Digest digest) {
        return true;
    }
}

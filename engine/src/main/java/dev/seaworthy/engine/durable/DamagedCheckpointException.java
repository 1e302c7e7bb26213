package dev.seaworthy.engine.durable;

import dev.seaworthy.engine.machine.DataCorruption;

/** A member's own checkpoint has failed its verification. */
public final class DamagedCheckpointException extends Exception {
    private static final long serialVersionUID = 1L;

    /** No checkpoint is written of a database that is known to be damaged. */
    DamagedCheckpointException(Throwable damage, String evidence) {
        super("the database is damaged: " + evidence + ". Use another replica", damage);
    }

    DamagedCheckpointException(Exception cause) {
        super("verifyCheckpoint has thrown " + cause + ". If the database is damaged, replace this replica", cause);
    }

    /** Whether a checkpoint has failed because of damage, whether in its verification or while it was written. */
    public static boolean indicatesDamage(Throwable failure) {
        return failure instanceof DamagedCheckpointException
                || DataCorruption.in(failure).isPresent();
    }
}

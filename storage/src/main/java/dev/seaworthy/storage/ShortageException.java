package dev.seaworthy.storage;

import dev.seaworthy.storage.platform.OsErrorAdvice;

/**
 * The process or the machine has no free file descriptor. Nothing was written and the store stays usable: the same
 * write may be retried when there are some again.
 */
public final class ShortageException extends StoreException {
    private static final long serialVersionUID = 1L;

    /**
     * Refuses a write.
     *
     * @param what what could not be done
     * @param reason the reason the system gave
     */
    public ShortageException(String what, String reason) {
        super(what + " (" + reason + "): " + OsErrorAdvice.remedy(reason)
                + ". Writing goes on when there are free ones");
    }

    /** Whether a failure was only caused by a lack of file descriptors, so that the same may work later. */
    public static boolean isCauseOf(Throwable failure) {
        return OsErrorAdvice.isShortage(failure);
    }
}

package dev.seaworthy.storage.group;

import dev.seaworthy.storage.AmnesiaException;
import dev.seaworthy.storage.DamagedStoreException;
import dev.seaworthy.storage.StoreException;

/**
 * Decides when a host's store is rebuilt by {@link LogSalvage}, because a damaged block would stop all groups at some
 * compaction. A process that has met one leaves a request when it closes the store. A start carries that out, also if
 * it has only just met the block itself. Not part of the supported API.
 */
public final class RebuildPolicy {
    /** The durable request for a rebuild. */
    public interface Request {
        boolean isSet();

        void set();
    }

    /** The files of a host, of which {@code T} is the open form. */
    public interface Disk<T> {
        /** Throws as {@link SharedLog#open} does, and then leaves nothing open. */
        T open();

        SharedLog logOf(T opened);

        /** Closes the files without a sync. */
        void close(T opened);

        /**
         * Replaces the store by its copy, and clears the request.
         *
         * @throws StoreException if that fails; the store and the request then stay
         */
        void rebuild();

        /** The host has opened its damaged store instead. */
        void onRebuildFailed(StoreException failure);
    }

    private RebuildPolicy() {}

    /** Opens the files of a host that starts, after a rebuild if one is due. */
    public static <T> T open(Disk<T> disk, Request request) {
        if (!request.isSet()) {
            try {
                T opened = disk.open();
                if (!disk.logOf(opened).hasDamagedBlock()) {
                    return opened;
                }
                disk.close(opened);
            } catch (DamagedStoreException e) {
                // Opening writes, which fails once a compaction has met the block.
            }
            setOnce(request);
        }
        try {
            disk.rebuild();
        } catch (StoreException failure) {
            T opened;
            try {
                opened = disk.open();
            } catch (StoreException e) {
                throw refusal(failure, e);
            }
            disk.onRebuildFailed(failure);
            return opened;
        }
        return disk.open();
    }

    /** The message of damage advises to wipe the directory, which is wrong while a rebuild can still save it. */
    private static StoreException refusal(StoreException ofRebuild, StoreException ofOpening) {
        boolean isPermanent = ofRebuild instanceof DamagedStoreException || ofRebuild instanceof AmnesiaException;
        if (isPermanent || !(ofOpening instanceof DamagedStoreException)) {
            ofOpening.addSuppressed(ofRebuild);
            return ofOpening;
        }
        return new StoreException(
                "the log has a damaged block, and its rebuild has failed: " + ofRebuild.getMessage()
                        + ". Keep the directory: the next start tries again, and needs space for a copy of the log",
                ofRebuild);
    }

    /** To be called when a process closes its log. */
    public static void onClosing(SharedLog log, Request request) {
        if (log.hasDamagedBlock()) {
            setOnce(request);
        }
    }

    private static void setOnce(Request request) {
        if (!request.isSet()) {
            request.set();
        }
    }
}

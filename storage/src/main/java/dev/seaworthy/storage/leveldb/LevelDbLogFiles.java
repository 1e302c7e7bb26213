package dev.seaworthy.storage.leveldb;

import dev.seaworthy.storage.AmnesiaException;
import dev.seaworthy.storage.DamagedStoreException;
import dev.seaworthy.storage.LevelDbOptions;
import dev.seaworthy.storage.LevelDbStore;
import dev.seaworthy.storage.SlotStore;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.Verdict;
import dev.seaworthy.storage.files.Layout;
import dev.seaworthy.storage.log.FileLossVerdicts;
import dev.seaworthy.storage.segment.TornTail;
import java.nio.file.Path;

/**
 * A LevelDB store, opened with everything that could be kept, and a verdict on what was lost.
 *
 * @param store the store; the caller has to close it
 * @param verdict clean, torn or damaged, judging by LevelDB's files
 */
public record LevelDbLogFiles(LevelDbStore store, Verdict verdict) {
    /**
     * Opens the store in a directory. If its log files are damaged, they are cut, and the parts cut off are kept next
     * to them.
     *
     * @param slots the slots with the replica's marks and hard state
     * @throws AmnesiaException if other files are damaged, so that nothing in the log can be trusted
     * @throws StoreException if there is no store, or it cannot be opened for another reason
     */
    public static LevelDbLogFiles open(Path directory, SlotStore slots, LevelDbOptions options) {
        try {
            LevelDbStore store = LevelDbStore.open(directory, options);
            TornTail torn = store.tornTail();
            return new LevelDbLogFiles(
                    store,
                    torn == null
                            ? new Verdict.Clean()
                            : new Verdict.Torn("an unfinished write of " + torn.droppedBytes() + " bytes at byte "
                                    + torn.offset() + " of " + torn.file().getFileName()));
        } catch (DamagedStoreException e) {
            return openCutting(directory, e, slots, options);
        }
    }

    private static LevelDbLogFiles openCutting(
            Path directory, DamagedStoreException damage, SlotStore slots, LevelDbOptions options) {
        String what = "LevelDB's file " + (Layout.isDatabase(directory) ? directory.getFileName() + "/" : "")
                + damage.file().getFileName() + " "
                + (damage.offset() == DamagedStoreException.WHOLE_FILE ? "" : "at byte " + damage.offset() + ": ")
                + damage.reason();
        LevelDbFiles files = LevelDbFiles.examine(directory);
        if (files.damagedLog() == null && !files.endsEarly()) {
            // Do not record a loss: there is none if the operator restores the file.
            throw unopenable(what);
        }
        Verdict verdict = FileLossVerdicts.atTheEnd(what, slots);
        try {
            return new LevelDbLogFiles(LevelDbStore.openCutting(directory, options), verdict);
        } catch (DamagedStoreException e) {
            throw unopenable(what);
        }
    }

    private static AmnesiaException unopenable(String what) {
        return new AmnesiaException("the log cannot be opened, " + what);
    }
}

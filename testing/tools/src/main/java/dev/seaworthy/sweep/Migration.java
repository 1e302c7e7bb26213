package dev.seaworthy.sweep;

import static dev.seaworthy.sweep.Checks.assertCompletes;
import static dev.seaworthy.sweep.Checks.assertEquals;
import static dev.seaworthy.sweep.Checks.assertTrue;

import dev.seaworthy.storage.LevelDbStore;
import dev.seaworthy.storage.LogMigration;
import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.storage.LogStoreProvider;
import dev.seaworthy.storage.OrderedStore;
import dev.seaworthy.storage.directory.IdentityFile;
import dev.seaworthy.storage.directory.LogFolder;
import dev.seaworthy.storage.files.Directories;
import dev.seaworthy.sweep.fs.SimFileSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;

/** {@code storage migrate} and {@code storage upgrade}. At any moment, the member can start with its whole log. */
record Migration(int steps, boolean viaCustomStore) implements Trial {
    /** A user's store. */
    static final LogStoreProvider CUSTOM = new LogStoreProvider() {
        @Override
        public String name() {
            return "custom";
        }

        @Override
        public OrderedStore open(Path folder) throws IOException {
            return Directories.isEmpty(folder) ? LevelDbStore.create(folder) : LevelDbStore.open(folder);
        }
    };

    static Trial.Setup setUp(Random random) throws IOException {
        SimFileSystem files = Layouts.newMachine();
        String description = SweptMember.build(Layouts.dataOf(files), false, random) + Layouts.vary(files, random);
        if (random.nextBoolean()) {
            // The format of the first releases, which only these trials upgrade.
            LogMigration.migrate(Layouts.dataOf(files), LogStoreKind.SEGMENTS);
            LogMigration.migrate(new LogFolder(Layouts.dataOf(files), LogStoreKind.LEVELDB).withFormat(1));
        }
        Migration trial =
                new Migration(SweptMember.stepsIn(Layouts.dataOf(files.restart()), false), random.nextInt(3) == 0);
        Layouts.giveToNode(Layouts.dataOf(files));
        return new Trial.Setup(description, files.synced(), _ -> trial);
    }

    @Override
    public void run(SimFileSystem files) {
        Path data = Layouts.dataOf(files);
        // A repetition may find the log in the custom store, which has no format to upgrade.
        if (IdentityFile.customLogStoreOf(IdentityFile.read(data)).isEmpty()) {
            LogMigration.upgradeFormat(data);
        }
        if (viaCustomStore) {
            LogMigration.migrate(data, CUSTOM);
        } else {
            LogMigration.migrate(data, LogStoreKind.SEGMENTS);
        }
        LogMigration.migrate(data, CUSTOM, LogStoreKind.LEVELDB);
        files.faults().suspend(() -> assertCompletes(() -> Layouts.checkOwnedByNode(data)));
    }

    @Override
    public void checkInterrupted(SimFileSystem files) throws IOException {
        Path data = Layouts.dataOf(files);
        if (IdentityFile.customLogStoreOf(IdentityFile.read(data)).isPresent()) {
            LogMigration.migrate(data, CUSTOM, LogStoreKind.SEGMENTS);
        }
        assertEquals(steps, SweptMember.stepsIn(data, false));
    }

    @Override
    public void check(SimFileSystem files) throws IOException {
        assertTrue(!LogMigration.upgradeFormat(Layouts.dataOf(files)));
        checkInterrupted(files);
    }
}

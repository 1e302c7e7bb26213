package dev.seaworthy.storage.directory;

import dev.seaworthy.storage.AmnesiaException;
import dev.seaworthy.storage.DataDirectory;
import dev.seaworthy.storage.LogStoreProvider;
import dev.seaworthy.storage.OrderedStore;
import dev.seaworthy.storage.SegmentOptions;
import dev.seaworthy.storage.SlotStore;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.StoreIdentity;
import dev.seaworthy.storage.Verdict;
import dev.seaworthy.storage.files.Directories;
import dev.seaworthy.storage.log.LogScan;
import dev.seaworthy.storage.segment.SegmentDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;

/** The folder of a data directory whose log is in a user's store. */
public record CustomLogFolder(Path data, LogStoreProvider provider) implements LogLocation {
    public static final String FOLDER = "custom-log";

    /** A regular expression for the name of a store. */
    static final String NAME = "[a-z0-9.-]{1,64}";

    public CustomLogFolder {
        if (!provider.name().matches(NAME)) {
            throw new IllegalArgumentException(
                    "the name of a log store has 1 to 64 lower-case letters, digits, dots or hyphens, unlike '"
                            + provider.name() + "'");
        }
    }

    /** @throws StoreException unless the directory's log is in this store */
    public static CustomLogFolder existing(Path data, LogStoreProvider provider) {
        Optional<String> custom = IdentityFile.customLogStoreOf(IdentityFile.read(data));
        if (!custom.equals(Optional.of(provider.name()))) {
            String actual =
                    custom.orElseGet(() -> DataDirectory.logStoreOf(data).word());
            throw new StoreException(
                    "the log of " + data + " is in the store '" + actual + "', not in the custom store '"
                            + provider.name() + "': configure that store, or move the log with LogMigration.migrate");
        }
        return new CustomLogFolder(data, provider);
    }

    @Override
    public Path path() {
        return data.resolve(FOLDER);
    }

    @Override
    public byte[] encode(StoreIdentity identity) {
        return IdentityFile.encodeCustom(identity, provider.name());
    }

    @Override
    public OrderedStore create() {
        try {
            Directories.create(path());
        } catch (IOException e) {
            throw new StoreException(path() + " could not be created", e);
        }
        OrderedStore store = openIntact();
        try {
            if (!LogScan.isEmpty(store)) {
                throw new StoreException("the log store '" + provider.name() + "' has data although " + path()
                        + " was empty: it must keep all its files in that folder");
            }
            return store;
        } catch (RuntimeException e) {
            store.close();
            throw e;
        }
    }

    @Override
    public LogFolder.OpenedStore open(SlotStore slots) {
        return new LogFolder.OpenedStore(openIntact(), new Verdict.Clean());
    }

    @Override
    public OrderedStore openIntact() {
        if (Files.notExists(path())) {
            throw new AmnesiaException("the folder " + path() + " is missing");
        }
        try {
            return Objects.requireNonNull(provider.open(path()), "LogStoreProvider.open has returned null");
        } catch (IOException e) {
            throw new StoreException("the log store '" + provider.name() + "' could not open " + path(), e);
        }
    }

    @Override
    public LongSupplier leftBytes() {
        return () -> SegmentDirectory.usableBytes(path()) - SegmentOptions.DEFAULT.reserveBytes();
    }
}

package dev.seaworthy.server.repair;

import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.group.ReplicaPosition;
import dev.seaworthy.storage.StoreIdentity;
import dev.seaworthy.storage.directory.HostDirectory;
import dev.seaworthy.storage.files.Directories;
import dev.seaworthy.storage.group.StoppedHost;
import dev.seaworthy.storage.repair.Salvage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;

/** The disk of a stopped host, as the recovery of its catalog needs it. Methods throw what opening the host does. */
public interface HostFiles {
    /** @param appliedVersion the newest version of the catalog that the host has acted on */
    record Catalog(long clusterId, ReplicaPosition position, long appliedVersion) {
        public static Catalog of(long clusterId, StoppedHost host) {
            return new Catalog(clusterId, host.position(GroupCatalog.GROUP_ID), host.catalogVersion());
        }
    }

    interface Reader<T> {
        T read(BackupSource backups) throws IOException;
    }

    /** Where backups can be kept. */
    Path data();

    /** The catalog as a start would find it. Changes nothing. */
    Catalog catalog();

    /** Reads the intact copies. Changes nothing. */
    <T> T read(Reader<T> reader) throws IOException;

    /** Opens the stores, for a change. */
    void change(Consumer<StoppedHost> change) throws IOException;

    /** The files in a data directory. */
    record InDirectory(Path data) implements HostFiles {
        @Override
        public Catalog catalog() {
            StoreIdentity identity = HostDirectory.identityOf(data);
            return HostDirectory.read(
                    data, files -> Catalog.of(identity.clusterId(), StoppedHost.view(files, identity.member())));
        }

        @Override
        public <T> T read(Reader<T> reader) throws IOException {
            try (Salvage salvage = Salvage.ofStopped(data)) {
                return reader.read(new SalvageSource(salvage, new Operator() {}));
            }
        }

        @Override
        public void change(Consumer<StoppedHost> change) throws IOException {
            StoreIdentity identity = HostDirectory.identityOf(data);
            try (HostDirectory files = HostDirectory.open(data, identity)) {
                change.accept(StoppedHost.of(files, identity.member()));
            } finally {
                Directories.giveToOwner(data);
            }
        }
    }
}

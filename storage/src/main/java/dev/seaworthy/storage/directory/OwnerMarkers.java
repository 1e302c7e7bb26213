package dev.seaworthy.storage.directory;

import dev.seaworthy.storage.DataDirectory;
import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.StoreIdentity;
import dev.seaworthy.storage.files.Folders;
import dev.seaworthy.storage.files.Layout;
import dev.seaworthy.storage.files.StateFolders;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.stream.Stream;

/**
 * Checks and marks the {@link FolderOwner}s of the log, the snapshots and the databases of a data directory. Stateless.
 * Internal: not part of the supported API.
 */
public final class OwnerMarkers {
    private OwnerMarkers() {}

    /**
     * Checks that the folders of a data directory belong to it. Changes nothing.
     *
     * @throws StoreException if one has data of another cluster or group
     */
    public static void require(Path data) {
        List<String> foreign = new ArrayList<>();
        ownersOfFolders(data)
                .forEach((folder, owner) -> owner.othersIn(folder)
                        .forEach(other -> foreign.add(data.relativize(folder) + " has data of " + other)));
        if (!foreign.isEmpty()) {
            throw new StoreException("the data directory " + data + " of cluster "
                    + ownerOf(data).clusterId()
                    + " is mixed with other data: " + String.join("; ", foreign)
                    + ". Nothing was changed. If a wrong volume or folder is in place, put the right one back."
                    + " If restored data was copied over old data, move the directory away"
                    + " and copy the restored one again");
        }
    }

    /** Marks the existing folders of a directory that has passed {@link #require}, as far as the disk allows. */
    public static void mark(Path data) {
        ownersOfFolders(data).forEach((folder, owner) -> owner.mark(folder));
    }

    /** The folder of a custom log is left out: its store may reject unknown files. */
    private static Map<Path, FolderOwner> ownersOfFolders(Path data) {
        long clusterId = ownerOf(data).clusterId();
        FolderOwner cluster = FolderOwner.ofCluster(clusterId);
        Map<Path, FolderOwner> owners = new TreeMap<>();
        Stream.of(LogStoreKind.values()).forEach(kind -> owners.put(Layout.logIn(data, kind), cluster));
        owners.put(data.resolve(Layout.SNAPSHOTS), cluster);
        Path state = data.resolve(StateFolders.ROOT);
        if (HostDirectory.isOfHost(data)) {
            Folders.namesIn(state)
                    .map(StateFolders.OF_REPLICA::matcher)
                    .filter(Matcher::matches)
                    .forEach(it -> owners.put(
                            state.resolve(it.group()),
                            FolderOwner.ofGroup(clusterId, Long.parseUnsignedLong(it.group(1)))));
        } else {
            owners.put(state, cluster);
        }
        return owners;
    }

    /** The member or the host that a data directory belongs to. */
    public static StoreIdentity ownerOf(Path data) {
        return HostDirectory.isOfHost(data) ? HostDirectory.identityOf(data) : DataDirectory.identityOf(data);
    }
}

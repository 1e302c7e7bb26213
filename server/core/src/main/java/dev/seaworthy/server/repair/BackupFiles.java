package dev.seaworthy.server.repair;

import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.catalog.GroupPlacement;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.durable.DurableApplication;
import dev.seaworthy.engine.durable.Manifest;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.server.recovery.BackupLoader;
import dev.seaworthy.server.recovery.GroupBackup;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.files.Directories;
import dev.seaworthy.storage.files.SetAside;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Verified backups of groups: one file, or the folder of a whole cluster.
 *
 * <pre>
 * catalog        says which groups there must be, and where they belong
 * group-N        a {@link GroupBackup}
 * group-N.lost   in its place, if it could not be saved
 * consistent     exists if no group has received a message while they were saved; has the checksum of each group's file
 * </pre>
 *
 * @param backups in a folder, the catalog's comes first
 * @param lost the ids of the groups without a backup
 */
public record BackupFiles(Path path, List<Item> backups, List<Long> lost) {
    private static final String CONSISTENT = "consistent";
    private static final int CHECKSUM_BYTES = 32;

    /**
     * @param hosts the node ids on which the group was placed
     * @param certain the last entry, unless the log has a gap that the database is not known to cover. Then a restore
     *     may end before the gap, at this entry. If its term is not recorded, it has that of the last entry
     */
    public record Item(Path file, GroupBackup head, List<Long> hosts, long bytes, EntryId certain) {
        boolean isCertain() {
            return certain.equals(head.last());
        }
    }

    /** Finds {@link Item#certain}. */
    private static final class GapReader implements GroupBackup.Reader {
        private long reachedIndex;

        /** 0 if it is unknown. */
        private long reachedTerm;

        private boolean isBehind;

        @Override
        public void onState(InputStream state) throws IOException {
            reachedIndex = DurableApplication.decodeSnapshot(state.readNBytes(2 * Long.BYTES));
        }

        @Override
        public void onDatabase(Manifest manifest) {
            reachedIndex = Math.max(reachedIndex, manifest.lastCommand());
        }

        @Override
        public void onGap(long lastIndex) {
            isBehind |= reachedIndex < lastIndex;
        }

        @Override
        public void onCommand(LogEntry command) {
            if (!isBehind && command.index() >= reachedIndex) {
                reachedIndex = command.index();
                reachedTerm = command.term();
            }
        }

        EntryId certain(EntryId last) {
            return isBehind ? new EntryId(reachedTerm == 0 ? last.term() : reachedTerm, reachedIndex) : last;
        }
    }

    /** The copy of a group that restores the most recent log (§5.4.1); of equal ones, the first. */
    static Item mostRecent(List<Item> copies) {
        return Collections.max(
                copies,
                Comparator.comparing(Item::certain)
                        .thenComparing(it -> it.head().last()));
    }

    /** Whether a path seems to be such a file or folder. */
    public static boolean isAt(Path path) {
        if (Files.isDirectory(path)) {
            try (Stream<Path> files = Files.list(path)) {
                return files.anyMatch(BackupFiles::isPartOfFolder);
            } catch (IOException unreadable) {
                return false;
            }
        }
        try (DataInputStream in = new DataInputStream(Files.newInputStream(path))) {
            return in.readLong() == GroupBackup.MAGIC;
        } catch (IOException unreadable) {
            return false;
        }
    }

    static Path fileOf(Path folder, long groupId) {
        return folder.resolve(groupId == GroupCatalog.GROUP_ID ? "catalog" : "group-" + groupId);
    }

    /** The file that an operator knows, whereas the item may have a converted copy. */
    Path originOf(Item item) {
        return Files.isDirectory(path) ? fileOf(path, item.head().groupId()) : path;
    }

    static Path lostMarkerOf(Path folder, long groupId) {
        return folder.resolve("group-" + groupId + ".lost");
    }

    static boolean isPartOfFolder(Path file) {
        return file.getFileName().toString().matches("catalog|consistent(\\.draft)?|group-[0-9]+(\\.lost|\\.part)?");
    }

    /** The groups of which a folder has a backup, in order. */
    public static List<Long> groupIdsIn(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(it -> it.getFileName().toString())
                    .filter(it -> it.matches("group-[0-9]{1,18}"))
                    .map(it -> Long.parseLong(it.substring("group-".length())))
                    .sorted()
                    .toList();
        }
    }

    /** Whether a folder has a marker for a group that could not be saved. */
    public static boolean isIncomplete(Path folder) throws IOException {
        try (Stream<Path> files = Files.isDirectory(folder) ? Files.list(folder) : Stream.empty()) {
            return files.anyMatch(it -> it.getFileName().toString().endsWith(".lost"));
        }
    }

    static void markConsistent(Path folder) throws IOException {
        Directories.replace(folder.resolve(CONSISTENT), checksumsIn(folder));
    }

    /** Whether a path is a folder whose groups are known to agree about their messages. Others may, too. */
    public static boolean isMarkedConsistent(Path path) throws IOException {
        Path marker = path.resolve(CONSISTENT);
        return Files.isRegularFile(marker) && Arrays.equals(Files.readAllBytes(marker), checksumsIn(path));
    }

    private static byte[] checksumsIn(Path folder) throws IOException {
        StringBuilder lines = new StringBuilder();
        for (long groupId : groupIdsIn(folder)) {
            try (InputStream in = Files.newInputStream(fileOf(folder, groupId))) {
                in.skipNBytes(Files.size(fileOf(folder, groupId)) - CHECKSUM_BYTES);
                lines.append(groupId + " " + HexFormat.of().formatHex(in.readAllBytes()) + "\n");
            }
        }
        return lines.toString().getBytes(StandardCharsets.US_ASCII);
    }

    static String nameOf(long groupId) {
        return groupId == GroupCatalog.GROUP_ID ? "the catalog" : "group " + groupId;
    }

    /**
     * Reads every byte, in constant memory except for the catalog.
     *
     * @throws IOException if anything is missing or invalid
     */
    public static BackupFiles verify(Path path, BackupProgress progress) throws IOException {
        if (!Files.isDirectory(path)) {
            return new BackupFiles(path, List.of(verifyFile(path, progress)), List.of());
        }
        if (Files.notExists(fileOf(path, GroupCatalog.GROUP_ID))) {
            throw new IOException(path + " is incomplete: it lacks catalog. Its files can be used one by one");
        }
        Item catalog = verifyFile(fileOf(path, GroupCatalog.GROUP_ID), progress);
        List<Item> backups = new ArrayList<>(List.of(catalog));
        List<Long> lost = new ArrayList<>();
        for (GroupPlacement placement : placementsIn(path)) {
            Path file = fileOf(path, placement.groupId());
            if (Files.exists(file)) {
                Item item = verifyFile(file, progress);
                if (item.head().groupId() != placement.groupId()
                        || item.head().clusterId() != catalog.head().clusterId()) {
                    throw new IOException(file + " belongs elsewhere: it is " + describe(item.head()));
                }
                backups.add(new Item(file, item.head(), placement.hosts(), item.bytes(), item.certain()));
            } else if (Files.exists(lostMarkerOf(path, placement.groupId()))) {
                lost.add(placement.groupId());
            } else {
                throw new IOException(path + " is incomplete: it lacks " + file.getFileName());
            }
        }
        return new BackupFiles(path, backups, lost);
    }

    /**
     * Verifies the backup of one group: a file, or the one in a folder that has this id.
     *
     * @throws StoreException if there is none, or it is the catalog's
     */
    public static Item selectGroup(Path path, OptionalLong groupId, BackupProgress progress) throws IOException {
        Path file = path;
        if (Files.isDirectory(path)) {
            file = fileOf(
                    path,
                    groupId.orElseThrow(
                            () -> new StoreException(path + " has the backups of many groups: name one with --group")));
            if (Files.notExists(file)) {
                throw new StoreException(path + " has no backup of group " + groupId.getAsLong() + ": correct --group");
            }
        }
        Item item = verifyFile(file, progress);
        long found = item.head().groupId();
        if (found == GroupCatalog.GROUP_ID) {
            throw new StoreException(
                    file + " is the backup of the catalog, which has no service: name that of a group");
        } else if (found != groupId.orElse(found)) {
            throw new StoreException(file + " is the backup of group " + found + ": omit or correct --group");
        }
        return item;
    }

    static Collection<GroupPlacement> placementsIn(Path folder) throws IOException {
        try (InputStream in = Files.newInputStream(fileOf(folder, GroupCatalog.GROUP_ID))) {
            return BackupLoader.catalog(in).placementsAfter(GroupCatalog.GROUP_ID);
        }
    }

    static Item verifyFile(Path file, BackupProgress progress) throws IOException {
        InputStream in = progress.reading("verifying " + file.getFileName(), Files.newInputStream(file));
        try (in) {
            GapReader gaps = new GapReader();
            GroupBackup head = GroupBackup.read(in, gaps);
            return new Item(file, head, head.hosts(), Files.size(file), gaps.certain(head.last()));
        } catch (IOException e) {
            throw new IOException(file + " is damaged: " + e.getMessage(), e);
        }
    }

    public static String describe(GroupBackup head) {
        return nameOf(head.groupId()) + " of cluster " + head.clusterId() + ", up to entry "
                + head.last().index() + " of term " + head.last().term() + " on host " + head.nodeId();
    }

    /** The name of a file while it is written. It is always the same, so that killed commands leave only one. */
    public static Path partOf(Path file) {
        return file.resolveSibling(file.getFileName() + ".part");
    }

    /** Returns where it has set aside a different file that had the name. */
    static Optional<Path> renameKeepingOld(Path from, Path to) throws IOException {
        Optional<Path> old =
                Files.exists(to) && Files.mismatch(from, to) >= 0 ? Optional.of(SetAside.move(to)) : Optional.empty();
        Directories.rename(from, to);
        return old;
    }
}

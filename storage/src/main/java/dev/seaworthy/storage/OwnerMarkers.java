package dev.seaworthy.storage;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Empty files that bind the folders of a data directory to their cluster, and a host's databases to their groups. The
 * owner is in the file's name, so a folder that was copied over another one has the markers of both. A folder without a
 * marker, as earlier releases leave it, is accepted. Stateless. Internal: not part of the supported API.
 */
public final class OwnerMarkers {
    private static final String SUFFIX = ".owner";
    private static final Pattern MARKER = Pattern.compile("(cluster|group)-(-?[0-9]+)\\.owner");

    private OwnerMarkers() {}

    /**
     * Checks that the folders of a data directory belong to it. Changes nothing.
     *
     * @throws StoreException if one has data of another cluster or group
     */
    public static void require(Path data) {
        Map<Path, List<String>> owners = ownersOfFolders(data);
        List<String> foreign = new ArrayList<>();
        owners.forEach((folder, own) -> namesIn(folder)
                .map(MARKER::matcher)
                .filter(marker -> marker.matches() && !own.contains(marker.group()))
                .forEach(marker -> foreign.add(
                        data.relativize(folder) + " has data of " + marker.group(1) + " " + marker.group(2))));
        if (!foreign.isEmpty()) {
            throw new StoreException("the data directory " + data + " of cluster " + clusterOf(data)
                    + " is mixed with other data: " + String.join("; ", foreign)
                    + ". Nothing was changed. If a wrong volume or folder is in place, put the right one back."
                    + " If restored data was copied over old data, move the directory away"
                    + " and copy the restored one again");
        }
    }

    /** Marks the existing folders of a directory that has passed {@link #require}, as far as the disk allows. */
    public static void mark(Path data) {
        ownersOfFolders(data).forEach(OwnerMarkers::create);
    }

    /** The same for a database of a host, which may be created while the host runs. */
    public static void markDatabase(Path folder, long clusterId, long groupId) {
        create(folder, List.of(name("cluster", clusterId), name("group", groupId)));
    }

    private static void create(Path folder, List<String> markers) {
        try {
            List<Path> missing = markers.stream()
                    .map(folder::resolve)
                    .filter(Files::notExists)
                    .toList();
            if (!missing.isEmpty() && Files.isDirectory(folder)) {
                for (Path marker : missing) {
                    Files.createFile(marker);
                }
                Directories.sync(folder);
            }
        } catch (IOException full) {
            // A full disk must not prevent the start. The next one tries again.
        }
    }

    /** The folder of a custom log is left out: its store may reject unknown files. */
    private static Map<Path, List<String>> ownersOfFolders(Path data) {
        String cluster = name("cluster", clusterOf(data));
        Map<Path, List<String>> owners = new TreeMap<>();
        Stream.of(LogStoreKind.values()).forEach(kind -> owners.put(kind.in(data), List.of(cluster)));
        owners.put(data.resolve(DataDirectory.SNAPSHOTS), List.of(cluster));
        Path state = data.resolve(StateFolders.ROOT);
        if (HostDirectory.isOfHost(data)) {
            namesIn(state)
                    .map(StateFolders.OF_REPLICA::matcher)
                    .filter(Matcher::matches)
                    .forEach(it -> owners.put(state.resolve(it.group()), List.of(cluster, name("group", it.group(1)))));
        } else {
            owners.put(state, List.of(cluster));
        }
        return owners;
    }

    private static long clusterOf(Path data) {
        return (HostDirectory.isOfHost(data) ? HostDirectory.identityOf(data) : DataDirectory.identityOf(data))
                .clusterId();
    }

    private static String name(String kind, Object id) {
        return kind + "-" + id + SUFFIX;
    }

    /** None if the folder is missing or unreadable, which its own store reports. */
    private static Stream<String> namesIn(Path folder) {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(it -> it.getFileName().toString()).sorted().toList().stream();
        } catch (IOException | UncheckedIOException unreadable) {
            return Stream.empty();
        }
    }
}

package dev.seaworthy.storage.directory;

import dev.seaworthy.storage.files.Folders;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The cluster, and possibly the group, that a folder belongs to. Each is an empty file in it, with the id in its name,
 * so a folder that was copied over another one has the markers of both. A folder without a marker, as earlier releases
 * leave it, belongs to any owner. Immutable.
 */
public final class FolderOwner {
    private static final Pattern MARKER = Pattern.compile("(cluster|group)-(-?[0-9]+)\\.owner");

    private final List<String> markers;

    private FolderOwner(String... ids) {
        markers = Stream.of(ids).map(it -> it + ".owner").toList();
    }

    public static FolderOwner ofCluster(long clusterId) {
        return new FolderOwner("cluster-" + clusterId);
    }

    public static FolderOwner ofGroup(long clusterId, long groupId) {
        return new FolderOwner("cluster-" + clusterId, "group-" + groupId);
    }

    /** The other owners whose data a folder has, such as "cluster 7". Changes nothing. */
    public List<String> othersIn(Path folder) {
        return Folders.namesIn(folder)
                .filter(Predicate.not(markers::contains))
                .map(MARKER::matcher)
                .filter(Matcher::matches)
                .map(it -> it.group(1) + " " + it.group(2))
                .toList();
    }

    /** Marks a folder if it exists. Every start repeats this, so it needs no sync. */
    public void mark(Path folder) {
        for (String marker : markers) {
            try {
                Files.createFile(folder.resolve(marker));
            } catch (IOException presentOrImpossible) {
                // A full disk must not prevent the start.
            }
        }
    }

    /** The cluster that a folder is marked with; 0 for none. */
    public static long clusterIn(Path folder) {
        return Folders.namesIn(folder)
                .map(MARKER::matcher)
                .filter(Matcher::matches)
                .mapToLong(it -> new BigInteger(it.group(2)).longValue())
                .findFirst()
                .orElse(0);
    }
}

package dev.seaworthy.zoo.mutation;

import dev.seaworthy.zoo.SourceFolders;
import java.util.List;

/**
 * One small mistake in a source.
 *
 * @param path the source, from the project's folder
 * @param line where the changed code begins, from 1
 * @param start the offset of its first character
 * @param end the offset after its last character
 * @param replacement the expression in its place, on one line; empty if it is a statement that is dropped
 * @param name class, method and change: unique, and the same after changes elsewhere in the file
 */
public record Mutant(String path, long line, int start, int end, String replacement, String name) {
    /** The parts that are mutated, as folders of packages. */
    public static final List<String> PARTS =
            List.of("engine/core", "engine/host", "engine/session", "storage", "kv", "server");

    /** Further parts, each of which is mutated only if it is asked for by its name. */
    static final List<String> PARTS_ON_REQUEST = List.of("retry");

    /** The folder of a part's sources, from the project's folder. */
    public static String folderOf(String part) {
        return SourceFolders.sources(part.split("/", 2)[0]) + "/dev/seaworthy/" + part;
    }

    public boolean isIn(String part) {
        return path.startsWith(folderOf(part));
    }
}

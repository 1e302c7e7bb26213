package dev.seaworthy.zoo;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A bug as replacements of text in our sources. The file is named {@code NNN-name.patch}:
 *
 * <pre>{@code
 * # name: quorum-is-half
 * # breaks: any two majorities have a voter in common
 * @@ Quorum
 * -return voters / 2 + 1;
 * +return voters / 2;
 * }</pre>
 *
 * <p>The header has a line {@code # key: value} for each of the keys name, breaks, source and shows; a comment indented
 * by two spaces or more continues the value above it. A patch without it is called what its file is called.
 *
 * <p>Each replacement begins with the simple name of a top-level class. Lines with {@code -} are the old text, lines
 * with {@code +} the new text, and lines that begin with a space belong to both. The old text must occur exactly once
 * in the classes of that name, after the replacements above it. White space is ignored, so a patch still applies after
 * its class has moved or its code has been indented or wrapped. The output of {@code git diff} is a patch, too.
 *
 * @param file where it was read
 * @param name what it is called
 * @param breaks the rule it breaks
 * @param source where the bug was seen in the real world
 * @param shows how it shows itself
 * @param needsGroups whether the header has {@code simulation: groups}, because only hosts with many groups show it
 * @param replacements in the order in which they are applied
 */
public record ZooPatch(
        Path file,
        String name,
        String breaks,
        String source,
        String shows,
        boolean needsGroups,
        List<Replacement> replacements) {
    private static final Pattern FILE_NAME = Pattern.compile("(?:\\d+-)?(.+)\\.patch");
    private static final Pattern HEADER = Pattern.compile("#?\\s*([A-Za-z]+):\\s*(\\S.*)");
    private static final Pattern CONTINUATION = Pattern.compile("#\\s{2,}(\\S.*)");
    private static final Pattern BODY = Pattern.compile("@@|diff |--- ");
    private static final Pattern CLASS = Pattern.compile("(?:@@ |\\+\\+\\+ .*/)(\\w+)(?:\\.java.*|\\s*)");
    private static final List<String> KEYS = List.of("name", "breaks", "source", "shows", "simulation");

    /** What a patch without a header says of itself. */
    public static final String UNSPECIFIED = "not said";

    /**
     * The patch in a file.
     *
     * @throws ZooPatchException if it is malformed or cannot be read
     */
    public static ZooPatch read(Path file) throws ZooPatchException {
        Matcher fileName = FILE_NAME.matcher(file.getFileName().toString());
        if (!fileName.matches()) {
            throw new ZooPatchException(file + ": expected the name of a patch, NNN-name.patch");
        }
        String text;
        try {
            text = Files.readString(file);
        } catch (IOException failure) {
            throw new ZooPatchException("cannot read " + file + ": " + failure, failure);
        }
        TreeMap<String, String> header = header(text);
        header.putIfAbsent("name", fileName.group(1));
        return new ZooPatch(
                file,
                header.get("name"),
                header.getOrDefault("breaks", UNSPECIFIED),
                header.getOrDefault("source", UNSPECIFIED),
                header.getOrDefault("shows", UNSPECIFIED),
                "groups".equals(header.get("simulation")),
                replacements(file, text));
    }

    /**
     * What stands before the replacements: our keys and their values; whatever else is written there is left to its
     * reader.
     */
    private static TreeMap<String, String> header(String text) {
        TreeMap<String, String> header = new TreeMap<>();
        String last = null;
        for (String line :
                text.lines().takeWhile(line -> !BODY.matcher(line).lookingAt()).toList()) {
            Matcher entry = HEADER.matcher(line);
            Matcher continuation = CONTINUATION.matcher(line);
            if (entry.matches() && KEYS.contains(entry.group(1).toLowerCase(Locale.ROOT))) {
                last = entry.group(1).toLowerCase(Locale.ROOT);
                header.put(last, entry.group(2).strip());
            } else if (last != null && continuation.matches()) {
                header.merge(last, continuation.group(1).strip(), (above, below) -> above + " " + below);
            } else {
                last = null;
            }
        }
        return header;
    }

    private static List<Replacement> replacements(Path file, String text) throws ZooPatchException {
        List<Replacement> replacements = new ArrayList<>();
        String className = null;
        for (String line :
                text.lines().dropWhile(line -> !BODY.matcher(line).lookingAt()).toList()) {
            Matcher named = CLASS.matcher(line);
            className = named.matches() ? named.group(1) : className;
            if (line.isBlank() || line.matches("(diff|index|---|\\+\\+\\+) .*")) {
                continue;
            }
            if (line.startsWith("@@") && className != null && (named.matches() || line.startsWith("@@ -"))) {
                replacements.add(new Replacement(className, "", ""));
            } else if (line.matches("[-+ ].*") && !replacements.isEmpty()) {
                replacements.add(replacements.removeLast().with(line));
            } else {
                throw new ZooPatchException(file + ": expected '@@ ClassName', or below it a line that begins with"
                        + " '-', '+' or a space, but found '" + line + "'");
            }
        }
        if (replacements.isEmpty()
                || replacements.stream().anyMatch(it -> it.oldText().isBlank())) {
            throw new ZooPatchException(
                    file + ": there is no text to replace; expected '@@ ClassName' and '-old text'");
        }
        return List.copyOf(replacements);
    }

    /**
     * The sources it changes, by path from the root of the checkout, as they are with the bug in them.
     *
     * @throws ZooPatchException if a class is missing, or an old text does not occur exactly once; names both
     */
    public SortedMap<String, String> apply(PatchableSources sources) throws ZooPatchException {
        TreeMap<String, String> changed = new TreeMap<>();
        for (Replacement replacement : replacements) {
            List<String> paths = sources.pathsOf(replacement.className());
            if (paths.isEmpty()) {
                throw new ZooPatchException(file + ": there is no class " + replacement.className() + " in the modules "
                        + String.join(", ", SourceFolders.PATCHABLE));
            }
            int matches = 0;
            for (String path : paths) {
                for (String result :
                        replacement.results(changed.containsKey(path) ? changed.get(path) : sources.read(path))) {
                    changed.put(path, result);
                    matches++;
                }
            }
            if (matches != 1) {
                throw new ZooPatchException(file + ": expected once in " + replacement.className() + ", but found "
                        + matches + " times: " + replacement.oldText().strip().replaceAll("\\s+", " "));
            }
        }
        return changed;
    }
}

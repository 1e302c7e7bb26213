package dev.seaworthy.storage.directory;

import dev.seaworthy.engine.host.InitialMembersDigest;
import dev.seaworthy.storage.files.Directories;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The file {@code founders} of a data directory, which holds the digest of the members that the cluster began with once
 * the log no longer does. It is optional, and releases that do not know it ignore it. The file is human-readable text.
 */
public final class FoundersFile {
    public static final String NAME = "founders";

    private static final Pattern TEXT =
            Pattern.compile("(seaworthy founders\ndigest ([0-9a-f]{1,16})\n).*", Pattern.DOTALL);

    private FoundersFile() {}

    /** The digest; {@link InitialMembersDigest#UNKNOWN} if the file is missing or damaged. */
    public static long read(Path directory) throws IOException {
        byte[] content;
        try {
            content = Files.readAllBytes(directory.resolve(NAME));
        } catch (NoSuchFileException e) {
            return InitialMembersDigest.UNKNOWN;
        }
        Matcher text = TEXT.matcher(new String(content, StandardCharsets.ISO_8859_1));
        boolean sound = text.matches() && Arrays.equals(content, IdentityFile.withChecksum(text.group(1)));
        return sound ? Long.parseUnsignedLong(text.group(2), 16) : InitialMembersDigest.UNKNOWN;
    }

    /** Writes the file durably. */
    public static void write(Path directory, long digest) throws IOException {
        String text = "seaworthy founders\ndigest " + Long.toHexString(digest) + "\n";
        Directories.replace(directory.resolve(NAME), IdentityFile.withChecksum(text));
    }
}

package dev.seaworthy.storage.directory;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.storage.AmnesiaException;
import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.storage.Slot;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.StoreIdentity;
import dev.seaworthy.storage.files.Directories;
import dev.seaworthy.storage.files.Layout;
import dev.seaworthy.storage.records.RecordChecksum;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The file {@code identity}: the owner of a data directory, and its format. Stateless. */
public final class IdentityFile {
    /** The format with a log in segment files. */
    private static final int SEGMENTS_FORMAT = 2;

    /** The format with a custom log store, whose name is in a further line. */
    private static final int CUSTOM_FORMAT = 3;

    /** The format of a {@link HostDirectory} with one record per entry, as 0.3.0 made. */
    static final int HOST_FORMAT = 4;

    /** The format of a data directory whose log is a {@link PackedStore} on LevelDB. */
    static final int PACKED_FORMAT = 5;

    /** The format of a {@link HostDirectory} in which each log is a {@link PackedStore}. */
    static final int PACKED_HOST_FORMAT = 6;

    /** The format of a data directory whose log is a {@link RotatingStore} on LevelDB. */
    static final int ROTATING_FORMAT = 7;

    /** The format of a {@link HostDirectory} with a {@code MultiplexedStore} on a {@link RotatingStore}. */
    static final int ROTATING_HOST_FORMAT = 8;

    /** The format of a {@link HostDirectory} with a {@code MultiplexedStore} on segment files. */
    static final int SEGMENTS_HOST_FORMAT = 9;

    private static final Pattern STORE = Pattern.compile("store (" + CustomLogFolder.NAME + ")\n\\z");
    private static final Pattern TEXT = Pattern.compile(
            "(seaworthy data directory\nformat ([0-9]{1,9})\n(.*))checksum ([0-9a-f]{8})\n", Pattern.DOTALL);
    private static final Pattern BODY =
            Pattern.compile("cluster (-?[0-9]{1,19})\nnode ([0-9]{1,19})\ndisk ([0-9]{1,19})\n");

    /** What to do if there is no data: initialize it, but never for a member that has already run. */
    private static final String ADVICE = ". Is the path right, and its disk mounted? For a member that has never run,"
            + " make its data once: `seaworthy init`, or RaftNode.format in a program. If this member has run, its data"
            + " is lost: do not make it anew, but let another member with a new disk id replace it";

    private IdentityFile() {}

    public static int newestFormatOf(LogStoreKind kind) {
        return kind == LogStoreKind.LEVELDB ? ROTATING_FORMAT : SEGMENTS_FORMAT;
    }

    public static byte[] encode(StoreIdentity identity, LogStoreKind logStore) {
        return encode(identity, newestFormatOf(logStore), "");
    }

    static byte[] encode(StoreIdentity identity, int format) {
        return encode(identity, format, "");
    }

    static byte[] encodeCustom(StoreIdentity identity, String store) {
        return encode(identity, CUSTOM_FORMAT, "store " + store + "\n");
    }

    static int formatOf(byte[] content) {
        return Integer.parseInt(verified(content).group(2));
    }

    static boolean isOfHost(byte[] content) {
        return isHostFormat(formatOf(content));
    }

    static boolean isHostFormat(int format) {
        return format == HOST_FORMAT
                || format == PACKED_HOST_FORMAT
                || format == ROTATING_HOST_FORMAT
                || format == SEGMENTS_HOST_FORMAT;
    }

    private static byte[] encode(StoreIdentity identity, int format, String rest) {
        String text = "seaworthy data directory\nformat " + format + "\ncluster " + identity.clusterId() + "\nnode "
                + identity.member().nodeId() + "\ndisk " + identity.member().diskId() + "\n";
        return withChecksum(text + rest);
    }

    /** The content of a file with this text, which need not be one that {@link #decode} understands. */
    public static byte[] withChecksum(String text) {
        return (text + "checksum " + checksum(text) + "\n").getBytes(StandardCharsets.ISO_8859_1);
    }

    /**
     * @throws AmnesiaException if it is damaged
     * @throws StoreException if a newer release wrote it, or it names a custom store
     */
    public static LogStoreKind logStoreOf(byte[] content) {
        Optional<String> custom = customLogStoreOf(content);
        if (custom.isPresent()) {
            throw new StoreException("the log of the data directory is in the custom store '" + custom.get()
                    + "': give its LogStoreProvider to the builder's logStore, or move the log to a built-in store"
                    + " with LogMigration.migrate");
        }
        if (isOfHost(content)) {
            throw new StoreException("the data directory belongs to a host of many groups, not to a single member: open"
                    + " it with RaftHost, or name another directory");
        }
        int format = formatOf(content) == StoreIdentity.FORMAT || formatOf(content) == PACKED_FORMAT
                ? newestFormatOf(LogStoreKind.LEVELDB)
                : formatOf(content);
        for (LogStoreKind kind : LogStoreKind.values()) {
            if (newestFormatOf(kind) == format) {
                return kind;
            }
        }
        throw new StoreException("the data directory has format " + format
                + " while this release knows only 1 to 9: it was written by a newer release, run that one");
    }

    /** The name of the custom log store, if there is one. */
    public static Optional<String> customLogStoreOf(byte[] content) {
        Matcher text = verified(content);
        Matcher store = STORE.matcher(text.group(3));
        return Integer.parseInt(text.group(2)) == CUSTOM_FORMAT && store.find()
                ? Optional.of(store.group(1))
                : Optional.empty();
    }

    private static Matcher verified(byte[] content) {
        Matcher text = TEXT.matcher(new String(content, StandardCharsets.ISO_8859_1));
        if (!text.matches() || !text.group(4).equals(checksum(text.group(1)))) {
            throw new AmnesiaException("the file 'identity' is damaged");
        }
        return text;
    }

    /** Throws what {@link #logStoreOf} does, but accepts a custom store. */
    public static StoreIdentity decode(byte[] content) {
        String lines = verified(content).group(3);
        if (customLogStoreOf(content).isPresent()) {
            lines = STORE.matcher(lines).replaceFirst("");
        } else {
            // An unknown format may have another body, which must not be taken for damage.
            logStoreOf(content);
        }
        return parse(lines);
    }

    /** Like {@link #decode}, for content that {@link #isOfHost}. */
    static StoreIdentity decodeHost(byte[] content) {
        return parse(verified(content).group(3));
    }

    private static StoreIdentity parse(String lines) {
        Matcher body = BODY.matcher(lines);
        try {
            if (body.matches()) {
                return new StoreIdentity(
                        Long.parseLong(body.group(1)),
                        new Member(Long.parseLong(body.group(2)), Long.parseLong(body.group(3))));
            }
        } catch (IllegalArgumentException e) {
            throw new AmnesiaException(
                    "the file 'identity' has a sound checksum over impossible contents: " + e.getMessage());
        }
        throw new AmnesiaException("the file 'identity' has a sound checksum over impossible contents");
    }

    private static String checksum(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
        return String.format(Locale.ROOT, "%08x", RecordChecksum.of(bytes, 0, bytes.length));
    }

    public static byte[] read(Path path) {
        if (DataReplacement.isUnderWay(path)) {
            throw new StoreException("the data directory " + path
                    + " is being replaced, and that was interrupted: repeat `seaworthy recover` to complete it");
        }
        if (!Files.isDirectory(path) && !isHidden(path)) {
            throw new StoreException(path + " is no data directory: there is no such directory" + ADVICE);
        }
        try {
            return Files.readAllBytes(path.resolve(Layout.IDENTITY));
        } catch (NoSuchFileException e) {
            if (Files.exists(path.resolve(FormationDirectory.RESTORED))) {
                throw new StoreException(
                        path + " holds a backup, from which only nodes with --initial-cluster form a cluster. For nodes"
                                + " with --peers, restore it with `seaworthy snapshot restore --dir --peers --clients`",
                        e);
            }
            if (Files.exists(path.resolve(FormationDirectory.FOLDER))) {
                throw new StoreException(
                        "the cluster of the data directory " + path
                                + " has not formed yet: start the node with --initial-cluster, as before",
                        e);
            }
            if (Files.exists(path.resolve(Layout.INITIALISING))) {
                throw new StoreException(
                        "the data directory " + path
                                + " was not initialised to its end, and no member has run on it: initialise it again",
                        e);
            }
            if (Stream.of(LogStoreKind.values()).anyMatch(kind -> Files.exists(Layout.logIn(path, kind)))
                    || Files.exists(path.resolve(Slot.HARD_STATE_A.fileName()))) {
                throw new AmnesiaException("the file 'identity' is missing from the data directory " + path);
            }
            String what = isEmpty(path) ? "it is empty" : "it has no file 'identity'";
            throw new StoreException(path + " is no data directory: " + what + ADVICE, e);
        } catch (AccessDeniedException e) {
            throw new StoreException(
                    "the account " + System.getProperty("user.name") + " may not read the data directory " + path
                            + ": use the one that owns it, or give it to this one with `chown -R`",
                    e);
        } catch (IOException e) {
            throw new StoreException("the file 'identity' in " + path + " could not be read", e);
        }
    }

    /** Whether it is unknown what is there, because a directory above may not be read. */
    private static boolean isHidden(Path path) {
        return !Files.exists(path) && !Files.notExists(path);
    }

    private static boolean isEmpty(Path path) {
        try {
            return Directories.isEmpty(path);
        } catch (IOException unreadable) {
            return false;
        }
    }

    /** Refuses an initial configuration without this member, which would wait forever to be contacted. */
    public static void requireAmong(Path path, StoreIdentity identity, Configuration configuration) {
        if (!configuration.equals(Configuration.NONE) && !configuration.contains(identity.member())) {
            String members = configuration.members().stream()
                    .map(it -> "node " + it.nodeId() + " on disk " + it.diskId())
                    .collect(Collectors.joining(", "));
            throw new StoreException("no data directory is made at " + path + " because " + describe(identity)
                    + " is not among the members the cluster begins with, which are " + members
                    + ": give every one of them the same list, with itself in it, or Configuration.NONE to a node that"
                    + " is to join a running cluster");
        }
    }

    public static void requireSame(Path path, StoreIdentity identity, StoreIdentity expected) {
        if (!identity.equals(expected)) {
            throw new StoreException("the data directory " + path + " belongs to " + describe(identity)
                    + ", and not to " + describe(expected) + ": correct the configuration, or name another directory");
        }
        OwnerMarkers.require(path);
    }

    public static String describe(StoreIdentity identity) {
        return "node " + identity.member().nodeId() + ", disk "
                + identity.member().diskId() + " of cluster " + identity.clusterId();
    }
}

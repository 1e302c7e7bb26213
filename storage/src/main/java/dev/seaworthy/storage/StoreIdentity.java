package dev.seaworthy.storage;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.storage.rotation.RotatingStore;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * The member that owns a data directory. It is written when the directory is initialized, and compared with the
 * configuration of every node that opens it. The file is human-readable text.
 *
 * @param clusterId the cluster; a number that the operator chooses, the same for all members
 * @param member the node and its disk; every directory that is ever initialized for the node needs a new disk id
 */
public record StoreIdentity(long clusterId, Member member) {
    /** The format of a data directory whose log has one record per entry in LevelDB, as releases before 0.3.0 made. */
    public static final int FORMAT = 1;

    /** The format with a custom log store, whose name is in a further line. */
    private static final int CUSTOM_FORMAT = 3;

    /** The format of a {@link HostDirectory} with one record per entry, as 0.3.0 made. */
    private static final int HOST_FORMAT = 4;

    /** The format of a data directory whose log is a {@link PackedStore} on LevelDB. */
    static final int PACKED_FORMAT = 5;

    /** The format of a {@link HostDirectory} in which each log is a {@link PackedStore}. */
    private static final int PACKED_HOST_FORMAT = 6;

    /** The format of a data directory whose log is a {@link RotatingStore} on LevelDB. */
    static final int ROTATING_FORMAT = 7;

    private static final Pattern STORE = Pattern.compile("store (" + CustomLogFolder.NAME + ")\n\\z");
    private static final Pattern TEXT = Pattern.compile(
            "(seaworthy data directory\nformat ([0-9]{1,9})\n(.*))checksum ([0-9a-f]{8})\n", Pattern.DOTALL);
    private static final Pattern BODY =
            Pattern.compile("cluster (-?[0-9]{1,19})\nnode ([0-9]{1,19})\ndisk ([0-9]{1,19})\n");

    /** The content of its file. */
    byte[] encode(LogStoreKind logStore) {
        return encode(logStore.format(), "");
    }

    byte[] encode(int format) {
        return encode(format, "");
    }

    byte[] encodeCustom(String store) {
        return encode(CUSTOM_FORMAT, "store " + store + "\n");
    }

    byte[] encodeHost() {
        return encode(PACKED_HOST_FORMAT, "");
    }

    static int formatOf(byte[] content) {
        return Integer.parseInt(verified(content).group(2));
    }

    static boolean isOfHost(byte[] content) {
        return formatOf(content) == HOST_FORMAT || isOfPackedHost(content);
    }

    static boolean isOfPackedHost(byte[] content) {
        return formatOf(content) == PACKED_HOST_FORMAT;
    }

    /** Whether the log is in LevelDB, and must stay readable for releases that know no packs. */
    static boolean isUnpacked(byte[] content) {
        return formatOf(content) == FORMAT;
    }

    private byte[] encode(int format, String rest) {
        String text = "seaworthy data directory\nformat " + format + "\ncluster " + clusterId + "\nnode "
                + member.nodeId() + "\ndisk " + member.diskId() + "\n";
        return withChecksum(text + rest);
    }

    /** The content of a file with this text, which need not be one that {@link #decode} understands. */
    static byte[] withChecksum(String text) {
        return (text + "checksum " + checksum(text) + "\n").getBytes(StandardCharsets.ISO_8859_1);
    }

    /**
     * @throws AmnesiaException if it is damaged
     * @throws StoreException if a newer release wrote it, or it names a custom store
     */
    static LogStoreKind logStoreOf(byte[] content) {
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
        int format = isUnpacked(content) || formatOf(content) == PACKED_FORMAT
                ? LogStoreKind.LEVELDB.format()
                : formatOf(content);
        for (LogStoreKind kind : LogStoreKind.values()) {
            if (kind.format() == format) {
                return kind;
            }
        }
        throw new StoreException("the data directory has format " + format
                + " while this release knows only 1 to 7: it was written by a newer release, run that one");
    }

    /** The name of the custom log store, if there is one. */
    static Optional<String> customLogStoreOf(byte[] content) {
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
    static StoreIdentity decode(byte[] content) {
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

    /** Describes the owner for error messages. */
    String describe() {
        return "node " + member.nodeId() + ", disk " + member.diskId() + " of cluster " + clusterId;
    }

    private static String checksum(String text) {
        CRC32C crc = new CRC32C();
        byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
        crc.update(bytes, 0, bytes.length);
        return String.format(Locale.ROOT, "%08x", (int) crc.getValue());
    }
}

package dev.seaworthy.kv.members;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.kv.Decoder;
import dev.seaworthy.kv.Encoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The binary format of commands, their answer, the query and the directory. Each begins with {@link #FIRST_BYTE}, which
 * distinguishes it from the store's formats, and a kind. Numbers are 64-bit big-endian. Texts are UTF-8, preceded by
 * their size in bytes, and lists are preceded by the number of their elements, as 32 bits.
 *
 * <pre>
 *  Enroll     1, above, diskId, list of peer URLs, toVote as a number
 *  Describe   2, record
 *  Forget     3, nodeId
 *  Introduce  7, record
 *  query      4
 *  answer     5, number of records (0 or 1) as 32 bits, record
 *  directory  6, lastNodeId, list of records
 *  record     nodeId, diskId, name, list of peer URLs, list of client URLs, toVote as a number
 * </pre>
 *
 * <p>Decoding throws an {@link IllegalArgumentException} if the bytes are not valid. Stateless and thread safe.
 */
public final class MemberCodec {
    /** Distinguishes these formats from the store's, none of which begins with this byte. */
    public static final byte FIRST_BYTE = 'M';

    private static final int ENROLL = 1;
    private static final int DESCRIBE = 2;
    private static final int FORGET = 3;
    private static final int QUERY = 4;
    private static final int ANSWER = 5;
    private static final int DIRECTORY = 6;
    private static final int INTRODUCE = 7;

    private static final int TEXT_BYTES_MAX = 4096;
    private static final int URLS_MAX = 16;

    private MemberCodec() {}

    /** Whether the bytes are for the member records rather than for the store. */
    public static boolean isMeant(byte[] bytes) {
        return bytes.length > 0 && bytes[0] == FIRST_BYTE;
    }

    /**
     * Encodes a command.
     *
     * @throws IllegalArgumentException if a text or a list exceeds its limit
     */
    public static byte[] encode(MemberCommand command) {
        byte[] bytes = write(command).bytes();
        // Decoding checks the limits, so that an invalid command fails here and not after it is in the log.
        var _ = decodeCommand(bytes);
        return bytes;
    }

    /** Returns the query for all records. */
    public static byte[] query() {
        return new byte[] {FIRST_BYTE, QUERY};
    }

    static boolean isQuery(byte[] bytes) {
        return bytes.length == 2 && isMeant(bytes) && bytes[1] == QUERY;
    }

    /**
     * Decodes a command.
     *
     * @throws IllegalArgumentException if the bytes are not a valid command
     */
    public static MemberCommand decodeCommand(byte[] bytes) {
        return read(bytes, in -> {
            int kind = in.readByte();
            return switch (kind) {
                case ENROLL ->
                    new MemberCommand.Enroll(
                            in.readLong("above", 0, Long.MAX_VALUE - 1),
                            in.readLong(),
                            readUrls(in),
                            in.readLong("toVote", 0, 1) == 1);
                case DESCRIBE -> new MemberCommand.Describe(readRecord(in));
                case FORGET -> new MemberCommand.Forget(in.readLong("node", 1, Long.MAX_VALUE));
                case INTRODUCE -> new MemberCommand.Introduce(readRecord(in));
                default -> throw new IllegalArgumentException("kind " + kind + " is no command");
            };
        });
    }

    /** @param record may be null */
    static byte[] encodeAnswer(MemberRecord record) {
        Encoder out = begin(ANSWER);
        return (record == null ? out.writeInt(0) : write(out.writeInt(1), record)).bytes();
    }

    /** Decodes the answer to a command; null if it has no record. */
    public static MemberRecord decodeAnswer(byte[] bytes) {
        return read(bytes, in -> {
            requireKind(in, ANSWER);
            return in.readInt("records", 1) == 0 ? null : readRecord(in);
        });
    }

    /** Encodes a directory. Equal directories have equal bytes. */
    public static byte[] encode(MemberDirectory directory) {
        Encoder out = begin(DIRECTORY).writeLong(directory.lastNodeId());
        return out.writeList(List.copyOf(directory.records().values()), record -> write(out, record))
                .bytes();
    }

    /** Decodes a directory. */
    public static MemberDirectory decodeDirectory(byte[] bytes) {
        return read(bytes, in -> {
            requireKind(in, DIRECTORY);
            long last = in.readLong("last node", 0, Long.MAX_VALUE);
            int count = in.readInt("records", MemberDirectory.RECORDS_MAX);
            TreeMap<Long, MemberRecord> records = new TreeMap<>();
            for (int i = 0; i < count; i++) {
                MemberRecord record = readRecord(in);
                records.put(record.member().nodeId(), record);
            }
            return new MemberDirectory(last, records);
        });
    }

    private static Encoder begin(int kind) {
        return new Encoder().writeByte(FIRST_BYTE).writeByte(kind);
    }

    private static Encoder write(MemberCommand command) {
        return switch (command) {
            case MemberCommand.Enroll enroll ->
                begin(ENROLL)
                        .writeLong(enroll.above())
                        .writeLong(enroll.diskId())
                        .writeTexts(enroll.peerUrls())
                        .writeLong(enroll.toVote() ? 1 : 0);
            case MemberCommand.Describe describe -> write(begin(DESCRIBE), describe.record());
            case MemberCommand.Introduce introduce -> write(begin(INTRODUCE), introduce.record());
            case MemberCommand.Forget forget -> begin(FORGET).writeLong(forget.nodeId());
        };
    }

    private static Encoder write(Encoder out, MemberRecord record) {
        return out.writeLong(record.member().nodeId())
                .writeLong(record.member().diskId())
                .writeText(record.name())
                .writeTexts(record.peerUrls())
                .writeTexts(record.clientUrls())
                .writeLong(record.toVote() ? 1 : 0);
    }

    /** Checks the first byte, reads the rest with {@code body}, and checks that no bytes follow. */
    private static <T> T read(byte[] bytes, Function<Decoder, T> body) {
        Decoder in = new Decoder(bytes);
        in.readVersion(FIRST_BYTE);
        T value = body.apply(in);
        in.requireEnd();
        return value;
    }

    private static void requireKind(Decoder in, int expected) {
        int kind = in.readByte();
        if (kind != expected) {
            throw new IllegalArgumentException("kind is " + kind + ", not " + expected);
        }
    }

    private static MemberRecord readRecord(Decoder in) {
        Member member = new Member(in.readLong("node", 1, Long.MAX_VALUE - 1), in.readLong());
        return new MemberRecord(member, readText(in), readUrls(in), readUrls(in), in.readLong("toVote", 0, 1) == 1);
    }

    private static List<String> readUrls(Decoder in) {
        List<String> urls = new ArrayList<>();
        for (int left = in.readInt("the number of URLs", URLS_MAX); left > 0; left--) {
            urls.add(readText(in));
        }
        return urls;
    }

    private static String readText(Decoder in) {
        String text = in.readText();
        int size = text.getBytes(StandardCharsets.UTF_8).length;
        if (size > TEXT_BYTES_MAX) {
            throw new IllegalArgumentException("a text has " + size + " bytes; the limit is " + TEXT_BYTES_MAX);
        }
        return text;
    }
}

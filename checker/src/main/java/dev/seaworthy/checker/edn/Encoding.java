package dev.seaworthy.checker.edn;

import dev.seaworthy.checker.HistoryFormatException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/** Returns the text of a file as UTF-8, from gzip and from UTF-16 with a byte order mark, too. Stateless. */
final class Encoding {
    private static final int GZIP = 0x1F8B;
    private static final int BIG_ENDIAN = 0xFEFF;
    private static final int LITTLE_ENDIAN = 0xFFFE;

    private Encoding() {}

    /**
     * Reading damaged or incomplete gzip fails with a {@link java.util.zip.ZipException} or an
     * {@link java.io.EOFException}.
     *
     * @throws HistoryFormatException if the bytes are damaged UTF-16
     */
    static InputStream toUtf8(String name, InputStream in) throws IOException {
        PushbackInputStream bytes = new PushbackInputStream(in, 2);
        if (firstTwo(bytes) == GZIP) {
            bytes = new PushbackInputStream(new GzipText(bytes.readAllBytes()), 2);
        }
        int mark = firstTwo(bytes);
        if (mark != BIG_ENDIAN && mark != LITTLE_ENDIAN) {
            return bytes;
        }
        try {
            String text = StandardCharsets.UTF_16
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes.readAllBytes()))
                    .toString();
            return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
        } catch (CharacterCodingException invalid) {
            throw new HistoryFormatException(name, 1, 1, "expected UTF-8 or UTF-16 text");
        }
    }

    /** The first two bytes as one number, without consuming them; -1 if there are fewer. */
    private static int firstTwo(PushbackInputStream in) throws IOException {
        byte[] bytes = new byte[2];
        int read = in.readNBytes(bytes, 0, 2);
        in.unread(bytes, 0, read);
        return read < 2 ? -1 : (bytes[0] & 0xFF) << Byte.SIZE | bytes[1] & 0xFF;
    }
}

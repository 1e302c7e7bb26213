package dev.seaworthy.engine.entry;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import org.jetbrains.annotations.ApiStatus;

/** A value that writes itself to a data stream, and the encoding of fields that such streams lack. */
@FunctionalInterface
@ApiStatus.Internal
public interface Encodable {
    /** Writes the value. */
    void writeTo(DataOutputStream out) throws IOException;

    /** Returns the bytes that a value writes. */
    static byte[] toBytes(Encodable value) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            value.writeTo(new DataOutputStream(bytes));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /** Writes an array after its length as 32 bits. */
    static void writeBytes(DataOutputStream out, byte[] bytes) throws IOException {
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    /** Reads such an array. Allocates memory only as bytes arrive, whatever length they claim. */
    static byte[] readBytes(DataInputStream in) throws IOException {
        int length = in.readInt();
        byte[] bytes = in.readNBytes(Math.max(0, length));
        if (bytes.length != length) {
            throw new EOFException("a field ends after " + bytes.length + " of " + length + " bytes");
        }
        return bytes;
    }

    /** Writes a string as an array of its chars. Unlike UTF-8, this preserves unpaired surrogates. */
    static void writeString(DataOutputStream out, String text) throws IOException {
        out.writeInt(Character.BYTES * text.length());
        out.writeChars(text);
    }

    /** Reads such a string. */
    static String readString(DataInputStream in) throws IOException {
        return ByteBuffer.wrap(readBytes(in)).asCharBuffer().toString();
    }
}

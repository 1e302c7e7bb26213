package dev.seaworthy.engine.application;

import java.nio.ByteBuffer;
import java.util.Arrays;

/** Marks the commands and queries of an application in a log that it may share with other state machines. */
public final class CommandPrefix {
    /** For a replica that runs only the application. */
    public static final CommandPrefix NONE = new CommandPrefix(new byte[0]);

    private final byte[] prefix;

    private CommandPrefix(byte[] prefix) {
        this.prefix = prefix;
    }

    /** Returns the prefix of one byte. */
    public static CommandPrefix of(byte first) {
        return new CommandPrefix(new byte[] {first});
    }

    /** Whether the bytes are for the application. */
    public boolean matches(byte[] bytes) {
        return bytes.length >= prefix.length && Arrays.equals(prefix, 0, prefix.length, bytes, 0, prefix.length);
    }

    /** The number of its bytes. */
    int length() {
        return prefix.length;
    }

    /** Returns a copy of the bytes with the prefix. */
    public byte[] add(byte[] bytes) {
        return ByteBuffer.allocate(prefix.length + bytes.length)
                .put(prefix)
                .put(bytes)
                .array();
    }

    /** Returns a copy of matching bytes without the prefix. */
    public byte[] remove(byte[] bytes) {
        return Arrays.copyOfRange(bytes, prefix.length, bytes.length);
    }
}

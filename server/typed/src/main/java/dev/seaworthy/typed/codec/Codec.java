package dev.seaworthy.typed.codec;

import java.io.IOException;

/** The JSON form of one type. Immutable and thread safe. */
public interface Codec {
    /** @param value is not null */
    void write(Encoder out, Object value) throws IOException;

    /** Reads the value that begins with the current token, up to its last token. */
    Object read(Decoder in) throws IOException;

    /** Adds this type and its parts. */
    void describe(Schema.Place place);

    /** The value of a component that is absent; null if this type has none. */
    default Object empty() {
        return null;
    }

    /** Whether values are {@link Comparable}, consistently with {@code equals}. */
    default boolean hasNaturalOrder() {
        return false;
    }
}

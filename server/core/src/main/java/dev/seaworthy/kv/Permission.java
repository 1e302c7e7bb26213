package dev.seaworthy.kv;

import java.util.Arrays;
import java.util.Comparator;

/** Allows to read or to write the keys of a range, whether or not they are present. */
public record Permission(KeyRange keys, Access access) {
    /** In order of the first key, then of the end. */
    public static final Comparator<Permission> ORDER = Comparator.<Permission, byte[]>comparing(
                    it -> it.keys.first(), Arrays::compareUnsigned)
            .thenComparing(it -> it.keys.end(), Arrays::compareUnsigned);

    /** What is allowed. */
    public enum Access {
        READ,
        WRITE,
        READWRITE;

        /** Whether this includes another access. */
        boolean includes(Access other) {
            return this == READWRITE || this == other;
        }
    }
}

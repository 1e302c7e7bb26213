package dev.seaworthy.engine.machine;

import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Implemented by an exception which proves that the files of a database are not as they were written, such as that of a
 * wrong checksum. The exceptions of Seaworthy's own stores do so.
 *
 * <p>If a {@link DurableStateMachine} or its factory throws one, also as a cause, its replica stops serving and
 * replaces the database with a checkpoint of its leader. Until then, only {@code verifyCheckpoint} and {@code close}
 * are called anew. A sole voter has no other copy, and treats it like any other exception.
 */
public interface DataCorruption {
    /** What is damaged, and where, for the log. Without a final period. */
    String evidence();

    /** The first such exception among a failure and its causes. Thread-safe. */
    static Optional<DataCorruption> in(Throwable failure) {
        // Causes can form a cycle.
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(100)
                .filter(DataCorruption.class::isInstance)
                .map(DataCorruption.class::cast)
                .findFirst();
    }
}

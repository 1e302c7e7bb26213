package dev.seaworthy.typed.runtime;

import dev.seaworthy.typed.Query;

/** The query that a replica sends to itself while its {@link IndexVerifier} has work. */
public interface IndexAdministration {
    /** The request for {@link #$checkIndexes}. */
    String CHECK = "[\"$checkIndexes\",[]]";

    /** Compares the next rows with the indexes, and fails if an entry is missing. */
    @Query
    void $checkIndexes();
}

package dev.seaworthy.typed.runtime;

import dev.seaworthy.typed.Query;
import dev.seaworthy.typed.codec.Json;
import java.util.List;
import java.util.Optional;

/**
 * The methods through which operators' tools and the HTTP gateway use a service without its classes. An <i>item</i> is
 * a row, a sequence, a timer, an idempotency key or a part of an outbox, as a line of an export has it.
 */
public interface ServiceAdministration {
    /** Why a call had no effect. The gateway derives a status from the name of each subclass. */
    abstract sealed class Refusal extends RuntimeException {
        private static final long serialVersionUID = 1;

        Refusal(String message) {
            super(message);
        }
    }

    /** The caller is no administrator, or the service allows no such access. */
    final class AccessDenied extends Refusal {
        private static final long serialVersionUID = 1;

        AccessDenied(String message) {
            super(message);
        }
    }

    /** There is no such method, table or index. */
    final class NotFound extends Refusal {
        private static final long serialVersionUID = 1;

        NotFound(String message) {
            super(message);
        }
    }

    /** A value does not fit the schema. */
    final class InvalidInput extends Refusal {
        private static final long serialVersionUID = 1;

        InvalidInput(String message) {
            super(message);
        }
    }

    /** The state is not as the call expects. */
    final class Conflict extends Refusal {
        private static final long serialVersionUID = 1;

        Conflict(String message) {
            super(message);
        }
    }

    /** The sender: its {@code name}, and whether it is {@code restricted}. */
    @Query
    Json $caller();

    /**
     * Checks a call. Returns whether it is a {@code query}, the {@code version} that a command should wait for, and its
     * {@code key} if it has one.
     */
    @Query
    Json $resolve(String method, Json arguments) throws Refusal;

    /** The methods and topics, and with access to the tables also those and their sizes. */
    @Query
    Json $describe();

    /** @param basePath that of the methods over HTTP */
    @Query
    Json $openApi(String basePath);

    /** One page of {@code items}; see {@link StateInspector#scan}. */
    @Query
    Json $scan(Json request) throws Refusal;

    /** The commands and timers that the answering replica has applied recently, after a log index. */
    @Query
    List<Json> $calls(long after, boolean onlyFailed) throws Refusal;

    /**
     * Changes the row with a {@code table} and a {@code key}: to its {@code value}, or removes it if there is none. The
     * conditions are {@code if}, with the present value, and {@code ifAbsent}. Returns the value {@code before}.
     *
     * <p>A new row with a whole number in its key, above that of the table's last row, needs the name of the
     * {@code sequence} to raise, or {@code noSequence}. Without a table, the request is an item that is a sequence.
     */
    Json $correct(Json request) throws Refusal;

    /** Suspends or resumes the timers and the outboxes. Returns whether they were suspended. */
    boolean $suspend(boolean isSuspended) throws Refusal;

    /**
     * How far the last import has come.
     *
     * @param id that of its file
     * @param items how many are written
     * @param suspends whether timers and outboxes must wait for its end
     */
    record ImportProgress(String id, long items, boolean suspends, boolean isComplete) {}

    /** Empty if there was no import. */
    @Query
    Optional<ImportProgress> $lastImport() throws Refusal;

    /** Forgets that progress, so that any import can begin. */
    void $forgetImport() throws Refusal;

    /**
     * Tries an import without an effect. Returns for each item the digests of what no other item may have, up to the
     * first bad one, for which it has a text instead.
     */
    @Query
    List<Json> $checkImport(List<Json> items) throws Refusal;

    /**
     * Writes the next items of an import.
     *
     * @param from how many earlier calls have written
     * @param suspends whether timers and outboxes must wait for its end
     */
    void $import(String id, long from, List<Json> items, boolean suspends) throws Refusal;

    /** Marks an import as complete, and resumes what only it has suspended. */
    void $endImport(String id) throws Refusal;
}

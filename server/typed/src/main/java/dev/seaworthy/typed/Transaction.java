package dev.seaworthy.typed;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * All that one call of the rules may read and do. A command's writes, timers and events take effect together, unless it
 * throws a business error. A query sees the state after one command, and may use only {@link #get}, {@link #contains},
 * {@link #size}, {@code scan}, {@link #find}, {@link #isReady}, {@link #isScheduled}, {@link #caller} and
 * {@link #version}.
 *
 * <p>Values are copied in both directions, collections that were read are unmodifiable, and nothing may be null. A key
 * takes at most 8 KiB, a value 16 MiB, and all effects of a call 64 MiB; beyond that, the call is refused. A failed
 * read or write ends the call, even if the rules catch it. Like any undeclared exception, an
 * {@link IllegalArgumentException} that leaves the rules fails the call, as {@link Service} describes.
 *
 * <p>A call is <i>postponed</i> if it writes anything that the cluster's {@link #version} lacks, reads an index that is
 * not ready, or needs more memory than is left. It then has no effect, whatever the rules catch. Its caller may retry,
 * and a timer fires again by itself.
 *
 * <p>Valid only during its call, on its thread. Not for users to implement: later releases may add methods.
 */
public interface Transaction {
    /** The value of a key. */
    <K, V> Optional<V> get(Table<K, V> table, K key);

    /** Whether the table has this key. */
    <K> boolean contains(Table<K, ?> table, K key);

    /** The number of rows, in constant time. */
    long size(Table<?, ?> table);

    /** All rows, in ascending order of their keys. */
    <K, V> Scan<K, V> scan(Table<K, V> table);

    /**
     * The rows whose index key equals this one, in ascending order of the table's keys. Postpones the call unless the
     * index {@link #isReady}.
     */
    default <I, K, V> Scan<K, V> find(Index<I, K, V> index, I key) {
        throw new UnsupportedOperationException("this implementation of Transaction has no indexes");
    }

    /**
     * All rows of an index, in ascending order of their index keys, and then of the table's keys. Each value is a row
     * with its key in the table. Postpones the call unless the index {@link #isReady}.
     */
    default <I, K, V> Scan<I, Map.Entry<K, V>> scan(Index<I, K, V> index) {
        throw new UnsupportedOperationException("this implementation of Transaction has no indexes");
    }

    /** Whether an index has all rows. One that a later version has added does not, until it has been filled. */
    default boolean isReady(Index<?, ?, ?> index) {
        throw new UnsupportedOperationException("this implementation of Transaction has no indexes");
    }

    /**
     * Inserts or replaces a row, and returns the argument.
     *
     * @throws RejectedException if a unique index has the row's key for another row. The rules may catch that
     */
    <K, V> V put(Table<K, V> table, K key, V value);

    /** Removes a row, and returns whether there was one. */
    <K> boolean remove(Table<K, ?> table, K key);

    /**
     * The next number of a named sequence, from 1. In a service that is divided by {@link Key}, a group skips the
     * numbers that it does not own, so an id is unique among all groups, and leads back to its group. After a restore
     * or a recovery, all sequences continue at the time in microseconds since 1970, which has 16 digits, so that no id
     * is issued twice.
     */
    long nextId(String sequence);

    /**
     * The leader's wall clock, to the millisecond. It never goes back, and a timer sees at least its delay pass, unless
     * that clock falls back by more than a minute.
     */
    Instant now();

    /**
     * A random number from 0 to below a positive bound. Like all random values here, it comes from a cryptographic
     * generator, except in tests, and while the log still has the commands of release 0.5.0.
     *
     * @throws IllegalArgumentException if the bound is not positive
     */
    int randomInt(int bound);

    /** A random UUID of version 4. As with {@link #nextId}, it is a key that this group owns. */
    UUID randomUuid();

    /**
     * A random element of a collection. The choice depends on its order, so pass no hash set and no {@code Set.of}. The
     * sets of arguments and tables are sorted.
     *
     * @throws IllegalArgumentException if it is empty
     */
    <T> T oneOf(Collection<T> choices);

    /**
     * Calls an {@link OnTimer} method or a command after a delay, in a transaction of its own and in place of any timer
     * with the same id.
     *
     * @param service the interface of this service
     * @throws IllegalArgumentException unless the function makes exactly one such call
     */
    <S> void schedule(String timerId, Duration delay, Class<S> service, ServiceAction<S> call);

    /**
     * The same at a time of the leader's wall clock, or at once if that has passed. Unlike a delay, that time does not
     * move while the group has no leader: a timer whose time has passed meanwhile fires within 10 seconds.
     */
    default <S> void scheduleAt(String timerId, Instant time, Class<S> service, ServiceAction<S> call) {
        schedule(timerId, Duration.between(now(), time), service, call);
    }

    /** Cancels a timer, and returns whether it was pending. Also removes a {@link ParkedTimer}, which is not. */
    boolean cancel(String timerId);

    /** Whether a timer is pending. */
    boolean isScheduled(String timerId);

    /** Publishes an event to the subscribers of a topic. */
    <E> void publish(Topic<E> topic, E event);

    /**
     * Adds a message to an outbox. It is delivered only if this call succeeds. Its JSON may have 512 KiB; beyond that,
     * the call is refused. While the outbox is {@linkplain Service#withOutboxBytesMax full}, the call is postponed.
     */
    default <M> void send(Outbox<M> outbox, M message) {
        throw new UnsupportedOperationException("this implementation of Transaction has no outboxes");
    }

    /**
     * The same for a command, which another group executes exactly once, in a transaction of its own. While that group
     * does not exist yet, or is unavailable, the command waits.
     *
     * @param ifRejected a command or an {@link OnTimer} method. This group calls it once, as a timer, if the command
     *     has had no effect there, because of a business error, a bug or a limit. It also does so if the other group
     *     was deleted before it had confirmed the command, which it may then have executed
     * @throws IllegalArgumentException if the group's id is not positive, or unless each function makes one such call
     */
    default <S> void send(GroupOutbox<S> outbox, long groupId, ServiceAction<S> call, ServiceAction<S> ifRejected) {
        throw new UnsupportedOperationException("this implementation of Transaction has no outboxes");
    }

    /**
     * The same for the group that owns the {@link Key} of the command, which may be this one. The call is postponed
     * until a client for shards has sent this group its first command.
     *
     * @throws IllegalArgumentException if the command has no key, or unless each function makes one such call
     */
    default <S> void send(GroupOutbox<S> outbox, ServiceAction<S> call, ServiceAction<S> ifRejected) {
        throw new UnsupportedOperationException("this implementation of Transaction has no outboxes");
    }

    /**
     * Who has sent this call: its user if authentication is enabled, otherwise the common name of its certificate. The
     * servers' own handles are {@code root}; on hosts, that needs certificates that name the hosts, or one for all.
     * Empty in a timer, and for a client with neither. Always empty while the log still has the commands of release
     * 0.5.0; see {@link Service}.
     */
    default Optional<String> caller() {
        return Optional.empty();
    }

    /**
     * The {@link Version} that all replicas support; in a query, that of the last command. Ask for it to avoid being
     * postponed during an upgrade, or if older code would break what the new code relies on.
     */
    int version();
}

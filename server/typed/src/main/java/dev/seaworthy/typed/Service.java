package dev.seaworthy.typed;

import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.engine.machine.InMemoryStateMachine;
import dev.seaworthy.typed.runtime.Contract;
import dev.seaworthy.typed.runtime.Definition;
import dev.seaworthy.typed.runtime.DiskFactory;
import dev.seaworthy.typed.runtime.MemoryMachine;
import dev.seaworthy.typed.store.WriteBufferBudget;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/**
 * Defines a replicated service, and creates its state machines.
 *
 * <pre>{@code
 * Service<Bank> BANK = Service.of(Bank.class, BankRules::new);
 *
 * builder.stateMachine(BANK.inMemory());    // or durableStateMachine(BANK.onDisk())
 * Bank bank = ServiceClient.of(Bank.class, server).blocking();
 * }</pre>
 *
 * <p>Every method of the interface is a command, unless it is a {@link Query} or an {@link OnTimer}. Arguments,
 * results, rows and events may be {@code boolean}, {@code int}, {@code long}, {@code double} and their wrappers,
 * {@code String}, {@code byte[]}, {@code BigInteger}, {@code BigDecimal}, {@code UUID}, {@code Instant},
 * {@code Duration}, {@code LocalDate}, {@code LocalTime}, {@code LocalDateTime}, enums, records, sealed interfaces of
 * records, {@code Optional}, {@code List}, {@code Set} and {@code Map}. None may be null. Kotlin's data classes and
 * objects count as records.
 *
 * <p>A {@link RejectedException}, or an exception that the method declares, undoes the call and reaches the caller. Any
 * other failure also undoes only its call: the caller gets a {@link CallFailedException}, and a timer is
 * {@linkplain ParkedTimer parked}. Only the leader runs commands and timers, and the log carries what they have done.
 * In a cluster that release 0.5.0 has created, that holds from its next {@link Version} on; until then, every replica
 * runs them, and halts at such a failure.
 *
 * <p>Immutable and thread safe.
 *
 * @param <S> the interface
 */
public final class Service<S> {
    private static final WriteBufferBudget PROCESS_BUDGET = new WriteBufferBudget(192L << 20);

    private final Class<S> type;
    private final Definition definition;
    private final WriteBufferBudget budget;

    private Service(Class<S> type, Definition definition, WriteBufferBudget budget) {
        this.type = type;
        this.definition = definition;
        this.budget = budget;
    }

    /**
     * Defines a service.
     *
     * @param rules creates the rules for one call, on any thread, and must not use the transaction yet. They must be
     *     deterministic, and keep all state in tables
     * @param others the tables, indexes, topics and outboxes that are not in static fields of the rules or the
     *     interface
     * @throws IllegalArgumentException if a method, type, field or name is not supported; the message names it
     */
    public static <S> Service<S> of(Class<S> type, Function<Transaction, ? extends S> rules, Declaration... others) {
        // First, so that its errors are not wrapped by the initialization of Definition.
        Contract contract = Contract.of(type);
        return new Service<>(type, new Definition(contract, rules, List.of(others)), PROCESS_BUDGET);
    }

    /** The interface. */
    public Class<S> type() {
        return type;
    }

    /** Returns a new, empty state machine with its tables on the heap. */
    public InMemoryStateMachine inMemory() {
        return new MemoryMachine(definition);
    }

    /** Returns a factory of state machines with their tables in LevelDB. */
    public DurableStateMachine.Factory onDisk() {
        return new DiskFactory(definition, budget);
    }

    /**
     * The same service with its own budget for the write buffers of all its replicas on disk, which are outside the
     * heap. By default, all services of a process share 192 MiB. Each call creates a budget, so keep the result for all
     * groups.
     *
     * @throws IllegalArgumentException if it is less than 1 MiB
     */
    public Service<S> withWriteBufferBytes(long bytes) {
        return new Service<>(type, definition, new WriteBufferBudget(bytes));
    }

    /**
     * The same service with another limit on the time of a call; by default 8 seconds. A call fails when it has not
     * scanned, written or published anything for that long, or has run for 15 times that long. Other commands of its
     * group wait meanwhile. While the log still has the commands of release 0.5.0, calls have no timeout.
     *
     * @throws IllegalArgumentException if it is not positive
     */
    public Service<S> withCallTimeout(Duration timeout) {
        if (timeout.isNegative() || timeout.isZero()) {
            throw new IllegalArgumentException("the timeout of a call must be positive, not " + timeout);
        }
        return new Service<>(type, definition.with(definition.options().withCallTimeout(timeout)), budget);
    }

    /**
     * The same service with other limits for {@linkplain ServiceClient#withIdempotencyKey idempotency keys}. By
     * default, a key is retained for a day, and all keys of a group take at most 64 MiB in memory, or 16 GiB on disk.
     * While they exceed that, commands with a new key are postponed.
     *
     * @param time by the leader's wall clock, from 1 ms to 100 years. It applies to the keys that are stored afterwards
     * @param bytesMax a key counts as its reply, twice its own length, and about 200 bytes
     * @throws IllegalArgumentException if the time is out of range, or the size is not positive
     */
    public Service<S> withKeyRetention(Duration time, long bytesMax) {
        if (time.compareTo(Duration.ofMillis(1)) < 0 || time.toDays() > 36_500 || bytesMax < 1) {
            throw new IllegalArgumentException(
                    "idempotency keys need a retention of 1 ms to 100 years and a positive size, not " + time + " and "
                            + bytesMax);
        }
        return new Service<>(type, definition.with(definition.options().withKeyRetention(time, bytesMax)), budget);
    }

    /**
     * The same service with another limit on the messages that wait in each outbox of a group; by default 64 MiB in
     * memory, or 16 GiB on disk. While they exceed it, calls that send to that outbox are postponed.
     *
     * @param bytesMax a message counts as its JSON and about 200 bytes
     * @throws IllegalArgumentException if it is not positive
     */
    public Service<S> withOutboxBytesMax(long bytesMax) {
        if (bytesMax < 1) {
            throw new IllegalArgumentException("an outbox needs a positive size, not " + bytesMax);
        }
        return new Service<>(type, definition.with(definition.options().withOutboxBytesMax(bytesMax)), budget);
    }

    /**
     * The same service with another budget for the heap that the state of all services in the JVM takes; by default a
     * third of the heap. Pending timers count, and with tables in memory also rows, indexes, idempotency keys and
     * messages. Beyond the budget, calls that would enlarge the state are {@linkplain Transaction postponed}.
     *
     * <p>A replica in memory that receives a snapshot holds its old and its new state for a moment, so more than the
     * default is safe only if the state is divided among several groups.
     *
     * @throws IllegalArgumentException if it is not positive
     */
    public Service<S> withStateBytesMax(long bytesMax) {
        if (bytesMax < 1) {
            throw new IllegalArgumentException("the state needs a positive budget, not " + bytesMax);
        }
        return new Service<>(type, definition.with(definition.options().withStateBytesMax(bytesMax)), budget);
    }

    /**
     * The same service with a tracer for the runs of its rules, in place of any other. It does not see the commands of
     * a cluster that release 0.5.0 has created, until that has its next {@link Version}.
     */
    public Service<S> withTracer(CallTracer tracer) {
        return new Service<>(type, definition.with(definition.options().withTracer(tracer)), budget);
    }

    /**
     * The same service with tables that operators may read or correct without its methods; by default they may not.
     * Where a cluster has neither users nor administrators, that applies to every client.
     */
    public Service<S> withTableAccess(TableAccess access) {
        Objects.requireNonNull(access, "access");
        return new Service<>(type, definition.with(definition.options().withTableAccess(access)), budget);
    }

    Definition definition() {
        return definition;
    }
}

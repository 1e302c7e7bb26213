package dev.seaworthy.checker.anomaly;

import static dev.seaworthy.checker.anomaly.Words.id;
import static dev.seaworthy.checker.anomaly.Words.value;

import dev.seaworthy.checker.AnomalyKind;
import dev.seaworthy.checker.Keyword;
import dev.seaworthy.checker.Operation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Transactions by the keys that they access, and the impossible reads that lists and registers have in common. Not
 * thread-safe.
 *
 * <p>A transaction of unknown outcome is left out unless one of its writes was read: no answer depends on it.
 */
final class Transactions {
    /**
     * A read that depends on other transactions.
     *
     * @param own how many elements at the end of a list the reader has appended itself
     */
    record Read(Access reader, Object seen, int own) {}

    /** The accesses to one key and its reads, in order of invocation, and the access that wrote each value. */
    record KeyHistory(int number, Object name, List<Access> accesses, List<Read> reads, Map<Object, Access> writers) {
        Access accessOf(int node) {
            return accesses.get(
                    Collections.binarySearch(accesses, new Access(node, null), Comparator.comparingInt(it -> it.node)));
        }

        @Override
        public String toString() {
            Object scope = accesses.get(0).transaction.key();
            return "key " + value(name) + (scope == null ? "" : " in " + value(scope));
        }
    }

    /** A key within an independent key of the history. */
    private record ScopedKey(Object scope, Object name) {}

    final List<Operation> operations;
    final List<KeyHistory> keys = new ArrayList<>();
    final Findings findings = new Findings();

    /** The value of all registers; null for lists. */
    final Object initial;

    /** Why the values of some key do not identify their writers; null if all do. */
    String ambiguity;

    private final Supplier<List<Operation>> failed;
    private final BitSet observed = new BitSet();
    private final BitSet ambiguousKeys = new BitSet();
    private final BitSet keysWithImpossibleReads = new BitSet();

    /** By key and value; null until it is needed. */
    private Map<List<Object>, Operation> failedWriters;

    Transactions(List<Operation> operations, Supplier<List<Operation>> failed, Object initial) {
        this.operations = operations;
        this.failed = failed;
        this.initial = initial;
        fillKeys();
    }

    private void fillKeys() {
        Map<Object, KeyHistory> byName = new LinkedHashMap<>();
        for (int node = 0; node < operations.size(); node++) {
            Operation transaction = operations.get(node);
            for (Object part : MicroOperation.allOf(transaction)) {
                KeyHistory key = byName.computeIfAbsent(keyOf(transaction, part), it -> addKey(part));
                List<Access> accesses = key.accesses();
                if (accesses.isEmpty() || accesses.get(accesses.size() - 1).node != node) {
                    accesses.add(new Access(node, transaction));
                }
                Access access = accesses.get(accesses.size() - 1);
                Object value = MicroOperation.value(part);
                if (MicroOperation.of(part) != MicroOperation.READ) {
                    access.write(value);
                    if (key.writers().put(value, access) != null || value.equals(initial)) {
                        ambiguity = ambiguity != null
                                ? ambiguity
                                : key + " gets the value " + value(value) + " more than once";
                        ambiguousKeys.set(key.number());
                    }
                } else if (transaction.isOk() && initial == null) {
                    readList(key, access, MicroOperation.elements(part));
                } else if (transaction.isOk()) {
                    readRegister(key, access, value);
                }
            }
        }
        // Such a read says nothing about its writer.
        ambiguousKeys.stream().forEach(number -> keys.get(number).reads().clear());
    }

    private static Object keyOf(Operation transaction, Object part) {
        return transaction.key() == null
                ? MicroOperation.key(part)
                : new ScopedKey(transaction.key(), MicroOperation.key(part));
    }

    private KeyHistory addKey(Object part) {
        keys.add(new KeyHistory(
                keys.size(), MicroOperation.key(part), new ArrayList<>(), new ArrayList<>(), new LinkedHashMap<>()));
        return keys.get(keys.size() - 1);
    }

    private void readList(KeyHistory key, Access access, List<?> elements) {
        int own = access.written.size();
        int size = elements.size() - own;
        for (int i = 0; i < own; i++) {
            if (size < 0 || !access.written.get(i).equals(Keyword.absentIfNull(elements.get(size + i)))) {
                reportInternal(key, access, elements);
                return;
            }
        }
        addRead(key, new Read(access, elements, own), own == 0 ? elements : elements.subList(0, size));
    }

    private void readRegister(KeyHistory key, Access access, Object value) {
        if (access.written.isEmpty()) {
            addRead(key, new Read(access, value, 0), value);
        } else if (!value.equals(access.lastWritten())) {
            reportInternal(key, access, value);
        }
    }

    private void reportInternal(KeyHistory key, Access access, Object value) {
        report(
                key,
                AnomalyKind.INTERNAL,
                () -> saw(key, access, value) + ", which contradicts its own earlier writes.",
                access.transaction);
    }

    /** @param external what the read shows of other transactions */
    private void addRead(KeyHistory key, Read read, Object external) {
        Access access = read.reader();
        key.reads().add(read);
        if (access.read == null) {
            access.read = external;
        } else if (!access.read.equals(external)) {
            findings.add(
                    AnomalyKind.NON_REPEATABLE_READ,
                    () -> saw(key, access, access.read) + ", and then " + value(read.seen()) + '.',
                    access.transaction);
        }
    }

    static String saw(KeyHistory key, Access reader, Object value) {
        return reader + " read " + value(value) + " from " + key;
    }

    /** Reports an impossible read. Dependencies that follow from its key would not be certain. */
    void report(KeyHistory key, AnomalyKind kind, Supplier<String> sentence, Operation... involved) {
        keysWithImpossibleReads.set(key.number());
        findings.add(kind, sentence, involved);
    }

    /** The keys with unique values, and without an impossible read. */
    List<KeyHistory> consistentKeys() {
        return keys.stream()
                .filter(it -> !keysWithImpossibleReads.get(it.number()) && !ambiguousKeys.get(it.number()))
                .toList();
    }

    /** Notes that an access saw a value. Reports it, and returns false, unless some transaction may have written it. */
    boolean observe(KeyHistory key, Access reader, Object value) {
        Access writer = key.writers().get(value);
        if (writer != null) {
            observed.set(writer.node);
            return true;
        }
        Operation aborted = failedWriters().get(Arrays.asList(reader.transaction.key(), key.name(), value));
        if (aborted == null || reader.transaction.precedes(aborted)) {
            report(
                    key,
                    AnomalyKind.GARBAGE_READ,
                    () -> saw(key, reader, value) + ", but no transaction had written that.",
                    reader.transaction);
        } else {
            report(
                    key,
                    AnomalyKind.G1A,
                    () -> saw(key, reader, value) + ", although " + id(aborted) + ", which wrote it, failed."
                            + Words.failedAdvice(aborted),
                    reader.transaction,
                    aborted);
        }
        return false;
    }

    private Map<List<Object>, Operation> failedWriters() {
        if (failedWriters == null) {
            failedWriters = new LinkedHashMap<>();
            for (Operation transaction : failed.get()) {
                for (Object part : MicroOperation.allOf(transaction)) {
                    if (MicroOperation.of(part) != MicroOperation.READ) {
                        failedWriters.putIfAbsent(
                                Arrays.asList(transaction.key(), MicroOperation.key(part), MicroOperation.value(part)),
                                transaction);
                    }
                }
            }
        }
        return failedWriters;
    }

    /** Checks the newest value that an access saw from outside. */
    void checkNewest(KeyHistory key, Access reader, Object value) {
        Access writer = key.writers().get(value);
        if (reader.equals(writer)) {
            report(
                    key,
                    AnomalyKind.FUTURE_READ,
                    () -> saw(key, reader, value) + " before it wrote that itself.",
                    reader.transaction);
        } else if (writer != null && !writer.lastWritten().equals(value)) {
            report(
                    key,
                    AnomalyKind.G1B,
                    () -> saw(key, reader, value) + ", but not " + value(writer.lastWritten()) + ", which " + writer
                            + " wrote after that value in the same transaction.",
                    reader.transaction,
                    writer.transaction);
        }
    }

    /** Whether a transaction must have taken effect; final once all reads have been observed. */
    boolean tookEffect(int node) {
        return operations.get(node).isOk() || observed.get(node);
    }
}

package dev.seaworthy.typed.runtime;

import dev.seaworthy.typed.Declaration;
import dev.seaworthy.typed.Table;
import dev.seaworthy.typed.Topic;
import dev.seaworthy.typed.Transaction;
import dev.seaworthy.typed.codec.Schema;
import dev.seaworthy.typed.store.Rows;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A service with its rules, tables and topics, checked. Thread-safe. */
public final class Definition {
    private static final Contract BUILT_IN = Contract.of(TimerAdministration.class);
    private static final Pattern NAME = Pattern.compile("[\\w-]{1,64}");

    /** Above the time after which a database counts as hung, and below that for which a client waits. */
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(8);

    final Contract contract;
    final Function<Transaction, ?> rules;
    final Schema schema;
    final String schemaText;
    final Duration callTimeout;
    final StuckCalls stuckCalls = new StuckCalls();
    final ConcurrencyLimit concurrency = new ConcurrencyLimit();
    private final List<Declaration> others;
    private final Map<Declaration, TableFormat<?, ?>> tables = new LinkedHashMap<>();
    private final Map<Declaration, ValueFormat<?>> topics = new LinkedHashMap<>();

    /** @throws IllegalArgumentException if something is not supported */
    public Definition(Contract contract, Function<Transaction, ?> rules, List<Declaration> others) {
        this(contract, rules, others, CALL_TIMEOUT);
    }

    private Definition(
            Contract contract, Function<Transaction, ?> rules, List<Declaration> others, Duration callTimeout) {
        this.others = others;
        this.callTimeout = callTimeout;
        this.contract = contract;
        this.rules = rules;
        schema = new Schema(contract.version());
        // Queries are not stored, so they may change.
        contract.methods().values().stream()
                .filter(it -> it.kind() != ServiceMethod.Kind.QUERY)
                .forEach(it -> it.describe(schema));
        Stream.concat(RulesInspector.declarationsOf(RulesInspector.sample(rules), contract), others.stream())
                // Two equal declarations are a name that was copied by mistake.
                .filter(Collections.newSetFromMap(new IdentityHashMap<>())::add)
                .sorted(Comparator.comparing(Declaration::name))
                .forEach(this::declare);
        schemaText = schema.toString();
    }

    /** A copy with another timeout. */
    public Definition withCallTimeout(Duration timeout) {
        return new Definition(contract, rules, others, timeout);
    }

    public Contract contract() {
        return contract;
    }

    public Class<?> rulesClass() {
        return RulesInspector.sample(rules).getClass();
    }

    private void declare(Declaration declaration) {
        String name = declaration.name();
        Set<Declaration> ofKind = declaration instanceof Table ? tables.keySet() : topics.keySet();
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    "'" + name + "' is no valid name: use 1 to 64 ASCII letters, digits, hyphens or underscores");
        } else if (ofKind.stream().anyMatch(it -> it.name().equals(name))) {
            throw new IllegalArgumentException("two tables or two topics are named " + name + ": rename one");
        }
        if (declaration instanceof Table<?, ?> table) {
            tables.put(table, new TableFormat<>(table));
            tables.get(table).describe(schema);
        } else if (declaration instanceof Topic<?> topic) {
            topics.put(topic, ValueFormat.of(topic));
            topics.get(topic).codec().describe(schema.root("topic " + name, topic.since()));
        }
    }

    @SuppressWarnings("unchecked") // equal declarations have equal types
    <K, V> TableFormat<K, V> formatOf(Table<K, V> table) {
        return (TableFormat<K, V>) requireDeclared(tables.get(table), table);
    }

    @SuppressWarnings("unchecked") // as above
    <E> ValueFormat<E> formatOf(Topic<E> topic) {
        return (ValueFormat<E>) requireDeclared(topics.get(topic), topic);
    }

    Optional<TableFormat<?, ?>> formatNamed(String name) {
        return tables.values().stream()
                .filter(it -> it.table.name().equals(name))
                .findFirst();
    }

    private static <F> F requireDeclared(F format, Declaration declaration) {
        if (format == null) {
            throw new IllegalArgumentException(declaration.name()
                    + " is not part of the service: keep it in a static field of the rules, or pass it to Service.of");
        }
        return format;
    }

    /** All rows, for people. */
    public String dump(Rows rows) {
        return Stream.concat(tables.values().stream(), Stream.of(TableFormat.SEQUENCES, TableFormat.TIMERS))
                .flatMap(it -> it.dump(rows))
                .collect(Collectors.joining("; "));
    }

    /** The contract in which to look for a method. */
    Contract contractOf(String method) {
        return BUILT_IN.methods().containsKey(method) ? BUILT_IN : contract;
    }
}

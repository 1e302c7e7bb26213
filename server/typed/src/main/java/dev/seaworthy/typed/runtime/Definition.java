package dev.seaworthy.typed.runtime;

import dev.seaworthy.typed.Declaration;
import dev.seaworthy.typed.GroupOutbox;
import dev.seaworthy.typed.Index;
import dev.seaworthy.typed.Outbox;
import dev.seaworthy.typed.Retired;
import dev.seaworthy.typed.Table;
import dev.seaworthy.typed.Topic;
import dev.seaworthy.typed.Transaction;
import dev.seaworthy.typed.codec.Decoder;
import dev.seaworthy.typed.codec.Schema;
import dev.seaworthy.typed.schema.SchemaKey;
import dev.seaworthy.typed.store.Rows;
import dev.seaworthy.typed.store.State;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A service with its rules, tables and topics, checked. Thread-safe. */
public final class Definition {
    private static final List<Contract> BUILT_IN = List.of(
            Contract.of(TimerAdministration.class),
            Contract.of(BackgroundTimers.class),
            Contract.of(IndexAdministration.class),
            Contract.of(ServiceAdministration.class),
            Contract.of(ShardAdministration.class),
            Contract.of(OutboxAdministration.class));
    private static final Pattern NAME = Pattern.compile("[\\w-]{1,64}");

    private static final Pattern RETIRED_NAME =
            Pattern.compile("(command|timer|topic) [^\\s.]+|table (?<table>[\\w-]+)|index (?<index>[\\w-]+\\.[\\w-]+)"
                    + "|outbox (?<outbox>[\\w-]+)");

    final Contract contract;
    final Function<Transaction, ?> rules;
    final Schema schema;
    final String schemaText;
    final boolean retiresParts;

    /** By the retired tables and indexes, under the names with which their rows are stored, the versions. */
    final Map<String, Integer> retiredRows = new TreeMap<>();

    final Set<String> retiredCommands = new HashSet<>();
    final RuntimeOptions options;
    final Gauges.Layout gauges;
    final RecentCalls.Memory recentCalls = new RecentCalls.Memory();
    final StuckCalls stuckCalls = new StuckCalls();
    final ConcurrencyLimit concurrency = new ConcurrencyLimit();
    final Map<Declaration, IndexFormat<?, ?, ?>> indexes = new LinkedHashMap<>();

    /** Also the retired ones, whose last messages must still be delivered, and received once. */
    final Map<String, OutboxFormat> outboxes = new TreeMap<>();

    private final Set<String> retiredOutboxes = new HashSet<>();
    private final List<Declaration> others;
    private final Map<Declaration, TableFormat<?, ?>> tables = new LinkedHashMap<>();
    private final Map<Declaration, ValueFormat<?>> topics = new LinkedHashMap<>();

    /** @throws IllegalArgumentException if something is not supported */
    public Definition(Contract contract, Function<Transaction, ?> rules, List<Declaration> others) {
        this(contract, rules, others, RuntimeOptions.DEFAULT);
    }

    private Definition(
            Contract contract, Function<Transaction, ?> rules, List<Declaration> others, RuntimeOptions options) {
        this.options = options;
        this.others = others;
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
                // An index needs its table.
                .sorted(Comparator.<Declaration, Boolean>comparing(it -> it instanceof Index)
                        .thenComparing(Declaration::name))
                .forEach(this::declare);
        Stream.of(contract.type().getAnnotationsByType(Retired.class)).forEach(this::retire);
        schemaText = schema.toString();
        retiresParts = schema.lastRetirement() > 0;
        gauges = new Gauges.Layout(schema);
    }

    private void retire(Retired part) {
        Matcher name = RETIRED_NAME.matcher(part.name());
        if (!name.matches() || !part.placeholder().isEmpty()) {
            throw new IllegalArgumentException(
                    "@Retired of an interface takes no placeholder, and a name such as 'command fix',"
                            + " 'timer expire', 'table coupons', 'index bookings.bySeat',"
                            + " 'topic sold' or 'outbox mails', not '"
                            + part.name() + "'");
        } else if (schema.has(part.name())) {
            throw new IllegalArgumentException(
                    part.name() + " is retired, but still declared or retired twice: remove one");
        }
        schema.root(part.name(), 1).retire(part.since(), "");
        if (part.name().startsWith("command ")) {
            retiredCommands.add(part.name().substring("command ".length()));
        } else if (name.group("table") != null) {
            retiredRows.put(name.group("table"), part.since());
        } else if (name.group("index") != null) {
            retiredRows.put("#" + name.group("index"), part.since());
        } else if (name.group("outbox") != null) {
            retiredOutboxes.add(name.group("outbox"));
            outboxes.put(name.group("outbox"), new OutboxFormat(GroupOutbox.of(name.group("outbox"), contract.type())));
        }
    }

    /** Whether the code of this version would have to fill an index again, after this code has led. */
    boolean retiresIndexAfter(int version) {
        return retiredRows.entrySet().stream().anyMatch(it -> it.getKey().startsWith("#") && it.getValue() > version);
    }

    boolean hasBackgroundTasks() {
        return !indexes.isEmpty() || !retiredRows.isEmpty();
    }

    public RuntimeOptions options() {
        return options;
    }

    /** A copy with other options. */
    public Definition with(RuntimeOptions other) {
        return new Definition(contract, rules, others, other);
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
        } else if (declaration instanceof Index<?, ?, ?> index) {
            declareIndex(index);
        } else if (declaration instanceof Outbox || declaration instanceof GroupOutbox) {
            declareOutbox(declaration);
        } else if (ofKind.stream().anyMatch(it -> it.name().equals(name))) {
            throw new IllegalArgumentException("two tables or two topics are named " + name + ": rename one");
        }
        if (declaration instanceof Table<?, ?> table) {
            tables.put(table, new TableFormat<>(table));
            tables.get(table).describe(schema);
            tables.get(table).schemaKey = SchemaKey.of(schema, "table " + name);
        } else if (declaration instanceof Topic<?> topic) {
            topics.put(topic, ValueFormat.of(topic));
            topics.get(topic).codec().describe(schema.root("topic " + name, topic.since()));
        }
    }

    private void declareOutbox(Declaration outbox) {
        if (outboxes.put(outbox.name(), new OutboxFormat(outbox)) != null) {
            throw new IllegalArgumentException("two outboxes are named " + outbox.name() + ": rename one");
        } else if (outbox instanceof GroupOutbox<?> calls && !calls.service().isAssignableFrom(contract.type())) {
            throw new IllegalArgumentException(
                    "the outbox " + outbox.name() + " can only call its own service: give it "
                            + contract.type().getSimpleName() + ".class");
        }
        outboxes.get(outbox.name()).describe(schema);
    }

    /** Those that are not retired. */
    public List<Declaration> outboxes() {
        return outboxes.values().stream()
                .map(it -> it.declaration)
                .filter(it -> !retiredOutboxes.contains(it.name()))
                .toList();
    }

    OutboxFormat formatOfOutbox(Declaration outbox) {
        OutboxFormat format = retiredOutboxes.contains(outbox.name()) ? null : outboxes.get(outbox.name());
        return requireDeclared(format != null && format.declaration.equals(outbox) ? format : null, outbox);
    }

    /** @throws IllegalArgumentException unless the service has this topic or outbox */
    public void requireDeclared(Declaration topicOrOutbox) {
        if (topicOrOutbox instanceof Topic<?> topic) {
            formatOf(topic);
        } else {
            formatOfOutbox(topicOrOutbox);
        }
    }

    /** What reads the JSON of an outbox's messages. */
    @SuppressWarnings("unchecked") // the format was made for this outbox
    public <M> Function<String, M> decoderOf(Outbox<M> outbox) {
        ValueFormat<?> format =
                (retiredOutboxes.contains(outbox.name()) ? new OutboxFormat(outbox) : formatOfOutbox(outbox)).payloads;
        return json -> (M) format.decode(json.getBytes(StandardCharsets.UTF_8), Decoder.ANY_VERSION);
    }

    private <I, K, V> void declareIndex(Index<I, K, V> index) {
        IndexFormat<I, K, V> format = new IndexFormat<>(index, formatOf(index.table()));
        if (format.table.indexes.stream().anyMatch(it -> it.name.equals(format.name))) {
            throw new IllegalArgumentException("two indexes are named " + format.name + ": rename one");
        } else if (index.since() < index.table().since()) {
            throw new IllegalArgumentException("the index " + format.name + " is older than its table: correct since");
        }
        format.describe(schema);
        format.keys.schemaKey = SchemaKey.of(schema, "index " + format.name);
        format.table.indexes.add(format);
        indexes.put(index, format);
    }

    @SuppressWarnings("unchecked") // the format was made for this index
    <I, K, V> IndexFormat<I, K, V> formatOf(Index<I, K, V> index) {
        return (IndexFormat<I, K, V>) requireDeclared(indexes.get(index), index);
    }

    @SuppressWarnings("unchecked") // equal declarations have equal types
    <K, V> TableFormat<K, V> formatOf(Table<K, V> table) {
        return (TableFormat<K, V>) requireDeclared(tables.get(table), table);
    }

    @SuppressWarnings("unchecked") // as above
    <E> ValueFormat<E> formatOf(Topic<E> topic) {
        return (ValueFormat<E>) requireDeclared(topics.get(topic), topic);
    }

    Collection<TableFormat<?, ?>> tables() {
        return tables.values();
    }

    /** Whether groups can call each other, or could before an outbox was retired. */
    boolean hasGroupOutbox() {
        return outboxes.values().stream().anyMatch(it -> it.declaration instanceof GroupOutbox);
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
        for (Contract builtIn : BUILT_IN) {
            if (builtIn.methods().containsKey(method)) {
                return builtIn;
            }
        }
        return contract;
    }

    /** Whether a method is the user's, and not one that every service has. */
    boolean declares(ServiceMethod method) {
        return contract.methods().containsKey(method.name());
    }

    /** The object whose method a call invokes. */
    Object targetOf(ServiceMethod method, State state, OpenTransaction tx, Function<Transaction, ?> ofUser) {
        Class<?> owner = method.method().getDeclaringClass();
        if (owner == TimerAdministration.class) {
            return new ParkedTimers(tx);
        } else if (owner == ServiceAdministration.class) {
            return new Administrator(this, state, tx);
        } else if (owner == ShardAdministration.class) {
            return new ShardAssignment(this, tx);
        } else if (owner == OutboxAdministration.class) {
            return new Outboxes(this, tx);
        } else if (owner == IndexAdministration.class) {
            return (IndexAdministration) () -> tx.guard.run(() -> {
                tx.origin.indexes().advance();
                return null;
            });
        }
        return owner == BackgroundTimers.class ? new BackgroundTasks(this, tx) : ofUser.apply(tx);
    }
}

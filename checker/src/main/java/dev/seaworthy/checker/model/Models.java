package dev.seaworthy.checker.model;

import dev.seaworthy.checker.Anomaly;
import dev.seaworthy.checker.History;
import dev.seaworthy.checker.Keyword;
import dev.seaworthy.checker.Model;
import dev.seaworthy.checker.Operation;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The built-in models. All are immutable and may be shared. */
public final class Models {
    private static final List<Map.Entry<String, Model<?>>> BY_NAME = List.of(
            Map.entry("register", register()),
            Map.entry("cas-register", casRegister()),
            Map.entry("kv", keyValue()),
            Map.entry("multi-register", multiRegister(0L)),
            Map.entry("mutex", mutex()),
            Map.entry("counter", counter()),
            Map.entry("fifo-queue", fifoQueue()),
            Map.entry("set", set()),
            Map.entry("list-append", listAppend()),
            Map.entry("rw-register", multiRegister(null)),
            Map.entry("bank", bank()),
            Map.entry("versioned-register", versionedRegister()),
            Map.entry("unique-ids", uniqueIds()),
            Map.entry("unordered-queue", unorderedQueue()));

    private Models() {}

    /** A register with {@code read} and {@code write}, initially not set. */
    public static Model<Object> register() {
        return new Register(false, null);
    }

    /** A register with {@code read}, {@code write} and {@code cas}, initially not set. */
    public static Model<Object> casRegister() {
        return new Register(true, null);
    }

    /** A cas-register with this initial value; null means "not set". */
    public static Model<Object> casRegister(Object initial) {
        return new Register(true, initial);
    }

    /**
     * A map of strings with {@code get}, {@code put}, {@code append}, {@code delete} and {@code cas}, initially empty.
     */
    public static Model<Object> keyValue() {
        return new KeyValueModel(null);
    }

    /** A map of strings in which every key has this initial value; null means "absent". */
    public static Model<Object> keyValue(String initial) {
        return new KeyValueModel(initial);
    }

    /** Registers that are read and written in transactions, all with this initial value; null means "not set". */
    public static Model<?> multiRegister(Object initial) {
        return new MultiRegister(initial, false);
    }

    /** A lock with {@code acquire} and {@code release}, initially free. */
    public static Model<?> mutex() {
        return new Mutex();
    }

    /** A counter with {@code add} and {@code read}, initially 0. */
    public static Model<?> counter() {
        return new Counter(false);
    }

    /** A queue with {@code enqueue} and {@code dequeue}, initially empty. See also {@link QueueDrains}. */
    public static Model<?> fifoQueue() {
        return new FifoQueue();
    }

    /** Like {@link #fifoQueue}, but a {@code dequeue} may return any of the values. */
    public static Model<?> unorderedQueue() {
        return new UnorderedQueue(null);
    }

    /** A set with {@code add}, {@code remove}, {@code contains} and {@code read}, initially empty. */
    public static Model<?> set() {
        return new SetModel(false);
    }

    /** A set that is never read as a whole, so that each of its values is a partition. */
    public static Model<?> setValueByValue() {
        return new SetModel(true);
    }

    /** Lists that transactions read and append to, all initially empty: Jepsen's list-append workload. */
    public static Model<?> listAppend() {
        return new ListAppend();
    }

    /** Accounts with {@code transfer} and {@code read}, and any initial balances: Jepsen's bank workload. */
    public static Model<?> bank() {
        return new Bank(null, false);
    }

    /**
     * The same bank, in which a read must not see a negative balance.
     *
     * @throws IllegalArgumentException if the model is no built-in bank
     */
    public static Model<?> withoutOverdrafts(Model<?> bank) {
        if (bank instanceof Bank it) {
            return new Bank(it.balances(), true);
        }
        throw new IllegalArgumentException("a " + bank.name() + " has no balances");
    }

    /** The first read of a negative balance in a history that the model accepts; empty if the model is no bank. */
    public static Optional<Anomaly> firstOverdraft(Model<?> model, History history) {
        return model instanceof Bank ? Bank.firstOverdraft(history.operations()) : Optional.empty();
    }

    /** A cas-register whose arguments and answers are pairs {@code [version value]}, as in Jepsen's test of etcd. */
    public static Model<?> versionedRegister() {
        return new VersionedRegister();
    }

    /** A source whose {@code generate} never returns an id twice. */
    public static Model<?> uniqueIds() {
        return new UniqueIds();
    }

    /** The names that {@link #named} accepts. */
    public static List<String> names() {
        return BY_NAME.stream().map(Map.Entry::getKey).toList();
    }

    /**
     * The standard model of this name, or empty. The registers of a multi-register start at 0, and those of an
     * rw-register unset.
     */
    public static Optional<Model<?>> named(String name) {
        return BY_NAME.stream()
                .filter(it -> name.equals(it.getKey()))
                .findFirst()
                .map(Map.Entry::getValue);
    }

    /**
     * The variant of the named model that fits this history, whose operations the model must accept.
     *
     * <ul>
     *   <li>In some key-value stores a key that was never written is absent; in others it holds the empty string. The
     *       latter is assumed if the history has no delete or cas, some get saw the empty string, and no get saw a
     *       missing key.
     *   <li>An add to a counter may return the sum or repeat its argument. If every answer repeats the argument, the
     *       answers are not taken for sums.
     *   <li>The registers of a multi-register start at 0 if some transaction read a 0 that no write explains, and none
     *       read nil. Otherwise they start unset.
     *   <li>A set that is never read as a whole is partitioned by value. Registers are partitioned if no transaction
     *       touches two of them.
     * </ul>
     *
     * @throws IllegalArgumentException if the reads of a bank are not maps of its accounts
     */
    public static Optional<Model<?>> named(String name, History history) {
        List<Operation> operations = history.operations();
        return switch (name) {
            case "kv" -> Optional.of(keyValue(keysStartEmpty(history) ? "" : null));
            case "counter" -> Optional.of(new Counter(answersRepeat(history)));
            case "set" -> {
                boolean isRead =
                        operations.stream().anyMatch(it -> it.function().equals("read"));
                yield Optional.of(isRead ? set() : setValueByValue());
            }
            case "multi-register" ->
                Optional.of(registers(history, MultiRegister.startsAtZero(operations) ? 0L : null));
            case "rw-register" -> Optional.of(registers(history, null));
            case "bank" -> {
                Bank.requireMaps(history);
                yield named(name);
            }
            default -> named(name);
        };
    }

    /**
     * Like {@link #named(String, History)}, with the initial value of each register, key or counter, or with the
     * initial balances as a list of accounts and balances in turn.
     *
     * @throws IllegalArgumentException if the model has no initial value, or not one of this type
     */
    public static Model<?> withInitialValue(String name, History history, Object initial) {
        if (named(name, history).isEmpty()) {
            throw new IllegalArgumentException("there is no model " + name);
        }
        Model<?> model = switch (name) {
            case "register", "cas-register" -> new Register(name.equals("cas-register"), initial);
            case "multi-register", "rw-register" -> registers(history, initial);
            case "kv" -> initial == null || initial instanceof String ? keyValue((String) initial) : null;
            case "counter" -> initial instanceof Long count ? new Counter(answersRepeat(history), count) : null;
            case "bank" -> Bank.balancesOf(initial) == null ? null : new Bank(Bank.balancesOf(initial), false);
            default -> throw new IllegalArgumentException("a " + name + " has no initial value to choose");
        };
        if (model == null) {
            String type =
                    name.equals("kv") ? "string or nil" : name.equals("bank") ? "map of balances" : "whole number";
            throw new IllegalArgumentException("the initial value of a " + name + " is a " + type + ", not " + initial);
        }
        return model;
    }

    /** What a built-in model assumes beyond its name, as a sentence; empty for other models. */
    public static Optional<String> assumptionsOf(Model<?> model) {
        return Optional.ofNullable(
                switch (model) {
                    case Register it -> startOf("register", it.initial());
                    case MultiRegister it -> startOf("register", it.initialValue());
                    case KeyValueModel it -> startOf("key", it.initial());
                    case Counter it ->
                        startOf("counter", it.initial())
                                + (it.answersRepeat() ? " The answers to adds are not checked." : "");
                    case Bank it when it.balances() == null -> "The accounts may start with any balances.";
                    default -> null;
                });
    }

    private static String startOf(String kind, Object initial) {
        return "Each " + kind + " starts "
                + (Keyword.absentIfNull(initial).equals(Keyword.ABSENT)
                        ? "without a value."
                        : "at " + (initial instanceof String text ? '"' + text + '"' : initial) + ".");
    }

    private static Model<?> registers(History history, Object initial) {
        return new MultiRegister(
                initial,
                history.operations().stream()
                        .allMatch(it -> MultiRegister.onlyRegister(it).isPresent()));
    }

    private static boolean answersRepeat(History history) {
        return history.operations().stream()
                .filter(operation -> operation.isOk() && operation.function().equals("add"))
                .allMatch(add -> add.output() == null || add.output().equals(add.input()));
    }

    private static boolean keysStartEmpty(History history) {
        boolean sawEmpty = false;
        for (Operation operation : history.operations()) {
            boolean isAnswered = operation.function().equals("get") && operation.isOk();
            if (List.of("delete", "cas").contains(operation.function())
                    || isAnswered && Keyword.absentIfNull(operation.output()).equals(Keyword.ABSENT)) {
                return false;
            }
            sawEmpty |= isAnswered && "".equals(operation.output());
        }
        return sawEmpty;
    }
}

package dev.seaworthy.checker.model;

import dev.seaworthy.checker.Analysis;
import dev.seaworthy.checker.Anomaly;
import dev.seaworthy.checker.AnomalyKind;
import dev.seaworthy.checker.History;
import dev.seaworthy.checker.Keyword;
import dev.seaworthy.checker.Operation;
import dev.seaworthy.checker.OperationKind;
import dev.seaworthy.checker.anomaly.BalanceBounds;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Accounts with {@code transfer {:from a, :to b, :amount n}}, and with {@code read}, which returns a map of all
 * balances. A balance that a read omits is 0. Accounts are compared by their text, because the keys of JSON are
 * strings. Each key is a separate bank.
 *
 * @param balances the initial ones; null if any will do, so that the first read in the order determines them
 * @param forbidsOverdrafts whether a read must not see a negative balance
 */
record Bank(Map<String, Long> balances, boolean forbidsOverdrafts)
        implements KeyedModel<Optional<ValueMap>>, Analysis.Source, Analysis.Commutative {
    private record Transfer(String from, String to, long amount) {
        /** Null if the value is no transfer. */
        static Transfer of(Object value) {
            Map<String, Object> fields = mapOf(value);
            return fields != null
                            && fields.get("from") != null
                            && fields.get("to") != null
                            && fields.get("amount") instanceof Long amount
                    ? new Transfer(nameOf(fields.get("from")), nameOf(fields.get("to")), amount)
                    : null;
        }

        long changeOf(String account) {
            return (account.equals(to) ? amount : 0) - (account.equals(from) ? amount : 0);
        }
    }

    /** Histories have a map as a list of keys and values in turn. Null if the value is none. */
    private static Map<String, Object> mapOf(Object value) {
        if (!(value instanceof List<?> list) || list.size() % 2 != 0) {
            return null;
        }
        Map<String, Object> map = new LinkedHashMap<>();
        for (int i = 0; i < list.size(); i += 2) {
            map.put(nameOf(list.get(i)), list.get(i + 1));
        }
        return 2 * map.size() == list.size() ? map : null;
    }

    private static String nameOf(Object value) {
        return value instanceof Keyword keyword ? keyword.name() : String.valueOf(value);
    }

    /** Null if the value is no map of whole numbers. */
    static Map<String, Long> balancesOf(Object value) {
        Map<String, Object> map = mapOf(value);
        if (map == null || !map.values().stream().allMatch(Long.class::isInstance)) {
            return null;
        }
        Map<String, Long> balances = new LinkedHashMap<>();
        map.forEach((account, balance) -> balances.put(account, (Long) balance));
        return balances;
    }

    /**
     * A history has vectors and maps alike as lists, so a vector of balances would be misread. It shows in a read that
     * has none of the accounts of the transfers.
     *
     * @throws IllegalArgumentException if there is such a read
     */
    static void requireMaps(History history) {
        Set<String> accounts = new LinkedHashSet<>();
        history.operations().stream()
                .map(it -> Transfer.of(it.input()))
                .filter(Objects::nonNull)
                .forEach(it -> accounts.addAll(List.of(it.from(), it.to())));
        for (Operation read : history.operations()) {
            Map<String, Long> seen = isRead(read) && read.isOk() ? balancesOf(read.output()) : null;
            if (seen != null
                    && !seen.isEmpty()
                    && !accounts.isEmpty()
                    && Collections.disjoint(accounts, seen.keySet())) {
                throw new IllegalArgumentException("operation " + read.index() + " reads none of the accounts "
                        + accounts + "; write its balances as a map, such as {0 10, 1 10}");
            }
        }
    }

    @Override
    public String name() {
        return "bank";
    }

    @Override
    public Optional<ValueMap> initial() {
        return Optional.ofNullable(balances).map(Bank::stateOf);
    }

    private static ValueMap stateOf(Map<String, Long> balances) {
        ValueMap state = ValueMap.EMPTY;
        for (Map.Entry<String, Long> account : balances.entrySet()) {
            state = add(state, account.getKey(), account.getValue());
        }
        return state;
    }

    private static ValueMap add(ValueMap state, String account, long amount) {
        long balance = (Long) state.get(account, 0L) + amount;
        return balance == 0 ? state.without(account) : state.with(account, balance);
    }

    @Override
    public Optional<ValueMap> step(Optional<ValueMap> state, Operation operation) {
        if (!isRead(operation)) {
            Transfer it = Transfer.of(operation.input());
            return state.map(known -> add(add(known, it.from(), -it.amount()), it.to(), it.amount()));
        } else if (operation.isInfo()) {
            return state;
        } else if (forbidsOverdrafts && overdraftIn(operation).isPresent()) {
            return null;
        }
        Optional<ValueMap> seen = Optional.of(stateOf(balancesOf(operation.output())));
        return state.isEmpty() || state.equals(seen) ? seen : null;
    }

    @Override
    public Analysis analyze(List<Operation> operations, Supplier<List<Operation>> failed) {
        try {
            Anomaly anomaly = checkTotals(operations);
            if (anomaly == null && forbidsOverdrafts) {
                anomaly = firstOverdraft(operations).orElse(null);
            }
            if (anomaly == null && checkAccounts(operations, List.of()) != null) {
                anomaly = checkAccounts(operations, failed.get());
            }
            String passed = "all reads have the same total, and each balance is within the bounds of the transfers";
            return anomaly != null ? new Analysis.Refuted(anomaly) : new Analysis.Reduced(passed, this, operations);
        } catch (ArithmeticException overflow) {
            return new Analysis.Skipped("a sum exceeds 64 bits");
        }
    }

    static Optional<Anomaly> firstOverdraft(List<Operation> operations) {
        return operations.stream()
                .filter(it -> it.isOk() && isRead(it))
                .flatMap(it -> overdraftIn(it).stream())
                .findFirst();
    }

    private static Optional<Anomaly> overdraftIn(Operation read) {
        return balancesOf(read.output()).entrySet().stream()
                .filter(it -> it.getValue() < 0)
                .map(it -> "#" + read.index() + " read the negative balance " + it.getValue() + " for account "
                        + it.getKey() + '.')
                .map(sentence -> AnomalyKind.OVERDRAFT.of(sentence, read))
                .findFirst();
    }

    private Anomaly checkTotals(List<Operation> operations) {
        List<Operation> reads = operations.stream().filter(Bank::isRead).toList();
        for (Operation read : reads) {
            long seen = total(balancesOf(read.output()));
            long expected =
                    total(balances != null ? balances : balancesOf(reads.get(0).output()));
            if (seen != expected) {
                String sentence = "The balances that #" + read.index() + " read add up to " + seen + ", but "
                        + (balances != null
                                ? "the initial ones"
                                : "those of #" + reads.get(0).index()) + " to "
                        + expected + ", and no transfer changes the total.";
                return AnomalyKind.WRONG_TOTAL.of(sentence, read, balances != null ? read : reads.get(0));
            }
        }
        return null;
    }

    private static long total(Map<String, Long> balances) {
        return balances.values().stream().reduce(0L, Math::addExact);
    }

    private Anomaly checkAccounts(List<Operation> operations, List<Operation> failed) {
        Map<String, BalanceBounds> accounts = new LinkedHashMap<>();
        for (Operation read : operations.stream().filter(Bank::isRead).toList()) {
            balancesOf(read.output())
                    .forEach((account, balance) -> boundsOf(account, accounts).addRead(read, balance));
        }
        for (boolean hasFailed : new boolean[] {false, true}) {
            for (Operation operation : hasFailed ? failed : operations) {
                Transfer it = Transfer.of(operation.input());
                for (String account : isRead(operation) ? List.<String>of() : List.of(it.from(), it.to())) {
                    if (hasFailed) {
                        boundsOf(account, accounts).addFailed(operation, it.changeOf(account));
                    } else {
                        boundsOf(account, accounts).addChange(operation, it.changeOf(account));
                    }
                }
            }
        }
        return accounts.entrySet().stream()
                .map(it -> it.getValue().check(balances == null ? null : balances.getOrDefault(it.getKey(), 0L)))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    private static BalanceBounds boundsOf(String account, Map<String, BalanceBounds> accounts) {
        return accounts.computeIfAbsent(account, name -> new BalanceBounds("account " + name));
    }

    private static boolean isRead(Operation operation) {
        return operation.function().equals("read");
    }

    /** While the balances are unknown, a read changes the state. */
    @Override
    public boolean isReadOnly(Operation operation) {
        return isRead(operation) && (balances != null || !operation.isOk());
    }

    @Override
    public Object kindOf(Operation operation) {
        return OperationKind.byAnyone(operation);
    }

    @Override
    public long memoryBytes(Optional<ValueMap> state) {
        return 400;
    }

    @Override
    public Optional<String> objectionTo(Operation operation) {
        return switch (operation.function()) {
            case "read" ->
                operation.isOk() && balancesOf(operation.output()) == null
                        ? Optional.of("a read of a bank sees a map of whole numbers, not " + operation.output())
                        : Optional.empty();
            case "transfer" ->
                Transfer.of(operation.input()) == null
                        ? Optional.of("a transfer needs a map of :from, :to and :amount, not " + operation.input())
                        : Optional.empty();
            default -> Optional.of("a bank knows :transfer and :read, not :" + operation.function());
        };
    }

    @Override
    public String describe(Operation operation) {
        Transfer it = Transfer.of(operation.input());
        if (isRead(operation) && operation.isOk()) {
            return "read" + (operation.key() == null ? "" : " key " + operation.key()) + " → "
                    + balancesOf(operation.output()).entrySet().stream()
                            .map(account -> account.getKey() + ' ' + account.getValue())
                            .collect(Collectors.joining(", ", "{", "}"));
        }
        String outcome = operation.isInfo() ? " (outcome unknown)" : operation.isFail() ? " (no effect)" : "";
        return (it == null ? operation.function() : "transfer " + it.amount() + " from " + it.from() + " to " + it.to())
                + outcome;
    }

    @Override
    public String describeState(Optional<ValueMap> state) {
        return state.map(known -> "the balances other than 0 are those of " + known)
                .orElse("the balances are unknown");
    }
}

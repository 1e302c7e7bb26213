package dev.seaworthy.sim.bank;

import static dev.seaworthy.sim.shard.ShardedApplication.Kind.ALWAYS;
import static dev.seaworthy.sim.shard.ShardedApplication.Kind.EVENTUALLY;

import dev.seaworthy.sim.bank.Bank.Item;
import dev.seaworthy.sim.bank.Bank.Order;
import dev.seaworthy.sim.shard.AllGroups;
import dev.seaworthy.sim.shard.ShardedApplication.Condition;
import dev.seaworthy.typed.Transaction;
import dev.seaworthy.typed.store.State;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** What must hold for the books of the {@link Bank}. */
public final class BankChecks {
    static final List<Condition> ALL = List.of(
            new Condition(ALWAYS, "money is conserved", BankChecks::isConserved),
            new Condition(ALWAYS, "an id is issued once", BankChecks::hasUniqueIds),
            new Condition(ALWAYS, "an alias has one owner", BankChecks::hasUniqueAliases),
            new Condition(ALWAYS, "every row is in the group of its account", BankChecks::isRouted),
            new Condition(ALWAYS, "every open order has a call under way", BankChecks::isEveryOrderPursued),
            new Condition(
                    EVENTUALLY,
                    "every hold has expired",
                    all -> all.scan(Bank.HOLDS).findAny().isEmpty()),
            new Condition(EVENTUALLY, "every order is settled, and has a receipt", BankChecks::isSettled));

    private BankChecks() {}

    /**
     * The names of the conditions that the states of real groups violate.
     *
     * @param receipts those that were delivered; null unless all work has ended
     */
    public static List<String> violatedIn(List<State> states, List<Long> receipts) {
        Map<String, List<Object>> delivered = new TreeMap<>();
        delivered.put(Bank.RECEIPTS.name(), receipts == null ? List.of() : List.copyOf(receipts));
        AllGroups all = AllGroups.of(BankRules.NextRules.SERVICE, states, delivered);
        return ALL.stream()
                .filter(it ->
                        (it.kind() == ALWAYS || receipts != null) && !it.holds().test(all))
                .map(Condition::name)
                .toList();
    }

    private static Stream<Map.Entry<Item, Order>> orders(AllGroups all) {
        return Stream.concat(all.scan(Bank.ORDERS), all.scan(Bank.Next.ARCHIVE));
    }

    private static boolean isConserved(AllGroups all) {
        long underWay = all.callsUnderWay().stream()
                .mapToLong(it -> switch (it.method()) {
                    case "credit" -> (Long) it.arguments().getFirst();
                    case "settle" -> (Long) it.arguments().getLast();
                    default -> 0;
                })
                .sum();
        long owed = all.scan(Bank.ACCOUNTS)
                .mapToLong(it -> it.getValue().deposited() - it.getValue().balance())
                .sum();
        return owed
                == underWay
                        + all.scan(Bank.HOLDS).mapToLong(Map.Entry::getValue).sum();
    }

    private static boolean hasUniqueIds(AllGroups all) {
        return isDistinct(Stream.concat(orders(all), all.scan(Bank.HOLDS))
                .map(it -> it.getKey().id()));
    }

    private static boolean hasUniqueAliases(AllGroups all) {
        return isDistinct(
                all.scan(Bank.ACCOUNTS).map(it -> it.getValue().alias()).filter(it -> !it.isEmpty()));
    }

    private static boolean isDistinct(Stream<?> values) {
        List<?> all = values.toList();
        return all.stream().distinct().count() == all.size();
    }

    private static boolean isRouted(AllGroups all) {
        return isDistinct(all.scan(Bank.ACCOUNTS).map(Map.Entry::getKey))
                && all.scan(Bank.ACCOUNTS)
                        .allMatch(it -> all.forKey(it.getKey()).contains(Bank.ACCOUNTS, it.getKey()))
                && all.scan(Bank.HOLDS).map(Map.Entry::getKey).allMatch(it -> isPending(all.forKey(it.account()), it))
                && all.scan(Bank.ORDERS)
                        .allMatch(it -> isIndexed(all.forKey(it.getKey().account()), it))
                && all.each().stream()
                        .allMatch(it -> it.size(Bank.ORDERS)
                                == it.scan(Bank.ORDERS).keys().count());
    }

    private static boolean isPending(Transaction tx, Item hold) {
        return tx.contains(Bank.HOLDS, hold) && tx.isScheduled("hold " + hold.id());
    }

    private static boolean isIndexed(Transaction tx, Map.Entry<Item, Order> order) {
        return tx.find(Bank.BY_REFERENCE, order.getValue().reference())
                .keys()
                .toList()
                .equals(List.of(order.getKey()));
    }

    private static boolean isEveryOrderPursued(AllGroups all) {
        List<Object> pursued = all.callsUnderWay().stream()
                .map(it -> it.method().equals("credit")
                        ? it.arguments().getLast()
                        : it.arguments().get(1))
                .sorted()
                .toList();
        return pursued.equals(orders(all)
                .filter(it -> !it.getValue().isSettled())
                .map(it -> it.getKey().id())
                .sorted()
                .toList());
    }

    private static boolean isSettled(AllGroups all) {
        Set<Long> receipts = new TreeSet<>(all.delivered(Bank.RECEIPTS));
        return orders(all)
                .allMatch(it -> it.getValue().isSettled()
                        && receipts.contains(it.getKey().id()));
    }
}

package dev.seaworthy.sim.typed;

import dev.seaworthy.typed.RejectedException;
import dev.seaworthy.typed.Scan;
import dev.seaworthy.typed.Table;
import dev.seaworthy.typed.Transaction;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Makes random operations on a table, and the same on a map that it stores as a single row. It rejects its call if they
 * disagree, which the {@link CellSpecification} does not allow. For one transaction.
 */
final class TableExercise {
    record Key(int shelf, int slot) {}

    record Row(Key key, long id) {}

    record Copy(List<Row> rows, long lastId) {}

    static final Table<Key, Long> ROWS = Table.of("rows", Key.class, Long.class);
    static final Table<String, Copy> COPY = Table.of("copy", String.class, Copy.class);
    private static final Comparator<Key> ORDER =
            Comparator.comparingInt(Key::shelf).thenComparingInt(Key::slot);
    private static final List<Integer> COMPONENTS = List.of(-1, 0, 255);
    private static final int OPERATIONS = 12;
    private static final int SCAN_STEPS_MAX = 4;

    private final Transaction tx;
    private final TreeMap<Key, Long> rows = new TreeMap<>(ORDER);
    private long lastId;

    TableExercise(Transaction tx) {
        this.tx = tx;
        Copy copy = tx.get(COPY, "").orElse(new Copy(List.of(), 0));
        copy.rows().forEach(it -> rows.put(it.key(), it.id()));
        lastId = copy.lastId();
    }

    void run() {
        Key key = anyKey();
        for (int left = OPERATIONS; left > 0; left--) {
            key = tx.randomInt(2) == 0 ? key : anyKey();
            switch (tx.randomInt(8)) {
                case 0 -> expect("nextId", ++lastId, tx.nextId("rows"));
                case 1, 2 -> write(key);
                case 3 -> expect("remove " + key, rows.remove(key) != null, tx.remove(ROWS, key));
                case 4 -> expect("get " + key, Optional.ofNullable(rows.get(key)), tx.get(ROWS, key));
                case 5 -> expect("contains " + key, rows.containsKey(key), tx.contains(ROWS, key));
                case 6 -> expect("size", (long) rows.size(), tx.size(ROWS));
                default -> scan();
            }
        }
        List<Row> all = new ArrayList<>();
        rows.forEach((each, id) -> all.add(new Row(each, id)));
        tx.put(COPY, "", new Copy(all, lastId));
    }

    private Key anyKey() {
        return new Key(tx.oneOf(COMPONENTS), tx.oneOf(COMPONENTS));
    }

    private void write(Key key) {
        rows.put(key, tx.put(ROWS, key, (long) tx.randomInt(1_000)));
    }

    private void scan() {
        Scan<Key, Long> scan = tx.scan(ROWS);
        List<Map.Entry<Key, Long>> expected = new ArrayList<>(new TreeMap<>(rows).entrySet());
        StringBuilder name = new StringBuilder("scan");
        for (int left = tx.randomInt(SCAN_STEPS_MAX + 1); left > 0; left--) {
            Key bound = anyKey();
            Step step = tx.oneOf(List.of(
                    new Step("from " + bound, scan.from(bound), it -> ORDER.compare(it, bound) >= 0),
                    new Step("after " + bound, scan.after(bound), it -> ORDER.compare(it, bound) > 0),
                    new Step("through " + bound, scan.through(bound), it -> ORDER.compare(it, bound) <= 0),
                    new Step("before " + bound, scan.before(bound), it -> ORDER.compare(it, bound) < 0),
                    new Step("prefix " + bound.shelf(), scan.prefix(bound.shelf()), it -> it.shelf() == bound.shelf()),
                    new Step("descending", scan.descending(), null)));
            name.append(", ").append(step.name());
            scan = step.scan();
            if (step.keeps() == null) {
                expected.sort(Map.Entry.comparingByKey(Collections.reverseOrder(ORDER)));
            } else {
                expected.removeIf(it -> !step.keeps().test(it.getKey()));
            }
        }
        // A scan does not see later writes.
        write(anyKey());
        expect(name, expected, scan.entries().toList());
        expect(
                name,
                expected.stream().map(Map.Entry::getKey).toList(),
                scan.keys().toList());
        expect(
                name,
                expected.stream().map(Map.Entry::getValue).findFirst(),
                scan.values().findFirst());
    }

    /** @param keeps null if it reverses the scan */
    private record Step(String name, Scan<Key, Long> scan, Predicate<Key> keeps) {}

    private static void expect(CharSequence operation, Object expected, Object actual) {
        if (!Objects.equals(expected, actual)) {
            throw new RejectedException(operation + " gives " + actual + " instead of " + expected);
        }
    }
}

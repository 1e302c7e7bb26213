package dev.seaworthy.checker;

import dev.seaworthy.checker.anomaly.MicroOperation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A random history of transactions with unique values, from a store that keeps one level, or breaks all. */
final class IsolationHistory {
    private static final Keyword READ = new Keyword("r");

    /** The lists after each commit. A register has the last element of its list. */
    private final List<Map<Long, List<Long>>> states = new ArrayList<>(List.of(Map.of()));

    private final History.Builder builder = History.builder();
    private final Map<Long, Integer> lastCommits = new LinkedHashMap<>();
    private final SplittableRandom random;
    private final boolean hasLists;
    private final IsolationLevel level;
    private final int lagMax;
    private long values;

    /** @param level null for a store that also shows aborted writes, and garbles answers */
    IsolationHistory(boolean hasLists, IsolationLevel level, int lagMax, long seed) {
        this.hasLists = hasLists;
        this.level = level;
        this.lagMax = lagMax;
        random = new SplittableRandom(seed);
    }

    History run(int transactions, int clients, int keys, int unknownPercent) {
        Map<Integer, Runnable> steps = new LinkedHashMap<>();
        while (builder.size() < transactions || !steps.isEmpty()) {
            int client = random.nextInt(clients);
            if (steps.containsKey(client)) {
                steps.remove(client).run();
            } else if (builder.size() < transactions) {
                int index = builder.invoke(client, "txn", parts(keys));
                steps.put(client, () -> {
                    List<Object> answer = execute(builder.operation(index));
                    steps.put(client, () -> complete(index, answer, unknownPercent));
                });
            }
        }
        return builder.build();
    }

    private List<Object> parts(int keys) {
        List<Object> parts = new ArrayList<>();
        for (int left = 1 + random.nextInt(4); left > 0; left--) {
            // Lists are replaced, so that reads stay short.
            long key = (hasLists ? builder.size() / 40 : 0) + random.nextLong(keys);
            parts.add(
                    random.nextBoolean()
                            ? Arrays.asList(READ, key, null)
                            : List.of(new Keyword(hasLists ? "append" : "w"), key, ++values));
        }
        return parts;
    }

    private void complete(int index, List<Object> answer, int unknownPercent) {
        if (random.nextInt(100) < unknownPercent) {
            return;
        } else if (answer == null || level == null && random.nextInt(20) == 0) {
            builder.fail(index);
        } else {
            builder.ok(index, answer);
        }
    }

    private int anyState(int oldest) {
        return random.nextInt(Math.max(oldest, states.size() - 1 - lagMax), states.size());
    }

    /** Returns null if the transaction is aborted. */
    private List<Object> execute(Operation transaction) {
        boolean isWeak = level == null || level == IsolationLevel.READ_COMMITTED;
        int last = states.size() - 1;
        int start = level == IsolationLevel.STRICT_SERIALIZABLE
                ? last
                : anyState(
                        level == IsolationLevel.STRONG_SESSION_SERIALIZABLE
                                ? lastCommits.getOrDefault(transaction.process(), 0)
                                : 0);
        Map<Long, List<Long>> state = new TreeMap<>(states.get(last));
        boolean conflicts = false;
        boolean writes = false;
        boolean isStale = false;
        List<Object> answer = new ArrayList<>();
        for (Object part : (List<?>) transaction.input()) {
            long key = (Long) MicroOperation.key(part);
            List<Long> list = state.getOrDefault(key, List.of());
            boolean hasChanged =
                    !Objects.equals(states.get(start).get(key), states.get(last).get(key));
            if (MicroOperation.of(part) == MicroOperation.READ) {
                boolean isOwn = !list.equals(states.get(last).getOrDefault(key, List.of()));
                list = isOwn ? list : states.get(isWeak ? anyState(0) : start).getOrDefault(key, List.of());
                answer.add(Arrays.asList(READ, key, valueOf(list)));
                isStale |= hasChanged;
            } else {
                // Of a register, a few versions suffice.
                Stream<Long> kept = list.stream().skip(hasLists ? 0 : Math.max(0, list.size() - 3));
                state.put(
                        key,
                        Stream.concat(kept, Stream.of((Long) MicroOperation.value(part)))
                                .toList());
                answer.add(part);
                conflicts |= hasChanged;
                writes = true;
            }
        }
        if (!isWeak && (level == IsolationLevel.SNAPSHOT_ISOLATION ? conflicts : writes && isStale)) {
            return null;
        }
        // The next transaction of a session must not read an earlier state than this one.
        lastCommits.put(transaction.process(), writes ? states.size() : start);
        states.add(state);
        return answer;
    }

    private Object valueOf(List<Long> list) {
        List<Long> seen = new ArrayList<>(list);
        if (level == null && random.nextInt(8) == 0) {
            if (seen.isEmpty() || random.nextBoolean()) {
                seen.add(1 + random.nextLong(values + 2));
            } else {
                seen.remove(random.nextInt(seen.size()));
            }
        }
        return hasLists ? seen : seen.isEmpty() ? null : seen.get(seen.size() - 1);
    }
}

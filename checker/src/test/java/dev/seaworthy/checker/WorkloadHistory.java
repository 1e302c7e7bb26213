package dev.seaworthy.checker;

import dev.seaworthy.checker.model.QueueDrains;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * A random history of one of Jepsen's workloads, with unique values. A faulty store sometimes works on an old state,
 * forgets a write, garbles an answer or reports a failure after a success.
 */
final class WorkloadHistory {
    private static final Keyword READ = new Keyword("r");

    /** The lists, the registers, the balances, or under key 0 the set, the queue or the count. */
    private final List<Map<Long, List<Long>>> states = new ArrayList<>(List.of(new TreeMap<>()));

    private final History.Builder builder = History.builder();
    private final SplittableRandom random;
    private final String workload;
    private final int faultPercent;
    private long values;

    private WorkloadHistory(String workload, long seed, int faultPercent) {
        this.workload = workload;
        this.faultPercent = faultPercent;
        random = new SplittableRandom(seed);
    }

    /** @param workload the name of its model */
    static History of(String workload, long seed, int operations, int clients, int unknownPercent, int faultPercent) {
        History history = new WorkloadHistory(workload, seed, faultPercent).run(operations, clients, unknownPercent);
        // Equal times count as concurrent.
        long unit = seed % 4 == 0 ? 2 : 1;
        return QueueDrains.split(History.of(history.operations().stream()
                .map(it -> it.withTimes(it.invocation() / unit, it.isInfo() ? Operation.NEVER : it.completion() / unit))
                .toList()));
    }

    private History run(int operations, int clients, int unknownPercent) {
        int[] open = new int[clients];
        Arrays.fill(open, -1);
        Object[] answers = new Object[clients];
        boolean[] done = new boolean[clients];
        while (builder.size() < operations || Arrays.stream(open).anyMatch(it -> it >= 0)) {
            int client = random.nextInt(clients);
            if (open[client] < 0) {
                open[client] = builder.size() < operations ? invoke() : -1;
                answers[client] = null;
                done[client] = false;
            } else if (builder.operation(open[client]).function().equals("drain") && !done[client]) {
                List<Object> taken = new ArrayList<>(answers[client] == null ? List.of() : (List<?>) answers[client]);
                Object next = execute(builder.operation(open[client]));
                done[client] = next == null;
                taken.addAll(next == null ? List.of() : List.of(next));
                answers[client] = taken;
            } else if (!done[client]) {
                done[client] = true;
                answers[client] = execute(builder.operation(open[client]));
            } else {
                complete(open[client], answers[client], unknownPercent);
                open[client] = -1;
                continue;
            }
            if (open[client] >= 0 && !done[client] && random.nextInt(200) < unknownPercent) {
                open[client] = -1;
            }
        }
        return builder.build();
    }

    private void complete(int operation, Object answer, int unknownPercent) {
        if (isFaulty(8)) {
            builder.fail(operation);
        } else if (random.nextInt(200) >= unknownPercent) {
            boolean isDrain = builder.operation(operation).function().equals("drain");
            builder.ok(operation, isDrain ? garbled((List<?>) answer) : answer);
        }
    }

    private boolean isFaulty(int rarity) {
        return random.nextInt(100 * rarity) < faultPercent;
    }

    private int invoke() {
        long process = builder.size();
        boolean reads = random.nextInt(5) < 2;
        return switch (workload) {
            case "set" -> builder.invoke(process, reads ? "read" : "add", reads ? null : ++values);
            case "counter" ->
                builder.invoke(
                        process, reads ? "read" : "add", reads ? null : random.nextLong(faultPercent % 2 * -2L, 4));
            case "fifo-queue" ->
                builder.invoke(
                        process,
                        reads ? random.nextInt(faultPercent == 0 ? 20 : 2) == 0 ? "drain" : "dequeue" : "enqueue",
                        reads ? null : ++values);
            case "bank" ->
                builder.invoke(
                        process,
                        reads ? "read" : "transfer",
                        reads ? null : List.of("amount", 1L, "from", random.nextLong(3), "to", random.nextLong(3)));
            default -> builder.invoke(process, "txn", transaction());
        };
    }

    private List<Object> transaction() {
        Keyword write = new Keyword(workload.equals("list-append") ? "append" : "w");
        List<Object> parts = new ArrayList<>();
        for (int left = 1 + random.nextInt(3); left > 0; left--) {
            long key = builder.size() / 20 + random.nextLong(faultPercent == 0 ? 8 : 2);
            parts.add(random.nextBoolean() ? Arrays.asList(READ, key, null) : List.of(write, key, ++values));
        }
        return parts;
    }

    private Object execute(Operation operation) {
        Map<Long, List<Long>> state =
                new TreeMap<>(states.get(isFaulty(1) ? random.nextInt(states.size()) : states.size() - 1));
        Object answer = switch (operation.function()) {
            case "txn" ->
                ((List<?>) operation.input())
                        .stream().map(it -> execute((List<?>) it, state)).toList();
            case "read" -> read(state);
            case "add", "enqueue" -> append(state, 0, (Long) operation.input());
            case "transfer" -> {
                append(state, (Long) ((List<?>) operation.input()).get(3), -1);
                yield isFaulty(4) ? null : append(state, (Long) ((List<?>) operation.input()).get(5), 1);
            }
            default -> {
                List<Long> queue = state.getOrDefault(0L, List.of());
                state.put(0L, queue.subList(Math.min(1, queue.size()), queue.size()));
                yield queue.isEmpty() ? null : queue.get(0);
            }
        };
        if (faultPercent == 0) {
            states.clear();
        }
        if (!isFaulty(2)) {
            states.add(state);
        }
        return answer;
    }

    private Object execute(List<?> part, Map<Long, List<Long>> state) {
        if (!part.get(0).equals(READ)) {
            append(state, (Long) part.get(1), (Long) part.get(2));
            return part;
        }
        List<?> all = garbled(state.getOrDefault((Long) part.get(1), List.of()));
        Object last = all.isEmpty() ? null : all.get(all.size() - 1);
        return Arrays.asList(READ, part.get(1), workload.equals("list-append") ? all : last);
    }

    private Object read(Map<Long, List<Long>> state) {
        return switch (workload) {
            case "set" -> garbled(state.getOrDefault(0L, List.of()));
            case "counter" -> sum(state, 0);
            default -> List.of(0L, sum(state, 0), 1L, sum(state, 1), 2L, sum(state, 2));
        };
    }

    private static long sum(Map<Long, List<Long>> state, long key) {
        return state.getOrDefault(key, List.of()).stream().mapToLong(it -> it).sum();
    }

    private static Object append(Map<Long, List<Long>> state, long key, long value) {
        List<Long> longer = new ArrayList<>(state.getOrDefault(key, List.of()));
        longer.add(value);
        state.put(key, longer);
        return null;
    }

    private List<?> garbled(List<?> answer) {
        List<Object> changed = new ArrayList<>(answer);
        if (!changed.isEmpty() && isFaulty(2)) {
            int at = random.nextInt(changed.size());
            switch (random.nextInt(5)) {
                case 0 -> changed.add(1 + random.nextLong(values + 2));
                case 1, 2 -> Collections.swap(changed, at, changed.size() - 1);
                default -> changed.remove(at);
            }
        }
        return changed;
    }
}

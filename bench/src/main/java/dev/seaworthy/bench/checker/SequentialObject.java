package dev.seaworthy.bench.checker;

import dev.seaworthy.checker.Keyword;
import dev.seaworthy.checker.Operation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;

/** The object on which the clients of a {@link GeneratedHistory} work. All written values are different. */
sealed interface SequentialObject {
    /** The answer to a call that fails. */
    Object FAILS = new Object();

    record Call(String function, Object input) {}

    /** Chooses the operation with this index. */
    Call choose(int index, SplittableRandom random);

    /** Returns the answer. */
    Object execute(Operation operation);

    /** A register with reads, writes and compare-and-set. */
    final class Register implements SequentialObject {
        private Object value;
        private long written;

        @Override
        public Call choose(int index, SplittableRandom random) {
            int percent = random.nextInt(100);
            if (percent < 50) {
                return new Call("read", null);
            }
            return percent < 90 ? new Call("write", ++written) : new Call("cas", Arrays.asList(value, ++written));
        }

        @Override
        public Object execute(Operation operation) {
            if (operation.input() instanceof List<?> pair) {
                if (!Objects.equals(pair.get(0), value)) {
                    return FAILS;
                }
                value = pair.get(1);
                return pair;
            }
            value = operation.input() == null ? value : operation.input();
            return value;
        }
    }

    /** A set with ten reads, the last at the end. */
    final class GrowingSet implements SequentialObject {
        private final List<Object> values = new ArrayList<>();
        private final int operations;
        private int lostAt;

        /** @param lostAt the index of the operation at which some acknowledged values are lost */
        GrowingSet(int operations, int lostAt) {
            this.operations = operations;
            this.lostAt = lostAt;
        }

        @Override
        public Call choose(int index, SplittableRandom random) {
            return (index + 1) % (operations / 10) == 0 ? new Call("read", null) : new Call("add", (long) index);
        }

        @Override
        public Object execute(Operation operation) {
            if (operation.index() >= lostAt) {
                values.subList(values.size() - 100, values.size() - 90).clear();
                lostAt = Integer.MAX_VALUE;
            }
            if (operation.input() == null) {
                return List.copyOf(values);
            }
            values.add(operation.input());
            return operation.input();
        }
    }

    /** Transactions of up to four parts on eight lists, of which every twentieth replaces one. */
    final class Lists implements SequentialObject {
        private static final Keyword READ = new Keyword("r");
        private static final Keyword APPEND = new Keyword("append");

        private final Map<Object, List<Object>> lists = new HashMap<>();

        /** By value, the number of the commit that has appended it. */
        private final Map<Object, Long> commits = new HashMap<>();

        private final int lag;
        private int lostAt;
        private long written;
        private long committed;

        /**
         * @param lostAt the index of the operation at which all lists are lost
         * @param lag how many of the latest commits a snapshot lacks. Any give snapshot isolation, and no more
         */
        Lists(int lostAt, int lag) {
            this.lostAt = lostAt;
            this.lag = lag;
        }

        @Override
        public Call choose(int index, SplittableRandom random) {
            List<Object> parts = new ArrayList<>();
            for (int left = 1 + random.nextInt(4); left > 0; left--) {
                long key = index / 20L + random.nextInt(8);
                parts.add(random.nextBoolean() ? Arrays.asList(READ, key, null) : List.of(APPEND, key, ++written));
            }
            return new Call("txn", parts);
        }

        @Override
        public Object execute(Operation operation) {
            if (operation.index() >= lostAt) {
                lists.clear();
                lostAt = Integer.MAX_VALUE;
            }
            List<?> parts = (List<?>) operation.input();
            if (parts.stream()
                    .map(List.class::cast)
                    .anyMatch(it ->
                            it.get(0).equals(APPEND) && listOf(it).stream().anyMatch(this::isHidden))) {
                return FAILS;
            }
            List<Object> answer = new ArrayList<>();
            for (Object each : parts) {
                List<?> part = (List<?>) each;
                if (part.get(0).equals(APPEND)) {
                    listOf(part).add(part.get(2));
                    commits.put(part.get(2), committed);
                    answer.add(part);
                } else {
                    answer.add(List.of(
                            READ,
                            part.get(1),
                            listOf(part).stream().filter(it -> !isHidden(it)).toList()));
                }
            }
            committed++;
            return answer;
        }

        private List<Object> listOf(List<?> part) {
            return lists.computeIfAbsent(part.get(1), key -> new ArrayList<>());
        }

        private boolean isHidden(Object value) {
            return commits.get(value) >= committed - lag && commits.get(value) < committed;
        }
    }
}

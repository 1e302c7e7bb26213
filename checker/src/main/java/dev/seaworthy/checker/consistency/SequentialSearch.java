package dev.seaworthy.checker.consistency;

import dev.seaworthy.checker.Budget;
import dev.seaworthy.checker.History;
import dev.seaworthy.checker.Model;
import dev.seaworthy.checker.Operation;
import dev.seaworthy.checker.RegisterAction;
import dev.seaworthy.checker.RegisterAction.Kind;
import dev.seaworthy.checker.search.IntGroups;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/**
 * Searches for an order that explains a history and preserves the order of each process, but not real time.
 *
 * <p>The search is depth-first; a configuration is the set of placed operations and the states of the partitions. An
 * operation that never changes a state is placed as soon as it fits. Among the others, the one that completed first is
 * tried first, because the order is rarely far from real time. An operation of unknown outcome may be placed anywhere
 * after the operations that its process had completed before it, or never; it does not hold back the later operations
 * of its process.
 *
 * <p>Where values identify the writes, a value is not replaced while an unplaced operation still has to see it, because
 * it cannot come back. This keeps the search short. The general problem is NP-complete, and the budget ends the search.
 *
 * <p>The budget is measured in configurations of a short history: a configuration costs more the more there is to copy
 * and to examine. The memory limit covers everything held here, including the states along the current path.
 */
final class SequentialSearch<S> {
    private static final int LIMIT_CHECK_INTERVAL = 16;
    /** Copying this many words, or examining this many candidates, counts as one configuration. */
    private static final int WORK_PER_VISIT = 64;
    /** Memory of these tables per operation, slightly rounded up. */
    private static final long BYTES_PER_OPERATION = 400;

    private static final int BYTES_PER_CONFIGURATION = 160;
    private static final int BYTES_PER_CHOICE = 64;

    private record Configuration(BitSet placed, List<Object> states) {}

    /** The operations that may come next after {@code depth} placed operations, and how many of them were tried. */
    private static final class Choice {
        final int[] candidates;
        final int depth;
        int next;

        Choice(List<Integer> candidates, int depth) {
            this.candidates = candidates.stream().mapToInt(Integer::intValue).toArray();
            this.depth = depth;
        }

        long memoryBytes() {
            return BYTES_PER_CHOICE + (long) Integer.BYTES * candidates.length;
        }
    }

    private final Model<S> model;
    private final Budget budget;
    private final BooleanSupplier isOver;
    private final List<Operation> operations = new ArrayList<>();
    /** For each operation, the operation of its process that must come before it, or -1. */
    private final int[] waitsFor;
    /** The operations by the one they wait for. */
    private final IntGroups waiting;

    /** The unplaced operations whose predecessor in their process, if any, is placed. */
    private final TreeSet<Integer> turns = new TreeSet<>();

    private final int[] partition;
    private final List<S> states = new ArrayList<>();
    private final BitSet placed = new BitSet();
    private final List<Integer> order = new ArrayList<>();
    private final List<S> statesBefore = new ArrayList<>();
    private final LinkedHashSet<Configuration> seen = new LinkedHashSet<>();
    private final Pending pending;
    private final long configurationBytes;
    private int completedLeft;
    private long spent;
    private long nextLimitCheck = LIMIT_CHECK_INTERVAL;
    /** The approximate memory held at present, in bytes. */
    private long held;
    /** The part of it that remembered configurations take. */
    private long seenBytes;

    SequentialSearch(History history, Model<S> model, Budget budget, BooleanSupplier isOver) {
        this.model = model;
        this.budget = budget;
        this.isOver = isOver;
        for (Operation operation : history.operations()) {
            if (operation.isOk() || operation.isInfo() && !model.isReadOnly(operation)) {
                operations.add(operation);
            }
        }
        operations.sort((a, b) -> Long.compare(a.completion(), b.completion()));
        waitsFor = new int[operations.size()];
        partition = new int[operations.size()];
        numberPartitions();
        findOrderOfProcesses(history);
        pending = new Pending(operations, partition, model);
        waiting = new IntGroups(waitsFor.length, waitsFor.length, i -> waitsFor[i]);
        for (int i = 0; i < waitsFor.length; i++) {
            if (waitsFor[i] < 0) {
                turns.add(i);
            }
        }
        configurationBytes = operations.size() / Byte.SIZE + 8L * states.size() + BYTES_PER_CONFIGURATION;
        held = memoryBytes(history.size());
        completedLeft = (int) operations.stream().filter(Operation::isOk).count();
    }

    /** The approximate memory of a search over this many operations before it begins. */
    static long memoryBytes(long operations) {
        return BYTES_PER_OPERATION * operations;
    }

    private void numberPartitions() {
        Map<Object, Integer> numbers = new LinkedHashMap<>();
        for (int i = 0; i < operations.size(); i++) {
            Object key = model.partitionOf(operations.get(i));
            Integer number = numbers.putIfAbsent(key, numbers.size());
            partition[i] = number == null ? numbers.size() - 1 : number;
        }
        numbers.forEach((key, number) -> states.add(model.initial()));
    }

    private void findOrderOfProcesses(History history) {
        int[] positions = new int[history.size()];
        for (int i = 0; i < operations.size(); i++) {
            positions[operations.get(i).index()] = i + 1;
        }
        Map<Long, Integer> latest = new LinkedHashMap<>();
        for (Operation operation : history.operations()) {
            int position = positions[operation.index()] - 1;
            if (position >= 0) {
                waitsFor[position] = latest.getOrDefault(operation.process(), -1);
                if (operation.isOk()) {
                    latest.put(operation.process(), position);
                }
            }
        }
    }

    LevelResult check() {
        List<Choice> choices = new ArrayList<>();
        if (advance(choices)) {
            return LevelResult.yes(ConsistencyLevel.SEQUENTIAL);
        }
        while (!choices.isEmpty()) {
            Choice choice = choices.get(choices.size() - 1);
            turnBack(choice.depth);
            if (choice.next == choice.candidates.length) {
                held -= choices.remove(choices.size() - 1).memoryBytes();
                continue;
            }
            Optional<String> end = limitReached();
            if (end.isPresent()) {
                return LevelResult.unknown(ConsistencyLevel.SEQUENTIAL, end.get());
            }
            int operation = choice.candidates[choice.next++];
            place(operation, step(operation));
            if (isNew() && advance(choices)) {
                return LevelResult.yes(ConsistencyLevel.SEQUENTIAL);
            }
        }
        return LevelResult.no(
                ConsistencyLevel.SEQUENTIAL,
                "no order of all operations preserves the order within each process.",
                List.of());
    }

    /** Returns why the search must end without an answer, or empty if it may enter another configuration. */
    private Optional<String> limitReached() {
        if (spent >= budget.visitedMax()) {
            return Optional.of("the budget of " + budget.visitedMax() + " configurations was used up");
        }
        if (held > budget.memoryMaxBytes()) {
            return Optional.of(ConsistencyChecker.NO_MEMORY);
        }
        spent += 1 + operations.size() / Long.SIZE / WORK_PER_VISIT;
        if (spent >= nextLimitCheck) {
            nextLimitCheck = spent + LIMIT_CHECK_INTERVAL;
            if (isOver.getAsBoolean()) {
                return Optional.of("the time limit was reached");
            }
        }
        return Optional.empty();
    }

    /**
     * Places all operations that need no choice, and pushes the remaining candidates as a choice. Returns true if all
     * completed operations are placed.
     */
    private boolean advance(List<Choice> choices) {
        List<Integer> candidates;
        boolean grew;
        do {
            grew = false;
            candidates = new ArrayList<>();
            spent += turns.size() / WORK_PER_VISIT;
            for (int operation : List.copyOf(turns)) {
                S after = step(operation);
                if (after == null) {
                    continue;
                }
                if (model.isReadOnly(operations.get(operation))) {
                    place(operation, after);
                    grew = true;
                } else if (pending.mayReplace(operation, partition[operation], states.get(partition[operation]))) {
                    candidates.add(operation);
                }
            }
        } while (grew);
        Choice choice = new Choice(candidates, order.size());
        held += choice.memoryBytes();
        choices.add(choice);
        return completedLeft == 0;
    }

    private S step(int operation) {
        S before = states.get(partition[operation]);
        S after = model.step(before, operations.get(operation));
        return operations.get(operation).isInfo() && before.equals(after) ? null : after;
    }

    private void place(int operation, S after) {
        order.add(operation);
        statesBefore.add(states.get(partition[operation]));
        states.set(partition[operation], after);
        held += stateBytes(operation, after);
        placed.set(operation);
        turns.remove(operation);
        for (int at = waiting.from(operation); at < waiting.to(operation); at++) {
            turns.add(waiting.at(at));
        }
        pending.done(operation);
        completedLeft -= operations.get(operation).isOk() ? 1 : 0;
    }

    private void turnBack(int depth) {
        while (order.size() > depth) {
            int operation = order.get(order.size() - 1);
            order.subList(order.size() - 1, order.size()).clear();
            held -= stateBytes(operation, states.get(partition[operation]));
            states.set(partition[operation], statesBefore.remove(statesBefore.size() - 1));
            placed.clear(operation);
            for (int at = waiting.from(operation); at < waiting.to(operation); at++) {
                turns.remove(waiting.at(at));
            }
            turns.add(operation);
            pending.undone(operation);
            completedLeft += operations.get(operation).isOk() ? 1 : 0;
        }
    }

    /** The memory of the state that an operation left; 0 if the operation never changes a state. */
    private long stateBytes(int operation, S after) {
        return model.isReadOnly(operations.get(operation)) ? 0 : model.memoryBytes(after);
    }

    /**
     * Caches the configuration that the latest choice led to, if there is capacity. Returns false if it was visited
     * before.
     */
    private boolean isNew() {
        Configuration now = new Configuration((BitSet) placed.clone(), new ArrayList<>(states));
        int latest = order.get(order.size() - 1);
        long more = configurationBytes + stateBytes(latest, states.get(partition[latest]));
        // Remembered configurations get half of the memory; the current path needs the rest, or the search could not
        // finish.
        boolean hasRoom = seen.size() < budget.rememberedMax() && seenBytes + more <= budget.memoryMaxBytes() / 2;
        if (!hasRoom) {
            return !seen.contains(now);
        }
        boolean isNew = seen.add(now);
        if (isNew) {
            seenBytes += more;
            held += more;
        }
        return isNew;
    }

    /** Counts the unplaced operations that have to see each value that cannot come back once it is replaced. */
    private static final class Pending {
        private record Version(int partition, Object value) {}

        private final int[] readersOf;
        private final Version[] required;
        private final boolean[] replaces;
        private final Map<Version, Integer> numbers = new LinkedHashMap<>();

        Pending(List<Operation> operations, int[] partition, Model<?> model) {
            required = new Version[operations.size()];
            replaces = new boolean[operations.size()];
            Map<Version, Integer> authors = new LinkedHashMap<>();
            boolean understood = ValueModels.supports(model);
            for (int i = 0; i < operations.size() && understood; i++) {
                RegisterAction action = ValueModels.actionOf(operations.get(i));
                understood = action.kind() != Kind.OTHER;
                replaces[i] = action.value() != null;
                if (action.value() != null) {
                    authors.merge(new Version(partition[i], action.value()), 1, Integer::sum);
                }
            }
            readersOf = new int[operations.size()];
            for (int i = 0; i < operations.size() && understood; i++) {
                RegisterAction action = ValueModels.actionOf(operations.get(i));
                boolean certain = operations.get(i).isOk() && action.kind() != Kind.DIFFERS;
                if (certain && action.expected() != null) {
                    Version version = new Version(partition[i], action.expected());
                    int others = action.expected().equals(model.initial()) ? 1 : 0;
                    if (authors.getOrDefault(version, 0) + others <= 1) {
                        required[i] = version;
                        readersOf[numbers.computeIfAbsent(version, v -> numbers.size())]++;
                    }
                }
            }
        }

        void done(int operation) {
            if (required[operation] != null) {
                readersOf[numbers.get(required[operation])]--;
            }
        }

        void undone(int operation) {
            if (required[operation] != null) {
                readersOf[numbers.get(required[operation])]++;
            }
        }

        /**
         * Whether the operation leaves the current value in place, or no other unplaced operation has to see that
         * value.
         */
        boolean mayReplace(int operation, int partition, Object state) {
            Version there = new Version(partition, state);
            Integer number = numbers.get(there);
            return number == null
                    || !replaces[operation]
                    || readersOf[number] == (there.equals(required[operation]) ? 1 : 0);
        }
    }
}

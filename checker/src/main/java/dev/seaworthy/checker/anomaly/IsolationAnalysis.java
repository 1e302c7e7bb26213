package dev.seaworthy.checker.anomaly;

import dev.seaworthy.checker.Analysis;
import dev.seaworthy.checker.Anomaly;
import dev.seaworthy.checker.AnomalyCount;
import dev.seaworthy.checker.AnomalyKind;
import dev.seaworthy.checker.Dependency;
import dev.seaworthy.checker.Dependency.Kind;
import dev.seaworthy.checker.IsolationLevel;
import dev.seaworthy.checker.Model;
import dev.seaworthy.checker.Operation;
import dev.seaworthy.checker.anomaly.Transactions.KeyHistory;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The anomalies of transactions with unique values, and an order for a level that allows them. Not thread-safe.
 *
 * <p>Cycles are searched level by level, from the weakest. Every cycle of the first level that has one is of that
 * level, so the weakest level that the dependencies violate is never missed.
 */
public final class IsolationAnalysis implements Analysis.Isolation {
    private final Transactions transactions;
    private final Inference inference;
    private final Findings findings;

    /** The transactions of lost updates, whose cycles would get a second name at a stronger level. */
    private final BitSet updaters = new BitSet();

    private DependencyGraph graph;
    private long visited;

    /**
     * Finds all anomalies. See {@link Analysis.Source}.
     *
     * @param initial the value of all registers; empty for lists
     */
    public IsolationAnalysis(List<Operation> operations, Supplier<List<Operation>> failed, Optional<Object> initial) {
        this(new Transactions(operations, failed, initial.orElse(null)));
    }

    private IsolationAnalysis(Transactions transactions) {
        this(
                transactions,
                transactions.initial == null ? new AppendOrder(transactions) : new VersionOrder(transactions));
        buildGraph().addSessions();
        if (new LevelGraph(graph, IsolationLevel.STRICT_SERIALIZABLE).sort() == null) {
            Stream.of(IsolationLevel.values()).forEach(level -> findCycles(level, Integer.MAX_VALUE));
        }
    }

    /** Checks only the reads. */
    IsolationAnalysis(Transactions transactions, Inference inference) {
        this.transactions = transactions;
        this.inference = inference;
        findings = transactions.findings;
        transactions.keys.forEach(inference::checkReads);
    }

    @Override
    public Optional<String> skipped() {
        return Optional.ofNullable(transactions.ambiguity);
    }

    @Override
    public List<AnomalyCount> anomalies() {
        return findings.all();
    }

    @Override
    public Optional<Anomaly> violationOf(IsolationLevel level) {
        return anomalies().stream()
                .filter(it -> level.includes(it.violatedLevel()))
                .map(AnomalyCount::example)
                .findFirst();
    }

    @Override
    public long visited() {
        return visited;
    }

    /** Why the operations are not strictly serializable or were not analyzed; otherwise a topological order. */
    Analysis sortOrRefute() {
        if (findings.isEmpty()) {
            LevelGraph strict = new LevelGraph(buildGraph(), IsolationLevel.STRICT_SERIALIZABLE);
            int[] order = strict.sort();
            if (order != null) {
                return transactions.ambiguity == null
                        ? new Analysis.Ordered(commitsIn(order, strict))
                        : new Analysis.Skipped(transactions.ambiguity);
            }
        }
        for (IsolationLevel level : IsolationLevel.values()) {
            if (findings.isEmpty()) {
                findCycles(level, 1);
            }
        }
        return new Analysis.Refuted(anomalies().get(0).example());
    }

    private DependencyGraph buildGraph() {
        graph = new DependencyGraph(transactions.operations);
        transactions.consistentKeys().forEach(key -> inference.addDependencies(key, graph));
        return graph;
    }

    private void findCycles(IsolationLevel level, int cyclesMax) {
        if (level == IsolationLevel.SNAPSHOT_ISOLATION) {
            transactions.consistentKeys().forEach(this::findLostUpdates);
        }
        new CycleSearch(new LevelGraph(graph, level), updaters).find(cyclesMax).forEach(it -> report(it, level));
    }

    /** The graph lacks their cycle if no read shows which of the two wrote first. */
    private void findLostUpdates(KeyHistory key) {
        Map<Object, Access> byVersion = new LinkedHashMap<>();
        for (Access access : key.accesses()) {
            if (access.read == null || access.written.isEmpty()) {
                continue;
            }
            Object version = transactions.initial == null ? ((List<?>) access.read).size() : access.read;
            Access first = byVersion.putIfAbsent(version, access);
            if (first != null) {
                updaters.set(first.node);
                updaters.set(access.node);
                AnomalyKind kind = AnomalyKind.LOST_UPDATE;
                findings.add(
                        kind.word,
                        kind.violates,
                        2,
                        () -> Anomaly.ofCycle(
                                kind.word,
                                List.of(
                                        dependency(key, first, access, Kind.RW),
                                        dependency(key, access, first, Kind.RW))));
            }
        }
    }

    /** Does nothing if the cycle belongs to a weaker level. */
    private void report(List<Integer> cycle, IsolationLevel level) {
        AnomalyKind kind =
                AnomalyKind.ofCycle(cycle.stream().map(it -> graph.kinds[it]).toList());
        IsolationLevel violates = cycle.stream()
                .map(it -> graph.levels[it])
                .reduce(kind.violates, BinaryOperator.maxBy(Comparator.naturalOrder()));
        if (violates != level) {
            return;
        }
        String name = kind.word
                + switch (violates) {
                    case STRICT_SERIALIZABLE -> AnomalyKind.REALTIME;
                    case STRONG_SESSION_SERIALIZABLE -> AnomalyKind.PROCESS;
                    default -> "";
                };
        findings.add(
                name,
                violates,
                cycle.size(),
                () -> Anomaly.ofCycle(
                        name,
                        IntStream.range(0, cycle.size())
                                .mapToObj(
                                        i -> dependency(cycle.get(i), graph.sources[cycle.get((i + 1) % cycle.size())]))
                                .toList()));
    }

    private Dependency dependency(int edge, int after) {
        int before = graph.sources[edge];
        Operation first = graph.operations.get(before);
        Operation second = graph.operations.get(after);
        if (graph.kinds[edge] == Kind.REALTIME) {
            return Dependency.inRealTime(first, second);
        } else if (graph.kinds[edge] == Kind.PROCESS) {
            String reason = "process " + first.process() + " ran " + Words.id(first) + " before " + Words.id(second);
            return new Dependency(first, second, Kind.PROCESS, reason);
        }
        KeyHistory key = transactions.keys.get(graph.keys[edge]);
        return dependency(key, key.accessOf(before), key.accessOf(after), graph.kinds[edge]);
    }

    private Dependency dependency(KeyHistory key, Access before, Access after, Kind kind) {
        return new Dependency(before.transaction, after.transaction, kind, inference.reason(key, before, after, kind));
    }

    @Override
    public Optional<List<Operation>> findOrder(
            IsolationLevel level, Model<?> model, long visitedMax, BooleanSupplier isOver) {
        if (violationOf(level).isPresent()) {
            return Optional.empty();
        }
        LevelGraph known = new LevelGraph(graph, level);
        if (level == IsolationLevel.READ_COMMITTED) {
            // Versions that may have any order get this one.
            return Optional.of(commitsIn(known.sort(), known));
        }
        VersionSearch search = new VersionSearch(known, visitedMax, isOver);
        int[] order = search.run(transactions.keys.stream()
                .map(key -> inference.unorderedRuns(key, level))
                .filter(runs -> runs.size() > 1)
                .toList());
        visited = search.visited();
        if (order != null) {
            new OrderVerifier(transactions, known, level).verify(order, model);
            return Optional.of(commitsIn(order, known));
        }
        Operation[] involved =
                search.refutation().stream().map(graph.operations::get).toArray(Operation[]::new);
        if (involved.length > 0) {
            AnomalyKind kind = AnomalyKind.NO_VERSION_ORDER;
            String sentence = "In whichever order the writes of " + Words.ids(List.of(involved))
                    + " took effect, the dependencies form a cycle that " + level.word() + " forbids.";
            findings.add(kind.word, level, involved.length, () -> kind.of(sentence, involved));
        }
        return Optional.empty();
    }

    private List<Operation> commitsIn(int[] vertices, LevelGraph level) {
        return Arrays.stream(vertices)
                .filter(it -> level.operationOf(it) >= 0 && level.commitOf(level.operationOf(it)) == it)
                .map(level::operationOf)
                .filter(transactions::tookEffect)
                .mapToObj(graph.operations::get)
                .toList();
    }
}

package dev.seaworthy.zoo.coverage;

import dev.seaworthy.sim.campaign.Runs;
import dev.seaworthy.sim.formation.FormationSimulator;
import dev.seaworthy.zoo.PatchedClassLoader;
import dev.seaworthy.zoo.PatchedRunner;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import org.jacoco.core.analysis.Analyzer;
import org.jacoco.core.analysis.CoverageBuilder;
import org.jacoco.core.data.ExecutionData;
import org.jacoco.core.data.ExecutionDataStore;
import org.jacoco.core.data.IExecutionDataVisitor;
import org.jacoco.core.data.SessionInfoStore;
import org.jacoco.core.instr.Instrumenter;
import org.jacoco.core.runtime.RuntimeData;
import org.jacoco.core.runtime.SystemPropertiesRuntime;

/** A simulator whose production classes record the branches that they execute. To be closed after use. */
public final class CoverageRun implements AutoCloseable {
    private final SystemPropertiesRuntime runtime = new SystemPropertiesRuntime();
    private final RuntimeData data = new RuntimeData();

    /** By module, the original class files by binary name. */
    private final Map<String, SortedMap<String, byte[]>> modules = new LinkedHashMap<>();

    private final SortedMap<String, byte[]> instrumented = new TreeMap<>();
    private final ExecutionDataStore executed = new ExecutionDataStore();
    /** By class and probe, in how many batches it was executed. */
    private final Map<Long, int[]> batches = new HashMap<>();

    private final Runs runs;
    private final LongPredicate formation;

    public CoverageRun() throws IOException {
        Instrumenter instrumenter = new Instrumenter(runtime);
        for (String module : ProductionClasses.MODULES) {
            modules.put(module, ProductionClasses.of(module));
            for (Map.Entry<String, byte[]> type : modules.get(module).entrySet()) {
                instrumented.put(type.getKey(), instrumenter.instrument(type.getValue(), type.getKey()));
            }
        }
        try {
            runtime.startup(data);
        } catch (Exception e) {
            throw new IllegalStateException("JaCoCo does not start", e);
        }
        PatchedClassLoader loader = new PatchedClassLoader(instrumented);
        runs = new PatchedRunner(loader);
        formation = loader.instanceOf(FormationSimulator.class, LongPredicate.class);
    }

    /** Simulates the formation of a cluster on the instrumented classes. Returns whether it is clean. Thread-safe. */
    public boolean runFormation(long seed) {
        return formation.test(seed);
    }

    /** Runs scenarios on the instrumented classes. Thread-safe. */
    public Runs runs() {
        return runs;
    }

    /** Another loader of the instrumented classes, for a workload that also needs these packages. */
    public PatchedClassLoader loaderWith(List<String> packages) {
        return new PatchedClassLoader(instrumented, packages);
    }

    /** Counts what the runs since the last call have executed as one batch. No run may be in progress. */
    public void endBatch() {
        IExecutionDataVisitor counter = type -> {
            boolean[] probes = type.getProbes();
            int[] counts = batches.computeIfAbsent(type.getId(), id -> new int[probes.length]);
            Arrays.setAll(counts, i -> counts[i] + (probes[i] ? 1 : 0));
            executed.put(new ExecutionData(type.getId(), type.getName(), probes.clone()));
        };
        data.collect(counter, new SessionInfoStore(), /* reset= */ true);
    }

    /** What at least so many {@linkplain #endBatch batches} have executed of one module. */
    public ModuleCoverage coverage(String module, long batchesMin) throws IOException {
        ExecutionDataStore frequent = new ExecutionDataStore();
        for (ExecutionData type : executed.getContents()) {
            boolean[] probes = new boolean[type.getProbes().length];
            for (int i = 0; i < probes.length; i++) {
                probes[i] = batches.get(type.getId())[i] >= batchesMin;
            }
            frequent.put(new ExecutionData(type.getId(), type.getName(), probes));
        }
        return analyze(frequent, module, name -> true);
    }

    /** What all runs so far have executed. No run may be in progress. */
    public List<ModuleCoverage> coverage() throws IOException {
        List<ModuleCoverage> coverage = new ArrayList<>();
        for (String module : modules.keySet()) {
            coverage.add(coverage(module, name -> true));
        }
        return coverage;
    }

    /** The same for some classes of one module, by their binary names. */
    public ModuleCoverage coverage(String module, Predicate<String> wanted) throws IOException {
        endBatch();
        return analyze(executed, module, wanted);
    }

    private ModuleCoverage analyze(ExecutionDataStore store, String module, Predicate<String> wanted)
            throws IOException {
        CoverageBuilder builder = new CoverageBuilder();
        Analyzer analyzer = new Analyzer(store, builder);
        for (Map.Entry<String, byte[]> type : modules.get(module).entrySet()) {
            if (wanted.test(type.getKey())) {
                analyzer.analyzeClass(type.getValue(), type.getKey());
            }
        }
        return ModuleCoverage.of(module, builder.getSourceFiles());
    }

    @Override
    public void close() {
        runtime.shutdown();
    }
}

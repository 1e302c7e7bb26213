package dev.seaworthy.zoo.coverage;

import dev.seaworthy.zoo.SourceFolders;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import org.jacoco.core.analysis.ICounter;
import org.jacoco.core.analysis.ISourceFileCoverage;

/**
 * The branches of one module.
 *
 * @param missed the lines with a branch that was not executed, by file and line
 */
public record ModuleCoverage(String name, int branches, int executed, List<MissedLine> missed) {
    /**
     * A line with branches that were not executed.
     *
     * @param file the path from the project's folder
     */
    public record MissedLine(String file, int line, int branches, int executed) {}

    static ModuleCoverage of(String name, Collection<ISourceFileCoverage> files) {
        int branches = 0;
        int executed = 0;
        List<MissedLine> missed = new ArrayList<>();
        for (ISourceFileCoverage file : files) {
            branches += file.getBranchCounter().getTotalCount();
            executed += file.getBranchCounter().getCoveredCount();
            String path = SourceFolders.sources(name) + "/" + file.getPackageName() + "/" + file.getName();
            for (int line = file.getFirstLine(); line <= file.getLastLine(); line++) {
                ICounter counter = file.getLine(line).getBranchCounter();
                if (counter.getMissedCount() > 0) {
                    missed.add(new MissedLine(path, line, counter.getTotalCount(), counter.getCoveredCount()));
                }
            }
        }
        missed.sort(Comparator.comparing(MissedLine::file).thenComparingInt(MissedLine::line));
        return new ModuleCoverage(name, branches, executed, List.copyOf(missed));
    }

    /** The sum of modules, without their lines. */
    public static ModuleCoverage total(List<ModuleCoverage> modules) {
        return new ModuleCoverage(
                "all",
                modules.stream().mapToInt(ModuleCoverage::branches).sum(),
                modules.stream().mapToInt(ModuleCoverage::executed).sum(),
                List.of());
    }

    public double percent() {
        return 100.0 * executed / branches;
    }
}

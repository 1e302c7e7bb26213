package dev.seaworthy.checker.anomaly;

import dev.seaworthy.checker.Dependency;
import dev.seaworthy.checker.IsolationLevel;
import dev.seaworthy.checker.anomaly.Transactions.KeyHistory;
import java.util.List;

/** What the reads of one data type reveal about the order of its versions. */
interface Inference {
    /**
     * Versions of a key that follow each other directly, by the nodes of their transactions.
     *
     * @param first the writer of the first version; negative if that is the initial one
     * @param last the writer of the last version; negative if that is the initial one
     * @param readers those of the last version
     */
    record Run(int first, int last, List<Integer> readers) {}

    /** Reports the impossible reads of a key. Called once for each key, in order, before the other methods. */
    void checkReads(KeyHistory key);

    /** Adds the dependencies of a key that has no impossible read. */
    void addDependencies(KeyHistory key, DependencyGraph graph);

    /** Puts a dependency between two accesses into words. */
    String reason(KeyHistory key, Access before, Access after, Dependency.Kind kind);

    /** The runs whose order the dependencies leave open, if that order matters at a level above read committed. */
    List<Run> unorderedRuns(KeyHistory key, IsolationLevel level);
}

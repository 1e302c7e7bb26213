package dev.seaworthy.junit.typed;

import java.util.List;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Collects the warnings of runs. Keeps the first in alphabetical order, so threads do not matter. Thread safe. */
final class Findings implements Consumer<String> {
    private static final int WARNINGS_MAX = 20;

    private final TreeSet<String> warnings = new TreeSet<>();

    @Override
    public synchronized void accept(String warning) {
        warnings.add(warning);
        if (warnings.size() > WARNINGS_MAX) {
            warnings.pollLast();
        }
    }

    synchronized List<String> toList() {
        return List.copyOf(warnings);
    }
}

package dev.seaworthy.service.ops;

import dev.seaworthy.engine.evaluation.StateBudget;

/** The budgets that all servers in one JVM share, because they share its heap. */
public final class SharedHeap {
    public static final StateBudget STATE = new StateBudget(Runtime.getRuntime().maxMemory());

    private SharedHeap() {}
}

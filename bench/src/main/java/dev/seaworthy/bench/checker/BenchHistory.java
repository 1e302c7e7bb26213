package dev.seaworthy.bench.checker;

import dev.seaworthy.checker.History;
import dev.seaworthy.checker.Model;

/**
 * A history to be decided.
 *
 * @param name its name in tables
 * @param group its table
 * @param history the operations
 * @param model the model that judges them
 */
record BenchHistory(String name, String group, History history, Model<?> model) {}

package dev.seaworthy.checker.search;

import java.util.function.BooleanSupplier;

/**
 * The limits of a search, apart from the number of configurations it may enter.
 *
 * @param rememberedMax how many configurations it may remember
 * @param memoryMaxBytes the approximate memory it may use in total
 * @param isOver polled from time to time; the search gives up once it returns true
 */
public record SearchLimits(int rememberedMax, long memoryMaxBytes, BooleanSupplier isOver) {}

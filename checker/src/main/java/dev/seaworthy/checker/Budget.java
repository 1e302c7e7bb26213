package dev.seaworthy.checker;

/**
 * Limits on the work of a search. They are counts, never time, so a history gets the same verdict on every machine.
 *
 * @param visitedMax how many configurations the search may enter, counting every re-entry; bounds time
 * @param rememberedMax how many configurations the search may remember at once; bounds memory. Beyond it the search
 *     continues without remembering more. A configuration takes about 50 bytes, plus 1 bit for each operation of
 *     unknown outcome and each operation concurrent with it.
 * @param memoryMaxBytes how much memory deciding one partition may take, not counting the history. The verdict is
 *     UNKNOWN if the decision cannot start within this limit, or if the states of the model exceed their half of it;
 *     when remembered configurations use up their share, the search continues without remembering more.
 */
public record Budget(long visitedMax, int rememberedMax, long memoryMaxBytes) {
    /** For a single history that a person is waiting for: seconds, and a few hundred megabytes at worst. */
    public static final Budget GENEROUS = new Budget(20_000_000, 4_000_000);

    /** For one of thousands of histories: milliseconds, and a few megabytes at worst. */
    public static final Budget SMALL = new Budget(100_000, 100_000);

    public Budget {
        if (visitedMax < 0 || rememberedMax < 0 || memoryMaxBytes < 0) {
            throw new IllegalArgumentException(
                    "negative budget: " + visitedMax + ", " + rememberedMax + ", " + memoryMaxBytes);
        }
    }

    /** A budget that bounds memory only by the number of remembered configurations. */
    public Budget(long visitedMax, int rememberedMax) {
        this(visitedMax, rememberedMax, Long.MAX_VALUE);
    }

    /** This budget with a different memory limit, such as a share of the heap. */
    public Budget withMemoryMaxBytes(long bytes) {
        return new Budget(visitedMax, rememberedMax, bytes);
    }
}

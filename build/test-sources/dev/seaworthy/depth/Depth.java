package dev.seaworthy.depth;

/** Chooses by the depth of this run. */
public final class Depth {
    /** Whether the build was started with {@code -Dfull}. */
    public static final boolean IS_FULL = Boolean.getBoolean("seaworthy.depth.full");

    private Depth() {}

    /** A number of seeds, rounds or the like: the first by default, and the second at full depth. */
    public static int of(int byDefault, int full) {
        return IS_FULL ? full : byDefault;
    }
}

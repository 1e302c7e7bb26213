package dev.seaworthy.sim.group;

import java.util.Locale;

/**
 * One line of a timeline.
 *
 * @param node 0 if it concerns no host
 * @param groupId negative if it concerns no group
 */
record TraceLine(long atNanos, int node, long groupId, String what) {
    static final String HEADER = "          ms  host  group  what";

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT,
                "%,12.3f  %-4s  %-5s  %s",
                atNanos / 1e6,
                node == 0 ? "" : "n" + node,
                groupId < 0 ? "" : "g" + groupId,
                what);
    }
}

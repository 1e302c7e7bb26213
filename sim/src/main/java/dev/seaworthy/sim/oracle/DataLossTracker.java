package dev.seaworthy.sim.oracle;

import dev.seaworthy.engine.host.LogStart;
import dev.seaworthy.sim.oracle.ghost.GhostState;
import java.util.stream.LongStream;

/**
 * Tracks the entries that members held and lost to injected faults, through no fault of their own. As long as a leader
 * cannot know of a loss, its decisions may rely on the lost entries; the fault injector ensures that the members with
 * losses are a minority.
 */
final class DataLossTracker {
    /**
     * The incarnation after the loss of a whole disk: the machine returns as another member, so no leader ever hears of
     * this one.
     */
    static final long FOR_EVER = Long.MAX_VALUE;

    /**
     * What one member lost at one time.
     *
     * @param covered the last index covered by its snapshot, if that is lost, too; otherwise 0
     * @param firstIndex the index of the first entry lost
     * @param entries the entries lost, in order
     * @param incarnation the incarnation in which the member returned without them
     */
    private record Loss(long covered, long firstIndex, int[] entries, long incarnation, Loss earlier) {
        private boolean has(long index, int entry) {
            long at = index - firstIndex;
            return index <= covered || at >= 0 && at < entries.length && entries[(int) at] == entry;
        }
    }

    private final GhostState ghost;
    private final Loss[] newest = new Loss[Long.SIZE];
    private long members;

    DataLossTracker(GhostState ghost) {
        this.ghost = ghost;
    }

    /** The machine is about to lose its whole disk. */
    void wiped(int node) {
        rememberAll(node, FOR_EVER);
    }

    /** The machine's disk is about to lose any part of its log and snapshot. */
    void damaged(int node) {
        rememberAll(node, ghost.disks().hardState(node).incarnation() + 1);
    }

    private void rememberAll(int node, long incarnation) {
        LogStart start = ghost.disks().start(node);
        long base = start == null ? 0 : start.base().index();
        remember(node, start == null ? 0 : start.snapshot().last().index(), base + 1, incarnation);
    }

    /** The machine's disk is about to lose its entries from this index (inclusive) on. */
    void lost(int node, long fromIndex) {
        remember(node, 0, fromIndex, ghost.disks().hardState(node).incarnation() + 1);
    }

    /** The machine's member has recovered everything it had lost. */
    void regained(int node) {
        newest[ghost.roster().numberOn(node)] = null;
        members &= ~ghost.roster().bitOn(node);
    }

    /** The members that have not recovered everything they lost, as bits. */
    long members() {
        return members;
    }

    /**
     * Whether the member held this entry, lost it, and returned without it in a newer incarnation than {@code heard},
     * the newest one known.
     */
    boolean excuses(int member, long index, int entry, long heard) {
        for (Loss loss = newest[member]; loss != null; loss = loss.earlier()) {
            if (loss.incarnation() > heard && loss.has(index, entry)) {
                return true;
            }
        }
        return false;
    }

    /** The smallest index of a committed entry that the machine lost and has not recovered; 0 if there is none. */
    long stillMissing(int node, CommitOracle commits) {
        long missing = 0;
        for (Loss loss = newest[ghost.roster().numberOn(node)]; loss != null; loss = loss.earlier()) {
            for (int i = 0; i < loss.entries().length; i++) {
                long index = loss.firstIndex() + i;
                boolean committed = loss.entries()[i] == commits.at(index);
                if (committed && !ghost.holds(node, index, ghost.tree().term(loss.entries()[i]))) {
                    missing = missing == 0 ? index : Math.min(missing, index);
                }
            }
        }
        return missing;
    }

    private void remember(int node, long covered, long firstIndex, long incarnation) {
        int[] entries = LongStream.iterate(
                        firstIndex, index -> ghost.disks().termAt(node, index) != 0, index -> index + 1)
                .mapToInt(index -> ghost.tree().find(index, ghost.disks().termAt(node, index)))
                .toArray();
        int member = ghost.roster().numberOn(node);
        newest[member] = new Loss(covered, firstIndex, entries, incarnation, newest[member]);
        members |= 1L << member;
    }
}

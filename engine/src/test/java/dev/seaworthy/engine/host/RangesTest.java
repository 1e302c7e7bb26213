package dev.seaworthy.engine.host;

import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.seaworthy.engine.core.ClockBound;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.CoreOptions;
import dev.seaworthy.engine.core.CoreStart;
import dev.seaworthy.engine.core.Entries;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.core.Limits;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.session.SessionCommand;
import dev.seaworthy.engine.session.SessionLimits;
import dev.seaworthy.engine.wire.FrameCodec;
import java.util.List;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;

/** Every number that the engine takes is accepted at the ends of its range, and refused next to them. */
class RangesTest {
    private static final long YEAR = 365L * 24 * 3600 * 1_000_000_000;
    private static final Limits USUAL = Limits.DEFAULT;
    private static final Member SELF = new Member(1, 1);
    private static final Configuration ONE = Configuration.ofVoters(List.of(SELF));
    private static final EntryId NINTH = new EntryId(1, 9);
    private static final SnapshotMeta SNAPSHOT = new SnapshotMeta(NINTH, 0, 0, ONE, 0, 0, 0);

    @Test
    void limits() {
        between(1, 9, n -> USUAL.withTimeoutsNanos(n, 10, 20));
        from(11, n -> USUAL.withTimeoutsNanos(1, 10, n));
        from(1, n -> USUAL.withAppendBytesMax((int) n));
        from(1, n -> new Limits(2, 3, 1, 1, (int) n, 1, 1, 1, 1, 1, 0, 3, 0));
        from(1, n -> new Limits(2, 3, 1, 1, 1, (int) n, 1, 1, 1, 1, 0, 3, 0));
        from(1, USUAL::withInflightBytesMax);
        from(1, USUAL::withUncommittedBytesMax);
        from(1, n -> USUAL.withEntryBytesMax((int) n));
        from(1, n -> USUAL.withChunkBytesMax((int) n));
        from(0, n -> USUAL.withTrailingEntries((int) n));
        between(USUAL.electionTimeoutMaxNanos(), YEAR, USUAL::withDiskStallNanos);
        between(0, YEAR, USUAL::withCommitDelayNanos);
    }

    @Test
    void options() {
        between(0, 999_999, n -> new ClockBound((int) n));
        between(0, CoreOptions.PRIORITY_MAX, n -> new CoreOptions(SELF, USUAL, 1, (int) n, null, 0));
        from(1, n -> new ReplicaOptions(CoreOptions.of(SELF, USUAL, 1), (int) n, 0));
        from(0, n -> new ReplicaOptions(CoreOptions.of(SELF, USUAL, 1), 1, n));
    }

    @Test
    void everyMessageFitsIntoAFrame() {
        long payloadMax = FrameCodec.FRAME_BYTES_MAX - 40L * USUAL.appendEntriesMax() - 256;
        upTo(payloadMax, n -> replica(USUAL.withEntryBytesMax((int) n)));
        upTo(payloadMax, n -> replica(USUAL.withAppendBytesMax((int) n)));
        upTo(FrameCodec.FRAME_BYTES_MAX - (1L << 20), n -> replica(USUAL.withChunkBytesMax((int) n)));
    }

    @Test
    void persistentValuesAreRangeChecked() {
        from(1, n -> new Member(n, 0));
        from(0, n -> new HardState(n, null, 0, false));
        from(0, n -> new HardState(0, null, n, false));
        from(1, n -> new SnapshotMeta(new EntryId(1, n), 0, 0, ONE, 0, 0, 0));
        from(0, n -> new SnapshotMeta(NINTH, n, 0, ONE, 0, 0, 0));
        from(0, n -> new SnapshotMeta(NINTH, 0, 0, ONE, n, 0, 0));
        between(0, 9, n -> new SnapshotMeta(NINTH, 0, n, ONE, 0, 0, 0));
        upTo(9, n -> new LogStart(SNAPSHOT, new EntryId(1, n)));
        upTo(9, n -> new CoreStart(ONE, 0, HardState.INITIAL, SNAPSHOT, new EntryId(1, n), Entries.NONE, 9));
        between(9, 9, n -> new CoreStart(ONE, 0, HardState.INITIAL, SNAPSHOT, NINTH, Entries.NONE, n));
    }

    @Test
    void sessions() {
        from(1, n -> new SessionLimits((int) n, 1, 0, 1));
        from(1, n -> new SessionLimits(1, (int) n, 0, 1));
        from(0, n -> new SessionLimits(1, 1, n, 1));
        from(1, n -> new SessionLimits(1, 1, 0, n));
        from(1, n -> new SessionCommand.Execute(n, 1, new byte[0]));
        between(1, 5, n -> new SessionCommand.Execute(1, 5, n, new byte[0]));
        from(1, n -> new SessionCommand.KeepAlive(n, 1));
        from(1, n -> new SessionCommand.KeepAlive(1, n));
        from(1, SessionCommand.Close::new);
    }

    private static ReplicaOptions replica(Limits limits) {
        return new ReplicaOptions(CoreOptions.of(SELF, limits, 1), 1, 0);
    }

    private static void between(long min, long max, LongFunction<?> create) {
        from(min, create);
        upTo(max, create);
    }

    private static void from(long min, LongFunction<?> create) {
        assertNotNull(create.apply(min));
        assertThrows(IllegalArgumentException.class, () -> create.apply(min - 1));
    }

    private static void upTo(long max, LongFunction<?> create) {
        assertNotNull(create.apply(max));
        assertThrows(IllegalArgumentException.class, () -> create.apply(max + 1));
    }
}

package dev.seaworthy.engine.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.entry.ConfigurationCodec;
import dev.seaworthy.engine.entry.LogEntry;
import java.util.List;
import org.junit.jupiter.api.Test;

class InitialMembersDigestTest {
    private static final Configuration ONE = Configuration.ofVoters(List.of(new Member(1, 1)));
    private static final Configuration TWO = Configuration.ofVoters(List.of(new Member(1, 1), new Member(2, 2)));

    /** Members of different releases compare it, and disks keep it. */
    @Test
    void theDigestNeverChanges() {
        assertEquals(4680950346931665190L, InitialMembersDigest.of(TWO));
        assertEquals(
                "1ebe410450d5724090ef268892701da3",
                new Digest().add(1).add(new byte[] {1, 2, 3, 4, 5, 6, 7, 8, -9}).hex());
    }

    @Test
    void onlyKnownFoundersDiffer() {
        long unknown = InitialMembersDigest.of(Configuration.NONE);
        assertTrue(InitialMembersDigest.differ(InitialMembersDigest.of(ONE), InitialMembersDigest.of(TWO)));
        assertFalse(InitialMembersDigest.differ(InitialMembersDigest.of(ONE), InitialMembersDigest.of(ONE)));
        assertFalse(InitialMembersDigest.differ(InitialMembersDigest.of(ONE), unknown));
        assertFalse(InitialMembersDigest.differ(unknown, InitialMembersDigest.of(ONE)));
    }

    @Test
    void firstEntryDeterminesTheFoundersUntilItIsCompacted() {
        LogEntry first = new LogEntry(1, 1, EntryKind.CONFIGURATION, ConfigurationCodec.encode(TWO));
        EntryId last = new EntryId(1, 1);
        LogStart start = new LogStart(new SnapshotMeta(last, 0, 1, TWO, 0, 0, 0), last);
        assertEquals(
                InitialMembersDigest.of(ONE),
                InitialMembersDigest.of(new Restored(ONE, HardState.INITIAL, null, List.of())));
        assertEquals(
                InitialMembersDigest.of(TWO),
                InitialMembersDigest.of(new Restored(ONE, HardState.INITIAL, null, List.of(first))));
        assertEquals(
                InitialMembersDigest.UNKNOWN,
                InitialMembersDigest.of(new Restored(ONE, HardState.INITIAL, start, List.of())));
    }
}

package dev.seaworthy.storage.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.core.HaltCode;
import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.group.HostStorage.Stored;
import dev.seaworthy.engine.group.ReplicaId;
import dev.seaworthy.engine.host.StorageBatch;
import dev.seaworthy.storage.AmnesiaException;
import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.storage.MarkSync;
import dev.seaworthy.storage.StoreIdentity;
import dev.seaworthy.storage.WriteBatch;
import dev.seaworthy.storage.directory.HostDirectory;
import dev.seaworthy.storage.files.Directories;
import dev.seaworthy.storage.records.KeyLayout;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the verdicts of the shared log on real LevelDB. Each test begins with three entries in two groups. */
class SharedLogTest {
    private static final Member SELF = new Member(1, 10);
    private static final Member OTHER = new Member(2, 1);
    private static final StoreIdentity IDENTITY = new StoreIdentity(42, SELF);

    @TempDir
    Path home;

    private HostDirectory directory;
    private SharedLog log;

    @BeforeEach
    void createTwoGroups() {
        Configuration hosts = Configuration.ofVoters(List.of(SELF));
        HostDirectory.init(
                data(),
                IDENTITY,
                hosts,
                LogStoreKind.LEVELDB,
                (store, slots) -> SharedLog.init(store, slots, SELF, hosts));
        open();
        for (long group = 1; group <= 2; group++) {
            log.create(replica(group), Configuration.NONE, group);
        }
        log.commit();
        for (long group = 1; group <= 2; group++) {
            List<LogEntry> entries = LongStream.rangeClosed(1, 3)
                    .mapToObj(index -> new LogEntry(index, 2, EntryKind.COMMAND, 0, new byte[] {1}))
                    .toList();
            log.write(replica(group), new StorageBatch(1, new HardState(2, OTHER, 0, false), 0, null, entries));
        }
        log.commit();
    }

    @AfterEach
    void close() {
        directory.close();
    }

    @Test
    void restartFindsEveryGroupCleanWithItsVote() {
        long boot = log.boot();
        List<Stored> found = reopen();
        assertEquals(List.of("clean", "clean", "clean"), verdicts(found));
        assertEquals(new HardState(2, OTHER, 0, false), found.get(2).restored().hardState());
        assertEquals(3, log.read(replica(2), 1, 9).size());
        assertEquals(2, log.catalogVersion());
        assertTrue(log.boot() > boot);
    }

    @Test
    void rollbackMakesEveryReplicaRecoverThatHasNotBegunTo() {
        long incarnation = log.recordRollback(1);
        log.write(replica(1), new StorageBatch(2, new HardState(2, OTHER, incarnation, true), 0, null, List.of()));
        log.commit();

        List<Stored> found = reopen();

        assertEquals(List.of("damaged", "clean", "damaged"), verdicts(found));
        for (Stored stored : found) {
            assertTrue(stored.restored().hardState().recovering());
            assertEquals(incarnation, stored.restored().hardState().incarnation());
        }
        assertEquals(List.of("clean", "clean", "clean"), verdicts(reopen()));
    }

    @Test
    void afterARollbackNewReplicasRecoverUpToTheBoundOfTheCatalog() {
        long incarnation = log.recordRollback(1);
        log.commit();
        reopen();
        assertEquals(incarnation, log.unboundedLoss());
        assertTrue(isCreatedRecovering(3));

        log.boundLoss(incarnation, replica(4).member().diskId());

        assertEquals(0, log.unboundedLoss());
        assertTrue(isCreatedRecovering(4));
        assertFalse(isCreatedRecovering(5));
    }

    @Test
    void boundOfAnEarlierRollbackIsIgnored() {
        long first = log.recordRollback(1);
        long second = log.recordRollback(first + 1);

        log.boundLoss(first, 2);

        assertEquals(second, log.unboundedLoss());
    }

    private boolean isCreatedRecovering(long group) {
        Stored created = log.create(replica(group), Configuration.NONE, group);
        log.commit();
        return created.restored().hardState().recovering();
    }

    @Test
    void lostEntryDamagesOnlyItsGroup() {
        directory.store().write(new WriteBatch().delete(key('G', 1, KeyLayout.entryKey(2))), true);
        List<Stored> found = reopen();
        assertEquals(List.of("clean", "damaged", "clean"), verdicts(found));
        assertEquals(new HardState(2, OTHER, 1, true), found.get(1).restored().hardState());
        assertEquals(1, found.get(1).restored().lastIndex());
    }

    @Test
    void lostVoteMakesOnlyItsGroupUnusable() {
        directory.store().write(new WriteBatch().delete(key('S', 2, (byte) 'H')), true);
        assertEquals(List.of("clean", "clean", "clean"), verdicts(reopen()));
        directory.store().write(new WriteBatch().delete(key('S', 2, (byte) 'H')).delete(key('S', 2, (byte) 'h')), true);
        List<Stored> found = reopen();
        assertEquals(List.of("clean", "clean", "amnesia"), verdicts(found));
        assertNull(found.get(2).restored());
    }

    @Test
    void lostCommitsMakeEveryGroupRecoverWithoutASecondVote() throws IOException {
        saveLogFiles();
        log.write(replica(1), new StorageBatch(1, new HardState(500, OTHER, 0, false), 0, null, List.of()));
        log.commit();
        long boot = log.boot();
        List<Stored> found = reopenSavedLogFiles();
        assertEquals(List.of("damaged", "damaged", "damaged"), verdicts(found));
        HardState state = found.get(1).restored().hardState();
        assertTrue(state.term() >= 500 && state.recovering() && state.incarnation() > 0, state.toString());
        assertNotNull(state.votedFor());
        assertTrue(log.boot() > boot);
        assertEquals(state, reopen().get(1).restored().hardState());
    }

    /** After a rollback of the disk, peers know of more losses than the journal. */
    @Test
    void lostCommitsNeverLowerAnIncarnationThatPeersHaveRaised() throws IOException {
        long raised = (2L << 32) + 1;
        saveLogFiles();
        log.write(replica(1), new StorageBatch(1, new HardState(5, OTHER, raised, true), 0, null, List.of()));
        log.commit();
        assertEquals(List.of("clean", "clean", "clean"), verdicts(reopen()));
        HardState state = reopenSavedLogFiles().get(1).restored().hardState();
        assertTrue(state.incarnation() > raised, state.toString());
    }

    @Test
    void lostCommitsDoNotBringADivergedReplicaBack() throws IOException {
        log.write(
                replica(1),
                new StorageBatch(2, new HardState(2, OTHER, 0, false, HaltCode.DIVERGED), 0, null, List.of()));
        log.commit();
        saveLogFiles();
        log.write(replica(2), new StorageBatch(2, new HardState(3, OTHER, 0, false), 0, null, List.of()));
        log.commit();
        HardState state = reopenSavedLogFiles().get(1).restored().hardState();
        assertTrue(state.recovering() && state.diverged(), state.toString());
    }

    /** The terms include the bound itself, wherever the journal has put that. */
    @Test
    void lostCommitsNeverChangeTheVoteOfATerm() throws IOException {
        long term = 2;
        for (int distance = 1; distance <= 12; distance++) {
            saveLogFiles();
            long incarnation = reopen().get(1).restored().hardState().incarnation();
            for (int ioSeq = 1; ioSeq <= distance; ioSeq++) {
                HardState vote = new HardState(++term, OTHER, incarnation, false);
                log.write(replica(1), new StorageBatch(ioSeq, vote, 0, null, List.of()));
                log.commit();
            }
            HardState state = reopenSavedLogFiles().get(1).restored().hardState();
            assertTrue(state.term() > term, "it has voted for another in term " + term + ", and starts as " + state);
            term = state.term();
        }
    }

    @Test
    void replicaWhoseCreationWasLostRecoversButANewOneDoesNot() throws IOException {
        saveLogFiles();
        log.create(replica(3), Configuration.NONE, 3);
        log.commit();
        assertEquals(3, reopenSavedLogFiles().size());
        reopen();
        assertTrue(log.create(replica(3), Configuration.NONE, 4)
                .restored()
                .hardState()
                .recovering());
        assertFalse(log.create(replica(4), Configuration.NONE, 4)
                .restored()
                .hardState()
                .recovering());
    }

    @Test
    void vanishedRegistrationRefusesTheHost() {
        directory.store().write(new WriteBatch().delete(key('R', 1)), true);
        AmnesiaException refusal = assertThrows(AmnesiaException.class, this::reopen);
        assertEquals(
                "this host has created 3 replicas, but finds 2",
                refusal.verdict().why());
    }

    @Test
    void removalLeavesNoKeyOfTheReplica() {
        log.remove(replica(1), 5);
        log.commit();
        assertEquals(
                List.of(0L, 2L), reopen().stream().map(it -> it.id().groupId()).toList());
        assertEquals(5, log.catalogVersion());
        List<byte[]> left = new ArrayList<>();
        for (char kind : new char[] {'G', 'R', 'S'}) {
            directory.store().scan(key(kind, 1), key(kind, 2), (key, value) -> left.add(key));
        }
        assertEquals(List.of(), left);
    }

    private Path data() {
        return home.resolve("data");
    }

    private List<Stored> open() {
        directory = HostDirectory.open(data(), IDENTITY);
        log = SharedLog.open(directory.store(), directory.slots(), SELF, directory.verdict(), MarkSync.LATER);
        return log.openReplicas(1 << 20);
    }

    private List<Stored> reopen() {
        directory.close();
        return open();
    }

    private void saveLogFiles() throws IOException {
        directory.close();
        Directories.copy(data().resolve("log"), home.resolve("saved"), file -> true);
        open();
    }

    /** The disk loses everything that LevelDB has written since {@link #saveLogFiles}. */
    private List<Stored> reopenSavedLogFiles() throws IOException {
        directory.close();
        Directories.delete(data().resolve("log"));
        Directories.copy(home.resolve("saved"), data().resolve("log"), file -> true);
        Directories.delete(home.resolve("saved"));
        return open();
    }

    private static ReplicaId replica(long groupId) {
        return new ReplicaId(groupId, new Member(SELF.nodeId(), groupId));
    }

    private static byte[] key(char kind, long groupId, byte... rest) {
        return ByteBuffer.allocate(17 + rest.length)
                .put((byte) kind)
                .putLong(groupId)
                .putLong(groupId)
                .put(rest)
                .array();
    }

    private static List<String> verdicts(List<Stored> found) {
        return found.stream().map(Stored::verdict).toList();
    }
}

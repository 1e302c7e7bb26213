package dev.seaworthy.sweep;

import static dev.seaworthy.sweep.Checks.assertEquals;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.seaworthy.engine.application.ApplicationLimits;
import dev.seaworthy.engine.application.CommandPrefix;
import dev.seaworthy.engine.application.Renumbering;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.durable.Database;
import dev.seaworthy.engine.durable.DurableLimits;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.host.LogStart;
import dev.seaworthy.engine.host.Restored;
import dev.seaworthy.engine.host.StorageBatch;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.KvReply;
import dev.seaworthy.kv.Put;
import dev.seaworthy.kv.Range;
import dev.seaworthy.kv.codec.KvCodec;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.server.repair.Operator;
import dev.seaworthy.service.application.UserMachine;
import dev.seaworthy.service.backup.AddressFile;
import dev.seaworthy.service.repair.MemberRecovery;
import dev.seaworthy.storage.DataDirectory;
import dev.seaworthy.storage.LevelDbOptions;
import dev.seaworthy.storage.LogMigration;
import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.storage.MarkSync;
import dev.seaworthy.storage.SegmentOptions;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.StoreIdentity;
import dev.seaworthy.storage.directory.DirectoryStartup;
import dev.seaworthy.storage.directory.LogFolder;
import dev.seaworthy.storage.directory.RuntimeMarker;
import dev.seaworthy.storage.state.StateDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/** The storage of a running member, which gets the batches that its replica would write. Works on any file system. */
final class SweptMember implements AutoCloseable {
    static final char KEYS = 'k';
    static final char COMMANDS = 'c';
    static final StoreIdentity IDENTITY = new StoreIdentity(7, new Member(1, 10));
    static final Configuration ALONE = Configuration.ofVoters(List.of(IDENTITY.member()));
    static final Renumbering NUMBERS = Renumbering.at(1_800_000_000_000L);

    /** Small, so that a few batches fill a file. */
    private static final LevelDbOptions LEVEL_DB = new LevelDbOptions(64 << 10, 4 << 10, 0);

    private static final SegmentOptions SEGMENTS = new SegmentOptions(32 << 10, 1, 0);

    private final DataDirectory directory;
    private final MemoryLedger memory = new MemoryLedger();
    private final CompositeStateMachine state;
    private final List<EntryId> retained = new ArrayList<>();

    /** Null if the application is in memory. */
    private Database database;

    private SnapshotMeta snapshot;
    private EntryId baseAtStart;
    private long term;
    private long ioSeq;
    private boolean hasUncommitted;

    private interface DatabaseCall {
        void run() throws Exception;
    }

    SweptMember(Path data, boolean isDurable) throws IOException {
        this(data, machine(isDurable));
    }

    /** @throws StoreException also if the replica would have to recover, which it cannot do alone */
    SweptMember(Path data, UserMachine machine) throws IOException {
        StoreIdentity identity = DataDirectory.identityOf(data);
        directory = DirectoryStartup.open(
                data,
                RuntimeMarker.SERVER,
                () -> DataDirectory.open(data, identity, MarkSync.LATER, LEVEL_DB, SEGMENTS),
                DataDirectory::close,
                warning -> {});
        state = new CompositeStateMachine(records -> {}, machine instanceof UserMachine.Durable ? null : memory);
        try {
            load(directory.log().restored(), machine);
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    /** Creates a directory in one of the formats, and gives it a history of several processes. Returns the format. */
    static String build(Path data, boolean isDurable, Random random) throws IOException {
        int format = random.nextInt(4);
        DataDirectory.init(data, IDENTITY, ALONE, format < 2 ? LogStoreKind.SEGMENTS : LogStoreKind.LEVELDB);
        new AddressFile(data).write(Map.of(1L, HostPort.parse("localhost:1")));
        if (format == 1) {
            LogMigration.migrate(new LogFolder(data, LogStoreKind.LEVELDB).withFormat(1));
        }
        for (int starts = 1 + random.nextInt(3); starts > 0; starts--) {
            try (SweptMember member = new SweptMember(data, isDurable)) {
                for (int steps = 2 + random.nextInt(14); steps > 0; steps--) {
                    member.step(random);
                }
            }
        }
        return List.of("segments", "one database", "rotating", "rotating").get(format) + (isDurable ? ", durable" : "");
    }

    /** Makes a cluster of one from a stopped member. */
    static void recover(Path data, UserMachine machine, long revisionBump, Operator operator) throws IOException {
        new MemberRecovery(data, List.of(), machine, NUMBERS, revisionBump, () -> 5, operator).run(Optional.empty());
    }

    static UserMachine machine(boolean isDurable) {
        return isDurable ? new UserMachine.Durable(DiskLedger::new) : new UserMachine.InMemory(new MemoryLedger());
    }

    private void load(Restored log, UserMachine machine) throws IOException {
        if (log.hardState().recovering()) {
            throw new StoreException("the member has lost entries: " + directory.verdict());
        }
        term = log.hardState().term() + 1;
        snapshot = log.start() == null ? null : log.start().snapshot();
        retained.add(snapshot == null ? EntryId.ZERO : snapshot.last());
        baseAtStart = log.base();
        if (snapshot != null) {
            state.restore(directory.snapshots().open(snapshot));
        }
        if (machine instanceof UserMachine.Durable durable) {
            StateDirectory files = new StateDirectory(directory.path().resolve(StateDirectory.NAME));
            files.recover();
            call(() -> database = Database.open(
                    durable.factory().open(files.current()), ApplicationLimits.DEFAULT, DurableLimits.DEFAULT));
            if (database.lastCommand() < state.databaseIndex()) {
                throw new StoreException("the database has lost commands");
            }
        }
        for (LogEntry entry : last().index() < log.lastIndex()
                ? directory.log().read(last().index() + 1, log.lastIndex())
                : List.<LogEntry>of()) {
            hasUncommitted = !Values.numbersIn(new String(entry.payload(), ISO_8859_1), Values.UNCOMMITTED)
                    .isEmpty();
            if (!hasUncommitted) {
                apply(entry);
            }
        }
    }

    private static void call(DatabaseCall call) throws IOException {
        try {
            call.run();
        } catch (Exception e) {
            throw new IOException(e);
        }
    }

    private EntryId last() {
        return retained.get(retained.size() - 1);
    }

    private void apply(LogEntry entry) throws IOException {
        retained.add(new EntryId(entry.term(), entry.index()));
        if (database != null && CompositeStateMachine.APPLICATION.matches(entry.payload())) {
            call(() -> database.applyMissing(List.of(entry), CompositeStateMachine.APPLICATION));
        } else {
            var _ = state.apply(entry.index(), entry.timeNanos(), entry.payload());
        }
    }

    /** Commits one key and one command, sometimes over entries of a deposed leader, and sometimes takes a snapshot. */
    void step(Random random) throws IOException {
        if (random.nextInt(5) == 0) {
            append(Collections.nCopies(1 + random.nextInt(5), put(Values.UNCOMMITTED, 1, 0)));
            hasUncommitted = true;
            term++;
        }
        commit(random.nextInt(random.nextBoolean() ? 100 : 16_000));
        int choice = random.nextInt(7);
        if (database != null && choice < 3) {
            syncDatabase();
        }
        if (choice == 0) {
            takeSnapshot(retained.get(random.nextInt(retained.size())));
        } else if (choice == 1) {
            var _ = directory.log().freeSpace();
        }
    }

    /** Commits one key and one command. */
    void commit(int paddingBytes) throws IOException {
        CommandPrefix prefix = CompositeStateMachine.APPLICATION;
        int next = Values.count(valuesOf(KEYS), KEYS) + 1;
        for (LogEntry entry : append(List.of(
                put(KEYS, next, paddingBytes),
                prefix.add(Values.openSession()),
                prefix.add(Values.execute(last().index() + 2, Values.of(COMMANDS, next)))))) {
            apply(entry);
        }
    }

    private void syncDatabase() throws IOException {
        call(database.machine()::sync);
        state.continueAfterDatabase(database.lastCommand(), 0);
    }

    /** Takes a snapshot, and keeps the log. */
    void takeSnapshot() throws IOException {
        if (database != null) {
            syncDatabase();
        }
        takeSnapshot(baseAtStart);
    }

    /** Appends entries of a leader with a later term than all others, which are never committed. */
    void appendVoidEntries(int count) {
        term += 1_000;
        append(Collections.nCopies(count, put(Values.UNCOMMITTED, 1, 0)));
    }

    /** Writes and verifies a checkpoint, as a backup does. */
    void checkBackup(Path folder) throws IOException {
        Files.createDirectory(folder);
        call(() -> database.machine().checkpoint(folder).write());
        call(() -> database.machine().verifyCheckpoint(folder));
    }

    static byte[] put(char series, int number, int paddingBytes) {
        String key = String.format(Locale.ROOT, "%c%04d", series, number);
        return KvCodec.encode(new Put(
                key.getBytes(ISO_8859_1),
                (Values.of(series, number) + " ".repeat(paddingBytes)).getBytes(ISO_8859_1),
                false));
    }

    private List<LogEntry> append(List<byte[]> commands) {
        long first = last().index() + 1;
        List<LogEntry> entries = new ArrayList<>();
        commands.forEach(it -> entries.add(new LogEntry(first + entries.size(), term, EntryKind.COMMAND, 0, it)));
        HardState voted = term > last().term() ? new HardState(term, null, 0, false) : null;
        directory.log().write(new StorageBatch(++ioSeq, voted, hasUncommitted ? first : 0, null, entries));
        hasUncommitted = false;
        return entries;
    }

    private void takeSnapshot(EntryId base) {
        SnapshotMeta old = snapshot;
        snapshot = directory.snapshots().save(last(), 0, 0, ALONE, state.snapshot());
        directory.log().write(new StorageBatch(++ioSeq, null, 0, new LogStart(snapshot, base), List.of()));
        retained.subList(0, Math.max(0, retained.indexOf(base))).clear();
        if (old != null) {
            directory.snapshots().drop(old);
        }
    }

    /** What the member serves of a series, joined. */
    String valuesOf(char series) throws IOException {
        StringBuilder values = new StringBuilder();
        if (series == COMMANDS) {
            call(() -> values.append(new String(
                    database == null ? memory.query(null) : database.machine().query(null), ISO_8859_1)));
        } else {
            Range range = Range.of(new KeyRange(new byte[] {(byte) series}, new byte[] {(byte) (series + 1)}));
            KvReply.RangeReply found =
                    (KvReply.RangeReply) KvCodec.decodeReply(state.query(KvCodec.encodeQuery(range)));
            found.pairs().forEach(pair -> values.append(new String(pair.value(), ISO_8859_1).stripTrailing()));
        }
        return values.toString();
    }

    /** Starts a member, and returns how many of its steps it serves. */
    static int stepsIn(Path data, boolean isDurable) throws IOException {
        try (SweptMember member = new SweptMember(data, isDurable)) {
            return member.steps();
        }
    }

    int steps() throws IOException {
        int steps = Values.count(valuesOf(KEYS), KEYS);
        assertEquals(Values.upTo(COMMANDS, steps), valuesOf(COMMANDS));
        return steps;
    }

    @Override
    public void close() {
        directory.close();
        if (database != null) {
            Checks.assertCompletes(database.machine()::close);
        }
    }
}

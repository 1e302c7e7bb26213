package dev.seaworthy.kv.members;

import dev.seaworthy.engine.application.CommandPrefix;
import dev.seaworthy.engine.application.HostedApplication;
import dev.seaworthy.engine.digest.DigestSource;
import dev.seaworthy.engine.host.IncrementalWork;
import dev.seaworthy.engine.host.SnapshotLoader;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.engine.session.SnapshotInput;
import dev.seaworthy.kv.mvcc.StoreLimits;
import dev.seaworthy.kv.store.KvStateMachine;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The key-value store together with the member records and, if the cluster runs one, the application: a state machine
 * beside the store. Commands and queries that begin with {@link MemberCodec#FIRST_BYTE} are for the records, those that
 * begin with {@link #APPLICATION} for the application, all others for the store.
 *
 * <p>A snapshot consists of the following, in this order and big-endian: version 'M' as a byte; {@link #lastApplied}
 * and {@link #timeNanos} as 64 bits each; the size of the records as 32 bits, and the records as encoded by
 * {@link MemberCodec}; and the store's own snapshot. Once a command was applied to the application, the version is 'S',
 * the store's snapshot is in pieces, each after its size as 32 bits, with a size of 0 at the end, and the application's
 * snapshot follows, as its {@link HostedApplication} writes it.
 *
 * <p>Not thread-safe. Calls never overlap, as {@link StateMachine} describes.
 */
public final class CompositeStateMachine implements StateMachine, IncrementalWork, DigestSource.Provider {
    /** Marks the commands and queries for the application. */
    public static final CommandPrefix APPLICATION = CommandPrefix.of((byte) 'S');

    /** Differs from the first byte of the store's own snapshots, 2. */
    private static final byte VERSION = 'M';

    private static final byte VERSION_WITH_APPLICATION = 'S';

    private static final byte[] NOTHING = {};

    private final Consumer<MemberDirectory> changed;
    private final Application application;
    private final StoreLimits limits;
    private Driver driver = new Driver() {};
    private KvStateMachine store;
    private volatile MemberDirectory directory = MemberDirectory.NONE;
    private long lastApplied;
    private long timeNanos;

    /** The server that runs this state machine on its replica. It follows the changes, and paces the slow work. */
    public interface Driver {
        /** A step of a command has ended. */
        default void onStep(boolean isLast) {}

        default void onApplied(byte[] command, byte[] result) {}

        /** Whether a step of the cleanup may run now. */
        default boolean allowsCleanup() {
            return true;
        }

        /** Such a step has left more to do. */
        default void onCleanupStep() {}

        /** See {@link SnapshotLoader#freeMemory}. */
        default boolean freeMemory(boolean saving) {
            return true;
        }

        /** A snapshot has replaced the state. */
        default void onRestored() {}
    }

    /**
     * Creates an empty store without member records. The state of the application is kept as it is, but commands for it
     * cannot be applied.
     *
     * @param changed called with the records whenever they have changed, on the thread that applies commands; must not
     *     block
     */
    public CompositeStateMachine(Consumer<MemberDirectory> changed) {
        this(changed, null);
    }

    /**
     * The same with the application.
     *
     * @param machine owned exclusively by this object from now on; null if there is none. It gets sessions, unless it
     *     is a {@link HostedApplication} already
     */
    public CompositeStateMachine(Consumer<MemberDirectory> changed, StateMachine machine) {
        this(changed, machine, StoreLimits.DEFAULT);
    }

    /** The same with other limits than a node's, for the simulator. */
    public CompositeStateMachine(Consumer<MemberDirectory> changed, StateMachine machine, StoreLimits limits) {
        this.changed = changed;
        this.limits = limits;
        store = new KvStateMachine(limits);
        application = new Application(machine);
    }

    /** Sets the only driver. */
    public void driveWith(Driver server) {
        driver = server;
    }

    /** Puts a store without a log in the place of the current one. Used to begin a cluster with it. */
    public void replaceStore(KvStateMachine initial) {
        store = initial;
    }

    @Override
    public boolean prepare(long index, long now, byte[] command) {
        boolean isLast =
                APPLICATION.matches(command) || MemberCodec.isMeant(command) || store.prepare(index, now, command);
        driver.onStep(isLast);
        return isLast;
    }

    @Override
    public boolean needsCleanup() {
        return driver.allowsCleanup() && store.needsCleanup();
    }

    @Override
    public void cleanUp() {
        store.cleanUp();
        if (store.needsCleanup()) {
            driver.onCleanupStep();
        }
    }

    @Override
    public byte[] apply(long index, long now, byte[] command) {
        lastApplied = index;
        timeNanos = now;
        byte[] result = APPLICATION.matches(command)
                ? application.machine().apply(index, now, APPLICATION.remove(command))
                : MemberCodec.isMeant(command) ? change(command) : store.apply(index, now, command);
        driver.onApplied(command, result);
        return result;
    }

    /** Marks a query, or a command of a session, as one for the application. */
    public static byte[] forApplication(byte[] bytes) {
        return APPLICATION.add(bytes);
    }

    private byte[] change(byte[] bytes) {
        MemberCommand command;
        try {
            command = MemberCodec.decodeCommand(bytes);
        } catch (IllegalArgumentException meaningless) {
            return MemberCodec.encodeAnswer(null);
        }
        MemberRecord record = null;
        MemberDirectory next = directory;
        switch (command) {
            case MemberCommand.Enroll enroll -> record = NodeIdAllocator.record(directory, enroll);
            case MemberCommand.Describe describe -> record = describedRecord(describe.record());
            case MemberCommand.Introduce introduce -> record = introducedRecord(introduce.record());
            case MemberCommand.Forget forget -> next = directory.without(forget.nodeId());
        }
        setDirectory(record == null ? next : next.with(record));
        return MemberCodec.encodeAnswer(record);
    }

    private MemberRecord describedRecord(MemberRecord described) {
        MemberRecord before = directory.of(described.member().nodeId());
        return before == null
                ? firstRecord(described)
                : described.filledBy(before).withToVote(before.toVote());
    }

    private MemberRecord introducedRecord(MemberRecord described) {
        MemberRecord before = directory.of(described.member().nodeId());
        return before == null ? firstRecord(described) : before.filledBy(described);
    }

    /** Returns a node's first record; null if the record limit is reached. */
    private MemberRecord firstRecord(MemberRecord described) {
        return NodeIdAllocator.hasCapacity(directory) ? described : null;
    }

    private void setDirectory(MemberDirectory next) {
        boolean same = next.equals(directory);
        directory = next;
        if (!same) {
            changed.accept(next);
        }
    }

    /**
     * Answers a query. An empty query has an empty answer: it is for callers that only need to know when the state is
     * recent enough to read a {@link KvStateMachine#view}.
     */
    @Override
    public byte[] query(byte[] query) {
        if (query.length == 0) {
            return NOTHING;
        } else if (APPLICATION.matches(query)) {
            return application.machine().query(APPLICATION.remove(query));
        }
        return MemberCodec.isQuery(query) ? MemberCodec.encode(directory) : store.query(query);
    }

    /** Takes constant time, except for encoding the records, which are few. */
    @Override
    public SnapshotView snapshot() {
        SnapshotView other = application.hasState() ? application.snapshot() : null;
        return new View(lastApplied, timeNanos, MemberCodec.encode(directory), store.snapshot(), other);
    }

    /** @param application null if it has no state yet */
    private record View(
            long lastApplied, long timeNanos, byte[] directory, SnapshotView store, SnapshotView application)
            implements SnapshotView {
        @Override
        public void writeTo(OutputStream stream) throws IOException {
            DataOutputStream out = new DataOutputStream(stream);
            out.writeByte(application == null ? VERSION : VERSION_WITH_APPLICATION);
            out.writeLong(lastApplied);
            out.writeLong(timeNanos);
            out.writeInt(directory.length);
            out.write(directory);
            out.flush();
            if (application == null) {
                store.writeTo(stream);
                return;
            }
            ChunkedOutputStream pieces = new ChunkedOutputStream(stream);
            store.writeTo(pieces);
            pieces.finish();
            application.writeTo(stream);
        }
    }

    @Override
    public void restore(InputStream stream) throws IOException {
        load(stream).install();
    }

    /** For tools: restores all but the application. Returns the stream of its state, if the snapshot has one. */
    public Optional<InputStream> restoreWithoutApplication(InputStream stream) throws IOException {
        BufferedInputStream buffered = new BufferedInputStream(stream);
        int version = readVersion(buffered);
        install(read(buffered, version));
        return version == VERSION ? Optional.empty() : Optional.of(buffered);
    }

    /** Reads a snapshot up to the application's state, in constant memory. Returns false if it has none. */
    public static boolean skipToApplication(InputStream snapshot) throws IOException {
        if (readVersion(snapshot) == VERSION) {
            return false;
        }
        DataInputStream in = new DataInputStream(snapshot);
        in.skipNBytes(2 * Long.BYTES);
        in.skipNBytes(in.readInt());
        new ChunkedInputStream(in).transferTo(OutputStream.nullOutputStream());
        return true;
    }

    @Override
    public SnapshotLoader snapshotLoader() {
        return new SnapshotLoader() {
            @Override
            public boolean freeMemory(boolean saving) {
                return driver.freeMemory(saving);
            }

            @Override
            public Installer load(InputStream in) throws IOException {
                return CompositeStateMachine.this.load(in);
            }
        };
    }

    private SnapshotLoader.Installer load(InputStream stream) throws IOException {
        BufferedInputStream buffered = new BufferedInputStream(stream);
        int version = readVersion(buffered);
        Loaded loaded = read(buffered, version);
        SnapshotLoader.Installer ofApplication =
                version == VERSION ? this::requireNoApplicationState : application.load(buffered);
        return () -> {
            ofApplication.install(); // first: if it refuses, nothing has changed yet
            install(loaded);
            driver.onRestored();
        };
    }

    /** A snapshot's content up to the application's state. */
    private record Loaded(long lastApplied, long timeNanos, MemberDirectory directory, KvStateMachine store) {}

    private static int readVersion(InputStream stream) throws IOException {
        int version = new SnapshotInput(stream).version(VERSION, VERSION_WITH_APPLICATION);
        if (version != VERSION && version != VERSION_WITH_APPLICATION) {
            throw new IllegalArgumentException("snapshot of version " + version + ", which this code does not know");
        }
        return version;
    }

    private Loaded read(InputStream stream, int version) throws IOException {
        SnapshotInput in = new SnapshotInput(stream);
        long index = in.number("lastApplied", 0, Long.MAX_VALUE);
        long time = in.number("time", 0, Long.MAX_VALUE);
        MemberDirectory records = MemberCodec.decodeDirectory(in.bytes("records", Integer.MAX_VALUE));
        KvStateMachine restored = new KvStateMachine(limits);
        restored.restore(version == VERSION ? stream : new ChunkedInputStream(stream));
        return new Loaded(index, time, records, restored);
    }

    private void requireNoApplicationState() {
        if (application.hasState()) {
            throw new IllegalArgumentException("the snapshot lacks the application's state");
        }
    }

    private void install(Loaded loaded) {
        store = loaded.store();
        lastApplied = loaded.lastApplied();
        timeNanos = loaded.timeNanos();
        setDirectory(loaded.directory());
    }

    @Override
    public long lastApplied() {
        return lastApplied;
    }

    @Override
    public DigestSource digestSource() {
        return new CompositeDigests(this, hasApplication() ? application().digestSource() : DigestSource.NONE);
    }

    /** True: commands are kept, and neither they nor answers are ever changed. */
    @Override
    public boolean sharesArrays() {
        return true;
    }

    /** Cluster time of the last command applied; 0 if there was none. */
    public long timeNanos() {
        return timeNanos;
    }

    /** The records of the members. May be called by any thread. */
    public MemberDirectory directory() {
        return directory;
    }

    /** @throws IllegalArgumentException if the cluster has used an application whose code is not here */
    public void requireApplicationIfUsed() {
        if (application.hasState()) {
            var _ = application.machine();
        }
    }

    /** Whether the code of an application is here, so that commands for it can be applied. */
    public boolean hasApplication() {
        return application.hasMachine();
    }

    /** @throws IllegalArgumentException if the code of the application is not here */
    public HostedApplication application() {
        return application.machine();
    }

    /** Whether a command was ever applied to the application. */
    public boolean hasApplicationState() {
        return application.hasState();
    }

    /**
     * For tools, which create this object without an application: the last command that the database of a durable
     * application must have; 0 if this state needs no database.
     */
    public long databaseIndex() {
        return application.databaseIndex();
    }

    /** Likewise for tools: makes this state continue after the index and cluster time of a database's last command. */
    public void continueAfterDatabase(long index, long databaseNanos) {
        application.setDatabaseIndex(index);
        lastApplied = Math.max(lastApplied, index);
        timeNanos = Math.max(timeNanos, databaseNanos);
    }

    /** Likewise for the snapshot of an application in memory, which is not loaded but read whenever it is needed. */
    public void continueAfterSnapshot(SnapshotView state, long index, long applicationNanos) {
        continueAfterDatabase(index, applicationNanos);
        application.setExternalState(state);
    }

    /** The application's part of a {@link #snapshot}. */
    public SnapshotView applicationSnapshot() {
        return application.snapshot();
    }

    public KvStateMachine store() {
        return store;
    }

    /**
     * Replaces the records without going through the log. Used to turn the state of one cluster into that of a new one.
     *
     * @param records the records of the new cluster's members
     */
    public void replaceRecords(MemberDirectory records) {
        setDirectory(records);
    }
}

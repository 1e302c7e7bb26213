package dev.seaworthy.engine.durable;

import dev.seaworthy.engine.application.ApplicationLimits;
import dev.seaworthy.engine.application.ApplicationStateMachine;
import dev.seaworthy.engine.application.ApplicationView;
import dev.seaworthy.engine.application.CommandPrefix;
import dev.seaworthy.engine.application.HostedApplication;
import dev.seaworthy.engine.core.Capabilities;
import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.engine.digest.DigestSource;
import dev.seaworthy.engine.evaluation.EvaluationPorts;
import dev.seaworthy.engine.evaluation.Evaluator;
import dev.seaworthy.engine.host.ReplicaExtension;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.engine.session.RetainedAnswers;
import dev.seaworthy.engine.session.StateDigest;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A {@link DurableStateMachine} as its replica sees it. Its {@linkplain #extensions extension} runs commands and
 * queries on other threads; this state machine only hands out their results. A snapshot is
 * {@link ApplicationStateMachine#DURABLE_FORMAT} and {@link #lastApplied} as 64 bits.
 *
 * <p>Called on the replica's thread, except {@link #open} and {@link #close}.
 */
public final class DurableApplication implements HostedApplication {
    private static final byte[] NO_RESULT = {};

    private final DatabaseHandle database;
    private final BatchApplier batches;
    private final DurableExtension extension;
    private final ApplicationLimits applicationLimits;
    private final int supportedVersion;
    private long lastApplied;

    /** Empty if the database already had the last command. */
    private OptionalLong lastEffects = OptionalLong.empty();

    /** The digest after that command, if this process has executed it. */
    private OptionalLong lastState = OptionalLong.empty();

    private DurableApplication(
            DurablePorts ports, DatabaseHandle database, CommandPrefix prefix, DurableLimits limits) {
        this.database = database;
        batches = new BatchApplier(database, prefix, limits, ports.observer());
        extension = new DurableExtension(ports, database, batches, prefix, limits);
        applicationLimits = database.get().application().limits();
        supportedVersion = database.get().application().supportedVersion();
    }

    /**
     * Opens the database on the calling thread. No other process may be using its files. If they prove damaged, the
     * replica will fetch a checkpoint, or halt if it is the only voter.
     *
     * @throws IllegalArgumentException if it cannot be opened, with the cause
     */
    public static DurableApplication open(
            DurablePorts ports, CommandPrefix prefix, ApplicationLimits applicationLimits, DurableLimits limits) {
        DatabaseHandle database = new DatabaseHandle(ports, applicationLimits, limits);
        try {
            database.open();
        } catch (Exception e) {
            throw new IllegalArgumentException("the durable state machine cannot be opened: " + e, e);
        }
        return new DurableApplication(ports, database, prefix, limits);
    }

    /** Returns the result of the command's batch; an empty array if the database already had the command. */
    @Override
    public byte[] apply(long index, long timeNanos, byte[] command) {
        if (index > batches.lastCommand()) {
            throw new IllegalStateException(
                    "the replica was created without the extensions of its durable state machine");
        }
        lastApplied = index;
        Database.Result result = batches.takeResult(index);
        lastEffects = result == null ? OptionalLong.empty() : OptionalLong.of(result.effects());
        lastState = result == null ? OptionalLong.empty() : result.state();
        if (result == null) {
            extension.host().probe(DurableProbe.COMMAND_SKIPPED);
        }
        return result == null ? NO_RESULT : result.bytes();
    }

    @Override
    public DigestSource digestSource() {
        return new DigestSource() {
            @Override
            public StateDigest state() {
                OptionalLong state = isAheadOfReplica() ? lastState : batches.stateDigest();
                return state.isPresent() ? new StateDigest(0, state.getAsLong()) : null;
            }

            @Override
            public long version() {
                return batches.stateDigest().isPresent() ? comparedVersion() : 0;
            }

            @Override
            public boolean addEffects(long index, Digest digest) {
                lastEffects.ifPresent(digest::add);
                return lastEffects.isPresent();
            }
        };
    }

    @Override
    public byte[] query(byte[] query) {
        throw new UnsupportedOperationException("the extension answers the queries of a durable state machine");
    }

    @Override
    public SnapshotView snapshot() {
        byte[] bytes = encodeSnapshot(lastApplied);
        return out -> out.write(bytes);
    }

    /** Returns the snapshot that requires a database with the commands up to this index. */
    public static byte[] encodeSnapshot(long index) {
        return ByteBuffer.allocate(1 + Long.BYTES)
                .put(ApplicationStateMachine.DURABLE_FORMAT)
                .putLong(index)
                .array();
    }

    /** The inverse of {@link #encodeSnapshot}; 0 for any other bytes. */
    public static long decodeSnapshot(byte[] bytes) {
        return bytes.length == 1 + Long.BYTES && bytes[0] == ApplicationStateMachine.DURABLE_FORMAT
                ? ByteBuffer.wrap(bytes).getLong(1)
                : 0;
    }

    @Override
    public void restore(InputStream in) throws IOException {
        if (in.read() != ApplicationStateMachine.DURABLE_FORMAT) {
            throw new IllegalArgumentException("the cluster's state machine is in memory, but this member's is a"
                    + " DurableStateMachine: move the data to a new cluster instead. For a typed service, restore a"
                    + " backup; with --dir, add --tables disk");
        }
        long index = new DataInputStream(in).readLong();
        if (index > batches.lastCommand() && !database.isAbandoned()) {
            throw new IllegalArgumentException(
                    "the durable state machine ends at entry " + batches.lastCommand() + ", but was synced up to entry "
                            + index
                            + ": commit must store its record, readRecord return it, and sync make it durable."
                            + " If they do, files were lost, so replace this member");
        }
        lastApplied = index;
        lastState = OptionalLong.empty();
    }

    /** The last command that the replica has reached. The database may be ahead. */
    @Override
    public long lastApplied() {
        return lastApplied;
    }

    @Override
    public boolean sharesArrays() {
        return true;
    }

    /** The view after the database's last batch. */
    @Override
    public ApplicationView view() {
        return batches.view();
    }

    @Override
    public RetainedAnswers answers() {
        return batches.answers();
    }

    @Override
    public boolean isAheadOfReplica() {
        return batches.lastCommand() > lastApplied;
    }

    @Override
    public int supportedVersion() {
        return supportedVersion;
    }

    @Override
    public ApplicationLimits limits() {
        return applicationLimits;
    }

    @Override
    public Optional<String> stampSchema() {
        return batches.stampSchema();
    }

    @Override
    public int capabilities() {
        return Capabilities.APPLICATION_VERSIONS | Capabilities.CHECKPOINTS;
    }

    @Override
    public Evaluator evaluator() {
        return batches.evaluator();
    }

    @Override
    public List<ReplicaExtension> extensions(CommandPrefix prefix, EvaluationPorts evaluation) {
        extension.evaluation = evaluation;
        return List.of(extension);
    }

    /** Takes a checkpoint between two batches. The replica must have started. */
    public void checkpoint(CheckpointListener listener) {
        extension.scheduler().checkpoint(listener);
    }

    /** The same without waiting for the replica to reach the database, which it cannot do without a quorum. */
    public void checkpointEvenIfAhead(CheckpointListener listener) {
        extension.scheduler().checkpointForMembers(listener);
    }

    /** Deletes a checkpoint in the background. */
    public void deleteCheckpoint(Manifest manifest) {
        extension.scheduler().deleteCheckpoint(manifest.id());
    }

    /** Whether the database or its last checkpoint has proved damaged. May be called by any thread. */
    public boolean hasFailedVerification() {
        return database.hasFailedVerification();
    }

    /** The open database, for inspection while no job runs; null after a failed installation. */
    public Database database() {
        return database.get();
    }

    /** Closes the database. The replica must have stopped, and all jobs ended. May be repeated. */
    public void close() throws Exception {
        database.close();
    }
}

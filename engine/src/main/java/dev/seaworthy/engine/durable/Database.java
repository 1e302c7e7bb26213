package dev.seaworthy.engine.durable;

import dev.seaworthy.engine.application.ApplicationCommand;
import dev.seaworthy.engine.application.ApplicationLimits;
import dev.seaworthy.engine.application.ApplicationStateMachine;
import dev.seaworthy.engine.application.CommandPrefix;
import dev.seaworthy.engine.entry.Encodable;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.engine.machine.DataCorruption;
import dev.seaworthy.engine.machine.DurableStateMachine;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * An open {@link DurableStateMachine} with the sessions, timers and events that its records hold. Synchronous, so tools
 * can use it without a replica. For one thread at a time, except {@link #visibleIndex} and queries of the machine.
 * After an exception it may only be closed.
 */
public final class Database {
    /** @param effects see {@link ApplicationStateMachine#lastEffects} */
    record Result(long index, byte[] bytes, long effects, OptionalLong state) {}

    private final DurableStateMachine machine;
    private final CallJournal journal;
    private final ApplicationStateMachine application;
    private final DurableLimits limits;
    private int nextSlot;
    private long snapshotBytes;
    private long deltaBytes;
    /** The last slot that has held a part of a large outcome since the snapshot; 0 for none. */
    private int lastSlotOfParts;

    private OptionalLong state = OptionalLong.empty();
    private volatile long visibleIndex;

    /** Null unless a commit has met damage, after which nobody knows what queries see. */
    private volatile Exception commitDamage;

    private Database(DurableStateMachine machine, ApplicationLimits applicationLimits, DurableLimits limits) {
        this.machine = machine;
        journal = new CallJournal(machine);
        application = new ApplicationStateMachine(journal, applicationLimits);
        this.limits = limits;
    }

    /** Reads the records of a state machine that has just been opened. Closes it if that fails. */
    public static Database open(DurableStateMachine machine, ApplicationLimits applicationLimits, DurableLimits limits)
            throws Exception {
        return open(machine, applicationLimits, limits, null);
    }

    /** The same for a salvaged database. Records after a missing one are discarded, which is reported as a loss. */
    public static Database openSalvaged(DurableStateMachine machine, ApplicationLimits limits, Consumer<String> losses)
            throws Exception {
        return open(machine, limits, DurableLimits.DEFAULT, losses);
    }

    /** @param losses null unless it was salvaged */
    private static Database open(
            DurableStateMachine machine,
            ApplicationLimits applicationLimits,
            DurableLimits limits,
            Consumer<String> losses)
            throws Exception {
        Objects.requireNonNull(machine, "the factory returned null instead of a DurableStateMachine");
        try {
            Database database = new Database(machine, applicationLimits, limits);
            database.readRecords(losses != null);
            if (losses != null && database.discardLaterRecords()) {
                losses.accept("what has changed in sessions, timers and events after entry " + database.lastCommand());
            }
            database.state = machine.stateDigest();
            return database;
        } catch (Exception e) {
            try {
                machine.close();
            } catch (Exception alsoFailed) {
                e.addSuppressed(alsoFailed);
            }
            throw e;
        }
    }

    private void readRecords(boolean mayHaveGap) throws Exception {
        CommitRecord snapshot = CommitRecord.read(machine, 0);
        if (snapshot != null) {
            application.restore(new ByteArrayInputStream(snapshot.body()));
            count(snapshot);
        }
        for (int slot = 1; slot <= CommitRecord.SLOT_MAX; slot++) {
            CommitRecord delta = CommitRecord.read(machine, slot);
            if (delta == null
                    || delta.previousIndex() < lastCommand()
                    || mayHaveGap && delta.previousIndex() > lastCommand()) {
                break;
            } else if (delta.previousIndex() > lastCommand()) {
                throw new IllegalStateException("the record in slot " + slot + " follows entry " + delta.previousIndex()
                        + ", but the earlier ones end at entry " + lastCommand()
                        + ": commit must replace the record of its slot, and transactions must survive in order");
            }
            replay(new DataInputStream(new ByteArrayInputStream(delta.body())));
            count(delta);
        }
        visibleIndex = lastCommand();
    }

    /** Fills an empty database from the snapshot of an application in memory, whose last part goes to the machine. */
    void importSnapshot(InputStream snapshot, StateMachine content) throws Exception {
        journal.restoreInto(content);
        application.restore(snapshot);
        journal.restoreInto(null);
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        application.snapshot().writeTo(body);
        CommitRecord record = new CommitRecord(0, 0, body.toByteArray());
        machine.commit(0, record.encode());
        count(record);
    }

    /** Returns whether there were any. */
    private boolean discardLaterRecords() throws Exception {
        boolean hasFound = false;
        for (int slot = Math.max(1, nextSlot); slot <= CommitRecord.SLOT_MAX; slot++) {
            CommitRecord delta = CommitRecord.read(machine, slot);
            if (delta != null && delta.previousIndex() >= lastCommand()) {
                machine.commit(slot, new CommitRecord(slot, -1, new byte[0]).encode());
                hasFound = true;
            }
        }
        machine.sync();
        return hasFound;
    }

    private void replay(DataInputStream batch) throws IOException {
        journal.replayFrom(batch);
        while (batch.available() > 0) {
            application.apply(batch.readLong(), batch.readLong(), Encodable.readBytes(batch));
        }
        journal.replayFrom(null);
    }

    private void count(CommitRecord record) {
        nextSlot = record.slot() + 1;
        snapshotBytes = record.slot() == 0 ? record.body().length : snapshotBytes;
        deltaBytes = record.slot() == 0 ? 0 : deltaBytes + record.body().length;
        lastSlotOfParts = hasParts() ? record.slot() : lastSlotOfParts;
    }

    /**
     * Applies commands after {@link #lastCommand}, in as many transactions as their output needs, and returns their
     * results.
     */
    public List<byte[]> applyAll(List<LogEntry> commands, CommandPrefix prefix) throws Exception {
        List<byte[]> results = new ArrayList<>(commands.size());
        while (results.size() < commands.size()) {
            apply(commands.subList(results.size(), commands.size()), prefix).forEach(it -> results.add(it.bytes()));
        }
        return results;
    }

    /** Applies those commands of a survivor's log that come after {@link #lastCommand}. They need not be committed. */
    public void applyMissing(List<LogEntry> commands, CommandPrefix prefix) throws Exception {
        // An uncommitted entry of a former leader can be older than an installed checkpoint.
        long timeNanosMin = application.sessions().timeNanos();
        applyAll(
                commands.stream()
                        .filter(it -> it.index() > lastCommand())
                        .map(it -> new LogEntry(
                                it.index(), it.term(), it.kind(), Math.max(it.timeNanos(), timeNanosMin), it.payload()))
                        .toList(),
                prefix);
    }

    /**
     * Applies the first commands of a batch in one transaction, and returns their results. Small commands can have
     * large results and events, so the transaction ends when those reach {@link DurableLimits#batchBytesMax}.
     *
     * @param batch at least one entry, each with an {@link ApplicationCommand} after the prefix
     */
    List<Result> apply(List<LogEntry> batch, CommandPrefix prefix) throws Exception {
        long previousIndex = lastCommand();
        List<Result> results = new ArrayList<>(batch.size());
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        DataOutputStream delta = new DataOutputStream(body);
        for (LogEntry entry : batch) {
            byte[] command = prefix.remove(entry.payload());
            byte[] result = application.apply(entry.index(), entry.timeNanos(), command);
            state = machine.stateDigest();
            results.add(new Result(entry.index(), result, application.lastEffects(), state));
            delta.writeLong(entry.index());
            delta.writeLong(entry.timeNanos());
            // A replay does not need the user's command, which can be large.
            Encodable.writeBytes(
                    delta, ApplicationCommand.decode(command).withoutUserBytes().encode());
            journal.drainTo(delta);
            if (body.size() >= limits.batchBytesMax() || machine.isBatchFull()) {
                break;
            }
        }
        // Snapshots thus take at most as many bytes as the deltas between them.
        boolean isSnapshotDue = deltaBytes >= snapshotBytes
                && !hasParts()
                && (nextSlot > limits.deltaRecordsMin() || deltaBytes >= limits.batchBytesMax());
        int slot = isSnapshotDue || nextSlot > CommitRecord.SLOT_MAX ? 0 : nextSlot;
        if (slot == 0) {
            body.reset();
            application.snapshot().writeTo(body);
        }
        CommitRecord record = new CommitRecord(slot, previousIndex, body.toByteArray());
        visibleIndex = lastCommand();
        try {
            machine.commit(slot, record.encode());
        } catch (Exception e) {
            commitDamage = DataCorruption.in(e).isPresent() ? e : null;
            throw e;
        }
        count(record);
        // Later deltas may never reach these slots, which can hold 64 MiB.
        for (; slot == 0 && lastSlotOfParts > 0; lastSlotOfParts--) {
            machine.commit(lastSlotOfParts, new CommitRecord(lastSlotOfParts, 0, new byte[0]).encode());
        }
        return results;
    }

    /** A snapshot would copy those of a large outcome several times, and the next entries remove them. */
    private boolean hasParts() {
        return application.view().hasOutcomes()
                && !application.view().outcomes().parts().isEmpty();
    }

    /** The index of the last command; 0 if there is none. */
    public long lastCommand() {
        return application.lastApplied();
    }

    /** The {@link DurableStateMachine#stateDigest} after the last command. */
    OptionalLong stateDigest() {
        return state;
    }

    /** No query that has ended has seen a command after this index. Throws the damage that a commit has met. */
    long visibleIndex() throws Exception {
        if (commitDamage != null) {
            throw commitDamage;
        }
        return visibleIndex;
    }

    /** The sessions, timers, events and version, for inspection only. */
    public ApplicationStateMachine application() {
        return application;
    }

    /** The user's state machine: to query, sync, checkpoint and close it. */
    public DurableStateMachine machine() {
        return machine;
    }
}

package dev.seaworthy.server.repair;

import dev.seaworthy.engine.application.ApplicationLimits;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.server.recovery.SurvivingDatabase;
import dev.seaworthy.storage.Directories;
import dev.seaworthy.storage.files.Folders;
import dev.seaworthy.storage.remedy.Remedy;
import dev.seaworthy.storage.repair.EntryRun;
import dev.seaworthy.storage.repair.IntactCopy;
import dev.seaworthy.storage.state.StateDirectory;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Brings the state of a member to the end of an intact copy. Methods return the last entry that it includes then, and
 * throw {@link IOException} if the copy does not fit the state machine.
 *
 * @param state a new one
 */
public record LogReplay(IntactCopy copy, CompositeStateMachine state, Operator operator) {
    public EntryId inMemory() throws IOException {
        restoreSnapshot();
        copy.log().forEachBatch(commands -> commands.forEach(this::apply));
        return copy.log().last();
    }

    /**
     * Works on a copy of the database, because the member must stay as it was if the recovery is abandoned.
     *
     * @param scratch empty, and gets that copy
     */
    public EntryId withDatabase(DurableStateMachine.Factory factory, StateDirectory scratch, ApplicationLimits limits)
            throws IOException {
        restoreSnapshot();
        if (state.hasApplicationState() && state.databaseIndex() == 0) {
            throw new IOException("its state machine is not a durable one: name the class that the cluster has run");
        }
        scratch.recover();
        Directories.keepPrivate(scratch.current());
        if (copy.neededDatabase().isPresent()) {
            Folders.replaceContent(copy.neededDatabase().get(), scratch.current());
        }
        try (SurvivingDatabase database =
                new SurvivingDatabase(scratch, factory, limits, operator.accepts(Remedy.Accept.DAMAGED_DATABASE))) {
            database.requireCommand(state.databaseIndex());
            replay(copy.log(), database, this::apply);
            if (copy.afterGap().isPresent()) {
                if (!database.skipTo(copy.afterGap().get().base().index())) {
                    operator.onWarning("the database ends at entry " + database.lastCommand()
                            + ", before a gap in the log, so the entries after that gap are lost");
                }
                replay(copy.afterGap().get(), database, ofStore -> {});
            }
            database.finish(List.of());
            database.verify();
            if (database.lastCommand() > 0 || state.databaseIndex() > 0) {
                state.continueAfterDatabase(database.lastCommand(), database.timeNanos());
            }
            return new EntryId(
                    Math.max(1, copy.last().term()), Math.max(copy.last().index(), database.lastCommand()));
        }
    }

    private void restoreSnapshot() throws IOException {
        if (copy.snapshot().isPresent()) {
            try (InputStream in = operator.reading(
                    "loading the snapshot", copy.snapshot().get().get())) {
                state.restore(in);
            }
        }
    }

    private void replay(EntryRun log, SurvivingDatabase database, Consumer<LogEntry> store) throws IOException {
        Predicate<LogEntry> isOfDatabase = it -> CompositeStateMachine.APPLICATION.matches(it.payload());
        log.forEachBatch(commands -> {
            commands.stream().filter(isOfDatabase.negate()).forEach(store);
            commands.stream().filter(isOfDatabase).forEach(this::count);
            database.apply(commands.stream().filter(isOfDatabase).toList(), CompositeStateMachine.APPLICATION);
        });
    }

    private void apply(LogEntry command) {
        count(command);
        byte[] unused = state.apply(command.index(), command.timeNanos(), command.payload());
    }

    private void count(LogEntry command) {
        operator.add("replaying the log", command.payload().length);
    }
}

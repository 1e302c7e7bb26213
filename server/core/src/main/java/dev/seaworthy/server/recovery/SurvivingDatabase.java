package dev.seaworthy.server.recovery;

import dev.seaworthy.engine.application.ApplicationLimits;
import dev.seaworthy.engine.application.CommandPrefix;
import dev.seaworthy.engine.durable.Database;
import dev.seaworthy.engine.durable.DurableLimits;
import dev.seaworthy.engine.durable.NoSpaceException;
import dev.seaworthy.engine.durable.StateFiles;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.engine.machine.IncompatibleStateException;
import dev.seaworthy.storage.DiskFullException;
import dev.seaworthy.storage.platform.OsErrorAdvice;
import dev.seaworthy.storage.remedy.RefusalException;
import dev.seaworthy.storage.remedy.Remedy;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Verifies the copy of a database, brings it to the end of a log, and repairs it. The calls are {@link #verify},
 * {@link #rebuildIfDamaged} or {@link #requireCommand}, those for the log, {@link #repair} and {@link #finish}.
 *
 * <p>If the log begins with the first command, it rebuilds a damaged database. Meanwhile the damaged one waits in the
 * folder for incoming files, and returns if the log ends before it. A damaged database that is needed gets the commands
 * up to the first one that meets the damage, and is then salvaged. Every loss is refused unless it is accepted.
 *
 * <p>Not thread safe. Methods throw {@link IOException} if the state machine throws.
 */
public final class SurvivingDatabase implements AutoCloseable {
    private static final int LOSSES_NAMED_MAX = 20;

    /** A host sends the description in a gRPC status, which has at most 8 KiB after percent-encoding. */
    private static final int LOSSES_BYTES_MAX = 1_800;

    private final StateFiles files;
    private final DurableStateMachine.Factory factory;
    private final ApplicationLimits limits;
    private final boolean acceptsDamage;
    private final List<String> losses = new ArrayList<>();

    /** Null while it is closed, or if it does not open. */
    private Database database;

    /** What was wrong with the copy; empty if nothing. */
    private String damage = "";

    private Condition condition = Condition.SOUND;

    /** The damaged database while the log rebuilds it; otherwise null. */
    private SetAside waiting;

    /** Whether it lacks commands, so that later ones would meet the wrong state. */
    private boolean isBehind;

    private enum Condition {
        SOUND,
        DAMAGED,
        /** Damaged, and a command has failed, so it can only be closed. */
        FAILED,
        /** Sound again, but without some of its content, so it takes no command of the old log. */
        SALVAGED
    }

    private record SetAside(long lastCommand, Condition condition) {}

    private interface UserCall {
        void run() throws Exception;
    }

    /** Tries to open the current database of these files. */
    public SurvivingDatabase(
            StateFiles files, DurableStateMachine.Factory factory, ApplicationLimits limits, boolean acceptsDamage)
            throws IOException {
        this.files = files;
        this.factory = factory;
        this.limits = limits;
        this.acceptsDamage = acceptsDamage;
        failureOf(this::open).ifPresent(cause -> onDamage("the database cannot be opened: " + cause));
    }

    private void open() throws Exception {
        database = Database.open(factory.open(files.current()), limits, DurableLimits.DEFAULT);
    }

    private void onDamage(String description) {
        damage = description;
        condition = Condition.DAMAGED;
    }

    /** Runs the user's verification, if there is one. */
    public void verify() throws IOException {
        if (database != null) {
            verification().ifPresent(cause -> onDamage("the database has failed its verification: " + cause));
        }
    }

    /**
     * That takes a checkpoint, not the files of an open database. The disk may have damaged only that checkpoint, so
     * the database counts as damaged if a second one fails too.
     */
    private Optional<Throwable> verification() throws IOException {
        return verifyCheckpoint().isEmpty() ? Optional.empty() : verifyCheckpoint();
    }

    private Optional<Throwable> verifyCheckpoint() throws IOException {
        DurableStateMachine machine = database.machine();
        Path checkpoint = files.checkpoint(0);
        files.allocate(checkpoint, List.of());
        try {
            return failureOf(() -> {
                Class<?> verifier = machine.getClass()
                        .getMethod("verifyCheckpoint", Path.class)
                        .getDeclaringClass();
                if (!verifier.equals(DurableStateMachine.class)) {
                    if (!machine.checkpointsLinkFiles()) {
                        files.reserveCopy(checkpoint, /* mayFillDisk= */ false);
                    }
                    machine.checkpoint(checkpoint).write();
                    machine.verifyCheckpoint(checkpoint);
                }
            });
        } finally {
            files.release(checkpoint);
            files.delete(checkpoint);
        }
    }

    /** Whether it is sound, and has the commands up to this one. */
    public boolean isSoundUpTo(long index) {
        return condition == Condition.SOUND && lastCommand() >= index;
    }

    /**
     * The log begins with the first command.
     *
     * @param isLogComplete whether it is known to have every command that the database has had
     */
    public void rebuildIfDamaged(boolean isLogComplete) throws IOException {
        if (!isLogComplete) {
            requireOpen("any commands after the end of the log");
        }
        if (condition != Condition.SOUND) {
            waiting = new SetAside(isLogComplete ? 0 : lastCommand(), condition);
            closeDatabase();
            Files.move(files.current(), files.incoming());
            beginEmpty();
        }
    }

    /** A snapshot says that it was synced up to this command. */
    public void requireCommand(long index) throws IOException {
        requireOpen("all its content");
        if (!skipTo(index) && losses.isEmpty()) {
            requireAccepted("the database ends at entry " + lastCommand() + " instead of " + index
                    + ": it has lost files, or belongs to another state machine");
        }
    }

    /** @param loss what it costs if the database cannot be salvaged either */
    private void requireOpen(String loss) throws IOException {
        if (database == null && !salvage()) {
            losses.add(loss);
            requireAccepted(describe());
            files.delete(files.current());
            beginEmpty();
        }
    }

    private void beginEmpty() throws IOException {
        files.recover();
        call(this::open);
        condition = Condition.SOUND;
    }

    /**
     * The log goes on after this entry. Its commands are applied only if the database has all before, which this
     * returns.
     */
    public boolean skipTo(long index) throws IOException {
        endRebuilding();
        isBehind = lastCommand() < index;
        return !isBehind;
    }

    private void endRebuilding() throws IOException {
        if (waiting == null) {
            return;
        } else if (waiting.lastCommand() > lastCommand()) {
            closeDatabase();
            files.install();
            call(this::open);
            condition = waiting.condition();
        } else {
            files.delete(files.incoming());
            losses.clear();
        }
        waiting = null;
    }

    /** Applies those of the next commands that it lacks. */
    public void apply(List<LogEntry> commands, CommandPrefix prefix) throws IOException {
        if (isBehind) {
            return;
        } else if (condition == Condition.SOUND) {
            call(() -> database.applyMissing(commands, prefix));
            return;
        }
        for (LogEntry command : commands) {
            if (condition == Condition.DAMAGED
                    && failureOf(() -> database.applyMissing(List.of(command), prefix))
                            .isPresent()) {
                condition = Condition.FAILED;
            }
        }
    }

    /** Ends the log. Returns what was wrong with the database and what is lost, for the operator; empty if nothing. */
    public Optional<String> repair() throws IOException {
        endRebuilding();
        boolean lacksCommands = condition == Condition.FAILED || condition == Condition.SALVAGED;
        if (condition == Condition.DAMAGED) {
            lacksCommands = failureOf(database.machine()::sync).isPresent();
        }
        boolean staysDamaged = (condition == Condition.DAMAGED || condition == Condition.FAILED) && !salvage();
        if (staysDamaged) {
            call(this::open);
            damage += ". Its factory cannot salvage it, so reads of the damaged part and backups will fail";
        }
        if (lacksCommands || isBehind && !losses.isEmpty()) {
            losses.add("any commands after entry " + lastCommand());
        }
        if (staysDamaged || !losses.isEmpty()) {
            requireAccepted(describe());
            return Optional.of(describe());
        }
        return Optional.of(damage + ". It was rebuilt from what is intact").filter(it -> !damage.isEmpty());
    }

    /** Replaces the database by what is readable. Returns false, with the database closed, if its factory cannot. */
    private boolean salvage() throws IOException {
        closeDatabase();
        files.allocate(files.incoming(), List.of());
        boolean[] isSupported = {false};
        try {
            // A salvage may sort the readable rows in a second database.
            files.reserveIncoming(2
                    * files.list(files.current()).stream()
                            .mapToLong(it -> Math.max(0, it.bytes()))
                            .sum());
            call(() -> isSupported[0] = factory.salvage(files.current(), files.incoming(), losses::add));
        } finally {
            files.release(files.incoming());
        }
        if (!isSupported[0]) {
            files.delete(files.incoming());
            return false;
        }
        files.install();
        call(() -> database = Database.openSalvaged(factory.open(files.current()), limits, losses::add));
        Throwable failure = verification().orElse(null);
        if (failure != null) {
            throw new IOException("the salvaged database has failed its verification: " + failure, failure);
        }
        condition = losses.isEmpty() ? Condition.SOUND : Condition.SALVAGED;
        return true;
    }

    private String describe() {
        if (losses.isEmpty()) {
            return damage;
        }
        int named = 1;
        while (named < Math.min(losses.size(), LOSSES_NAMED_MAX)
                && String.join("; ", losses.subList(0, named + 1)).getBytes(StandardCharsets.UTF_8).length
                        <= LOSSES_BYTES_MAX) {
            named++;
        }
        int unnamed = losses.size() - named;
        return damage + ". The log cannot rebuild it, so this is LOST: "
                + String.join("; ", losses.subList(0, named))
                + (unnamed == 0 ? "" : "; and " + unnamed + " more parts");
    }

    /** Whether it has rows, but no record of any command. It must then get one, or it would count as empty. */
    public boolean hasLostAllRecords() {
        return condition == Condition.SALVAGED && lastCommand() == 0;
    }

    /** Applies the first commands of the new log, if any, and syncs. */
    public void finish(List<LogEntry> commands) throws IOException {
        call(() -> database.applyAll(commands, CommandPrefix.NONE));
        call(database.machine()::sync);
    }

    public long lastCommand() {
        return database.lastCommand();
    }

    /** The cluster time of that command. */
    public long timeNanos() {
        return database.application().sessions().timeNanos();
    }

    /** Returns a failure that shows damage. Throws any other one, because accepting that would lose intact data. */
    private static Optional<Throwable> failureOf(UserCall call) throws IOException {
        try {
            call.run();
            return Optional.empty();
        } catch (IncompatibleStateException intact) {
            throw new IOException(
                    "nothing was changed, because the database needs other code: " + intact.getMessage(), intact);
        } catch (Exception | LinkageError e) {
            if (e instanceof NoSpaceException || e instanceof DiskFullException || OsErrorAdvice.isLackOfResources(e)) {
                throw new IOException(
                        "nothing was changed, because the database could not be checked: " + e.getMessage()
                                + ". Correct that, and repeat the command",
                        e);
            }
            return Optional.of(e);
        }
    }

    private void requireAccepted(String loss) {
        if (!acceptsDamage) {
            throw new RefusalException("nothing was changed, because " + loss, Remedy.Accept.DAMAGED_DATABASE);
        }
    }

    private static void call(UserCall call) throws IOException {
        try {
            call.run();
        } catch (Exception | LinkageError e) {
            throw new IOException("the durable state machine has failed with " + e, e);
        }
    }

    private void closeDatabase() throws IOException {
        Database open = database;
        database = null;
        if (open != null) {
            call(open.machine()::close);
        }
    }

    @Override
    public void close() throws IOException {
        closeDatabase();
    }
}

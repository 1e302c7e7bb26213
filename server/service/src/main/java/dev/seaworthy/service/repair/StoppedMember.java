package dev.seaworthy.service.repair;

import dev.seaworthy.engine.application.ApplicationLimits;
import dev.seaworthy.engine.application.ApplicationStateMachine;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.durable.Convertible;
import dev.seaworthy.engine.durable.Manifest;
import dev.seaworthy.engine.durable.StateConverter;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.machine.IncompatibleStateException;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.server.api.MaintenanceRequest.Checkpoint;
import dev.seaworthy.server.repair.LogReplay;
import dev.seaworthy.server.repair.Operator;
import dev.seaworthy.service.application.UserMachine;
import dev.seaworthy.service.backup.Backup;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.StoreIdentity;
import dev.seaworthy.storage.directory.RuntimeMarker;
import dev.seaworthy.storage.files.Directories;
import dev.seaworthy.storage.remedy.RefusalException;
import dev.seaworthy.storage.remedy.Remedy;
import dev.seaworthy.storage.repair.IntactCopy;
import dev.seaworthy.storage.repair.Salvage;
import dev.seaworthy.storage.state.StateDirectory;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Reads the most recent state of a stopped member, including entries that may never have been committed. Its directory
 * stays as it is. Not thread safe. Internal: not part of the supported API.
 */
@ApiStatus.Internal
public final class StoppedMember implements AutoCloseable {
    private final String name;
    private final Salvage salvage;
    private final IntactCopy copy;
    private final Operator operator;

    /** @param last the last entry that the state includes */
    public record State(CompositeStateMachine machine, EntryId last) {}

    /**
     * Throws as {@link Salvage#ofStopped(Path, List)} does, and if the directory is not that of a server.
     *
     * @param others directories of other stopped members, for what is damaged or missing in this one
     */
    public StoppedMember(Path data, List<Path> others, Operator operator) {
        name = data + (others.isEmpty() ? "" : " together with " + others);
        this.operator = operator;
        salvage = Salvage.ofStopped(data, others);
        try {
            if (salvage.isOfHost()) {
                throw new StoreException(data
                        + " belongs to a host of many groups. To save it, give --group or --all-groups. To recover its"
                        + " catalog, give --group 0; other groups are recovered on running hosts, without --data");
            }
            RuntimeMarker.requireUnlessDamaged(data, RuntimeMarker.SERVER);
            copy = salvage.ofMember();
        } catch (RuntimeException e) {
            salvage.close();
            throw e;
        }
    }

    /** Its identity, if it can be recovered in its directory. */
    StoreIdentity requireReplaceable() {
        if (salvage.identity().isEmpty() || !Files.isWritable(salvage.directory())) {
            String why = salvage.identity().isEmpty() ? " has lost its identity" : " is not writable for this account";
            throw new RefusalException(salvage.directory() + why, salvage.remedy());
        }
        return salvage.identity().get();
    }

    /** What is kept, and what is lost. */
    String describe() {
        boolean lacksStore = copy.loss().isPresent() && copy.database().isPresent();
        return name + " has " + copy.describe()
                + copy.loss()
                        .map(why -> ", and may have lost acknowledged entries after that: " + why)
                        .orElse("")
                + (lacksStore
                        ? ". Its keys, leases and users are those of entry "
                                + copy.log().last().index()
                        : "");
    }

    /** Refuses data that is empty, or has damage that the operator has not accepted. */
    void requireUsable() {
        Path data = salvage.directory();
        if (copy.isEmpty()) {
            throw noEntries();
        } else if (copy.diverged()) {
            operator.requireAccepted(
                    Remedy.Accept.DAMAGE,
                    "the member in " + data + " has halted because it differed from the majority");
        } else if (copy.loss().isPresent()) {
            operator.requireAccepted(Remedy.Accept.DAMAGE, describe());
        }
    }

    private RefusalException noEntries() {
        return new RefusalException(
                salvage.directory() + " has no entries"
                        + copy.loss().map(why -> " that can be used: " + why).orElse(""),
                new Remedy.UseOtherCopy());
    }

    /**
     * Applies the log to the snapshot.
     *
     * @param scratch gets a copy of the database, if there is one
     * @throws StoreException if damage is not accepted, or the data does not fit the state machine
     */
    public State read(UserMachine machine, StateDirectory scratch) {
        Path data = salvage.directory();
        requireUsable();
        CompositeStateMachine state = new CompositeStateMachine(
                records -> {}, machine instanceof UserMachine.InMemory inMemory ? inMemory.machine() : null);
        try {
            LogReplay replay = new LogReplay(copy, state, operator);
            if (machine instanceof UserMachine.Durable durable) {
                EntryId last = replay.withDatabase(durable.factory(), scratch, ApplicationLimits.DEFAULT);
                if (last.index() == 0) {
                    // The log was empty, and the database has turned out to have no command either.
                    throw noEntries();
                }
                return new State(state, last);
            }
            EntryId last = replay.inMemory();
            if (state.databaseIndex() > 0
                    || !state.hasApplicationState() && copy.database().isPresent()) {
                throw new StoreException(data + " has a durable state machine: name its factory with --state-machine");
            }
            return new State(state, last);
        } catch (IOException | IllegalArgumentException e) {
            throw new StoreException("the state in " + data + " cannot be read: " + e.getMessage(), e);
        }
    }

    /**
     * Puts the tables of a typed service into a closed database, without the user's code. Throws as {@link #read} does.
     *
     * @param scratch gets that database as its current one
     */
    public void readService(Convertible service, StateDirectory scratch) throws IOException {
        withoutRules(service, scratch, machine -> read(machine, scratch));
    }

    /** Saves as {@link #save} does, without the user's code. The log may have the outcomes of a typed service. */
    public void saveWithoutRules(Convertible service, Path file) throws IOException {
        if (!isDurable() && !hasApplicationCommands()) {
            save(new UserMachine.None(), file);
            return;
        }
        Path folder = file.resolveSibling(file.getFileName() + ".tables");
        Directories.delete(folder);
        try {
            withoutRules(service, new StateDirectory(folder), machine -> save(machine, file));
        } catch (StoreException e) {
            if (e instanceof RefusalException
                    || e.getCause() instanceof IncompatibleStateException
                    || e.getCause() != null && e.getCause().getCause() instanceof IncompatibleStateException) {
                throw e;
            }
            throw new StoreException(
                    e.getMessage() + ". Unless it is a typed service, name its class with --state-machine", e);
        } finally {
            Directories.delete(folder);
        }
    }

    private interface MachineUser {
        void use(UserMachine machine) throws IOException;
    }

    private void withoutRules(Convertible service, StateDirectory scratch, MachineUser user) throws IOException {
        if (isDurable()) {
            user.use(new UserMachine.Durable(new StateConverter(service, ApplicationLimits.DEFAULT)));
            return;
        }
        scratch.recover();
        Directories.keepPrivate(scratch.current().getParent());
        Convertible.Machine machine = service.openWithoutRules(scratch.current());
        try {
            user.use(new UserMachine.InMemory(machine));
            machine.sync();
        } finally {
            machine.close();
        }
    }

    /** The snapshot decides, because a start with the wrong kind of state machine leaves an empty database. */
    private boolean isDurable() throws IOException {
        if (copy.snapshot().isPresent()) {
            try (InputStream in = new BufferedInputStream(copy.snapshot().get().get())) {
                if (CompositeStateMachine.skipToApplication(in)) {
                    return in.read() == ApplicationStateMachine.DURABLE_FORMAT;
                }
            } catch (IllegalArgumentException reportedByRead) {
                return false;
            }
        }
        return copy.database().isPresent();
    }

    private boolean hasApplicationCommands() {
        boolean[] found = {false};
        Stream.concat(
                        copy.lostSnapshot().flatMap(it -> copy.history()).stream()
                                .map(IntactCopy.History::entries),
                        Stream.of(copy.log()))
                .forEach(run -> run.forEachBatch(commands -> found[0] |=
                        commands.stream().anyMatch(it -> CompositeStateMachine.APPLICATION.matches(it.payload()))));
        return found[0];
    }

    /** Writes that state as a backup, which is durable and verified afterwards. Throws as {@link #read} does. */
    public void save(UserMachine machine, Path file) throws IOException {
        Path folder = file.resolveSibling(file.getFileName() + ".state");
        StateDirectory scratch = new StateDirectory(folder);
        Directories.delete(folder);
        try (OutputStream out = Files.newOutputStream(file)) {
            Directories.keepPrivate(file);
            State state = read(machine, scratch);
            copy.loss().ifPresent(why -> operator.onWarning(describe()));
            long index = state.machine().databaseIndex();
            Optional<Checkpoint> files = index == 0
                    ? Optional.empty()
                    : Optional.of(new Checkpoint(
                            new Manifest(0, index, state.last().index(), scratch.list(scratch.current())),
                            scratch.current()));
            SnapshotView view = state.machine().snapshot();
            Backup.of(salvage.clusterId(), salvage.nodeId(), state.last(), view, files)
                    .writeTo(new BufferedOutputStream(operator.writing("saving", out)), view, files);
            Directories.sync(file);
        } finally {
            Directories.delete(folder);
        }
        if (!Backup.checksumMatches(file)) {
            throw new IOException(file + " was damaged while it was written: use another disk");
        }
    }

    @Override
    public void close() {
        salvage.close();
    }
}

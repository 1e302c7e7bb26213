package dev.seaworthy.service.repair;

import dev.seaworthy.engine.application.Renumbering;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.server.recovery.FoundingState;
import dev.seaworthy.server.repair.Operator;
import dev.seaworthy.service.application.UserMachine;
import dev.seaworthy.service.backup.InitialState;
import dev.seaworthy.service.backup.MemberData;
import dev.seaworthy.storage.DataDirectory;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.StoreIdentity;
import dev.seaworthy.storage.directory.DataReplacement;
import dev.seaworthy.storage.files.Directories;
import dev.seaworthy.storage.files.FileOwner;
import dev.seaworthy.storage.files.SetAside;
import dev.seaworthy.storage.remedy.RefusalException;
import dev.seaworthy.storage.remedy.Remedy;
import dev.seaworthy.storage.repair.Salvage;
import dev.seaworthy.storage.state.StateDirectory;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * Makes a cluster of one from the data of a stopped member. The new data is complete and verified before the old data
 * is moved away, and a repetition completes an interrupted run. Internal: not part of the supported API.
 *
 * @param others directories of other stopped members, which are only read
 * @param machine a new, empty state machine
 * @param revisionBump as for {@link FoundingState#restore}
 * @param newIds gives ids that no cluster or disk has had
 */
@ApiStatus.Internal
public record MemberRecovery(
        Path data,
        List<Path> others,
        UserMachine machine,
        Renumbering numbers,
        long revisionBump,
        LongSupplier newIds,
        Operator operator) {
    /** A file that describes the cluster, and so has to change with it. */
    public interface ConfigFile {
        Path path();

        /** Its content for a cluster of only this member. Throws if there can be none. */
        byte[] contentFor(StoreIdentity member) throws IOException;

        default Path kept() {
            return path().resolveSibling(path().getFileName() + "-before-recovery");
        }
    }

    /** @param kept where the old data is */
    public record Result(StoreIdentity identity, CompositeStateMachine state, Path kept) {}

    /**
     * Returns nothing if the operator has not confirmed it.
     *
     * @throws StoreException if the data cannot be used
     */
    public Optional<Result> run(Optional<ConfigFile> config) throws IOException {
        DataReplacement replacement = DataReplacement.of(data);
        CompositeStateMachine state = new CompositeStateMachine(records -> {});
        if (replacement.isUnderWay()) {
            operator.onPlan("complete the interrupted recovery of " + data, List.of());
            if (!operator.hasConfirmed()) {
                return Optional.empty();
            }
            finish(replacement, config);
            try (Salvage made = Salvage.ofStopped(data);
                    InputStream in = made.ofMember().snapshot().orElseThrow().get()) {
                var _ = state.restoreWithoutApplication(in);
            }
        } else {
            try (StoppedMember old = new StoppedMember(data, others, operator)) {
                StoreIdentity before = old.requireReplaceable();
                if (config.isPresent()) {
                    var _ = config.get().contentFor(before);
                }
                if (operator.hasConfirmed()) {
                    old.requireUsable();
                }
                describe(old, before);
                if (!operator.hasConfirmed()) {
                    return Optional.empty();
                }
                state = prepare(old, replacement, config);
            }
            finish(replacement, config);
        }
        return Optional.of(new Result(DataDirectory.identityOf(data), state, replacement.kept()));
    }

    private void describe(StoppedMember old, StoreIdentity before) {
        operator.onPlan(
                "create a new cluster from the data that node "
                        + before.member().nodeId() + " has in " + data,
                List.of(
                        old.describe() + ".",
                        "Acknowledged writes that this node has not received are LOST.",
                        "The other members can never rejoin: wipe them, and add new ones afterwards.",
                        "If a majority of the members can still be started, start them instead."
                                + " Replace a single lost member with 'seaworthy member replace'.",
                        "Of several survivors, use the one whose log ends in the highest term and,"
                                + " among those, with the highest entry. 'seaworthy storage inspect "
                                + data
                                + "' prints both. If it is damaged, add the directories of the others with"
                                + " --also-read."));
    }

    /** Makes the new data, and returns what it holds. The node is still what it was. */
    private CompositeStateMachine prepare(StoppedMember old, DataReplacement replacement, Optional<ConfigFile> config)
            throws IOException {
        if (Files.exists(replacement.made())) {
            // An earlier recovery may not have synced its last rename. If a power failure undid that, the node would
            // need the two directories that are about to be moved away.
            Directories.sync(data);
        }
        // A recovery that was interrupted before its first move has left the directory empty.
        Path kept = replacement.kept();
        requireNew(kept, Files.exists(kept) && !(Files.isDirectory(kept) && Directories.isEmpty(kept)));
        ConfigFile file = config.orElse(null);
        if (file != null) {
            requireNew(file.kept(), Files.exists(file.kept()) && Files.mismatch(file.path(), file.kept()) >= 0);
        }
        Path scratch = replacement.made().resolveSibling(replacement.made().getFileName() + ".state");
        Directories.delete(scratch);
        try {
            CompositeStateMachine state = createData(old, replacement.made(), new StateDirectory(scratch));
            replacement.requireSpace();
            if (file != null) {
                Directories.replace(file.kept(), Files.readAllBytes(file.path()));
            }
            return state;
        } finally {
            Directories.delete(scratch);
        }
    }

    private CompositeStateMachine createData(StoppedMember old, Path made, StateDirectory scratch) throws IOException {
        StoppedMember.State found = old.read(machine, scratch);
        CompositeStateMachine state = found.machine();
        if (InitialState.isUnused(state, found.last())) {
            throw new RefusalException(
                    "cannot create a cluster from " + data + ": it has no entries", new Remedy.UseOtherCopy());
        }
        FoundingState.Start start;
        try {
            start = FoundingState.recover(state, found.last(), numbers, revisionBump);
        } catch (IllegalArgumentException tooLarge) {
            throw new StoreException("--bump-revision: " + tooLarge.getMessage(), tooLarge);
        }
        if (Files.exists(made)) {
            // That of an earlier call may be outdated, but an operator may have chosen the same name, too.
            operator.onWarning(made + " was in the way, and is now " + SetAside.move(made));
        }
        Configuration alone =
                FoundingState.founders(List.of(old.requireReplaceable().member().nodeId()), newIds);
        new MemberData(new StoreIdentity(newIds.getAsLong(), alone.voters().get(0)), alone, start, state)
                .writeTo(
                        made,
                        DataDirectory.logStoreOf(data),
                        target -> Files.move(scratch.current(), target),
                        operator);
        return state;
    }

    private static void requireNew(Path kept, boolean isThere) {
        if (isThere) {
            throw new RefusalException(kept + " exists already, from an earlier recovery", new Remedy.MoveAway(kept));
        }
    }

    /** Puts the new data in the old one's place. Until that is done, the node cannot start. */
    private void finish(DataReplacement replacement, Optional<ConfigFile> config) throws IOException {
        StoreIdentity identity = DataDirectory.identityOf(replacement.made());

        boolean existed = Files.exists(data);
        // The node may run under another account than this command, and keeps its data.
        FileOwner owner =
                FileOwner.ofNode(!existed ? replacement.kept() : replacement.isUnderWay() ? replacement.made() : data);
        owner.give(replacement.made());
        replacement.takeOut();
        owner.give(replacement.kept());
        if (config.isPresent()) {
            Directories.replace(config.get().path(), config.get().contentFor(identity));
        }
        replacement.putIn();
        if (existed) {
            owner.giveContentOf(data);
        } else {
            owner.give(data);
        }
    }
}

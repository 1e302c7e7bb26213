package dev.seaworthy.sim.durable;

import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.storage.state.StateDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/** The real {@link StateDirectory} of a node, and what a kill or a power failure would leave of it. Not thread safe. */
final class StateDisk implements StateDirectory.Syncer {
    static final String CURRENT = "current/";
    private static final String INCOMING = "incoming/";
    private static final String INSTALLING = "installing/";

    /**
     * The disk at one moment.
     *
     * @param live what a process sees
     * @param synced the synced content, in the folders that a process sees
     * @param durable the synced content, in the folders that the last sync of the root has made durable
     */
    record State(FileImage live, FileImage synced, FileImage durable) {
        State withLive(FileImage other) {
            return new State(other, synced, durable);
        }

        /** As after an abandoned transfer, whose files had the names of the database's own, but other sizes. */
        State withLeftovers(DrawSequence draws) {
            FileImage files = live.under(live.has(INCOMING) ? INCOMING : CURRENT);
            return withLive(live.with(INCOMING, files.resized(draws.below(300)).with("stray/", FileImage.EMPTY)));
        }

        State afterPowerFailure(DrawSequence draws) {
            FileImage left = switch (draws.below(5)) {
                case 0 -> live;
                case 1 -> synced;
                // A deletion reaches the disk before an earlier rename.
                case 2 -> synced.has(CURRENT) ? durable : durable.without(CURRENT);
                default -> durable;
            };
            if (live.has(INCOMING)) {
                left = left.with(INCOMING, live.under(INCOMING).resized(draws.below(101)));
            }
            return new State(left, left, left);
        }
    }

    private final Path root;
    final StateDirectory files;
    private final Runnable onInstalling;
    private final TreeSet<Path> syncedIncoming = new TreeSet<>();
    private final List<State> installSteps = new ArrayList<>();
    private FileImage synced = FileImage.EMPTY;
    private FileImage durable = FileImage.EMPTY;

    /** The files of the checkpoint that is being installed; null if there is none. */
    private FileImage installing;

    StateDisk(Path root, Runnable onInstalling) {
        this.root = root;
        this.onInstalling = onInstalling;
        files = new StateDirectory(root, this);
    }

    State state() {
        return new State(FileImage.read(root), synced, durable);
    }

    /** The states before each sync of the installation that is under way; empty if none is. */
    List<State> installSteps() {
        return installSteps;
    }

    /** The files of the database at its last sync. */
    FileImage syncedDatabase() {
        return synced.under(CURRENT);
    }

    FileImage installing() {
        return installing;
    }

    /** The incoming checkpoint has been opened, verified and closed. */
    void beginInstall() {
        installing = FileImage.read(files.incoming());
        synced = synced.with(INCOMING, FileImage.EMPTY);
        onInstalling.run();
    }

    void endInstall() {
        installing = null;
        installSteps.clear();
        syncedIncoming.clear();
    }

    /** The database has reported that its files are durable. */
    void onDatabaseSynced() {
        boolean isNameDurable = durable.has(CURRENT);
        synced = synced.with(CURRENT, FileImage.read(files.current()));
        durable = isNameDurable ? durable.with(CURRENT, synced.under(CURRENT)) : durable;
    }

    @Override
    public void sync(Path path) {
        followRenames();
        if (installing != null) {
            installSteps.add(state());
        }
        if (path.equals(root)) {
            durable = synced;
        } else if (installing != null && path.startsWith(files.incoming())) {
            syncedIncoming.add(path);
            synced = synced.with(
                    INCOMING,
                    installing.filter(name -> isSynced(files.incoming().resolve(name))));
        }
    }

    private boolean isSynced(Path path) {
        return path.equals(root) || syncedIncoming.contains(path) && isSynced(path.getParent());
    }

    private void followRenames() {
        followRename(INCOMING, INSTALLING);
        followRename(INSTALLING, CURRENT);
        synced = Files.exists(files.current()) ? synced.with(CURRENT, synced.under(CURRENT)) : synced.without(CURRENT);
    }

    private void followRename(String from, String to) {
        if (synced.has(from) && !Files.exists(root.resolve(from))) {
            synced = synced.with(to, synced.under(from)).without(from);
        }
    }

    /** Puts the disk in a state. No database may be open. */
    void reset(State state) {
        state.live().writeTo(root);
        synced = state.synced().without(INCOMING);
        durable = state.durable();
        endInstall();
    }
}

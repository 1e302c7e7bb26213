package dev.seaworthy.engine.host;

import dev.seaworthy.engine.core.SnapshotMeta;
import java.io.IOException;
import java.io.InputStream;

/** One run of a {@link SnapshotLoader} on a thread of the store, whose answer publishes the result to the replica. */
final class SnapshotLoad implements Runnable {
    private final SnapshotMeta snapshot;
    private final SnapshotStore store;
    private final SnapshotLoader loader;
    private InputStream content;
    private SnapshotLoader.Installer installer;

    SnapshotLoad(SnapshotMeta snapshot, SnapshotStore store, SnapshotLoader loader) {
        this.snapshot = snapshot;
        this.store = store;
        this.loader = loader;
    }

    SnapshotMeta snapshot() {
        return snapshot;
    }

    @Override
    public void run() {
        // The store may repeat a failed run, whose content would throw that failure again when it is closed.
        content = null;
        try {
            content = store.open(snapshot);
            installer = loader.load(content);
        } catch (IOException | RuntimeException e) {
            installer = () -> {
                throw e;
            };
        }
    }

    /** Replaces the state with the loaded one, or throws the failure of the load. */
    void install() throws IOException {
        try {
            installer.install();
        } finally {
            if (content != null) {
                content.close();
            }
        }
    }
}

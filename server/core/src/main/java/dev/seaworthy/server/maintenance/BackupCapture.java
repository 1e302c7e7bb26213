package dev.seaworthy.server.maintenance;

import dev.seaworthy.engine.durable.CheckpointListener;
import dev.seaworthy.engine.durable.DurableApplication;
import dev.seaworthy.engine.durable.Manifest;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.MaintenanceRequest;
import dev.seaworthy.server.api.MaintenanceRequest.Captured;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.call.ActiveCall;
import dev.seaworthy.server.compaction.NewClusterMarker;
import dev.seaworthy.server.state.ServedStore;
import dev.seaworthy.server.state.ServerContext;
import java.nio.file.Path;
import java.util.Optional;

/** Captures states for backups. They occupy memory or disk space, so only a few may exist. */
final class BackupCapture {
    private final ServerContext server;
    /**
     * The checkpoints that have not begun. The store must not count them as backups: they wait for a snapshot to be
     * loaded, which waits for backups.
     */
    private int waitingCheckpoints;

    BackupCapture(ServerContext server) {
        this.server = server;
    }

    void capture(ActiveCall<Captured> call, boolean stale) {
        ServedStore store = server.store();
        if (store.backupCount() + waitingCheckpoints
                >= server.limits().responses().backupsMax()) {
            call.reject(Cause.TOO_MANY_REQUESTS);
        } else if (store.hasApplicationState() && store.application() instanceof DurableApplication durable) {
            CheckpointCapture capture = new CheckpointCapture(call, durable, stale);
            waitingCheckpoints++;
            call.onClose(capture::release);
            durable.checkpoint(capture);
        } else {
            call.onClose(store.beginBackup());
            call.end(server.done(captureMemory(stale)));
        }
    }

    private Captured captureMemory(boolean stale) {
        ServedStore store = server.store();
        return new Captured(
                server.replica().lastApplied(),
                store.stateMachine().snapshot(),
                store.view(),
                store.hasApplication() || store.hasApplicationState(),
                NewClusterMarker.isIn(store.directory()),
                Optional.empty(),
                stale);
    }

    /** One backup of a durable state machine. A checkpoint cannot be cancelled, so it may outlast its call. */
    private final class CheckpointCapture implements CheckpointListener {
        private final ActiveCall<Captured> call;
        private final DurableApplication application;
        private final boolean stale;
        // Both are null until the checkpoint begins.
        private Outcome<Captured> memory;
        private Runnable endBackup;
        /** Null unless the files are complete and not yet deleted. */
        private Manifest manifest;

        CheckpointCapture(ActiveCall<Captured> call, DurableApplication application, boolean stale) {
            this.stale = stale;
            this.call = call;
            this.application = application;
        }

        @Override
        public void onBegin() {
            waitingCheckpoints--;
            endBackup = server.store().beginBackup();
            memory = server.done(captureMemory(stale));
        }

        @Override
        public void onComplete(Manifest complete, Path directory) {
            manifest = complete;
            if (call.isEnded()) {
                release();
            } else {
                call.end(memory.map(captured -> captured.with(new MaintenanceRequest.Checkpoint(complete, directory))));
            }
        }

        @Override
        public void onFailure(Throwable cause) {
            endBackup.run();
            call.reject(Cause.CHECKPOINT_FAILED);
        }

        void release() {
            if (manifest != null) {
                application.deleteCheckpoint(manifest);
                manifest = null;
                endBackup.run();
            }
        }
    }
}

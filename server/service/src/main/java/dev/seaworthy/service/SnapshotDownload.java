package dev.seaworthy.service;

import com.google.protobuf.ByteString;
import dev.seaworthy.etcd.MaintenanceGrpc;
import dev.seaworthy.etcd.SnapshotRequest;
import dev.seaworthy.service.backup.Backup;
import dev.seaworthy.storage.Directories;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/** Streams the snapshot of a running cluster, ours or etcd, into a file, in constant memory. */
public final class SnapshotDownload {
    private SnapshotDownload() {}

    /**
     * Writes the snapshot to a file that only its owner can read, and syncs it. Thread-safe.
     *
     * @return whether the file, when it is read back, ends with the checksum of its content
     * @throws IOException if the file cannot be written
     * @throws KvClientException if no member answers, or the stream breaks off
     */
    public static boolean save(KvClient client, Path file) throws IOException {
        try (FileOutputStream out = new FileOutputStream(file.toFile())) {
            Directories.keepPrivate(file);
            client.read(
                    MaintenanceGrpc.getSnapshotMethod(),
                    SnapshotRequest.newBuilder().setNativeFormat(true).build(),
                    piece -> append(piece.getBlob(), out));
            out.getChannel().force(true);
            return Backup.checksumMatches(file);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private static void append(ByteString blob, OutputStream out) {
        try {
            blob.writeTo(out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

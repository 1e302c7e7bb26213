package dev.seaworthy.service;

import com.google.protobuf.ByteString;
import dev.seaworthy.etcd.MaintenanceGrpc;
import dev.seaworthy.etcd.SnapshotRequest;
import dev.seaworthy.etcd.SnapshotResponse;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.server.repair.AtomicFile;
import dev.seaworthy.service.backup.Backup;
import dev.seaworthy.service.remote.KvClient;
import dev.seaworthy.service.remote.KvClientException;
import dev.seaworthy.storage.files.Directories;
import io.grpc.Channel;
import io.grpc.Context;
import io.grpc.StatusRuntimeException;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jetbrains.annotations.ApiStatus;

/** Streams the snapshot of a running cluster, ours or etcd, into a file, in constant memory. */
@ApiStatus.Internal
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
        return save(client, file, Optional.empty(), piece -> {});
    }

    /**
     * The same, optionally without a quorum.
     *
     * @param survivor the only member to ask, which sends its own state if it reaches no quorum
     * @param progress gets each piece when it has been written
     */
    public static boolean save(
            KvClient client, Path file, Optional<HostPort> survivor, Consumer<SnapshotResponse> progress)
            throws IOException {
        return write(
                file,
                survivor.isPresent(),
                (request, pieces) -> survivor.ifPresentOrElse(
                        member -> client.readAt(
                                member, MaintenanceGrpc.getSnapshotMethod(), request, pieces.andThen(progress)),
                        () -> client.read(MaintenanceGrpc.getSnapshotMethod(), request, pieces.andThen(progress))));
    }

    /** Creates a file with the snapshot of the member at the end of a channel, whole or not at all. */
    static void create(Channel member, Path file, boolean allowStale) throws IOException {
        // Closing it ends a stream that a failed write has left unread.
        try (Context.CancellableContext call = Context.current().withCancellation()) {
            BiConsumer<SnapshotRequest, Consumer<SnapshotResponse>> source = (request, pieces) -> call.run(() ->
                    MaintenanceGrpc.newBlockingStub(member).snapshot(request).forEachRemaining(pieces));
            AtomicFile.create(file, part -> {
                if (!write(part, allowStale, source)) {
                    throw new IOException(file + " was not saved: it is damaged when read back; choose another disk");
                }
                return true;
            });
        } catch (StatusRuntimeException e) {
            throw new IOException(file + " was not saved: " + e.getStatus().getDescription(), e);
        }
    }

    private static boolean write(
            Path file, boolean allowStale, BiConsumer<SnapshotRequest, Consumer<SnapshotResponse>> source)
            throws IOException {
        try (FileOutputStream out = new FileOutputStream(file.toFile())) {
            Directories.keepPrivate(file);
            SnapshotRequest request = SnapshotRequest.newBuilder()
                    .setNativeFormat(true)
                    .setAllowStale(allowStale)
                    .build();
            source.accept(request, piece -> append(piece.getBlob(), out));
            out.getChannel().force(true);
            return Backup.checksumMatches(file);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** Writes a piece, and wraps a failure in an {@link UncheckedIOException}. Not part of the supported API. */
    public static void append(ByteString blob, OutputStream out) {
        try {
            blob.writeTo(out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

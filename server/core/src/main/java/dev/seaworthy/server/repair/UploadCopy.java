package dev.seaworthy.server.repair;

import dev.seaworthy.storage.files.Directories;
import dev.seaworthy.storage.thread.SpaceBudget;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Copies a backup to a file while it is read. The copy is given up when space is short: the sender still has its file,
 * and a precaution must not prevent the restore. Not thread safe.
 */
final class UploadCopy extends InputStream {
    private final InputStream source;
    private final Path file;
    private final SpaceBudget space;
    private final OutputStream copy;
    private long bytes;
    private boolean closed;

    UploadCopy(InputStream source, Path file, SpaceBudget space) throws IOException {
        this.source = source;
        this.file = file;
        this.space = space;
        copy = Files.newOutputStream(file);
    }

    @Override
    public int read() throws IOException {
        byte[] one = readNBytes(1);
        return one.length == 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] into, int from, int count) throws IOException {
        int read = source.read(into, from, count);
        if (read > 0 && !closed) {
            bytes += read;
            // The replica will need as much again.
            if (space.usableBytes() - bytes < space.transferFloorBytes()) {
                close();
            } else {
                copy.write(into, from, read);
            }
        }
        return read;
    }

    /**
     * Durably gives a complete copy this name. Another backup with that name may be the only copy of its data, and is
     * set aside. Returns its new path.
     */
    Optional<Path> keepAs(Path name) throws IOException {
        if (bytes == 0 || closed) {
            return Optional.empty();
        }
        copy.close();
        Directories.sync(file);
        BackupFiles.verifyFile(file, BackupProgress.NONE);
        return BackupFiles.renameKeepingOld(file, name);
    }

    /** Deletes a copy that was not kept. */
    @Override
    public void close() throws IOException {
        closed = true;
        copy.close();
        Files.deleteIfExists(file);
    }
}

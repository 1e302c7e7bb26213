package dev.seaworthy.service.backup;

import static dev.seaworthy.service.backup.Backup.BLOCK_BYTES;
import static dev.seaworthy.service.backup.Backup.CHECKSUM_BYTES;

import dev.seaworthy.server.recovery.GroupBackup;
import dev.seaworthy.server.repair.BackupProgress;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Arrays;

/** Checks what our backups and etcd's snapshots have in common: whole blocks, followed by their SHA-256. Stateless. */
final class BackupFile {
    private static final int GZIP_MAGIC = 0x1F8B;
    private static final int ZIP_MAGIC = 0x504B_0304;

    private BackupFile() {}

    /**
     * The size of a file without its checksum. etcd's own database consists of whole blocks and has none.
     *
     * @throws IOException if the file cannot be read, or cannot be a snapshot
     */
    static long contentBytes(Path file) throws IOException {
        if (Files.isDirectory(file)) {
            throw new FileSystemException(
                    file.toString(), null, "it is a folder; in a data directory of etcd, the file is member/snap/db");
        }
        ByteBuffer head;
        try (InputStream in = Files.newInputStream(file)) {
            head = ByteBuffer.wrap(Arrays.copyOf(in.readNBytes(Long.BYTES), Long.BYTES));
        }
        if (head.getShort(0) == GZIP_MAGIC || head.getInt(0) == ZIP_MAGIC) {
            throw new IOException(file + " is compressed: unpack it first");
        }
        if (head.getLong(0) == GroupBackup.MAGIC) {
            throw new IOException(file + " is the backup of a group, which this command cannot use");
        }
        long size = Files.size(file);
        boolean isDatabase = size % BLOCK_BYTES == 0 && !Backup.isOurs(head.getLong(0));
        if (size < BLOCK_BYTES || !isDatabase && !Backup.hasChecksum(file)) {
            throw new IOException(file + " is no snapshot, or cut short: it has " + size + " bytes");
        }
        return isDatabase ? size : size - CHECKSUM_BYTES;
    }

    /** @throws IOException if the file cannot be read, or does not end with the checksum of its content */
    static void verifyChecksum(Path file, BackupProgress progress) throws IOException {
        if (!checksumMatches(file, progress)) {
            throw new IOException(file + " is damaged: its checksum is wrong");
        }
    }

    static boolean checksumMatches(Path file, BackupProgress progress) throws IOException {
        try (InputStream in =
                new BufferedInputStream(progress.reading("verifying the checksum", Files.newInputStream(file)))) {
            byte[] expected = checksum(file, in, Files.size(file) - CHECKSUM_BYTES);
            return Arrays.equals(expected, in.readNBytes(CHECKSUM_BYTES));
        }
    }

    /** The checksum of the next bytes of a stream that reads this file. */
    static byte[] checksum(Path file, InputStream in, long bytes) throws IOException {
        MessageDigest digest = Backup.sha256();
        byte[] buffer = new byte[64 << 10];
        long left = bytes;
        while (left > 0) {
            int read = in.read(buffer, 0, (int) Math.min(buffer.length, left));
            if (read < 0) {
                throw new IOException(file + " becomes shorter while it is read");
            }
            digest.update(buffer, 0, read);
            left -= read;
        }
        return digest.digest();
    }
}

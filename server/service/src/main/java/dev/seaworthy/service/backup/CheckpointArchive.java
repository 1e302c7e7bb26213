package dev.seaworthy.service.backup;

import dev.seaworthy.engine.durable.Manifest;
import dev.seaworthy.engine.entry.Encodable;
import dev.seaworthy.server.api.MaintenanceRequest.Checkpoint;
import dev.seaworthy.server.repair.BackupProgress;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;

/**
 * The checkpoint of a durable state machine inside a {@link Backup}: its {@link Manifest}, followed by the content of
 * its files in that order. Uses constant memory, except for the manifest. Stateless.
 */
public final class CheckpointArchive {
    private static final int BUFFER_BYTES = 64 << 10;

    private CheckpointArchive() {}

    /** The size of the archive in bytes. */
    public static long sizeOf(Manifest manifest) {
        return Encodable.toBytes(manifest).length + manifest.bytes();
    }

    /** Writes the archive. */
    public static void write(Checkpoint checkpoint, OutputStream out) throws IOException {
        out.write(Encodable.toBytes(checkpoint.manifest()));
        for (Manifest.Item item : files(checkpoint.manifest())) {
            try (InputStream in = Files.newInputStream(checkpoint.directory().resolve(item.name()))) {
                copy(item, in, out);
            }
        }
    }

    /** Reads the index of the last command in a backup's checkpoint; 0 if it has no checkpoint. */
    static long lastCommand(Path file, Backup backup) throws IOException {
        if (backup.checkpointBytes() == 0) {
            return 0;
        }
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
            return readManifest(in, backup).lastCommand();
        }
    }

    /** Creates a directory with the checkpoint of a backup that {@link Backup#read} has verified. Does not sync it. */
    public static void extract(Path file, Backup backup, Path directory, BackupProgress progress) throws IOException {
        try (InputStream in =
                new BufferedInputStream(progress.reading("extracting the database", Files.newInputStream(file)))) {
            Files.createDirectory(directory);
            for (Manifest.Item item : readManifest(in, backup).items()) {
                Path target = directory.resolve(item.name());
                if (item.bytes() == Manifest.Item.DIRECTORY) {
                    Files.createDirectory(target);
                    continue;
                }
                extractFile(item, in, target);
            }
        }
    }

    /** Takes the files of a checkpoint. It need not read them to the end. */
    public interface FileReader {
        void onFile(String name, InputStream content) throws IOException;
    }

    /** Reads the files in the checkpoint of a verified backup, without extracting them. */
    public static void read(Path file, Backup backup, FileReader reader, BackupProgress progress) throws IOException {
        try (InputStream in =
                new BufferedInputStream(progress.reading("reading the database", Files.newInputStream(file)))) {
            for (Manifest.Item item : files(readManifest(in, backup))) {
                InputStream content = new Backup.Limited(in, item.bytes());
                reader.onFile(item.name(), content);
                content.transferTo(OutputStream.nullOutputStream());
            }
        }
    }

    private static void extractFile(Manifest.Item item, InputStream in, Path target) throws IOException {
        CRC32C written = new CRC32C();
        try (OutputStream out = Files.newOutputStream(target, StandardOpenOption.CREATE_NEW)) {
            copy(item, in, new CheckedOutputStream(out, written));
        }
        CRC32C read = new CRC32C();
        Files.copy(target, new CheckedOutputStream(OutputStream.nullOutputStream(), read));
        if (read.getValue() != written.getValue()) {
            throw new IOException(target + " differs from what was written: look at the disk");
        }
    }

    private static Manifest readManifest(InputStream file, Backup backup) throws IOException {
        file.skipNBytes(Backup.HEAD_BYTES + backup.stateBytes());
        Manifest manifest = Manifest.read(new DataInputStream(file));
        if (sizeOf(manifest) != backup.checkpointBytes()) {
            throw new IOException(
                    "its checkpoint has " + sizeOf(manifest) + " bytes, and its head says " + backup.checkpointBytes());
        }
        return manifest;
    }

    private static List<Manifest.Item> files(Manifest manifest) {
        return manifest.items().stream().filter(item -> item.bytes() > 0).toList();
    }

    private static void copy(Manifest.Item item, InputStream in, OutputStream out) throws IOException {
        byte[] buffer = new byte[BUFFER_BYTES];
        for (long left = item.bytes(); left > 0; ) {
            int read = in.read(buffer, 0, (int) Math.min(left, buffer.length));
            if (read < 0) {
                throw new EOFException("the checkpoint's file " + item.name() + " lacks " + left + " bytes");
            }
            out.write(buffer, 0, read);
            left -= read;
        }
    }
}

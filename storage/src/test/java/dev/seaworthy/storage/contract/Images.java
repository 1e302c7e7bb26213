package dev.seaworthy.storage.contract;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Whole directories as maps from path to content (null for a directory): read, written, compared. */
final class Images {
    private static final byte[] ZEROS = new byte[4 << 10];

    private Images() {}

    static Map<String, byte[]> read(Path directory) throws IOException {
        Map<String, byte[]> image = new TreeMap<>();
        try (Stream<Path> paths = Files.walk(directory)) {
            for (Path path : paths.filter(path -> !path.equals(directory)).toList()) {
                image.put(
                        directory.relativize(path).toString(),
                        Files.isDirectory(path) ? null : Files.readAllBytes(path));
            }
        }
        return image;
    }

    /** Replaces the contents of a directory by an image. */
    static void write(Map<String, byte[]> image, Path directory) throws IOException {
        delete(directory);
        Files.createDirectories(directory);
        for (Map.Entry<String, byte[]> file : image.entrySet()) {
            Path path = directory.resolve(file.getKey());
            if (file.getValue() == null) {
                Files.createDirectories(path);
            } else {
                Files.write(path, file.getValue());
            }
        }
    }

    static void delete(Path directory) throws IOException {
        if (!Files.exists(directory)) {
            return;
        }
        Files.walkFileTree(directory, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                Files.delete(file);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult postVisitDirectory(Path visited, IOException e) throws IOException {
                Files.delete(visited);
                return FileVisitResult.CONTINUE;
            }
        });
    }

    /** A digest that identifies the image. */
    static ByteBuffer digest(Map<String, byte[]> image) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            for (Map.Entry<String, byte[]> file : image.entrySet()) {
                digest.update(file.getKey().getBytes(StandardCharsets.UTF_8));
                byte[] content = file.getValue();
                digest.update(ByteBuffer.allocate(5)
                        .put((byte) 0)
                        .putInt(content == null ? -1 : content.length)
                        .array());
                digest.update(withoutZerosAtTheEnd(content == null ? new byte[0] : content));
            }
            return ByteBuffer.wrap(digest.digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Most of a preallocated file is zeros, which its length accounts for. */
    private static ByteBuffer withoutZerosAtTheEnd(byte[] content) {
        int end = content.length;
        while (end >= ZEROS.length && Arrays.equals(content, end - ZEROS.length, end, ZEROS, 0, ZEROS.length)) {
            end -= ZEROS.length;
        }
        return ByteBuffer.wrap(content, 0, end);
    }

    /** A new directory, in memory if possible: there are many images, and they need no disk. */
    static Path scratch() throws IOException {
        Path memory = Path.of("/dev/shm");
        return Files.isWritable(memory)
                ? Files.createTempDirectory(memory, "seaworthy")
                : Files.createTempDirectory("seaworthy");
    }
}

package dev.seaworthy.cli.service;

import dev.seaworthy.cli.common.NumberFormats;
import dev.seaworthy.cli.common.ProgressLine;
import dev.seaworthy.storage.files.Directories;
import dev.seaworthy.typed.codec.Json;
import dev.seaworthy.typed.runtime.StateInspector;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Writes the lines of an export in a work folder, and records how far they are durable. It continues from there if the
 * state is still the same. For a single use.
 */
final class ExportWriter {
    private static final String LINES = "lines";
    private static final long SYNC_BYTES = 8 << 20;

    private final Path lines;
    private final Path checkpoint;
    private final ServiceFiles service;
    private final ProgressLine progress;

    /**
     * A place between two pages.
     *
     * @param request the number of the scan that follows
     * @param next continues it; empty at its beginning
     */
    record Position(String digest, int request, Optional<String> next, long lines, long bytes) {}

    ExportWriter(Path work, ServiceFiles service, ProgressLine progress) {
        lines = work.resolve(LINES);
        checkpoint = work.resolve("position");
        this.service = service;
        this.progress = progress;
    }

    /** Whether a work folder has anything to continue from. */
    static boolean hasBegun(Path work) {
        return Files.exists(work.resolve(LINES));
    }

    /** Creates the file when all lines are written, and returns their number. */
    long writeTo(Path file) throws IOException {
        List<Json> requests = service.inspector().requestsOfExport();
        Position at = resume();
        try (FileChannel out = FileChannel.open(lines, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            Directories.keepPrivate(lines);
            out.truncate(at.bytes()).position(at.bytes());
            long syncedBytes = at.bytes();
            while (at.request() < requests.size()) {
                at = writePage(requests.get(at.request()), at, out);
                if (at.bytes() - syncedBytes >= SYNC_BYTES) {
                    out.force(false);
                    Directories.replace(checkpoint, Json.encode(at).bytes());
                    syncedBytes = at.bytes();
                }
                if (progress.isDue()) {
                    progress.show("exporting; " + NumberFormats.count(at.lines(), "line") + " so far");
                }
            }
            FileIds ids = new FileIds(lines);
            if (!ids.isCovered()) {
                write(ids.trailer() + "\n", out);
            }
            out.force(false);
        } finally {
            progress.erase();
        }
        Directories.rename(lines, file);
        return at.lines();
    }

    private Position resume() throws IOException {
        if (Files.exists(checkpoint) && Files.exists(lines)) {
            Position last = Json.ofEncoded(Files.readAllBytes(checkpoint)).as(Position.class, checkpoint.toString());
            if (last.digest().equals(service.digest()) && last.bytes() <= Files.size(lines)) {
                progress.show("continuing after " + NumberFormats.count(last.lines(), "line"));
                return last;
            }
        }
        Files.deleteIfExists(checkpoint);
        return new Position(service.digest(), 0, Optional.empty(), 0, 0);
    }

    private Position writePage(Json request, Position at, FileChannel out) throws IOException {
        StateInspector.Page page =
                service.scan(ScanCommand.pageOf(request, at.next().orElse(null), Long.MAX_VALUE));
        write(page.items().stream().map(it -> it + "\n").collect(Collectors.joining()), out);
        return new Position(
                at.digest(),
                at.request() + (page.next() == null ? 1 : 0),
                Optional.ofNullable(page.next()),
                at.lines() + page.items().size(),
                out.position());
    }

    private static void write(String text, FileChannel out) throws IOException {
        for (ByteBuffer bytes = StandardCharsets.UTF_8.encode(text); bytes.hasRemaining(); ) {
            out.write(bytes);
        }
    }
}

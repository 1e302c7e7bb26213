package dev.seaworthy.cli.service;

import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.typed.codec.Fields;
import dev.seaworthy.typed.codec.Json;
import dev.seaworthy.typed.schema.KeyNumbers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The whole-number keys and the sequences in a file. Only the rules know which sequence issues which keys, so the file
 * is safe by itself only if that does not matter. Not thread safe.
 */
final class FileIds {
    /** The only field of a line that states the digest of the ids in a whole export. */
    static final String EXPORT_FIELD = "exportedIds";

    /** The highest numbers, by their {@linkplain KeyNumbers paths}. */
    final Map<String, Long> keys = new TreeMap<>();

    final Map<String, Long> sequences = new TreeMap<>();

    /** Those that an interrupted import could leave behind its rows. */
    final Map<String, Long> lateSequences = new TreeMap<>();

    private boolean isFromExport;
    private boolean isUnchangedExport;

    /** @param file has only valid items */
    FileIds(Path file) throws IOException {
        try (ImportFile in = new ImportFile(file)) {
            for (ImportFile.Item item = in.next(); item != null; item = in.next()) {
                add(new Fields("the item", item.json()));
            }
            isUnchangedExport = trailer().equals(in.trailer());
        }
    }

    private void add(Fields item) {
        if (item.has("table")) {
            KeyNumbers.of(item.get("table", String.class), item.get("key"))
                    .forEach((path, number) -> keys.merge(path, number, Math::max));
        } else if (item.has("sequence")) {
            String name = item.get("sequence", String.class);
            sequences.put(name, item.get("value", Long.class));
            if (!keys.isEmpty()) {
                lateSequences.put(name, sequences.get(name));
            }
        } else {
            isFromExport |= item.has("idempotencyKey") || item.has("outbox");
        }
    }

    /** The line with which an export says that a service has had exactly these sequences and highest keys. */
    Json trailer() {
        Digest digest = new Digest().add(Json.of(List.of(keys, sequences)).bytes());
        return Json.object(EXPORT_FIELD, HexFormat.of().toHexDigits(digest.low()));
    }

    /** Whether the sequences keep {@code nextId} above the keys, whichever belong together. */
    boolean isCovered() {
        List<Long> highest = keys.values().stream().sorted().toList();
        List<Long> last = sequences.values().stream().sorted().toList();
        if (isUnchangedExport || highest.isEmpty()) {
            return true;
        } else if (isFromExport && !last.isEmpty() && last.getLast() >= highest.getLast()) {
            // An export has all sequences, so there may be fewer of them than of keys.
            return true;
        }
        return last.size() >= highest.size()
                && IntStream.range(0, highest.size()).allMatch(it -> last.get(it) >= highest.get(it));
    }
}

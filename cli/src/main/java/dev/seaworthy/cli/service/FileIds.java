package dev.seaworthy.cli.service;

import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.typed.codec.Fields;
import dev.seaworthy.typed.codec.Json;
import dev.seaworthy.typed.schema.KeyNumbers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The whole-number keys and the sequences in a file. Only the rules know which sequence issues which keys, so a
 * sequence that is merely high enough may be that of another table. Not thread safe.
 */
final class FileIds {
    /** The only field of a line that states the digest of the ids in a whole export. */
    static final String EXPORT_FIELD = "exportedIds";

    /** The highest numbers, by their {@linkplain KeyNumbers paths}. */
    final Map<String, Long> keys = new TreeMap<>();

    final Map<String, Long> sequences = new TreeMap<>();

    /** Those that an interrupted import could leave behind its rows. */
    final Map<String, Long> lateSequences = new TreeMap<>();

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
        }
    }

    /** The line with which an export says that a service has had exactly these sequences and highest keys. */
    Json trailer() {
        Digest digest = new Digest().add(Json.of(List.of(keys, sequences)).bytes());
        return Json.object(EXPORT_FIELD, HexFormat.of().toHexDigits(digest.low()));
    }

    /** Whether the file is a whole export, or each highest key is the value of a sequence of its own. */
    boolean isCovered() {
        List<Long> unused = new ArrayList<>(sequences.values());
        return isUnchangedExport || keys.values().stream().allMatch(unused::remove);
    }
}

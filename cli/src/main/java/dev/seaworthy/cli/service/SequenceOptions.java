package dev.seaworthy.cli.service;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.typed.codec.Fields;
import dev.seaworthy.typed.codec.Json;
import dev.seaworthy.typed.schema.KeyNumbers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;

/** The options of an import that say which sequences issue the whole-number keys of its rows. */
final class SequenceOptions {
    @Option(
            names = "--sequence",
            paramLabel = "TABLE=NAME",
            description = "The keys of this table are ids from nextId(NAME): raise that sequence above them. For one "
                    + "component of the keys, write TABLE.COMPONENT. May be repeated.")
    private Map<String, String> named = new TreeMap<>();

    @Option(
            names = "--no-sequence",
            paramLabel = "TABLE",
            description = "The whole numbers in the keys of this table, or in this TABLE.COMPONENT, are no ids from "
                    + "nextId. May be repeated.")
    private List<String> without = new ArrayList<>();

    /**
     * Returns the values that sequences must have before the first row is written, and removes from the file's ids what
     * the options explain.
     *
     * @param service empty if the rows go to many groups
     * @throws BadInputException if {@code nextId} might issue the key of a row again
     */
    Map<String, Long> resolve(FileIds file, Optional<RunningService> service) {
        Map<String, Long> raised = new TreeMap<>(file.lateSequences);
        for (String path : List.copyOf(file.keys.keySet())) {
            List<String> names = named.keySet().stream()
                    .filter(it -> includes(it, path))
                    .map(named::get)
                    .toList();
            if (!names.isEmpty() || without.stream().anyMatch(it -> includes(it, path))) {
                long highest = file.keys.remove(path);
                names.forEach(it -> raised.merge(it, highest, Math::max));
                names.forEach(file.sequences::remove);
            }
        }
        List<String> open = file.keys.keySet().stream()
                .filter(path -> !file.isCovered()
                        && file.keys.get(path)
                                > service.map(it -> lastRowAt(path, it)).orElse(0L))
                .toList();
        if (!open.isEmpty()) {
            throw new BadInputException("the file has whole-number keys that nextId might issue again, which would"
                    + " overwrite their rows: "
                    + open.stream()
                            .map(it -> it + " up to " + file.keys.get(it))
                            .collect(Collectors.joining(", "))
                    + ". For each, add --sequence " + open.getFirst() + "=NAME with the name that the rules give to"
                    + " nextId, or --no-sequence " + open.getFirst() + " if they are no such ids. Nothing was written");
        }
        return raised;
    }

    private static boolean includes(String option, String path) {
        return (path + ".").startsWith(option + ".");
    }

    /** If a sequence issues the numbers at this path, it has passed those of the rows that exist. */
    private static long lastRowAt(String path, RunningService service) {
        String table = path.split("\\.", 2)[0];
        return service.scan(Json.object("table", table, "descending", true, "limit", 1)).items().stream()
                .mapToLong(it ->
                        KeyNumbers.of(table, new Fields("a row", it).get("key")).getOrDefault(path, 0L))
                .sum();
    }
}

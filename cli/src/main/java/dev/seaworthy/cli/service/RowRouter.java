package dev.seaworthy.cli.service;

import dev.seaworthy.client.KeyRouter;
import dev.seaworthy.typed.codec.Fields;
import dev.seaworthy.typed.codec.Json;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.UUID;

/** Finds the group of a row from the JSON of its key. Not thread safe. */
final class RowRouter {
    private final KeyRouter router;

    /** By table, the components of a key that lead to the part which is routed, and then its type. */
    private final Map<Json, List<String>> paths = new HashMap<>();

    RowRouter(KeyRouter router, Json description) {
        this.router = router;
        new Fields("the description", description)
                .find("tables").stream()
                        .flatMap(it -> it.elements("the tables").stream())
                        .map(it -> new Fields("a table", it))
                        .filter(it -> it.has("routedBy"))
                        .forEach(table -> paths.put(
                                table.get("name"),
                                table.get("routedBy").elements("a path").stream()
                                        .map(it -> it.as(String.class, "a path"))
                                        .toList()));
    }

    /** Empty unless the item is a row whose key is, or begins with, a string, a whole number or a UUID. */
    OptionalLong groupOf(Json item) {
        Fields row = new Fields("the item", item);
        if (!row.has("table") || !row.has("key")) {
            return OptionalLong.empty();
        }
        // The service itself reports a table that it lacks.
        List<String> path = paths.getOrDefault(row.get("table"), List.of(""));
        try {
            Json key = row.get("key");
            for (String component : path.subList(0, path.size() - 1)) {
                key = new Fields("the key", key).get(component);
            }
            if (!key.text().startsWith("\"")) {
                return OptionalLong.of(router.groupOf(Long.parseLong(key.text())));
            }
            String text = key.as(String.class, "the key");
            // The service accepts other spellings of a UUID than the one that is hashed.
            return OptionalLong.of(
                    path.getLast().equals("UUID") ? router.groupOf(UUID.fromString(text)) : router.groupOf(text));
        } catch (IllegalArgumentException malformed) {
            return OptionalLong.empty();
        }
    }
}

package dev.seaworthy.cli.recovery;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.seaworthy.cli.common.ClientOptions;
import dev.seaworthy.cli.common.Json;
import java.util.List;

/** Reports what has happened to each group: a line at once, or one JSON object at the end. */
final class GroupResults {
    private final ClientOptions options;
    private final ObjectNode json = Json.object();
    private final ArrayNode groups = json.putArray("groups");

    GroupResults(ClientOptions options) {
        this.options = options;
    }

    /** @param detail continues the line after the hosts */
    void add(long groupId, String result, List<Long> hosts, String detail) {
        List<Long> sorted = hosts.stream().sorted().toList();
        sorted.forEach(
                groups.addObject().put("group", groupId).put("result", result).putArray("hosts")::add);
        if (!options.json()) {
            options.out()
                    .println(BackupFiles.nameOf(groupId) + ": " + result
                            + (hosts.isEmpty() ? "" : " on the hosts " + sorted) + detail);
            options.out().flush();
        }
    }

    void finish() {
        if (options.json()) {
            Json.print(options.out(), json);
        }
    }
}

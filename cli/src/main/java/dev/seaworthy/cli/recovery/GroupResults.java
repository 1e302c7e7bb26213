package dev.seaworthy.cli.recovery;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.seaworthy.cli.common.ClientOptions;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.common.Json;
import dev.seaworthy.cli.common.TerminalEscaper;
import dev.seaworthy.service.KvClientException;
import java.io.IOException;
import java.util.List;

/** Reports what has happened to each group: a line at once, or one JSON object at the end. */
final class GroupResults {
    private final ClientOptions options;
    private final ObjectNode json = Json.object();
    private final ArrayNode groups = json.putArray("groups");

    private int exitCode = ExitCode.CLEAN;

    /** Each of thousands of groups would then wait for the timeout. */
    private boolean hasLostAHost;

    /** Changes one group. */
    interface Change {
        void run() throws IOException;
    }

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

    /** Reports a group that has not got its data. */
    void addFailure(long groupId, String result, String detail) {
        add(groupId, result, List.of(), detail);
        exitCode = Math.max(exitCode, ExitCode.FOUND);
    }

    /** @param isOneOfMany whether a failure is only reported, so that it does not hold up the other groups */
    void attempt(long groupId, boolean isOneOfMany, RunningHosts hosts, Change change) throws IOException {
        if (hasLostAHost) {
            addFailure(groupId, "skipped", ", because a host has stopped answering");
            return;
        }
        try {
            change.run();
        } catch (IOException | KvClientException e) {
            if (!isOneOfMany) {
                throw e;
            }
            options.err()
                    .println("group " + groupId + ": "
                            + TerminalEscaper.inMessages().text(String.valueOf(e.getMessage())));
            addFailure(groupId, "failed", "; correct the cause, and repeat the command");
            hasLostAHost = !hosts.allStillAnswer();
        }
    }

    /** Returns the exit code. */
    int finish() {
        if (options.json()) {
            Json.print(options.out(), json);
        }
        return exitCode;
    }
}

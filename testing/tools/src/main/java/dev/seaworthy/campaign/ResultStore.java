package dev.seaworthy.campaign;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.seaworthy.campaign.shard.Journal;
import dev.seaworthy.campaign.shard.ShardException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The results of tasks, of which the final ones outlive the process. To be closed. Not thread safe. */
public final class ResultStore implements AutoCloseable {
    private static final int FORMAT = 1;

    private final Map<String, TaskResult> byTask = new HashMap<>();
    private final Journal journal;

    /** The folder has results that other code produced. */
    public static final class OtherCodeException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        OtherCodeException(String message) {
            super(message);
        }
    }

    /**
     * Opens the results in a folder, which need not have any.
     *
     * @param code the digest of the bundle
     * @throws OtherCodeException if they are from other code
     */
    public ResultStore(Path folder, String code) throws ShardException {
        Path file = folder.resolve("campaign.jsonl");
        JsonNode header =
                JsonNodeFactory.instance.objectNode().put("format", FORMAT).put("code", code);
        journal = Journal.open(file, header.toString(), (number, line) -> {
            if (number == 1 && !TaskResult.json(line).equals(header)) {
                throw new OtherCodeException(
                        file + " has the results of other code: go on with that code, or name another folder");
            }
            if (number > 1 && !line.isBlank()) {
                TaskResult result = TaskResult.parse(line);
                byTask.put(result.task(), result);
            }
        });
    }

    /** Those of the tasks that have no result. */
    public List<String> open(List<String> tasks) {
        return tasks.stream().filter(task -> !byTask.containsKey(task)).toList();
    }

    /** The results of tasks that have one, in the order of the tasks. */
    public List<TaskResult> of(List<String> tasks) {
        return tasks.stream().filter(byTask::containsKey).map(byTask::get).toList();
    }

    public void add(TaskResult result) throws ShardException {
        if (result.isFinal()) {
            journal.append(result.line());
        }
        byTask.put(result.task(), result);
    }

    @Override
    public void close() throws ShardException {
        journal.close();
    }
}

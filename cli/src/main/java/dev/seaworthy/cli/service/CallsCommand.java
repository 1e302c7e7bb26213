package dev.seaworthy.cli.service;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.typed.codec.Json;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** {@code seaworthy service calls}. */
@Command(
        name = "calls",
        description = {
            "Print the recent commands and timers, with the rows that they have changed.",
            "A process remembers up to 1,000 calls and 1,000 failures since its start."
                    + " A stopped directory has those that "
                    + "its snapshot or database lacks."
        })
final class CallsCommand implements Callable<Integer> {
    @Option(names = "--failed", description = "Only those that have failed. A business error counts only for a timer.")
    private boolean failed;

    @Option(names = "--after", paramLabel = "INDEX", description = "Only those after this log index.")
    private long after;

    @Option(names = "--limit", paramLabel = "N", description = "Only the last so many; default: 20.")
    private int limit = 20;

    @Mixin
    private StoredOption stored;

    @Mixin
    private ServiceOptions options;

    @ParentCommand
    private ServiceCommand parent;

    @Override
    public Integer call() {
        if (limit < 1) {
            throw new BadInputException("--limit must be positive, not " + limit);
        }
        return stored.read(options, parent.context, service -> {
            List<Json> calls = service.calls(after, failed);
            calls.stream().skip(Math.max(0, calls.size() - limit)).forEach(options::print);
            return ExitCode.CLEAN;
        });
    }
}

package dev.seaworthy.cli.service;

import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.typed.codec.Json;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** {@code seaworthy service timers}. */
@Command(name = "timers", description = "Print the parked timers, with their calls and their failures.")
final class TimersCommand implements Callable<Integer> {
    @Option(names = "--pending", description = "Print those that are scheduled instead.")
    private boolean pending;

    @Option(names = "--limit", paramLabel = "N", description = "At most so many; default: all.")
    private long limit = Long.MAX_VALUE;

    @Mixin
    private StoredOption stored;

    @Mixin
    private ServiceOptions options;

    @ParentCommand
    private ServiceCommand parent;

    @Override
    public Integer call() {
        Json request = Json.object("all", pending ? "timers" : "parked");
        return stored.read(options, parent.context, service -> {
            ScanCommand.print(service, request, limit, options);
            return ExitCode.CLEAN;
        });
    }
}

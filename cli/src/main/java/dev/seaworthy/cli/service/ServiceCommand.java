package dev.seaworthy.cli.service;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.CommandContext;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.client.KeyRouter;
import dev.seaworthy.typed.codec.Fields;
import dev.seaworthy.typed.codec.Json;
import java.util.List;
import java.util.OptionalLong;
import java.util.TreeSet;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code seaworthy service}: calls and changes a typed service without its classes. */
@Command(
        name = "service",
        description = {
            "Look at the data of a typed service, call its methods, correct a row, or move the data.",
            "Keys, values and arguments are JSON; a plain word counts as a string."
                    + " Lists are printed as one JSON object per line."
        },
        subcommands = {
            DescribeCommand.class,
            ScanCommand.class,
            CallsCommand.class,
            TimersCommand.class,
            FollowCommand.class,
            ExportCommand.class,
            ServiceImportCommand.class
        },
        commandListHeading = "%nCommands:%n",
        footer = "0 success; 1 a business error, a failed call, or a condition that does not hold;"
                + " 2 refused; 3 unknown: the"
                + " change may have been made; 4 not done: no replica can be reached, or none leads.")
public final class ServiceCommand implements Runnable {
    private static final String IF = "Only if the row still has this value.";

    final CommandContext context;

    @Spec
    private CommandSpec spec;

    /** Creates the command. */
    public ServiceCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public void run() {
        throw new ParameterException(
                spec.commandLine(),
                "expected one of "
                        + String.join(", ", new TreeSet<>(spec.subcommands().keySet())));
    }

    @Command(
            name = "call",
            mixinStandardHelpOptions = true,
            description = "Call a command or a query, and print its result.")
    int call(
            @Parameters(index = "0", paramLabel = "METHOD", description = "Its name.") String method,
            @Parameters(index = "1..*", paramLabel = "ARGUMENT", description = "Its arguments.") List<String> arguments,
            @Option(
                            names = "--idempotency-key",
                            paramLabel = "TEXT",
                            description = "A repetition with this key gets the first result.")
                    String key,
            @Mixin GroupsOption groups,
            @Mixin ServiceOptions options) {
        List<Json> values = Stream.ofNullable(arguments)
                .flatMap(List::stream)
                .map(it -> ServiceOptions.valueOf("an argument", it))
                .toList();
        OptionalLong group =
                groups.router(options).map(it -> groupOf(it, values)).orElseGet(options::group);
        return options.runIn(group, service -> options.print(service.call(method, key, values)));
    }

    private static OptionalLong groupOf(KeyRouter router, List<Json> arguments) {
        OptionalLong group =
                arguments.isEmpty() ? OptionalLong.empty() : GroupsOption.groupOf(router, arguments.get(0), false);
        if (group.isEmpty()) {
            throw new BadInputException("--groups needs a string or a whole number as the first argument: use --group");
        } else if (GroupsOption.groupOf(router, arguments.get(0), true).orElse(group.getAsLong())
                != group.getAsLong()) {
            throw new BadInputException(
                    "write the UUID in lower case; if it is a String, use --group " + group.getAsLong());
        }
        return group;
    }

    @Command(
            name = "put",
            mixinStandardHelpOptions = true,
            description = "Write one row through the log, and print its earlier value. Indexes follow.")
    int put(
            @Parameters(paramLabel = "TABLE", description = "Its table.") String table,
            @Parameters(paramLabel = "KEY", description = "Its key.") String key,
            @Parameters(paramLabel = "VALUE", description = "Its whole new value.") String value,
            @Option(names = "--if", paramLabel = "VALUE", description = IF) String expected,
            @Option(names = "--if-absent", description = "Only if there is no such row.") boolean ifAbsent,
            @Option(
                            names = "--sequence",
                            paramLabel = "NAME",
                            description = "The key is an id from nextId(NAME): raise that sequence above it.")
                    String sequence,
            @Option(names = "--no-sequence", description = "The whole numbers in the key are no ids from nextId.")
                    boolean noSequence,
            @Mixin ServiceOptions options) {
        return correct(
                options,
                Json.object(
                        "table",
                        table,
                        "key",
                        ServiceOptions.valueOf("KEY", key),
                        "value",
                        ServiceOptions.valueOf("VALUE", value),
                        "if",
                        ServiceOptions.valueOf("--if", expected),
                        "ifAbsent",
                        ifAbsent,
                        "sequence",
                        sequence,
                        "noSequence",
                        noSequence ? true : null));
    }

    @Command(
            name = "delete",
            mixinStandardHelpOptions = true,
            description = "Remove one row through the log, and print its value. Indexes follow.")
    int delete(
            @Parameters(paramLabel = "TABLE", description = "Its table.") String table,
            @Parameters(paramLabel = "KEY", description = "Its key.") String key,
            @Option(names = "--if", paramLabel = "VALUE", description = IF) String expected,
            @Mixin ServiceOptions options) {
        return correct(
                options,
                Json.object(
                        "table",
                        table,
                        "key",
                        ServiceOptions.valueOf("KEY", key),
                        "if",
                        ServiceOptions.valueOf("--if", expected)));
    }

    private static int correct(ServiceOptions options, Json request) {
        return options.run(service -> {
            Json result = service.call("$correct", null, List.of(request));
            return new Fields("the result", result).has("before") || new Fields("the request", request).has("value")
                    ? options.print(result)
                    : options.fail(ExitCode.FOUND, "the row does not exist");
        });
    }

    @Command(
            name = "retry",
            mixinStandardHelpOptions = true,
            description = "Let parked timers fire again. One that fails is parked again.")
    int retry(
            @Parameters(paramLabel = "ID", arity = "1..*", description = "Their ids, as 'timers' lists them.")
                    List<String> ids,
            @Mixin ServiceOptions options) {
        return options.run(service -> {
            int exitCode = ExitCode.CLEAN;
            for (String id : ids) {
                if (service.call("$retryTimer", null, List.of(id)).as(Boolean.class, "the result")) {
                    options.print(Json.object("retried", id), "scheduled " + id + " again");
                } else {
                    exitCode = options.fail(ExitCode.FOUND, "no timer with the id " + id + " is parked");
                }
            }
            return exitCode;
        });
    }

    @Command(
            name = "suspend",
            mixinStandardHelpOptions = true,
            description = "Stop all timers and outboxes until 'resume'. Commands and queries go on.")
    int suspend(@Mixin ServiceOptions options) {
        return setSuspended(options, true);
    }

    @Command(
            name = "resume",
            mixinStandardHelpOptions = true,
            description = "Let suspended timers fire, and outboxes deliver.")
    int resume(@Mixin ServiceOptions options) {
        return setSuspended(options, false);
    }

    private static int setSuspended(ServiceOptions options, boolean isSuspended) {
        return options.run(service -> {
            service.call("$suspend", null, List.of(isSuspended));
            return options.print(
                    Json.object("suspended", isSuspended),
                    "timers and outboxes " + (isSuspended ? "are suspended" : "run"));
        });
    }
}

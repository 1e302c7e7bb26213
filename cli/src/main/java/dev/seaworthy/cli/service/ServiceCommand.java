package dev.seaworthy.cli.service;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.CommandContext;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.typed.codec.Fields;
import dev.seaworthy.typed.codec.Json;
import dev.seaworthy.typed.runtime.StateInspector;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToIntFunction;
import java.util.stream.LongStream;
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
        ToIntFunction<RunningService> call = service -> options.print(service.call(method, key, values));
        if (!groups.routes(options)) {
            return options.run(call);
        }
        return groups.route(options, (first, router) -> {
            Fields resolved = new Fields("the call", first.query("$resolve", method, values));
            Optional<String> ofCall = resolved.find("key", String.class);
            if (!resolved.has("hasKey")) {
                throw new BadInputException("group 1 runs release 0.6.0, which cannot route a call: name its --group");
            } else if (ofCall.isEmpty() && !options.coversAllGroups()) {
                throw new BadInputException(method + " has no key: name one --group, or call each with --all-groups");
            } else if (!resolved.is("query")) {
                first.confirm(router);
            }
            return ofCall.isPresent()
                    ? call.applyAsInt(first.inGroup(router.groupOf(ofCall.get())))
                    : options.inEach(
                            LongStream.rangeClosed(1, router.groups()).boxed().toList(),
                            id -> call.applyAsInt(first.inGroup(id)));
        });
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
            @Mixin GroupsOption groups,
            @Mixin ServiceOptions options) {
        return correct(
                groups,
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
            @Mixin GroupsOption groups,
            @Mixin ServiceOptions options) {
        return correct(
                groups,
                options,
                Json.object(
                        "table",
                        table,
                        "key",
                        ServiceOptions.valueOf("KEY", key),
                        "if",
                        ServiceOptions.valueOf("--if", expected)));
    }

    private static int correct(GroupsOption groups, ServiceOptions options, Json request) {
        ToIntFunction<RunningService> correct = service -> {
            Json result = service.call("$correct", null, List.of(request));
            return new Fields("the result", result).has("before") || new Fields("the request", request).has("value")
                    ? options.print(result)
                    : options.fail(ExitCode.FOUND, "the row does not exist");
        };
        if (!groups.routes(options)) {
            return options.run(correct);
        }
        return groups.route(options, (first, router) -> {
            long groupId = new RowRouter(router, first.describe())
                    .groupOf(request)
                    .orElseThrow(() -> new BadInputException("the key neither is nor begins with a string, a whole"
                            + " number or a UUID: name its group with --group"));
            first.confirm(router);
            return correct.applyAsInt(first.inGroup(groupId));
        });
    }

    @Command(
            name = "retry",
            mixinStandardHelpOptions = true,
            description = "Let parked timers fire again. One that fails is parked again.")
    int retry(
            @Parameters(paramLabel = "ID", description = "Their ids, as 'timers' lists them.") List<String> given,
            @Option(names = "--all", description = "All that are parked now.") boolean all,
            @Mixin ServiceOptions options) {
        if (all == (given != null)) {
            throw new BadInputException("give either the ids of timers, or --all");
        }
        Set<String> missing = new LinkedHashSet<>(all ? List.of() : given);
        int exitCode = options.run(service -> {
            for (String id : all ? parkedIn(service) : given) {
                if (service.call("$retryTimer", null, List.of(id)).as(Boolean.class, "the result")) {
                    missing.remove(id);
                    options.print(Json.object("retried", id), "scheduled " + id + " again");
                }
            }
            return ExitCode.CLEAN;
        });
        if (exitCode == ExitCode.CLEAN) {
            missing.forEach(id -> options.fail(ExitCode.FOUND, "no timer with the id " + id + " is parked"));
            return missing.isEmpty() ? exitCode : ExitCode.FOUND;
        }
        return exitCode;
    }

    private static List<String> parkedIn(RunningService service) {
        List<String> ids = new ArrayList<>();
        String next = null;
        do {
            StateInspector.Page page =
                    service.scan(ScanCommand.pageOf(Json.object("all", "parked"), next, Long.MAX_VALUE));
            page.items().forEach(it -> ids.add(new Fields("a timer", it).get("timer", String.class)));
            next = page.next();
        } while (next != null);
        return ids;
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

    static int setSuspended(ServiceOptions options, boolean isSuspended) {
        return options.run(service -> {
            service.call("$suspend", null, List.of(isSuspended));
            return options.print(
                    Json.object("suspended", isSuspended),
                    "timers and outboxes " + (isSuspended ? "are suspended" : "run"));
        });
    }
}

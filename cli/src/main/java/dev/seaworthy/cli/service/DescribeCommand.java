package dev.seaworthy.cli.service;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.common.NumberFormats;
import dev.seaworthy.typed.codec.Fields;
import dev.seaworthy.typed.codec.Json;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** {@code seaworthy service describe}. */
@Command(
        name = "describe",
        description = "Print the methods, tables, indexes, topics and outboxes, with their types and sizes.")
final class DescribeCommand implements Callable<Integer> {
    @Option(names = "--openapi", description = "Print the OpenAPI description of a running service's methods instead.")
    private boolean openApi;

    @Mixin
    private StoredOption stored;

    @Mixin
    private ServiceOptions options;

    @ParentCommand
    private ServiceCommand parent;

    @Override
    public Integer call() {
        if (!openApi) {
            return stored.read(options, parent.context, service -> print(service.describe()));
        } else if (stored.path != null) {
            throw new BadInputException("--openapi needs a running service, because queries are not stored");
        }
        String group =
                options.group().isPresent() ? "/groups/" + options.group().getAsLong() : "";
        if (options.coversAllGroups()) {
            throw new BadInputException("--openapi describes the paths of one group: name it with --group");
        }
        return options.run(service -> options.print(service.query("$openApi", group + "/service")));
    }

    private int print(Json description) {
        if (options.client.json()) {
            return options.print(description);
        }
        Fields service = new Fields("the description", description);
        options.print(service.find("service", String.class).orElse("The service") + " has version "
                + service.get("version")
                + " at entry " + service.get("position")
                + service.find("digest", String.class)
                        .map(it -> ", and its rows have the digest " + it)
                        .orElse("") + ".");
        service.find("shard")
                .map(it -> new Fields("the shard", it))
                .ifPresent(it -> options.print("It is divided by key, and this is group " + it.get("group") + " of "
                        + it.get("groups") + "."));
        printIf(service.is("suspended"), "Its timers and outboxes are suspended until 'seaworthy service resume'.");
        printIf(
                service.is("importing"),
                "An import is running, or was interrupted: repeat its command to complete it.");
        long parked = service.get("parkedTimers", Long.class);
        printIf(
                parked > 0,
                "It has " + NumberFormats.count(parked, "parked timer") + "; see 'seaworthy service timers'.");
        printIf(
                !service.has("tables"),
                "Its tables are hidden: they need Service.withTableAccess, and an administrator.");
        printAll(
                service,
                "methods",
                it -> text(it, "kind") + " " + text(it, "name")
                        + it.get("arguments").elements("arguments").stream()
                                .map(type -> type.as(String.class, "a type"))
                                .collect(Collectors.joining(", ", "(", ")"))
                        + it.find("result", String.class)
                                .map(type -> ": " + type)
                                .orElse(""));
        printAll(
                service,
                "tables",
                it -> text(it, "name") + " (" + NumberFormats.count(it.get("rows", Long.class), "row") + "): "
                        + text(it, "key") + " -> " + text(it, "value"));
        printAll(
                service,
                "indexes",
                it -> text(it, "name") + (it.is("unique") ? " (unique)" : "")
                        + (it.is("ready") ? "" : " (being filled)") + ": " + text(it, "key"));
        printAll(service, "topics", it -> text(it, "name") + ": " + text(it, "type"));
        printAll(
                service,
                "outboxes",
                it -> text(it, "name") + " (" + NumberFormats.count(it.get("bytes", Long.class), "byte") + " waiting): "
                        + text(it, "type"));
        return ExitCode.CLEAN;
    }

    private void printIf(boolean condition, String line) {
        if (condition) {
            options.print(line);
        }
    }

    private void printAll(Fields service, String section, Function<Fields, String> toLine) {
        List<Json> parts = service.find(section).map(it -> it.elements(section)).orElse(List.of());
        printIf(!parts.isEmpty(), "");
        printIf(!parts.isEmpty(), section + ":");
        parts.forEach(it -> options.print("  " + toLine.apply(new Fields(section, it))));
    }

    private static String text(Fields part, String field) {
        return part.get(field, String.class);
    }
}

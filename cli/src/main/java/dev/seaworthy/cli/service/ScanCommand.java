package dev.seaworthy.cli.service;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.typed.codec.Json;
import dev.seaworthy.typed.runtime.StateInspector;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** {@code seaworthy service scan}. */
@Command(
        name = "scan",
        description = {
            "Print the rows of a table or an index, in the order of their keys.",
            "A long scan of a running service is not one point in time; an export is."
        })
final class ScanCommand implements Callable<Integer> {
    @Parameters(paramLabel = "NAME", description = "A table, or an index as TABLE.INDEX.")
    private String name;

    @Option(names = "--key", paramLabel = "KEY", description = "Only this key.")
    private String key;

    @Option(
            names = "--prefix",
            paramLabel = "KEY",
            description = "Only the keys that begin with this text, or with the first components that this object has.")
    private String prefix;

    @Option(names = "--from", paramLabel = "KEY", description = "The lowest key.")
    private String from;

    @Option(names = "--before", paramLabel = "KEY", description = "Only keys below this one.")
    private String before;

    @Option(names = "--descending", description = "Begin with the highest key.")
    private boolean descending;

    @Option(names = "--limit", paramLabel = "N", description = "At most so many rows of each group; default: all.")
    private long limit = Long.MAX_VALUE;

    @Mixin
    private StoredOption stored;

    @Mixin
    private ServiceOptions options;

    @ParentCommand
    private ServiceCommand parent;

    @Override
    public Integer call() {
        Json request = Json.object(
                "table", name,
                "key", ServiceOptions.valueOf("--key", key),
                "prefix", ServiceOptions.valueOf("--prefix", prefix),
                "from", ServiceOptions.valueOf("--from", from),
                "before", ServiceOptions.valueOf("--before", before),
                "descending", descending);
        long[] rows = {0};
        int exitCode = stored.read(options, parent.context, service -> {
            rows[0] += print(service, request, limit, options);
            return ExitCode.CLEAN;
        });
        return exitCode == ExitCode.CLEAN && key != null && rows[0] == 0
                ? options.fail(ExitCode.FOUND, "no row has this key")
                : exitCode;
    }

    /** Prints the pages of a scan, and returns the number of its items. */
    static long print(ServiceReading service, Json request, long limit, ServiceOptions options) {
        if (limit < 1) {
            throw new BadInputException("--limit must be positive, not " + limit);
        }
        long left = limit;
        String next = null;
        do {
            StateInspector.Page page = service.scan(pageOf(request, next, left));
            page.items().forEach(options::print);
            left -= page.items().size();
            next = page.next();
        } while (options.hasReader() && next != null && left > 0);
        return limit - left;
    }

    /** @param next null for the first page */
    static Json pageOf(Json request, String next, long limit) {
        Map<String, Object> page = new LinkedHashMap<>(request.fields("the scan"));
        page.put("next", next);
        page.put("limit", Math.min(limit, Integer.MAX_VALUE));
        return Json.of(page);
    }
}

package dev.seaworthy.cli.client;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import dev.seaworthy.cli.common.ClientOptions;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.common.Json;
import dev.seaworthy.cli.common.TerminalEscaper;
import dev.seaworthy.etcd.WatchCreateRequest;
import dev.seaworthy.etcd.WatchResponse;
import dev.seaworthy.etcd.mvccpb.Event;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.service.remote.KvClientException;
import dev.seaworthy.service.remote.KvWatch;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code seaworthy watch}: prints changes of keys as they happen. */
@Command(
        name = "watch",
        description = {
            "Print every change of a key in a running cluster, until Ctrl-C.",
            "Each line has the revision, 'put' or 'delete', the key and the value, with tabs between them. When a "
                    + "member fails, the watch goes on at the next endpoint, without losing or repeating changes."
        },
        footer = "0 ended by --count, 2 refused, the revision has been compacted, or another cluster answers, as after "
                + "a restore.")
public final class WatchCommand implements Callable<Integer> {
    @Parameters(paramLabel = "KEY", description = "The key, as UTF-8.")
    private String key;

    @Mixin
    private KeyOptions keys;

    @Option(
            names = {"--revision", "--rev"},
            paramLabel = "N",
            description = "Begin with the changes of this revision; default: with the next one.")
    private long revision;

    @Option(names = "--previous", description = "Also print the value before the change.")
    private boolean previous;

    @Option(names = "--count", paramLabel = "N", description = "End after this many changes; default: never.")
    private long count;

    @Mixin
    private ClientOptions options;

    private long seen;

    @Override
    public Integer call() {
        KeyRange range = keys.range(key);
        WatchCreateRequest request = WatchCreateRequest.newBuilder()
                .setKey(ByteString.copyFrom(range.first()))
                .setRangeEnd(ByteString.copyFrom(range.end()))
                .setStartRevision(revision)
                .setPrevKv(previous)
                .build();
        return options.run(client -> {
            try (KvWatch watch = client.watch(request, this::print)) {
                watch.end().join();
                return ExitCode.CLEAN;
            } catch (CompletionException e) {
                throw e.getCause() instanceof KvClientException refused ? refused : e;
            }
        });
    }

    /** Prints events. Returns whether more are wanted. */
    private boolean print(WatchResponse response) {
        PrintWriter out = options.out();
        for (Event event : response.getEventsList()) {
            if (count == 0 || seen < count) {
                seen++;
                out.println(options.json() ? json(event) : line(event));
            }
        }
        out.flush();
        return count == 0 || seen < count;
    }

    private static String line(Event event) {
        TerminalEscaper shown = TerminalEscaper.onOutput();
        boolean put = event.getType() == Event.EventType.PUT;
        String line = event.getKv().getModRevision() + "\t" + (put ? "put" : "delete") + "\t"
                + shown.line(event.getKv().getKey().toStringUtf8()) + "\t"
                + shown.line(event.getKv().getValue().toStringUtf8());
        return event.hasPrevKv()
                ? line + "\t" + shown.line(event.getPrevKv().getValue().toStringUtf8())
                : line;
    }

    /** One object on one line. */
    private static String json(Event event) {
        ObjectNode json = Json.object();
        json.put("type", event.getType() == Event.EventType.PUT ? "put" : "delete");
        GetCommand.describe(json, event.getKv());
        if (event.hasPrevKv()) {
            GetCommand.describe(json.putObject("previous"), event.getPrevKv());
        }
        return json.toString();
    }
}

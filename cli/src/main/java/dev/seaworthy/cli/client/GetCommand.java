package dev.seaworthy.cli.client;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import dev.seaworthy.cli.common.ClientOptions;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.common.Json;
import dev.seaworthy.cli.common.TerminalEscaper;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.RangeRequest;
import dev.seaworthy.etcd.RangeResponse;
import dev.seaworthy.etcd.mvccpb.KeyValue;
import dev.seaworthy.kv.KeyRange;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code seaworthy get}: reads keys. */
@Command(
        name = "get",
        description = {
            "Print the value of a key in a running cluster.",
            "For several keys, each line has the key, a tab and the value."
        },
        footer = "0 found, 1 there is no such key, 2 refused, 4 no member can be reached, or none " + "leads.")
public final class GetCommand implements Callable<Integer> {
    @Parameters(paramLabel = "KEY", description = "The key, as UTF-8.")
    private String key;

    @Mixin
    private KeyOptions keys;

    @Option(
            names = {"--revision", "--rev"},
            paramLabel = "N",
            description = "Read the state as of this revision; default: the latest.")
    private long revision;

    @Option(names = "--limit", paramLabel = "N", description = "Print at most this many keys; default: all.")
    private long limit;

    @Option(names = "--keys-only", description = "Print only the keys.")
    private boolean keysOnly;

    @Option(names = "--count-only", description = "Print only the number of keys.")
    private boolean countOnly;

    @Option(names = "--descending", description = "Print the last key first.")
    private boolean descending;

    @Option(names = "--serializable", description = "Let a member answer from its own state, which may be stale.")
    private boolean serializable;

    @Mixin
    private ClientOptions options;

    @Override
    public Integer call() {
        KeyRange range = keys.range(key);
        RangeRequest.Builder request = RangeRequest.newBuilder()
                .setKey(ByteString.copyFrom(range.first()))
                .setRangeEnd(ByteString.copyFrom(range.end()))
                .setRevision(revision)
                .setLimit(limit)
                .setKeysOnly(keysOnly)
                .setCountOnly(countOnly)
                .setSerializable(serializable);
        if (descending) {
            request.setSortOrder(RangeRequest.SortOrder.DESCEND);
        }
        return options.run(client -> {
            RangeResponse response = client.callIdempotent(KVGrpc.getRangeMethod(), request.build());
            print(response);
            return response.getCount() == 0 ? ExitCode.FOUND : ExitCode.CLEAN;
        });
    }

    private void print(RangeResponse response) {
        PrintWriter out = options.out();
        if (options.json()) {
            Json.print(out, toJson(response));
            return;
        }
        if (countOnly) {
            out.println(response.getCount());
        }
        TerminalEscaper shown = TerminalEscaper.onOutput();
        for (KeyValue pair : response.getKvsList()) {
            if (keysOnly) {
                out.println(shown.line(pair.getKey().toStringUtf8()));
            } else {
                out.println(
                        keys.isRange()
                                ? row(pair, shown)
                                : shown.text(pair.getValue().toStringUtf8()));
            }
        }
    }

    /** One of several pairs. */
    static String row(KeyValue pair, TerminalEscaper shown) {
        return shown.line(pair.getKey().toStringUtf8()) + "\t"
                + shown.line(pair.getValue().toStringUtf8());
    }

    private static ObjectNode toJson(RangeResponse response) {
        ObjectNode json = Json.object();
        json.put("revision", response.getHeader().getRevision());
        json.put("count", response.getCount()).put("more", response.getMore());
        ArrayNode pairs = json.putArray("pairs");
        response.getKvsList().forEach(pair -> describe(pairs.addObject(), pair));
        return json;
    }

    /** Puts what there is to know of a pair into an object. */
    static void describe(ObjectNode json, KeyValue pair) {
        json.put("key", pair.getKey().toStringUtf8())
                .put("value", pair.getValue().toStringUtf8())
                .put("createRevision", pair.getCreateRevision())
                .put("modRevision", pair.getModRevision())
                .put("version", pair.getVersion());
        if (pair.getLease() != 0) {
            json.put("lease", Long.toHexString(pair.getLease()));
        }
    }
}

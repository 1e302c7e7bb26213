package dev.seaworthy.cli.client;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import dev.seaworthy.cli.common.ClientOptions;
import dev.seaworthy.cli.common.Json;
import dev.seaworthy.cli.common.TerminalEscaper;
import dev.seaworthy.etcd.DeleteRangeRequest;
import dev.seaworthy.etcd.DeleteRangeResponse;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.kv.KeyRange;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code seaworthy delete}: removes keys. */
@Command(
        name = "delete",
        description = "Delete a key or a range of keys in a running cluster, and print how many there were.",
        footer = ClientOptions.EXIT_CODES)
public final class DeleteCommand implements Callable<Integer> {
    @Parameters(paramLabel = "KEY", description = "The key, as UTF-8.")
    private String key;

    @Mixin
    private KeyOptions keys;

    @Option(names = "--previous", description = "Also print what was deleted: key, tab, value.")
    private boolean previous;

    @Mixin
    private ClientOptions options;

    @Override
    public Integer call() {
        KeyRange range = keys.range(key);
        DeleteRangeRequest request = DeleteRangeRequest.newBuilder()
                .setKey(ByteString.copyFrom(range.first()))
                .setRangeEnd(ByteString.copyFrom(range.end()))
                .setPrevKv(previous)
                .build();
        return options.perform(client -> print(client.callMutating(KVGrpc.getDeleteRangeMethod(), request)));
    }

    private void print(DeleteRangeResponse response) {
        ObjectNode json = Json.object()
                .put("revision", response.getHeader().getRevision())
                .put("deleted", response.getDeleted());
        if (previous) {
            ArrayNode pairs = json.putArray("previous");
            response.getPrevKvsList().forEach(pair -> GetCommand.describe(pairs.addObject(), pair));
        }
        TerminalEscaper shown = TerminalEscaper.onOutput();
        Stream<String> rows = response.getPrevKvsList().stream().map(pair -> GetCommand.row(pair, shown));
        options.print(json, Stream.concat(Stream.of(Long.toString(response.getDeleted())), rows));
    }
}

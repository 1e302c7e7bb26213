package dev.seaworthy.cli.client;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.ClientOptions;
import dev.seaworthy.cli.common.Json;
import dev.seaworthy.cli.common.TerminalEscaper;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.PutRequest;
import dev.seaworthy.etcd.PutResponse;
import dev.seaworthy.service.ApiOptions;
import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code seaworthy put}: sets a key. */
@Command(name = "put", description = "Set a key in a running cluster.", footer = ClientOptions.EXIT_CODES)
public final class PutCommand implements Callable<Integer> {
    @Parameters(index = "0", paramLabel = "KEY", description = "The key, as UTF-8.")
    private String key;

    @Parameters(index = "1", arity = "0..1", paramLabel = "VALUE", description = "The value, as UTF-8.")
    private String value;

    @Option(
            names = "--lease",
            paramLabel = "ID",
            description = "Remove the key when this lease ends; see 'seaworthy lease'.")
    private String lease;

    @Option(names = "--previous", description = "Also print the previous value.")
    private boolean previous;

    @Option(names = "--stdin", description = "Take the bytes of standard input as the value, instead of VALUE.")
    private boolean stdin;

    @Mixin
    private ClientOptions options;

    private ByteString value() {
        if (stdin == (value != null)) {
            throw new BadInputException("give either a VALUE, or --stdin to read it from standard input");
        }
        if (!stdin) {
            return ByteString.copyFromUtf8(value);
        }
        try {
            byte[] bytes = System.in.readNBytes(ApiOptions.REQUEST_BYTES_CEILING + 1);
            if (bytes.length > ApiOptions.REQUEST_BYTES_CEILING) {
                throw new BadInputException("standard input has more than " + ApiOptions.REQUEST_BYTES_CEILING
                        + " bytes, which no member accepts");
            }
            return UnsafeByteOperations.unsafeWrap(bytes);
        } catch (IOException e) {
            throw new BadInputException("cannot read standard input: " + e.getMessage(), e);
        }
    }

    @Override
    public Integer call() {
        PutRequest request = PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setValue(value())
                .setPrevKv(previous)
                .setLease(lease == null ? 0 : LeaseCommand.id(lease))
                .build();
        return options.perform(client -> print(client.callMutating(KVGrpc.getPutMethod(), request)));
    }

    private void print(PutResponse response) {
        ObjectNode json = Json.object().put("revision", response.getHeader().getRevision());
        if (response.hasPrevKv()) {
            GetCommand.describe(json.putObject("previous"), response.getPrevKv());
            String value = response.getPrevKv().getValue().toStringUtf8();
            options.print(json, Stream.of("OK", TerminalEscaper.onOutput().text(value)));
        } else {
            options.print(json, "OK");
        }
    }
}

package dev.seaworthy.cli.client;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.ClientOptions;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.common.Json;
import dev.seaworthy.cli.common.TerminalEscaper;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.ResponseOp;
import dev.seaworthy.etcd.TxnRequest;
import dev.seaworthy.etcd.TxnResponse;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code seaworthy txn}: compares, and does one of two lists of operations, at once. */
@Command(
        name = "txn",
        description = {
            "Check conditions, then execute one of two lists of operations, in one revision.",
            "FILE has three blocks of lines, each followed by an empty line: the conditions, the "
                    + "operations if all of them hold, and the operations otherwise:",
            "",
            "  value(\"key\") = \"old\"      (also version, create, mod; also >, <, !=)",
            "",
            "  put key \"a new value\"      (also get, del; --prefix behind get or del)",
            "",
            "  get key"
        },
        footer = "0 the conditions held, 1 they did not, 2 refused, 3 unknown: the change may have "
                + "been made, 4 not done: no member can be reached, or none leads.")
public final class TxnCommand implements Callable<Integer> {
    @Parameters(
            paramLabel = "FILE",
            arity = "0..1",
            defaultValue = "-",
            description = "The transaction, as UTF-8; standard input if omitted or -.")
    private String file;

    @Mixin
    private ClientOptions options;

    @Override
    public Integer call() {
        TxnRequest request = TxnSyntax.parse(text());
        return options.run(client -> {
            TxnResponse response = client.callMutating(KVGrpc.getTxnMethod(), request);
            if (options.json()) {
                Json.print(options.out(), toJson(response));
            } else {
                print(response);
            }
            return response.getSucceeded() ? ExitCode.CLEAN : ExitCode.FOUND;
        });
    }

    private String text() {
        try {
            byte[] bytes = file.equals("-") ? System.in.readAllBytes() : Files.readAllBytes(Path.of(file));
            return new String(bytes, StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new BadInputException("cannot read " + file + ": " + e.getMessage(), e);
        }
    }

    private void print(TxnResponse response) {
        PrintWriter out = options.out();
        TerminalEscaper shown = TerminalEscaper.onOutput();
        out.println(response.getSucceeded() ? "SUCCESS" : "FAILURE");
        for (ResponseOp operation : response.getResponsesList()) {
            if (operation.hasResponseRange()) {
                operation.getResponseRange().getKvsList().forEach(pair -> out.println(GetCommand.row(pair, shown)));
            } else if (operation.hasResponseDeleteRange()) {
                out.println(operation.getResponseDeleteRange().getDeleted());
            } else {
                out.println("OK");
            }
        }
    }

    private static ObjectNode toJson(TxnResponse response) {
        ObjectNode json = Json.object();
        json.put("revision", response.getHeader().getRevision()).put("succeeded", response.getSucceeded());
        ArrayNode replies = json.putArray("responses");
        for (ResponseOp operation : response.getResponsesList()) {
            ObjectNode reply = replies.addObject();
            if (operation.hasResponseRange()) {
                ArrayNode pairs = reply.putArray("pairs");
                operation.getResponseRange().getKvsList().forEach(pair -> GetCommand.describe(pairs.addObject(), pair));
            } else if (operation.hasResponseDeleteRange()) {
                reply.put("deleted", operation.getResponseDeleteRange().getDeleted());
            }
        }
        return json;
    }
}

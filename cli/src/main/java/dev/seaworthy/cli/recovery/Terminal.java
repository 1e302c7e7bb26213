package dev.seaworthy.cli.recovery;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.seaworthy.cli.common.ByteProgress;
import dev.seaworthy.cli.common.ClientOptions;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.common.Json;
import dev.seaworthy.cli.common.TerminalEscaper;
import dev.seaworthy.client.GroupClient;
import dev.seaworthy.client.InProcessClient;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.server.repair.Operator;
import dev.seaworthy.service.remote.KvClient;
import dev.seaworthy.service.repair.GrpcHostConnection;
import dev.seaworthy.storage.remedy.Remedy;
import java.io.IOException;
import java.util.List;

/** Prints what a procedure reports: a line for each group at once, or one JSON object at the end. */
public final class Terminal implements Operator {
    private final ClientOptions options;
    private final ByteProgress progress;
    private final Consent consent;
    private final ObjectNode json = Json.object();
    private final ArrayNode groups = json.putArray("groups");
    private int exitCode = ExitCode.CLEAN;

    public Terminal(ClientOptions options, ByteProgress progress, Consent consent) {
        this.options = options;
        this.progress = progress;
        this.consent = consent;
    }

    /** Runs a procedure on the hosts at {@code --endpoints}, and on the other running hosts of their cluster. */
    public void call(KvClient client, GrpcHostConnection.Procedure procedure) throws IOException {
        callAt(GrpcHostConnection.withRunningHosts(client, options.endpoints()), client, procedure);
    }

    /** Runs it only on the hosts at {@code --endpoints}, because the operator decides which ones have survived. */
    public void callListed(KvClient client, GrpcHostConnection.Procedure procedure) throws IOException {
        callAt(options.endpoints(), client, procedure);
    }

    private void callAt(List<HostPort> hosts, KvClient client, GrpcHostConnection.Procedure procedure)
            throws IOException {
        GroupClient groups = InProcessClient.ofHosts(options.connectToHosts(), options.timeout());
        try (progress) {
            GrpcHostConnection.run(client, groups, hosts, options.timeout(), procedure);
        } finally {
            InProcessClient.shutdown(groups);
        }
    }

    @Override
    public boolean hasConfirmed() {
        return consent.isGiven();
    }

    @Override
    public boolean accepts(Remedy.Accept loss) {
        return consent.accepts(loss);
    }

    @Override
    public void add(String step, long count) {
        progress.add(step, count);
    }

    @Override
    public void onPlan(String action, List<String> consequences) {
        printError("seaworthy recover: " + (hasConfirmed() ? "this will " : "NOT DONE. This would ") + action + ".");
        consequences.forEach(it -> printError("  - " + it));
        exitCode = hasConfirmed() ? exitCode : Consent.ask(options.err());
    }

    @Override
    public void onWarning(String warning) {
        printError("warning: " + warning);
    }

    private void printError(String line) {
        eraseProgress();
        options.err().println(TerminalEscaper.inMessages().text(line));
    }

    @Override
    public void onResult(Operator.Result result) {
        exitCode = result.hosts().isEmpty() ? ExitCode.FOUND : exitCode;
        result.hosts()
                .forEach(groups.addObject()
                        .put("group", result.groupId())
                        .put("result", result.outcome())
                        .putArray("hosts")::add);
        if (!options.json()) {
            eraseProgress();
            options.out().println(result.describe());
            options.out().flush();
        }
    }

    public void eraseProgress() {
        progress.erase();
    }

    /** Whether the procedure has found nothing to do. */
    public boolean isIdle() {
        return groups.isEmpty() && exitCode == ExitCode.CLEAN;
    }

    /** Returns the exit code. */
    public int finish() {
        if (options.json() && exitCode != ExitCode.BAD_INPUT) {
            Json.print(options.out(), json);
        }
        return exitCode;
    }
}

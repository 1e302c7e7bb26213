package dev.seaworthy.cli.client;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import dev.seaworthy.cli.common.ClientOptions;
import dev.seaworthy.cli.common.Json;
import dev.seaworthy.cli.common.TerminalEscaper;
import dev.seaworthy.etcd.MaintenanceGrpc;
import dev.seaworthy.etcd.StatusRequest;
import dev.seaworthy.etcd.election.ElectionGrpc;
import dev.seaworthy.etcd.election.LeaderRequest;
import dev.seaworthy.etcd.mvccpb.KeyValue;
import dev.seaworthy.service.remote.KvClient;
import dev.seaworthy.service.remote.KvClientException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code seaworthy elect}: campaigns in an election, or reports its leader. */
@Command(
        name = "elect",
        description = {
            "Wait to lead an election in a running cluster, and lead until Ctrl-C, or while a program runs.",
            "Without VALUE, what the leaders of the election say is printed, one line for each, until Ctrl-C. "
                    + "Otherwise as 'seaworthy lock'."
        },
        footer = "that of the program; 2 refused, 4 no member can be reached, or the leadership was lost.")
public final class ElectCommand implements Callable<Integer> {
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    @Parameters(index = "0", paramLabel = "NAME", description = "The name of the election, as UTF-8.")
    private String name;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "VALUE",
            description = "The value that observers of the election receive.")
    private String value;

    @Parameters(
            index = "2..*",
            paramLabel = "PROGRAM",
            parameterConsumer = ProgramArguments.class,
            description = "The program to run, and its arguments.")
    private List<String> program = List.of();

    @Mixin
    private HoldingOptions holding;

    @Mixin
    private ClientOptions options;

    @Override
    public Integer call() {
        ByteString election = ByteString.copyFromUtf8(name);
        return options.run(client -> {
            if (value == null) {
                return observe(client, election);
            }
            ByteString proposal = ByteString.copyFromUtf8(value);
            return holding.hold(client, session -> session.campaign(election, proposal), program, options);
        });
    }

    private int observe(KvClient client, ByteString election) {
        LeaderRequest request = LeaderRequest.newBuilder().setName(election).build();
        long[] lastPrinted = {0};
        long[] clusterId = {0};
        while (true) {
            boolean[] answered = {false};
            try {
                client.read(ElectionGrpc.getObserveMethod(), request, leader -> {
                    answered[0] = true;
                    // After a failover, the new member first repeats what the previous one has already reported. A
                    // successor's revision may be older. Revisions of another cluster, as after a restore, are not
                    // comparable.
                    if (leader.getKv().getModRevision() != lastPrinted[0]
                            || leader.getHeader().getClusterId() != clusterId[0]) {
                        clusterId[0] = leader.getHeader().getClusterId();
                        lastPrinted[0] = leader.getKv().getModRevision();
                        options.out().println(line(leader.getKv()));
                        options.out().flush();
                    }
                });
            } catch (KvClientException broken) {
                // A stream also breaks when its member is overloaded for a moment.
                if (broken.kind() == KvClientException.Kind.REFUSED && !answered[0]) {
                    throw broken;
                }
                // Members without a leader are waited for; this fails if none answers at all.
                client.callIdempotent(MaintenanceGrpc.getStatusMethod(), StatusRequest.getDefaultInstance());
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        }
    }

    private String line(KeyValue leader) {
        if (!options.json()) {
            return TerminalEscaper.onOutput().line(leader.getValue().toStringUtf8());
        }
        ObjectNode json = Json.object();
        GetCommand.describe(json, leader);
        return json.toString();
    }
}

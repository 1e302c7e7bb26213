package dev.seaworthy.cli.client;

import dev.seaworthy.cli.common.ClientOptions;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.common.HostPortConverter;
import dev.seaworthy.cli.common.Json;
import dev.seaworthy.etcd.groups.CancelPlanRequest;
import dev.seaworthy.etcd.groups.DrainLeadersRequest;
import dev.seaworthy.etcd.groups.DrainLeadersResponse;
import dev.seaworthy.etcd.groups.GroupsGrpc;
import dev.seaworthy.etcd.groups.HostRequest;
import dev.seaworthy.etcd.groups.HostsResponse;
import dev.seaworthy.etcd.groups.PlanRequest;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.service.remote.KvClient;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code seaworthy host}: lists, adds, drains and replaces the hosts of a cluster of {@code GroupServer}s. */
@Command(
        name = "host",
        description = "List, add, drain, replace and rebalance the hosts of a cluster of many groups.",
        commandListHeading = "%nCommands:%n",
        footer = "0 success, 2 refused, 3 unknown: the plan may go on, 4 not done: no host can be reached, "
                + "the catalog has no leader, or the plan ended before its goal.")
public final class HostsCommand implements Runnable {
    private static final String NODE = "The number of the host.";

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(
                spec.commandLine(), "expected list, add, drain, resume, replace, rebalance or cancel");
    }

    @Command(
            name = "list",
            mixinStandardHelpOptions = true,
            description = "Print all hosts, and the progress of the plan.")
    int list(@Mixin ClientOptions options) {
        return options.perform(client -> HostReport.of(client).print(options));
    }

    @Command(
            name = "add",
            mixinStandardHelpOptions = true,
            description =
                    "Add a host that was started with join(). It gets new groups; 'host rebalance' moves others to it.")
    int add(
            @Parameters(paramLabel = "ID", description = NODE) long nodeId,
            @Option(
                            names = "--peer",
                            paramLabel = "HOST:PORT",
                            required = true,
                            converter = HostPortConverter.class,
                            description = "The address at which it listens for other hosts.")
                    HostPort peer,
            @Option(names = "--learner", description = "It does not vote in the catalog.") boolean learner,
            @Mixin ClientOptions options) {
        return new GroupMembers(GroupOption.catalog(), options).add(nodeId, peer, learner);
    }

    @Command(
            name = "drain",
            mixinStandardHelpOptions = true,
            description = "Move all replicas off a host, and keep it empty.")
    int drain(
            @Parameters(paramLabel = "ID", description = NODE) long nodeId,
            @Option(names = "--leaders", description = "Move only its leaderships, until it restarts.") boolean leaders,
            @Mixin PlanOptions plan,
            @Mixin ClientOptions options) {
        if (leaders) {
            plan.reject("--leaders moves no replicas");
            return options.run(client -> drainLeaders(client, nodeId, options));
        }
        return plan.run(PlanRequest.newBuilder().setGoal(PlanRequest.Goal.DRAIN).setNode(nodeId), options);
    }

    private static int drainLeaders(KvClient client, long nodeId, ClientOptions options) {
        long deadline = System.nanoTime() + options.timeout().toNanos();
        DrainLeadersRequest request =
                DrainLeadersRequest.newBuilder().setNode(nodeId).build();
        DrainLeadersResponse left = client.callIdempotent(GroupsGrpc.getDrainLeadersMethod(), request);
        while (left.getLeaders() > 0 && System.nanoTime() - deadline < 0) {
            LockSupport.parkNanos(PlanOptions.POLL_NANOS);
            left = client.callIdempotent(GroupsGrpc.getDrainLeadersMethod(), request);
        }
        options.print(
                Json.object().put("node", nodeId).put("leaders", left.getLeaders()),
                left.getLeaders() == 0
                        ? "Host " + nodeId + " leads no group that another host could lead. It can be restarted."
                        : "Host " + nodeId + " still leads groups (" + left.getLeaders() + "), such as "
                                + GroupCommand.joined(left.getFirstGroupsList())
                                + ". See 'seaworthy group list', and repeat this command.");
        return left.getLeaders() == 0 ? ExitCode.CLEAN : ExitCode.UNAVAILABLE;
    }

    @Command(
            name = "resume",
            mixinStandardHelpOptions = true,
            description = "Let a drained host have replicas and leaderships again.")
    int resume(@Parameters(paramLabel = "ID", description = NODE) long nodeId, @Mixin ClientOptions options) {
        return options.perform(client -> {
            client.callIdempotent(
                    GroupsGrpc.getUndrainMethod(),
                    HostRequest.newBuilder().setNode(nodeId).build());
            // A host that is down forgets the drain of its leaderships.
            if (HostReport.of(client)
                    .find(nodeId)
                    .filter(HostsResponse.Host::getReachable)
                    .isPresent()) {
                client.callIdempotent(
                        GroupsGrpc.getDrainLeadersMethod(),
                        DrainLeadersRequest.newBuilder()
                                .setNode(nodeId)
                                .setResume(true)
                                .build());
            }
            options.print(
                    Json.object().put("node", nodeId),
                    "Host " + nodeId + " is not drained. 'seaworthy host rebalance' moves replicas to it.");
        });
    }

    @Command(
            name = "replace",
            mixinStandardHelpOptions = true,
            description = "Move all replicas off a host, which may be down, and remove it.")
    int replace(
            @Parameters(paramLabel = "ID", description = NODE) long nodeId,
            @Option(
                            names = "--with",
                            paramLabel = "ID",
                            description = "The host that gets its replicas; default: the emptiest ones.")
                    long successorId,
            @Mixin PlanOptions plan,
            @Mixin ClientOptions options) {
        return plan.run(
                PlanRequest.newBuilder()
                        .setGoal(PlanRequest.Goal.REPLACE)
                        .setNode(nodeId)
                        .setSuccessor(successorId),
                options);
    }

    @Command(
            name = "rebalance",
            mixinStandardHelpOptions = true,
            description =
                    "Even out the hosts, spread each group over the zones, and replace the replicas of removed hosts.")
    int rebalance(@Mixin PlanOptions plan, @Mixin ClientOptions options) {
        return plan.run(PlanRequest.newBuilder().setGoal(PlanRequest.Goal.REBALANCE), options);
    }

    @Command(
            name = "cancel",
            mixinStandardHelpOptions = true,
            description = "End the plan. Moves that have begun go on, and drained hosts stay drained.")
    int cancel(@Mixin ClientOptions options) {
        return options.perform(client -> {
            client.callMutating(GroupsGrpc.getCancelPlanMethod(), CancelPlanRequest.getDefaultInstance());
            options.print(Json.object(), "No further move begins.");
        });
    }
}

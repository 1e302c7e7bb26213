package dev.seaworthy.cli.client;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.ClientOptions;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.common.HostPortConverter;
import dev.seaworthy.cli.common.Json;
import dev.seaworthy.cli.common.Table;
import dev.seaworthy.cli.node.NodeConfigFile;
import dev.seaworthy.etcd.ClusterGrpc;
import dev.seaworthy.etcd.Member;
import dev.seaworthy.etcd.MemberAddRequest;
import dev.seaworthy.etcd.MemberAddResponse;
import dev.seaworthy.etcd.MemberListRequest;
import dev.seaworthy.etcd.MemberPromoteRequest;
import dev.seaworthy.etcd.MemberRemoveRequest;
import dev.seaworthy.etcd.MemberUpdateRequest;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.service.remote.KvClient;
import dev.seaworthy.service.remote.KvClientException;
import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code seaworthy member}: lists and changes the members. */
@Command(
        name = "member",
        description = "List and change the members of a running cluster.",
        commandListHeading = "%nCommands:%n",
        footer = ClientOptions.EXIT_CODES)
public final class MemberCommand implements Runnable {
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "expected list, add, promote, remove, replace or update");
    }

    @Command(name = "list", mixinStandardHelpOptions = true, description = "Print all members.")
    int list(@Mixin GroupOption group, @Mixin ClientOptions options) {
        if (group.isGiven()) {
            return new GroupMembers(group, options).list();
        }
        MemberListRequest request =
                MemberListRequest.newBuilder().setLinearizable(true).build();
        return printMembers(
                options,
                client -> client.callIdempotent(ClusterGrpc.getMemberListMethod(), request)
                        .getMembersList());
    }

    @Command(
            name = "add",
            mixinStandardHelpOptions = true,
            description = "Add a member, and print how to start it. It starts as a learner, and becomes a "
                    + "voter as soon as it has caught up.")
    int add(
            @Option(
                            names = "--peer",
                            paramLabel = "HOST:PORT",
                            converter = HostPortConverter.class,
                            description = "The address at which it will listen for other members. "
                                    + "Required, except for a group other than 0.")
                    HostPort peer,
            @Option(names = "--host", paramLabel = "ID", description = "With --group: the number of the host.")
                    Long host,
            @Option(names = "--learner", description = "Keep it a learner until it is promoted.") boolean learner,
            @Mixin GroupOption group,
            @Mixin ClientOptions options) {
        if (group.isGiven()) {
            return new GroupMembers(group, options).add(host, peer, learner);
        }
        if (peer == null || host != null) {
            throw new ParameterException(
                    spec.subcommands().get("add"),
                    peer == null && host == null
                            ? "Missing required option: '--peer=HOST:PORT'"
                            : "--host needs --group");
        }
        return options.run(client -> {
            MemberAddRequest request = MemberAddRequest.newBuilder()
                    .addPeerURLs(options.urlOf(peer))
                    .setIsLearner(learner)
                    .build();
            MemberAddResponse response = add(client, request, peer);
            if (options.json()) {
                Json.print(options.out(), describe(response.getMember()));
                return ExitCode.CLEAN;
            }
            long id = response.getMember().getID();
            PrintWriter out = options.out();
            out.println("Node " + id + " is a member now. Create its data on its machine, once, and start it:");
            out.println(
                    "  seaworthy init --join --id " + id + " --client HOST:PORT --dir DIR " + options.asArguments());
            out.println("  seaworthy node --config DIR/node-" + id + "/" + NodeConfigFile.NAME);
            return ExitCode.CLEAN;
        });
    }

    private static MemberAddResponse add(KvClient client, MemberAddRequest request, HostPort peer) {
        try {
            return client.callMutating(ClusterGrpc.getMemberAddMethod(), request);
        } catch (KvClientException e) {
            if (e.is(Cause.PEER_URL_EXISTS)) {
                throw new BadInputException(
                        "another member already has the address " + peer
                                + "; see 'seaworthy member list'. If that member's disk is lost, remove it first with "
                                + "'seaworthy member remove ID'",
                        e);
            }
            throw e;
        }
    }

    @Command(
            name = "promote",
            mixinStandardHelpOptions = true,
            description = "Turn a learner that has caught up into a voter.")
    int promote(
            @Parameters(paramLabel = "ID", description = "The number of the member.") long id,
            @Mixin GroupOption group,
            @Mixin ClientOptions options) {
        if (group.isGiven()) {
            return new GroupMembers(group, options).promote(id);
        }
        MemberPromoteRequest request =
                MemberPromoteRequest.newBuilder().setID(id).build();
        return printMembers(
                options,
                client -> client.callMutating(ClusterGrpc.getMemberPromoteMethod(), request)
                        .getMembersList());
    }

    @Command(
            name = "remove",
            mixinStandardHelpOptions = true,
            description = "Remove a member. Its data cannot be used again.")
    int remove(
            @Parameters(paramLabel = "ID", description = "The number of the member.") long id,
            @Option(
                            names = "--force",
                            description = "With --group 0: remove a host whose disk is lost, even if groups lose"
                                    + " their majority.")
                    boolean force,
            @Mixin GroupOption group,
            @Mixin ClientOptions options) {
        if (force && !(group.isGiven() && group.id() == GroupOption.CATALOG)) {
            throw new BadInputException("--force is for removing a host: add --group 0, or leave it out");
        }
        if (group.isGiven()) {
            return new GroupMembers(group, options).remove(id, force);
        }
        MemberRemoveRequest request = MemberRemoveRequest.newBuilder().setID(id).build();
        return printMembers(
                options,
                client -> client.callMutating(ClusterGrpc.getMemberRemoveMethod(), request)
                        .getMembersList());
    }

    @Command(
            name = "replace",
            mixinStandardHelpOptions = true,
            description = "Replace a voter with a learner in one step, as soon as the learner has caught up. "
                    + "This is the way to replace a lost disk: it never requires more running members than "
                    + "before.")
    int replace(
            @Parameters(paramLabel = "ID", description = "The number of the member to replace.") long id,
            @Option(
                            names = "--with",
                            paramLabel = "ID",
                            required = true,
                            description =
                                    "The number of the member that takes its place: a running learner, added with "
                                            + "'member add --learner'; with --group, any host. The same host first "
                                            + "leaves the group, and then gets a new replica.")
                    long fresh,
            @Mixin GroupOption group,
            @Mixin ClientOptions options) {
        if (group.isGiven()) {
            return new GroupMembers(group, options).replace(id, fresh);
        }
        MemberPromoteRequest request =
                MemberPromoteRequest.newBuilder().setID(fresh).setReplaces(id).build();
        return printMembers(
                options, client -> replace(client, request, options.timeout().toNanos()));
    }

    private static List<Member> replace(KvClient client, MemberPromoteRequest request, long nanos) {
        long deadline = System.nanoTime() + nanos;
        while (true) {
            try {
                return client.callMutating(ClusterGrpc.getMemberPromoteMethod(), request)
                        .getMembersList();
            } catch (KvClientException e) {
                if (!e.is(Cause.LEARNER_NOT_READY) || System.nanoTime() > deadline) {
                    throw e;
                }
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    @Command(
            name = "update",
            mixinStandardHelpOptions = true,
            description = "Change the address at which other members reach a member. Restart it at the new "
                    + "address afterwards.")
    int update(
            @Parameters(paramLabel = "ID", description = "The number of the member.") long id,
            @Option(
                            names = "--peer",
                            paramLabel = "HOST:PORT",
                            required = true,
                            converter = HostPortConverter.class,
                            description = "The new address.")
                    HostPort peer,
            @Mixin GroupOption group,
            @Mixin ClientOptions options) {
        group.reject("the addresses of hosts are in their configuration, so change that and restart them");
        MemberUpdateRequest request = MemberUpdateRequest.newBuilder()
                .setID(id)
                .addPeerURLs(options.urlOf(peer))
                .build();
        return printMembers(
                options,
                client -> client.callMutating(ClusterGrpc.getMemberUpdateMethod(), request)
                        .getMembersList());
    }

    private static int printMembers(ClientOptions options, Function<KvClient, List<Member>> call) {
        return options.perform(client -> print(options, call.apply(client)));
    }

    private static void print(ClientOptions options, List<Member> members) {
        ObjectNode json = Json.object();
        ArrayNode all = json.putArray("members");
        Table table = new Table(">node", "name", "role", "address for members", "address for clients");
        for (Member member : members) {
            all.add(describe(member));
            table.row(
                    member.getID(),
                    member.getName().isEmpty() ? "unstarted" : member.getName(),
                    member.getIsLearner() ? "learner" : "voter",
                    String.join(",", member.getPeerURLsList()),
                    String.join(",", member.getClientURLsList()));
        }
        options.print(json, table.lines());
    }

    private static ObjectNode describe(Member member) {
        ObjectNode json = Json.object()
                .put("node", member.getID())
                .put("disk", member.getDiskID())
                .put("name", member.getName())
                .put("role", member.getIsLearner() ? "learner" : "voter");
        ArrayNode peers = json.putArray("peers");
        member.getPeerURLsList().forEach(peers::add);
        ArrayNode clients = json.putArray("clients");
        member.getClientURLsList().forEach(clients::add);
        return json;
    }
}

package dev.seaworthy.cli.node;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.ClientOptions;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.common.HostPortConverter;
import dev.seaworthy.cli.common.Json;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.etcd.ClusterGrpc;
import dev.seaworthy.etcd.MemberListRequest;
import dev.seaworthy.etcd.MemberListResponse;
import dev.seaworthy.etcd.MemberUpdateRequest;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.service.backup.InitialState;
import dev.seaworthy.service.remote.KvClient;
import dev.seaworthy.storage.StoreIdentity;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Collection;
import java.util.List;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code seaworthy init}: makes the data directories of a new cluster, or of one node that joins a running one. */
@Command(
        name = "init",
        description = {
            "Create the data of a new cluster, or of a node that joins a running one.",
            "Every node gets a folder with its data directory and its configuration file: "
                    + "DIR/node-1, DIR/node-2, ... Move each folder to its machine, and start the node "
                    + "there with 'seaworthy node --config node.properties'.",
            "With --join, create the folder of one node that was added with 'seaworthy member " + "add'."
        },
        footer = "0 created, 2 bad usage, or they exist already. With --join: 3 the cluster may or "
                + "may not have registered the node's disk: try again, 4 no member can be reached.")
public final class InitCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            required = true,
            description = "The folder in which to create the folders of the nodes.")
    private Path folder;

    @Option(
            names = "--peers",
            paramLabel = "1=HOST:PORT,...",
            converter = AddressMap.Converter.class,
            description = "The members of a new cluster, and the address at which each listens for other "
                    + "members; default: none, required without --join.")
    private AddressMap peers;

    @Option(
            names = "--clients",
            paramLabel = "1=HOST:PORT,...",
            converter = AddressMap.Converter.class,
            description = "The address at which each member of a new cluster listens for clients; default: "
                    + "none, required without --join.")
    private AddressMap clients;

    @Option(names = "--cluster-id", paramLabel = "N", description = "The number of the new cluster; default: random.")
    private Long clusterId;

    @Option(names = "--join", description = "Create the data of one node that joins the cluster at --endpoints.")
    private boolean join;

    @Option(
            names = "--id",
            paramLabel = "N",
            description = "With --join: the number of the node, as printed by 'member add'; default: none, "
                    + "required with --join.")
    private Long id;

    @Option(
            names = "--client",
            paramLabel = "HOST:PORT",
            converter = HostPortConverter.class,
            description = "With --join: the address at which the node listens for clients; default: none, "
                    + "required with --join.")
    private HostPort client;

    @Mixin
    private LogStoreOption logStore;

    @Mixin
    private ClientOptions options;

    @Override
    public Integer call() {
        if (join) {
            if (id == null || client == null || peers != null || clients != null || clusterId != null) {
                throw new ParameterException(
                        spec.commandLine(), "--join needs --id and --client; everything else comes from the cluster");
            }
            return options.run(asked -> {
                MemberListRequest request =
                        MemberListRequest.newBuilder().setLinearizable(true).build();
                return join(asked, asked.callIdempotent(ClusterGrpc.getMemberListMethod(), request));
            });
        }
        if (peers == null || clients == null || id != null || client != null) {
            throw new ParameterException(
                    spec.commandLine(),
                    "a new cluster needs --peers and --clients; a node that joins a running cluster " + "needs --join");
        }
        long cluster = clusterId != null ? clusterId : ClusterInitializer.randomId(new SecureRandom());
        ClusterInitializer.create(
                folder,
                cluster,
                peers,
                clients,
                (data, _, self, founders) ->
                        InitialState.format(data, new StoreIdentity(cluster, self), founders, logStore.kind()));
        printStartInstructions(cluster, peers.byNode().keySet());
        return ExitCode.CLEAN;
    }

    private int join(KvClient asked, MemberListResponse list) {
        dev.seaworthy.etcd.Member self = list.getMembersList().stream()
                .filter(it -> it.getID() == id)
                .findFirst()
                .orElseThrow(() -> new BadInputException(
                        "node " + id + " is not a member; 'seaworthy member add' adds one and prints its number"));
        if (!self.getName().isEmpty()) {
            throw new BadInputException("node " + id
                    + " has run already, and a member's data is created only once. Add another member, and "
                    + "let it replace this one");
        }
        if (self.getDiskID() == 0) {
            throw new BadInputException("these endpoints do not belong to a Seaworthy cluster");
        }
        ClusterInitializer.checkAbsent(folder, id);
        // Its own disk, each time: of two that were made for one member, only the last is one.
        long disk = ClusterInitializer.randomId(new SecureRandom());
        MemberUpdateRequest binding =
                MemberUpdateRequest.newBuilder().setID(id).setDiskID(disk).build();
        // An earlier attempt that broke off can have left this node without its address in the first list.
        List<dev.seaworthy.etcd.Member> members =
                asked.callMutating(ClusterGrpc.getMemberUpdateMethod(), binding).getMembersList();
        boolean bound = members.stream().anyMatch(it -> it.getID() == id && it.getDiskID() == disk);
        if (!bound) {
            throw new BadInputException("the cluster does not accept disk " + disk + " for node " + id
                    + ": its members run an older release, or another 'init --join' for this node ran at "
                    + "the same time");
        }
        TreeMap<Long, HostPort> peerAddresses = new TreeMap<>();
        TreeMap<Long, HostPort> clientAddresses = new TreeMap<>();
        HostPortConverter reading = new HostPortConverter();
        for (dev.seaworthy.etcd.Member member : members) {
            boolean own = member.getID() == id;
            // The addresses of members that have not been started yet will come from the log.
            if (member.getPeerURLsCount() > 0 && (own || member.getClientURLsCount() > 0)) {
                peerAddresses.put(member.getID(), reading.convert(member.getPeerURLs(0)));
                clientAddresses.put(member.getID(), own ? client : reading.convert(member.getClientURLs(0)));
            }
        }
        ClusterInitializer.join(
                folder,
                new StoreIdentity(list.getHeader().getClusterId(), new Member(id, disk)),
                new AddressMap(peerAddresses),
                new AddressMap(clientAddresses),
                logStore);
        printStartInstructions(list.getHeader().getClusterId(), List.of(id));
        return ExitCode.CLEAN;
    }

    private void printStartInstructions(long cluster, Collection<Long> nodes) {
        ObjectNode json = Json.object().put("clusterId", cluster);
        ArrayNode made = json.putArray("nodes");
        StringJoiner commands = new StringJoiner(System.lineSeparator());
        for (long node : nodes) {
            Path config = ClusterInitializer.nodeFolder(folder, node).resolve(NodeConfigFile.NAME);
            made.addObject().put("node", node).put("config", config.toString());
            commands.add("seaworthy node --config " + config);
        }
        options.print(json, commands.toString());
    }
}

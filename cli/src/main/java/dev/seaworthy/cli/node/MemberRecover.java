package dev.seaworthy.cli.node;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.common.Json;
import dev.seaworthy.cli.common.NumberFormats;
import dev.seaworthy.cli.recovery.Consent;
import dev.seaworthy.cli.recovery.Terminal;
import dev.seaworthy.engine.application.Renumbering;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.service.repair.MemberRecovery;
import dev.seaworthy.storage.StoreIdentity;
import dev.seaworthy.storage.directory.DataReplacement;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code recover} for a member, and its options: creates a cluster of one from its data. */
final class MemberRecover {

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "The node's configuration file; default: the variable SEAWORTHY_NODE_CONFIG.")
    private Path config;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "The data directory of the node or host; default: the variable SEAWORTHY_NODE_DATA, else "
                    + "the one in the file.")
    Path directory;

    @Option(
            names = "--state-machine",
            paramLabel = "CLASS",
            description = "The state machine that the cluster runs beside its store, as for 'seaworthy node'; default: "
                    + "the variable SEAWORTHY_NODE_STATE_MACHINE, else the one in the file.")
    private String stateMachine;

    @Option(names = "--also-read", paramLabel = "DIR", description = Consent.ALSO_READ)
    List<Path> others = new ArrayList<>();

    @Mixin
    private RevisionBump bump;

    /** Whether an option is given that hosts have no use for. */
    boolean isGiven() {
        return config != null || stateMachine != null || bump.amount() != 0;
    }

    /** Returns the exit code. A node with etcd's flags needs no change of them. */
    int run(Terminal terminal, boolean json) throws IOException {
        bump.validate();
        Map<String, String> environment = System.getenv();
        config = NodeConfigFile.chosen(config, environment).orElse(null);
        NodeConfigFile file =
                (config == null ? NodeConfigFile.none() : NodeConfigFile.read(config)).withEnvironment(environment);
        stateMachine =
                stateMachine != null ? stateMachine : file.text("state-machine").orElse(null);
        Path data = Optional.ofNullable(directory)
                .or(() -> file.path("data"))
                .orElseThrow(() -> new BadInputException(
                        config == null
                                ? "--config is required, as an option or in the environment;"
                                        + " or --data, for a node without that file"
                                : config + " does not set 'data'; name the directory with --data"));
        if (!describesCluster(file)) {
            config = null;
        }
        Path beside = data.toAbsolutePath().normalize().resolveSibling(NodeConfigFile.NAME);
        if (config == null && Files.exists(beside) && describesCluster(NodeConfigFile.read(beside))) {
            throw new BadInputException("--config is required, because " + beside + " has to change, too");
        }
        if (Files.notExists(data) && !DataReplacement.isUnderWay(data)) {
            throw new BadInputException("there is no data directory " + data + ". If a service runs the node, its"
                    + " unit may name another one, as SEAWORTHY_NODE_DATA: repeat that with --data");
        }
        SecureRandom random = new SecureRandom();
        Optional<MemberRecovery.ConfigFile> changed =
                Optional.ofNullable(config).map(it -> new Settings(it, file));
        Optional<MemberRecovery.Result> result = new MemberRecovery(
                        data,
                        others,
                        StateMachineClass.instantiate(stateMachine),
                        Renumbering.at(System.currentTimeMillis()),
                        bump.amount(),
                        () -> ClusterInitializer.randomId(random),
                        terminal)
                .run(changed);
        if (result.isEmpty()) {
            return terminal.finish();
        }
        terminal.eraseProgress();
        printResult(result.get(), changed, json);
        printOverrides(file);
        return ExitCode.CLEAN;
    }

    private record Settings(Path path, NodeConfigFile file) implements MemberRecovery.ConfigFile {
        @Override
        public byte[] contentFor(StoreIdentity identity) throws IOException {
            Member self = identity.member();
            Map<String, String> changed = new TreeMap<>();
            changed.put("peers", self.nodeId() + "=" + own(file, "listen-peer", "peers", self));
            changed.put("clients", self.nodeId() + "=" + own(file, "listen-client", "clients", self));
            changed.put("cluster-id", Long.toString(identity.clusterId()));
            return NodeConfigFile.changed(path, changed).getBytes(StandardCharsets.UTF_8);
        }
    }

    /** A node with etcd's flags may have a file for its other options, which a recovery leaves as it is. */
    private static boolean describesCluster(NodeConfigFile file) {
        return Stream.of("peers", "clients", "listen-peer", "listen-client")
                .anyMatch(key -> file.text(key).isPresent());
    }

    private static HostPort own(NodeConfigFile file, String listen, String all, Member self) {
        return file.addresses(all)
                .map(it -> it.byNode().get(self.nodeId()))
                .or(() -> file.address(listen))
                .orElseThrow(() -> new BadInputException("the configuration file has no " + listen));
    }

    private void printResult(MemberRecovery.Result result, Optional<MemberRecovery.ConfigFile> changed, boolean json) {
        StoreIdentity identity = result.identity();
        CompositeStateMachine state = result.state();
        PrintWriter out = spec.commandLine().getOut();
        if (json) {
            Json.print(
                    out,
                    Json.object()
                            .put("clusterId", identity.clusterId())
                            .put("node", identity.member().nodeId())
                            .put("revision", state.store().revision())
                            .put("kept", result.kept().toString()));
            return;
        }
        out.println("Node " + identity.member().nodeId() + " is a cluster of its own now, number "
                + identity.clusterId() + ", with "
                + NumberFormats.count(state.store().size(), "key") + " at revision "
                + state.store().revision() + (state.hasApplicationState() ? " and a state machine." : "."));
        if (config == null) {
            out.println("The previous data is kept in " + result.kept()
                    + "; never start it again. Start the node as before.");
            out.println("If its settings have a cluster-id, remove that first.");
            return;
        }
        out.println("The previous data and configuration are kept in " + result.kept() + " and "
                + changed.orElseThrow().kept() + "; never start them again.");
        out.println("  seaworthy node --config " + config);
    }

    /** Variables override the file, in which the new cluster is described. */
    private void printOverrides(NodeConfigFile before) {
        for (String key : List.of("cluster-id", "peers", "clients")) {
            String variable = NodeConfigKeys.variableOf(key);
            if (before.origin(key).equals(variable)) {
                spec.commandLine()
                        .getErr()
                        .println("seaworthy recover: " + variable + " still describes the old cluster: remove it, or "
                                + "the node does not start");
            }
        }
    }
}

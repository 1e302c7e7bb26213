package dev.seaworthy.cli.node;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.ByteProgress;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.common.Json;
import dev.seaworthy.cli.common.NumberFormats;
import dev.seaworthy.cli.recovery.Consent;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.server.recovery.FoundingState;
import dev.seaworthy.service.application.UserMachine;
import dev.seaworthy.service.backup.InitialState;
import dev.seaworthy.service.backup.MemberData;
import dev.seaworthy.storage.DataDirectory;
import dev.seaworthy.storage.DataReplacement;
import dev.seaworthy.storage.Directories;
import dev.seaworthy.storage.FileOwner;
import dev.seaworthy.storage.Inspection;
import dev.seaworthy.storage.Inspector;
import dev.seaworthy.storage.StoppedReplica;
import dev.seaworthy.storage.StoreIdentity;
import dev.seaworthy.storage.Verdict;
import dev.seaworthy.storage.directory.HostDirectory;
import dev.seaworthy.storage.directory.RuntimeMarker;
import dev.seaworthy.storage.files.SetAside;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code recover} for a member, and its options: creates a cluster of one from its data. */
final class MemberRecover {
    private static final String BEFORE = "-before-recovery";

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

    @Mixin
    private RevisionBump bump;

    private ByteProgress progress;

    /** Whether an option is given that hosts have no use for. */
    boolean isGiven() {
        return config != null || stateMachine != null || bump.amount() > 0;
    }

    /** Returns the exit code. A node with etcd's flags needs no change of them. */
    int run(Consent consent, boolean json, ByteProgress shown) throws IOException {
        progress = shown;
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
        DataReplacement replacement = DataReplacement.of(data);
        boolean isUnderWay = replacement.isUnderWay();
        if (!isUnderWay && Files.notExists(data)) {
            throw new BadInputException("there is no data directory " + data + ". If a service runs the node, its"
                    + " unit may name another one, as SEAWORTHY_NODE_DATA: repeat that with --data");
        }
        if (!isUnderWay && HostDirectory.isOfHost(data)) {
            throw new BadInputException(
                    data + " belongs to a host of many groups: to recover its catalog, give --group 0");
        }
        StoreIdentity before = DataDirectory.identityOf(isUnderWay ? replacement.made() : data);
        String node = before.member().nodeId() + "=";
        Map<String, String> addresses = config == null
                ? Map.of()
                : Map.of(
                        "peers",
                        node + own(file, "listen-peer", "peers", before.member()),
                        "clients",
                        node + own(file, "listen-client", "clients", before.member()));
        if (!consent.isGiven()) {
            warn(spec.commandLine().getErr(), before, data);
            return Consent.ask(spec.commandLine().getErr());
        }
        Optional<CompositeStateMachine> state = isUnderWay
                ? Optional.empty()
                : Optional.of(prepare(data, before, replacement, consent.acceptsDamage()));
        finish(data, replacement, addresses);
        printResult(data, replacement, state.isPresent() ? state.get() : replayed(data), json);
        printOverrides(file);
        return ExitCode.CLEAN;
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

    private static void warn(PrintWriter err, StoreIdentity before, Path data) {
        err.println("seaworthy recover: NOT DONE. This would create a new cluster from the data that "
                + "node "
                + before.member().nodeId() + " has in " + data + ".");
        err.println("  - Acknowledged writes that this node has not received would be LOST.");
        err.println("  - The other members could never rejoin: wipe them, and add new ones afterwards.");
        err.println("  - If a majority of the members can still be started, start them instead. Replace "
                + "a single lost");
        err.println("    member with 'seaworthy member replace'.");
        err.println("  - Of several survivors, use the one whose log ends in the highest term and, among those, "
                + "with the");
        err.println("    highest entry. 'seaworthy storage inspect " + data + "' prints both.");
    }

    private CompositeStateMachine replayed(Path data) throws IOException {
        CompositeStateMachine state = StoppedMember.emptyState(StateMachineClass.instantiate(stateMachine));
        EntryId unused = StoppedReplica.readCopyOrOriginal(data, files -> MemberData.replay(files, state, progress));
        return state;
    }

    /**
     * Makes the new data. The node is still what it was.
     *
     * @return what the new data holds
     */
    private CompositeStateMachine prepare(
            Path data, StoreIdentity before, DataReplacement replacement, boolean acceptDamage) throws IOException {
        RuntimeMarker.require(data, RuntimeMarker.SERVER);

        // A recovery that was interrupted before its first move has left the directory empty.
        Path kept = replacement.kept();
        requireNew(kept, Files.exists(kept) && !(Files.isDirectory(kept) && Directories.isEmpty(kept)));
        if (config != null) {
            requireNew(keptConfig(), Files.exists(keptConfig()) && Files.mismatch(config, keptConfig()) >= 0);
        }
        if (!acceptDamage) {
            requireUndamaged(data);
        }
        Path databaseCopy = replacement.made().resolveSibling(replacement.made().getFileName() + ".state");
        Directories.delete(databaseCopy);
        try {
            CompositeStateMachine state = createData(data, before, replacement, databaseCopy, acceptDamage);
            if (config != null) {
                Directories.replace(keptConfig(), Files.readAllBytes(config));
            }
            return state;
        } finally {
            Directories.delete(databaseCopy);
        }
    }

    private CompositeStateMachine createData(
            Path data, StoreIdentity before, DataReplacement replacement, Path databaseCopy, boolean acceptDamage)
            throws IOException {
        UserMachine machine = StateMachineClass.instantiate(stateMachine);
        CompositeStateMachine state = StoppedMember.emptyState(machine);
        Function<StoppedReplica, EntryId> replay =
                files -> StoppedMember.replay(files, machine, state, databaseCopy, progress);
        EntryId last =
                acceptDamage ? StoppedReplica.readCopyOrOriginal(data, replay) : StoppedReplica.read(data, replay);
        if (last.index() == 0 || InitialState.isUnused(state, last)) {
            throw new BadInputException("cannot create a cluster from " + data + ": it has no entries");
        }
        bump.applyTo(state);
        FoundingState.removeMembers(state);
        if (Files.exists(replacement.made())) {
            progress.erase();
            // That of an earlier call may be outdated, but an operator may have chosen the same name, too.
            spec.commandLine()
                    .getErr()
                    .println("seaworthy recover: " + replacement.made() + " was in the way, and is now "
                            + SetAside.move(replacement.made()));
        }
        SecureRandom random = new SecureRandom();
        Configuration alone =
                FoundingState.founders(List.of(before.member().nodeId()), () -> ClusterInitializer.randomId(random));
        StoreIdentity identity = new StoreIdentity(
                ClusterInitializer.randomId(random), alone.voters().get(0));
        new MemberData(identity, alone, last, state)
                .writeTo(
                        replacement.made(),
                        DataDirectory.logStoreOf(data),
                        target -> Files.move(databaseCopy, target),
                        progress);
        return state;
    }

    /** In a cluster of one, no leader would bring back what follows the damage. */
    private static void requireUndamaged(Path data) {
        Inspection found = Inspector.inspect(data);
        if (found.verdict() instanceof Verdict.Amnesia amnesia) {
            throw new BadInputException("cannot create a cluster from " + data + ": " + amnesia.why()
                    + ". Use another survivor, or a backup. Without either, try --accept-damage");
        }
        if (found.verdict() instanceof Verdict.Damaged damaged) {
            throw lossIn(data, found, damaged.why());
        }
        if (found.hardState().diverged()) {
            throw new BadInputException("the member in " + data + " has halted because it differed from the majority."
                    + " Nothing was changed. Prefer another survivor or a backup. Otherwise repeat the command with"
                    + " --accept-damage");
        }
        if (found.hardState().recovering()) {
            throw lossIn(data, found, "an earlier start found it damaged");
        }
    }

    private static BadInputException lossIn(Path data, Inspection found, String why) {
        return new BadInputException("the log in " + data + " can be read up to entry "
                + found.log().last().index() + ", and may have lost acknowledged entries after it: " + why
                + ". Nothing was changed. Prefer another survivor or a backup that has more. Otherwise repeat the "
                + "command with --accept-damage");
    }

    private static void requireNew(Path kept, boolean isThere) {
        if (isThere) {
            throw new BadInputException(kept + " exists already, from an earlier recovery; move it away first");
        }
    }

    /** Puts the new data in the old one's place. Until that is done, the node cannot start. */
    private void finish(Path data, DataReplacement replacement, Map<String, String> addresses) throws IOException {
        StoreIdentity identity = DataDirectory.identityOf(replacement.made());

        boolean existed = Files.exists(data);
        // The node may run under another account than this command, and keeps its data.
        FileOwner owner =
                FileOwner.ofNode(!existed ? replacement.kept() : replacement.isUnderWay() ? replacement.made() : data);
        owner.give(replacement.made());
        replacement.takeOut();
        owner.give(replacement.kept());
        if (config != null) {
            Map<String, String> changed = new TreeMap<>(addresses);
            changed.put("cluster-id", Long.toString(identity.clusterId()));
            Directories.replace(config, NodeConfigFile.changed(config, changed).getBytes(StandardCharsets.UTF_8));
        }
        replacement.putIn();
        if (existed) {
            owner.giveContentOf(data);
        } else {
            owner.give(data);
        }
    }

    private void printResult(Path data, DataReplacement replacement, CompositeStateMachine state, boolean json) {
        progress.erase();
        StoreIdentity identity = DataDirectory.identityOf(data);
        PrintWriter out = spec.commandLine().getOut();
        if (json) {
            Json.print(
                    out,
                    Json.object()
                            .put("clusterId", identity.clusterId())
                            .put("node", identity.member().nodeId())
                            .put("revision", state.store().revision())
                            .put("kept", replacement.kept().toString()));
            return;
        }
        out.println("Node " + identity.member().nodeId() + " is a cluster of its own now, number "
                + identity.clusterId() + ", with "
                + NumberFormats.count(state.store().size(), "key") + " at revision "
                + state.store().revision() + (state.hasApplicationState() ? " and a state machine." : "."));
        if (config == null) {
            out.println("The previous data is kept in " + replacement.kept()
                    + "; never start it again. Start the node as before.");
            out.println("If its settings have a cluster-id, remove that first.");
            return;
        }
        out.println("The previous data and configuration are kept in " + replacement.kept() + " and " + keptConfig()
                + "; never start them again.");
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

    private Path keptConfig() {
        return config.resolveSibling(config.getFileName() + BEFORE);
    }
}

package dev.seaworthy.cli.client;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.ByteProgress;
import dev.seaworthy.cli.common.ClientOptions;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.common.Json;
import dev.seaworthy.cli.etcdflags.EtcdArguments;
import dev.seaworthy.cli.etcdflags.EtcdFlags;
import dev.seaworthy.cli.etcdflags.InitialCluster;
import dev.seaworthy.cli.node.AddressMap;
import dev.seaworthy.cli.node.RevisionBump;
import dev.seaworthy.cli.recovery.RestoreOptions;
import dev.seaworthy.engine.application.Renumbering;
import dev.seaworthy.engine.durable.Convertible;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.server.recovery.FoundingState;
import dev.seaworthy.server.repair.BackupFiles;
import dev.seaworthy.service.backup.Backup;
import dev.seaworthy.service.backup.BackupContent;
import dev.seaworthy.service.backup.RestorePlan;
import dev.seaworthy.service.backup.ScratchFolder;
import dev.seaworthy.service.repair.GroupUpload;
import dev.seaworthy.typed.runtime.OutcomeListener;
import dev.seaworthy.typed.runtime.ScratchMachine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** {@code seaworthy snapshot restore}. */
@Command(
        name = "restore",
        description = {
            "Create a new cluster with the state in FILE. The original cluster is not affected; clients must "
                    + "not use both.",
            "With --data-dir, prepare one member, as etcd's command does: run it on each machine with the same "
                    + "file. With --dir, --peers and --clients, create the folders of all members, as 'init' does.",
            "Otherwise, create groups on the running hosts at --endpoints. The backup of a member needs --group and "
                    + "--hosts for that.",
            "A typed service can move between members and groups, and between memory and disk."
        })
final class SnapshotRestoreCommand implements Callable<Integer> {
    private static final Convertible ANY_SERVICE = ScratchMachine.anyService(OutcomeListener.NONE);

    private final Renumbering numbers = Renumbering.at(System.currentTimeMillis());

    @ParentCommand
    private SnapshotCommand parent;

    @Spec
    private CommandSpec spec;

    @Parameters(
            paramLabel = "FILE",
            description = "A snapshot of either kind, etcd's member/snap/db, or the backup of a group or of all.")
    private Path file;

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "The folder in which to create the folders of the nodes.")
    private Path folder;

    @Option(
            names = "--peers",
            paramLabel = "1=HOST:PORT,...",
            converter = AddressMap.Converter.class,
            description = "With --dir: the members, and the address at which each listens for other members.")
    private AddressMap peers;

    @Option(
            names = "--clients",
            paramLabel = "1=HOST:PORT,...",
            converter = AddressMap.Converter.class,
            description = "With --dir: the address at which each member listens for clients.")
    private AddressMap clients;

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            description = "The empty data directory of one member; default: NAME.etcd if --name is given.")
    private Path data;

    @Option(names = "--name", paramLabel = "NAME", description = "Its name in --initial-cluster; default: default.")
    private String name;

    @Option(
            names = "--initial-cluster",
            paramLabel = "NAME=URL,...",
            description = "The members of the new cluster; default: those that the node is started with.")
    private String initialCluster;

    @Option(
            names = "--initial-cluster-token",
            paramLabel = "TEXT",
            description = "With --initial-cluster: distinguishes clusters; default: etcd-cluster.")
    private String token;

    @Option(
            names = "--initial-advertise-peer-urls",
            paramLabel = "URL",
            description = "With --initial-cluster: the URL that the list must have for this member.")
    private String peerUrls;

    @Option(names = "--wal-dir", paramLabel = "DIR", description = "Ignored: the log is always in the data directory.")
    private String walDirectory;

    @Option(names = "--skip-hash-check", description = SnapshotCommand.SKIP_HASH_CHECK)
    private boolean skipHashCheck;

    @Option(
            names = "--tables",
            paramLabel = "memory|disk",
            description = "With --dir: where the new members keep the tables of a typed service; default: as in the "
                    + "backup. Hosts, and members with --data-dir, convert a backup themselves.")
    private String tables;

    @Option(
            names = "--suspended",
            description =
                    "Start a typed service with its timers and outboxes suspended, until 'seaworthy service resume'.")
    private boolean suspended;

    @Mixin
    private RevisionBump bump;

    @Mixin
    private RestoreOptions groups;

    @Mixin
    private ClientOptions options;

    @Override
    public Integer call() {
        try (ByteProgress progress = new ByteProgress(options.err(), parent.context)) {
            return restore(progress);
        }
    }

    private int restore(ByteProgress progress) {
        bump.validate();
        BackupReport report = new BackupReport(spec);
        long layout = Stream.of(folder, peers, clients).filter(Objects::nonNull).count();
        boolean ofOneMember =
                Stream.of(data, name, initialCluster, token, peerUrls).anyMatch(Objects::nonNull);
        if (tables != null && !tables.matches("memory|disk")) {
            throw new BadInputException("--tables must be memory or disk, not \"" + tables + "\"");
        } else if (tables != null && folder == null) {
            throw new BadInputException(
                    "--tables is only for --dir: hosts, and members with --data-dir, convert a backup themselves");
        }
        if (layout == 0 && !ofOneMember && (groups.isGiven() || BackupFiles.isAt(file))) {
            if (walDirectory != null || skipHashCheck || bump.amount() != 0) {
                throw new BadInputException(
                        "--wal-dir, --skip-hash-check and the options for numbers are not for groups");
            }
            return report.attempt(() -> restoreGroups(report, progress));
        } else if (Files.isDirectory(file) && BackupFiles.isAt(file)) {
            throw new BadInputException(file + " is a backup of groups: start the hosts, and give only --endpoints,"
                    + " --hosts and --replace. To restore a typed service to members, name the file of"
                    + " its group");
        }
        return report.attempt(() -> {
            try (ScratchFolder scratch = folder == null ? ScratchFolder.ofSystem() : new ScratchFolder(folder)) {
                BackupContent content = read(report, scratch, progress);
                if (content == null) {
                    return ExitCode.FOUND;
                } else if (groups.isGiven() || layout != (ofOneMember ? 0 : 3)) {
                    throw new BadInputException("to restore " + file + " to members, give either --data-dir, or --dir,"
                            + " --peers and --clients. For a group, give only --endpoints, --group and --hosts");
                }
                prepare(content, report);
                return ofOneMember ? restoreMember(progress) : restoreCluster(content, progress);
            }
        });
    }

    /** Returns null, after reporting the problem, if the file is invalid. */
    private BackupContent read(BackupReport report, ScratchFolder scratch, ByteProgress progress) throws IOException {
        if (BackupFiles.isAt(file)) {
            return BackupContent.ofGroup(
                    BackupFiles.selectGroup(file, OptionalLong.empty(), progress)
                            .file(),
                    scratch,
                    progress);
        }
        CompositeStateMachine state = new CompositeStateMachine(records -> {});
        Backup backup = report.read(file, state, skipHashCheck, progress);
        return backup == null ? null : BackupContent.ofMember(file, backup, state, scratch, progress);
    }

    /** With --data-dir, the member converts again when it starts, but a backup that does not fit is refused here. */
    private void prepare(BackupContent content, BackupReport report) {
        if (walDirectory != null && !walDirectory.isEmpty()) {
            report.printError("warning: ignoring --wal-dir: the log is always in the data directory");
        }
        boolean toDisk = tables == null ? content.isOnDisk() : tables.equals("disk");
        try {
            if (suspended || content.needsConversion(toDisk)) {
                content.convert(ANY_SERVICE, toDisk, suspended);
            }
        } catch (IOException e) {
            throw new BadInputException(
                    file + " cannot be " + (suspended ? "suspended: " : "converted: ") + e.getMessage(), e);
        }
        bump.requireFit(content.state(), numbers);
        StateTransfer.warnOfLargeValues(content.state(), "seaworthy snapshot", options.err());
    }

    private int restoreGroups(BackupReport report, ByteProgress progress) throws IOException {
        try (progress;
                ScratchFolder scratch = ScratchFolder.ofSystem()) {
            GroupUpload upload = groups.upload(Optional.of(ANY_SERVICE).filter(it -> suspended), progress);
            BackupFiles files = groups.prepare(file, upload, scratch, warning -> {
                progress.erase();
                report.printError("warning: " + warning);
            });
            progress.erase();
            return options.run(client -> report.attempt(() -> groups.run(files, client, options, progress)));
        }
    }

    private int restoreCluster(BackupContent content, ByteProgress progress) {
        List<String> commands = StateTransfer.createCluster(
                folder,
                peers,
                clients,
                FoundingState.restore(content.state(), content.last(), numbers, bump.amount()),
                content.state(),
                content::createDatabaseAt,
                progress);
        progress.erase();
        options.print(Json.object().put("directory", folder.toString()), String.join(System.lineSeparator(), commands));
        return ExitCode.CLEAN;
    }

    private int restoreMember(ByteProgress progress) throws IOException {
        Optional<RestorePlan.Members> members =
                Optional.ofNullable(initialCluster).map(list -> members());
        if (members.isEmpty() && (token != null || peerUrls != null)) {
            new BackupReport(spec)
                    .printError("warning: without --initial-cluster, the node's own token and peer URL apply");
        }
        Path directory = data != null ? data : Path.of(Objects.requireNonNullElse(name, "default") + ".etcd");
        try (progress) {
            RestorePlan.prepare(
                    directory, file, digest -> new RestorePlan(digest, bump.amount(), members, suspended), progress);
        }
        options.print(
                Json.object().put("directory", directory.toString()),
                directory
                        + " is ready. Restore the same file for every member, and start all of them with etcd's flags."
                        + " Nodes that are configured with --peers need a restore with --dir instead.");
        return ExitCode.CLEAN;
    }

    private RestorePlan.Members members() {
        List<String> flags = Stream.of(
                        "--name", "--initial-cluster", "--initial-cluster-token", "--initial-advertise-peer-urls")
                .map(flag -> flag + "="
                        + Objects.requireNonNullElse(spec.findOption(flag).getValue(), ""))
                .toList();
        InitialCluster cluster = InitialCluster.of(
                EtcdFlags.read(EtcdArguments.split(flags, Set.of()), Map.of(), Set.of(), /* hasPeers= */ false));
        return new RestorePlan.Members(cluster.nodeId(), cluster.peers(), cluster.token());
    }
}

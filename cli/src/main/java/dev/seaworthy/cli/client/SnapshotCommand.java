package dev.seaworthy.cli.client;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.ByteProgress;
import dev.seaworthy.cli.common.ClientOptions;
import dev.seaworthy.cli.common.CommandContext;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.common.Json;
import dev.seaworthy.etcd.MaintenanceGrpc;
import dev.seaworthy.etcd.TakeSnapshotRequest;
import dev.seaworthy.etcd.TakeSnapshotResponse;
import dev.seaworthy.etcd.groups.GroupSnapshotResponse;
import dev.seaworthy.etcd.groups.GroupsGrpc;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.server.repair.BackupFiles;
import dev.seaworthy.service.backup.Backup;
import dev.seaworthy.service.remote.KvClient;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code seaworthy snapshot}: keeps the state of a cluster in a file, and begins another cluster with it. */
@Command(
        name = "snapshot",
        description = "Back up the state of a running cluster to a file, verify such a file, create a new cluster "
                + "from it, or convert it for etcd. Snapshots of etcd can be used like our own. Or let members "
                + "take a snapshot on their own disks.",
        subcommands = {SnapshotSaveCommand.class, SnapshotRotateCommand.class, SnapshotRestoreCommand.class},
        commandListHeading = "%nCommands:%n",
        footer = "0 success, or valid; 1 the file is not a valid snapshot, or some groups lack their data or disagree;"
                + " 2 bad usage; 3 a group may or may "
                + "not be restored; 4 no member can be reached, or none leads.")
public final class SnapshotCommand implements Runnable {
    static final String SKIP_HASH_CHECK =
            "Use the file even if its checksum is wrong. Not needed for etcd's member/snap/db, which has none.";

    final CommandContext context;

    @Spec
    private CommandSpec spec;

    /** Creates the command. */
    public SnapshotCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "expected save, rotate, verify, restore, convert or take");
    }

    @Command(
            name = "take",
            mixinStandardHelpOptions = true,
            description = "Let every member at --endpoints, or every replica of --group, take a snapshot on its own "
                    + "disk and compact its log, one after another. After a restart, it applies no write again that "
                    + "was acknowledged so far.")
    int take(@Mixin GroupOption group, @Mixin ClientOptions options) {
        PrintWriter out = spec.commandLine().getOut();
        ObjectNode all = Json.object();
        ArrayNode snapshots = all.putArray("snapshots");
        int worst = ExitCode.CLEAN;
        List<HostPort> endpoints = new ArrayList<>(options.endpoints());
        if (group.isGiven()) {
            worst = options.perform(client -> endpoints.addAll(client.unlistedHosts()));
        }
        for (HostPort endpoint : endpoints) {
            int code = options.runAt(List.of(endpoint), client -> {
                Taken taken = takeAt(client, endpoint, group);
                boolean hasReplica = !group.isGiven() || taken.index() > 0;
                if (hasReplica) {
                    snapshots.addObject().put("node", taken.node()).put("index", taken.index());
                }
                if (!options.json()) {
                    out.println("node " + taken.node()
                            + (hasReplica
                                    ? " has a snapshot up to entry " + taken.index()
                                    : " has no replica with entries"));
                }
                return ExitCode.CLEAN;
            });
            worst = Math.max(worst, code);
        }
        if (worst == ExitCode.CLEAN && snapshots.isEmpty()) {
            throw new BadInputException("no snapshot was taken: list the hosts of the group in --endpoints");
        }
        if (options.json()) {
            Json.print(out, all);
        }
        return worst;
    }

    private record Taken(long node, long index) {}

    private static Taken takeAt(KvClient client, HostPort endpoint, GroupOption group) {
        if (group.isGiven()) {
            GroupSnapshotResponse taken = client.askAt(endpoint, GroupsGrpc.getTakeSnapshotMethod(), group.request());
            return new Taken(taken.getNode(), taken.getIndex());
        }
        TakeSnapshotResponse taken = client.askAt(
                endpoint, MaintenanceGrpc.getTakeSnapshotMethod(), TakeSnapshotRequest.getDefaultInstance());
        return new Taken(taken.getHeader().getMemberId(), taken.getIndex());
    }

    @Command(
            name = "verify",
            mixinStandardHelpOptions = true,
            description = "Read and verify every byte of a file written by 'snapshot save' or 'etcdctl snapshot save', "
                    + "or of etcd's member/snap/db. Loads the store, and needs a heap of its size. Counts the rows of "
                    + "a member's typed service, and prints their digest.")
    int verify(
            @Parameters(paramLabel = "FILE", description = "The file, or the folder of --all-groups.") Path file,
            @Option(names = "--skip-hash-check", description = SKIP_HASH_CHECK) boolean skipHashCheck,
            @Option(names = "--json", description = "Print one JSON object and nothing else.") boolean json) {
        BackupReport report = new BackupReport(spec);
        return BackupFiles.isAt(file)
                ? report.attempt(() -> {
                    BackupReport.Verdict verdict = report.verifyGroups(file, file, progress(), json);
                    return verdict.isComplete() && !verdict.hasGaps() ? ExitCode.CLEAN : ExitCode.FOUND;
                })
                : report.verify(file, file, progress(), skipHashCheck, json);
    }

    private ByteProgress progress() {
        return new ByteProgress(spec.commandLine().getErr(), context);
    }

    @Command(
            name = "convert",
            mixinStandardHelpOptions = true,
            description = "Write the content of a snapshot of etcd to a file in our own format, or the content of one "
                    + "of ours to a file for 'etcdctl snapshot restore'. Keys with their revisions and past versions, "
                    + "and leases, are kept.")
    int convert(
            @Parameters(paramLabel = "FILE", description = "A snapshot of either kind.") Path from,
            @Parameters(paramLabel = "NEW-FILE", description = "The file to create. It must not exist yet.") Path to,
            @Option(names = "--json", description = "Print one JSON object and nothing else.") boolean json) {
        BackupReport report = new BackupReport(spec);
        try {
            if (Files.exists(BackupFiles.partOf(to)) && Files.isSameFile(from, BackupFiles.partOf(to))) {
                throw new BadInputException(
                        to + " is first written as " + BackupFiles.partOf(to) + ": choose another name for it");
            }
        } catch (IOException e) {
            return report.failed(e);
        }
        return report.create(to, part -> {
            try {
                Backup.convert(from, part);
                report.warnIfUnchecked(from, false);
            } catch (IOException e) {
                return report.failed(e);
            }
            return report.verify(part, to, progress(), false, json);
        });
    }
}

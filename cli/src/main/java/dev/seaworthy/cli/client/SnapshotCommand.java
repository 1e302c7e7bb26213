package dev.seaworthy.cli.client;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.ClientOptions;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.common.Json;
import dev.seaworthy.cli.common.NumberFormats;
import dev.seaworthy.cli.common.TerminalEscaper;
import dev.seaworthy.cli.node.AddressMap;
import dev.seaworthy.cli.node.RevisionBump;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.MaintenanceGrpc;
import dev.seaworthy.etcd.RangeRequest;
import dev.seaworthy.etcd.TakeSnapshotRequest;
import dev.seaworthy.etcd.TakeSnapshotResponse;
import dev.seaworthy.etcd.groups.GroupSnapshotResponse;
import dev.seaworthy.etcd.groups.GroupsGrpc;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.kv.members.StateSummary;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.service.KvClient;
import dev.seaworthy.service.KvClientException;
import dev.seaworthy.service.backup.Backup;
import dev.seaworthy.service.backup.CheckpointArchive;
import dev.seaworthy.service.backup.Standby;
import io.grpc.Status;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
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
        commandListHeading = "%nCommands:%n",
        footerHeading = "%nExit codes: ",
        footer = "0 success, or valid; 1 the file is not a valid snapshot; 2 bad usage; 4 no member "
                + "can be reached, or none leads.")
public final class SnapshotCommand implements Runnable {
    private static final RangeRequest ANY_KEY =
            RangeRequest.newBuilder().setKey(ByteString.copyFrom(new byte[1])).build();

    private static final String SKIP_HASH_CHECK =
            "Use the file even if its checksum is wrong. Not needed for etcd's member/snap/db, which has none.";

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "expected save, verify, restore, convert or take");
    }

    @Command(
            name = "save",
            mixinStandardHelpOptions = true,
            description = "Write the complete state of a running cluster to FILE, including every write "
                    + "acknowledged so far. The file gets its name when its checksum has been verified.")
    int save(
            @Parameters(paramLabel = "FILE", description = "The file to create. It must not exist yet.") Path file,
            @Mixin GroupOption group,
            @Mixin ClientOptions options) {
        group.reject("a group cannot be backed up to a file; 'snapshot take' compacts its log");
        return AtomicFileCreator.create(
                file,
                part -> options.run(client -> {
                    long acknowledged = currentRevision(client);
                    if (!StateTransfer.download(client, part)) {
                        return invalidSnapshot(StateTransfer.WRONG_CHECKSUM);
                    }
                    try {
                        Backup.Summary summary = Backup.summarize(part);
                        long revision = summary.state().revision();
                        return revision >= acknowledged
                                ? print(file, summary, options.json())
                                : invalidSnapshot("the backup has revision " + revision
                                        + ", but the cluster had reached " + acknowledged
                                        + ": the member that sent it is behind; name another one first");
                    } catch (IOException e) {
                        return failed(e);
                    }
                }));
    }

    /** A member of an etcd sends what it has, however far it is behind. This read lets it catch up. */
    private static long currentRevision(KvClient client) {
        try {
            return client.callIdempotent(KVGrpc.getRangeMethod(), ANY_KEY)
                    .getHeader()
                    .getRevision();
        } catch (KvClientException e) {
            if (Status.fromThrowable(e).getCode() == Status.Code.UNIMPLEMENTED) {
                // A RaftServer without the store, which catches up by itself.
                return 0;
            }
            throw e;
        }
    }

    @Command(
            name = "take",
            mixinStandardHelpOptions = true,
            description = "Let every member at --endpoints, one after another, take a snapshot on its own disk and "
                    + "compact its log. After a restart, it applies no write again that was acknowledged so far.")
    int take(@Mixin GroupOption group, @Mixin ClientOptions options) {
        PrintWriter out = spec.commandLine().getOut();
        ObjectNode all = Json.object();
        ArrayNode snapshots = all.putArray("snapshots");
        int worst = ExitCode.CLEAN;
        for (HostPort endpoint : options.endpoints()) {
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
                    + "or of etcd's member/snap/db. Loads the store, and needs a heap of its size.")
    int verify(
            @Parameters(paramLabel = "FILE", description = "The file.") Path file,
            @Option(names = "--skip-hash-check", description = SKIP_HASH_CHECK) boolean skipHashCheck,
            @Option(names = "--json", description = "Print one JSON object and nothing else.") boolean json) {
        return verify(file, file, skipHashCheck, json);
    }

    private int verify(Path file, Path name, boolean skipHashCheck, boolean json) {
        CompositeStateMachine state = new CompositeStateMachine(records -> {});
        Backup backup = read(file, state, skipHashCheck);
        return backup == null ? ExitCode.FOUND : print(name, new Backup.Summary(backup, StateSummary.of(state)), json);
    }

    private int print(Path name, Backup.Summary summary, boolean json) {
        Backup backup = summary.backup();
        StateSummary state = summary.state();
        long bytes = backup.stateBytes() + backup.checkpointBytes();
        PrintWriter out = spec.commandLine().getOut();
        ObjectNode found = Json.object()
                .put("file", name.toString())
                .put("clusterId", backup.clusterId())
                .put("node", backup.nodeId())
                .put("term", backup.last().term())
                .put("index", backup.last().index())
                .put("revision", state.revision())
                .put("compactedRevision", state.compactedRevision())
                .put("keys", state.keys())
                .put("stateMachine", state.hasApplicationState())
                .put("bytes", bytes);
        if (json) {
            Json.print(out, found);
        } else {
            out.println(name + ": valid; " + NumberFormats.count(state.keys(), "key") + " at revision "
                    + state.revision() + (state.hasApplicationState() ? " and a state machine, " : ", ")
                    + bytes + " bytes, "
                    + (backup.clusterId() == 0
                            ? "from etcd"
                            : "up to entry " + backup.last().index() + " of cluster " + backup.clusterId()));
        }
        return ExitCode.CLEAN;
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
        try {
            if (Files.exists(AtomicFileCreator.partOf(to)) && Files.isSameFile(from, AtomicFileCreator.partOf(to))) {
                throw new BadInputException(
                        to + " is first written as " + AtomicFileCreator.partOf(to) + ": choose another name for it");
            }
        } catch (IOException e) {
            return failed(e);
        }
        return AtomicFileCreator.create(to, part -> {
            try {
                Backup.convert(from, part);
                warnIfUnchecked(from, false);
            } catch (IOException e) {
                return failed(e);
            }
            return verify(part, to, false, json);
        });
    }

    /** A file that cannot be opened may well be valid. */
    private int failed(IOException failure) {
        if (failure instanceof NoSuchFileException) {
            throw new BadInputException("there is no file or folder " + failure.getMessage(), failure);
        } else if (failure instanceof AccessDeniedException) {
            throw new BadInputException(
                    "the account " + System.getProperty("user.name") + " has no access to " + failure.getMessage(),
                    failure);
        } else if (failure instanceof FileSystemException) {
            throw new BadInputException("cannot open " + failure.getMessage(), failure);
        }
        return invalidSnapshot(failure.getMessage());
    }

    private int invalidSnapshot(String why) {
        printError(why);
        return ExitCode.FOUND;
    }

    private void printError(String message) {
        spec.commandLine()
                .getErr()
                .println("seaworthy snapshot: " + TerminalEscaper.inMessages().text(message));
    }

    /** Returns null, after reporting the problem, if the file is invalid. */
    private Backup read(Path file, CompositeStateMachine state, boolean skipHashCheck) {
        try {
            Backup backup = Backup.read(file, state, skipHashCheck);
            warnIfUnchecked(file, skipHashCheck);
            return backup;
        } catch (NoSuchFileException e) {
            throw new BadInputException("there is no file " + file, e);
        } catch (IOException e) {
            int unused = failed(e);
            return null;
        }
    }

    private void warnIfUnchecked(Path file, boolean skipHashCheck) throws IOException {
        if (!Backup.hasChecksum(file)) {
            printError("warning: " + file + " is a database of etcd without a checksum, so only its structure was"
                    + " verified. It may lack the last writes, which etcd keeps in its write-ahead log");
        } else if (skipHashCheck) {
            printError("warning: the checksum of " + file + " was not verified, only its structure");
        }
    }

    @Command(
            name = "restore",
            mixinStandardHelpOptions = true,
            description = "Create the data directories and configuration files of a new cluster, as 'init' "
                    + "does, with the state in FILE. The original cluster is not affected; clients must "
                    + "not use both.")
    int restore(
            @Parameters(paramLabel = "FILE", description = "A snapshot of either kind, or etcd's member/snap/db.")
                    Path file,
            @Option(
                            names = "--dir",
                            paramLabel = "DIR",
                            required = true,
                            description = "The folder in which to create the folders of the nodes.")
                    Path folder,
            @Option(
                            names = "--peers",
                            paramLabel = "1=HOST:PORT,...",
                            required = true,
                            converter = AddressMap.Converter.class,
                            description = "The members, and the address at which each listens for other members.")
                    AddressMap peers,
            @Option(
                            names = "--clients",
                            paramLabel = "1=HOST:PORT,...",
                            required = true,
                            converter = AddressMap.Converter.class,
                            description = "The address at which each member listens for clients.")
                    AddressMap clients,
            @Option(names = "--skip-hash-check", description = SKIP_HASH_CHECK) boolean skipHashCheck,
            @Mixin RevisionBump bump) {
        bump.validate();
        CompositeStateMachine state = new CompositeStateMachine(records -> {});
        Backup backup = read(file, state, skipHashCheck);
        if (backup == null) {
            return ExitCode.FOUND;
        }
        bump.applyTo(state);
        StateTransfer.createCluster(
                        folder,
                        peers,
                        clients,
                        Standby.end(state, backup.last()),
                        state,
                        target -> CheckpointArchive.extract(file, backup, target))
                .forEach(spec.commandLine().getOut()::println);
        StateTransfer.warnOfLargeValues(
                state, "seaworthy snapshot", spec.commandLine().getErr());
        return ExitCode.CLEAN;
    }
}

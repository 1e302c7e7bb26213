package dev.seaworthy.cli.client;

import com.google.protobuf.ByteString;
import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.ByteProgress;
import dev.seaworthy.cli.common.ClientOptions;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.node.StateMachineClass;
import dev.seaworthy.cli.recovery.Consent;
import dev.seaworthy.cli.recovery.GroupSelection;
import dev.seaworthy.cli.recovery.Terminal;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.MaintenanceGrpc;
import dev.seaworthy.etcd.RangeRequest;
import dev.seaworthy.etcd.StatusRequest;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.server.repair.GroupSave;
import dev.seaworthy.service.backup.Backup;
import dev.seaworthy.service.remote.KvClient;
import dev.seaworthy.service.remote.KvClientException;
import dev.seaworthy.service.repair.StoppedMember;
import dev.seaworthy.storage.files.Directories;
import dev.seaworthy.typed.runtime.OutcomeListener;
import dev.seaworthy.typed.runtime.ScratchMachine;
import io.grpc.Status;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** {@code seaworthy snapshot save}. */
@Command(
        name = "save",
        description = "Write the complete state of a running cluster to FILE, including every write "
                + "acknowledged so far. The file gets its name when its checksum has been verified.")
final class SnapshotSaveCommand implements Callable<Integer> {
    private static final RangeRequest ANY_KEY =
            RangeRequest.newBuilder().setKey(ByteString.copyFrom(new byte[1])).build();

    @ParentCommand
    private SnapshotCommand parent;

    @Spec
    private CommandSpec spec;

    @Parameters(
            paramLabel = "FILE",
            description = "The file to create; with --all-groups, a folder. It must not exist yet.")
    private Path file;

    @Option(
            names = "--allow-stale",
            description = "Without a quorum, save what the most recent survivor has. It may lack acknowledged writes.")
    private boolean allowStale;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "Read the data directory of a stopped member or host, up to the end of its log. "
                    + "Requires --allow-stale.")
    private Path data;

    @Option(names = "--also-read", paramLabel = "DIR", description = Consent.ALSO_READ)
    private List<Path> others = new ArrayList<>();

    @Option(
            names = "--state-machine",
            paramLabel = "CLASS",
            description = "With --data: the state machine of a member, as for 'seaworthy node'. A typed"
                    + " service needs none, unless its database is damaged or its log has commands of release 0.5.0.")
    private String stateMachine;

    @Option(names = "--accept-damage", description = "With the --data of a member: " + Consent.DAMAGE)
    private boolean acceptDamage;

    @Option(
            names = "--accept-damaged-database",
            description = "With the --data of a member: " + Consent.DAMAGED_DATABASE)
    private boolean acceptDamagedDatabase;

    @Mixin
    private GroupSelection groups;

    @Mixin
    private ClientOptions options;

    private BackupReport report;
    private ByteProgress progress;
    private Terminal terminal;
    private boolean loadsStore;
    private boolean lacksGroups;

    SnapshotSaveCommand() {}

    /** For another command that saves from a running cluster. */
    SnapshotSaveCommand(SnapshotCommand parent, CommandSpec spec, GroupSelection groups, ClientOptions options) {
        this.parent = parent;
        this.spec = spec;
        this.groups = groups;
        this.options = options;
    }

    /** @param load whether a member's backup gets its name only after it has been loaded, as by {@code verify} */
    int save(Path target, boolean load) {
        file = target;
        loadsStore = load;
        return call();
    }

    @Override
    public Integer call() {
        if (data != null && !allowStale) {
            throw new BadInputException("--data requires --allow-stale: one directory may lack acknowledged writes");
        }
        if (data == null && !others.isEmpty()) {
            throw new BadInputException("--also-read requires --data");
        }
        if (stateMachine != null && (data == null || groups.isGiven())) {
            throw new BadInputException("--state-machine is only for the --data of a member");
        }
        report = new BackupReport(spec);
        progress = new ByteProgress(options.err(), parent.context);
        terminal = new Terminal(options, progress, Consent.accepting(acceptDamage, acceptDamagedDatabase));
        int exitCode = report.create(
                file,
                part -> data == null
                        ? options.run(client -> report.attempt(() -> fromCluster(client, part)))
                        : report.attempt(() -> fromDirectory(part)));
        return exitCode == ExitCode.CLEAN && lacksGroups ? ExitCode.FOUND : exitCode;
    }

    /** A folder that lacks groups is kept, because it has the others. */
    private int verifyGroups(Path part) throws IOException {
        BackupReport.Verdict verdict = report.verifyGroups(part, file, progress, options.json());
        lacksGroups = !verdict.isComplete() && !allowStale;
        if (verdict.hasGaps() && !allowStale) {
            Directories.delete(part);
            return report.invalidSnapshot("the backup was not kept, because groups have received calls meanwhile."
                    + " Repeat the command when all hosts run this release, or keep it with --allow-stale");
        }
        return ExitCode.CLEAN;
    }

    private int fromDirectory(Path part) throws IOException {
        if (groups.isGiven()) {
            new GroupSave(groups.one(), allowStale, terminal).fromDirectories(data, others, part);
            return verifyGroups(part);
        }
        try (StoppedMember member = new StoppedMember(data, others, terminal)) {
            if (stateMachine == null) {
                member.saveWithoutRules(ScratchMachine.anyService(OutcomeListener.NONE), part);
            } else {
                member.save(StateMachineClass.instantiate(stateMachine), part);
            }
        }
        progress.erase();
        return report.print(file, Backup.summarize(part), options.json(), /* stale= */ true);
    }

    private int fromCluster(KvClient client, Path part) throws IOException {
        try {
            if (groups.isGiven()) {
                terminal.call(
                        client, hosts -> new GroupSave(groups.one(), allowStale, terminal).fromHosts(hosts, part));
                return verifyGroups(part);
            }
            return download(client, allowStale ? 0 : currentRevision(client), part);
        } catch (KvClientException e) {
            throw advised(e);
        } finally {
            progress.erase();
        }
    }

    private KvClientException advised(KvClientException failure) {
        progress.erase();
        if (failure.kind() == KvClientException.Kind.UNAVAILABLE && !(allowStale && groups.isGiven())) {
            report.printError(
                    allowStale
                            ? "without a quorum, a member that has restarted sends no backup, and users cannot log in:"
                                    + " stop it, and use --data"
                            : "without a quorum, 'snapshot save --allow-stale' saves what a survivor has");
        }
        return failure;
    }

    private Optional<HostPort> mostRecent(KvClient client) {
        Map<HostPort, Long> applied = new HashMap<>();
        for (HostPort endpoint : options.endpoints()) {
            try {
                applied.put(
                        endpoint,
                        client.askAt(endpoint, MaintenanceGrpc.getStatusMethod(), StatusRequest.getDefaultInstance())
                                .getRaftAppliedIndex());
            } catch (KvClientException e) {
                applied.put(endpoint, -1L);
            }
        }
        return options.endpoints().stream().max(Comparator.comparing(applied::get));
    }

    private int download(KvClient client, long acknowledged, Path part) throws IOException {
        AtomicBoolean stale = new AtomicBoolean();
        boolean intact =
                StateTransfer.download(client, part, allowStale ? mostRecent(client) : Optional.empty(), piece -> {
                    stale.set(piece.getStale());
                    progress.add("saving", piece.getBlob().size());
                });

        progress.erase();
        if (!intact) {
            return report.invalidSnapshot(StateTransfer.WRONG_CHECKSUM);
        }
        if (loadsStore && report.read(part, new CompositeStateMachine(records -> {}), false, progress) == null) {
            return ExitCode.FOUND;
        }
        Backup.Summary summary = Backup.summarize(part);
        long revision = summary.state().revision();
        // An etcd does not say whether it has a quorum.
        return revision >= acknowledged
                ? report.print(
                        file,
                        summary,
                        options.json(),
                        stale.get() || allowStale && summary.backup().clusterId() == 0)
                : report.invalidSnapshot("the backup has revision " + revision + ", but the cluster had reached "
                        + acknowledged + ": the member that sent it is behind; name another one first");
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
}

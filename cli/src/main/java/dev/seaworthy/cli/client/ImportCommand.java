package dev.seaworthy.cli.client;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.ClientOptions;
import dev.seaworthy.cli.common.CommandContext;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.common.Json;
import dev.seaworthy.cli.common.ProgressLine;
import dev.seaworthy.cli.common.SourceOptions;
import dev.seaworthy.cli.common.TerminalEscaper;
import dev.seaworthy.cli.node.AddressMap;
import dev.seaworthy.cli.node.ClusterInitializer;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.server.recovery.FoundingState;
import dev.seaworthy.server.recovery.Standby;
import dev.seaworthy.server.repair.BackupProgress;
import dev.seaworthy.service.backup.Backup;
import dev.seaworthy.service.move.Mirror;
import dev.seaworthy.service.move.MoveException;
import dev.seaworthy.service.remote.KvClient;
import dev.seaworthy.storage.files.Directories;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code seaworthy import}: moves from a running etcd to a new cluster. */
@Command(
        name = "import",
        description = {
            "Move from a running etcd to a new cluster.",
            "With --dir, creates the folders of the new cluster from a snapshot of the etcd, waits until its nodes "
                    + "have been started, and makes every further change there, too. Ctrl-C interrupts this; without "
                    + "--dir, it goes on where it was. The new cluster must not be written to until "
                    + "--until-caught-up has finished the import."
        },
        footer = "0 finished; 1 the new cluster cannot follow the etcd, or differs from it; 2 bad usage, or refused; "
                + "4 the etcd cannot be "
                + "reached.")
public final class ImportCommand implements Callable<Integer> {
    private final CommandContext commandContext;

    @Mixin
    private SourceOptions source;

    @ArgGroup(exclusive = false)
    private BootstrapOptions beginning;

    @Option(
            names = "--until-caught-up",
            description = "When the new cluster has caught up, compare all keys, leases, users and roles, make it "
                    + "independent, and end. Stop the clients of the etcd before.")
    private boolean untilCaughtUp;

    @Mixin
    private ClientOptions options;

    /** What is needed to create the new cluster. */
    private static final class BootstrapOptions {
        @Option(
                names = "--dir",
                paramLabel = "DIR",
                required = true,
                description = "The folder in which to create the folders of the nodes.")
        private Path folder;

        @Option(
                names = "--peers",
                paramLabel = "1=HOST:PORT,...",
                required = true,
                converter = AddressMap.Converter.class,
                description = "The members, and the address at which each listens for other members.")
        private AddressMap peers;

        @Option(
                names = "--clients",
                paramLabel = "1=HOST:PORT,...",
                required = true,
                converter = AddressMap.Converter.class,
                description = "The address at which each member listens for clients. Replaces --endpoints.")
        private AddressMap clients;
    }

    public ImportCommand(CommandContext commandContext) {
        this.commandContext = commandContext;
    }

    @Override
    public Integer call() {
        List<HostPort> where = beginning == null
                ? options.endpoints()
                : List.copyOf(beginning.clients.byNode().values());
        return options.runAt(where, target -> {
            try (KvClient from = source.connect(options.timeout())) {
                return follow(from, target, beginning == null ? 0 : createCluster(from));
            } catch (MoveException e) {
                options.err()
                        .println("seaworthy import: "
                                + TerminalEscaper.inMessages().text(e.getMessage()));
                return ExitCode.FOUND;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return ExitCode.UNKNOWN;
            }
        });
    }

    /** Creates the new cluster. Returns its revision. */
    private long createCluster(KvClient from) {
        for (long node : beginning.peers.byNode().keySet()) {
            Path home = ClusterInitializer.nodeFolder(beginning.folder, node);
            if (Files.exists(home)) {
                throw new BadInputException(home + " exists already: to go on with an import, leave out --dir, --peers"
                        + " and --clients, and give --endpoints");
            }
        }
        Path snapshot = beginning.folder.resolve("import.part");
        CompositeStateMachine state = new CompositeStateMachine(records -> {});
        EntryId last;
        try {
            Directories.create(beginning.folder);
            try {
                if (!StateTransfer.download(from, snapshot, Optional.empty(), piece -> {})) {
                    throw new BadInputException(StateTransfer.WRONG_CHECKSUM);
                }
                last = Backup.read(snapshot, state, true, BackupProgress.NONE).last();
            } finally {
                Files.deleteIfExists(snapshot);
            }
        } catch (FileSystemException e) {
            String reason = e instanceof AccessDeniedException ? "permission denied" : e.getReason();
            throw new BadInputException(
                    "cannot write to " + beginning.folder + ": " + (reason == null ? "it is not a folder" : reason), e);
        } catch (IOException e) {
            throw new BadInputException("the etcd's snapshot " + e.getMessage(), e);
        }
        if (state.hasApplicationState()) {
            throw new BadInputException("that cluster runs a state machine beside its store, which cannot be followed:"
                    + " use 'snapshot save' and 'snapshot restore'");
        }
        FoundingState.removeMembers(state);
        List<String> starts = StateTransfer.createCluster(
                beginning.folder, beginning.peers, beginning.clients, Standby.begin(state, last), state);
        PrintWriter out = options.json() ? options.err() : options.out();
        out.println("Created a cluster at revision " + state.store().revision() + ". Start its nodes now:");
        starts.forEach(start -> out.println("  " + start));
        out.flush();
        StateTransfer.warnOfLargeValues(state, "seaworthy import", options.err());
        return state.store().revision();
    }

    private int follow(KvClient from, KvClient target, long begun) throws InterruptedException {
        Progress progress = new Progress();
        long revision = new Mirror(from, target, progress).follow(begun, !untilCaughtUp);
        progress.line.erase();
        ObjectNode result = Json.object().put("revision", revision);
        ArrayNode unverified = result.putArray("unverifiedPasswords");
        progress.otherPasswords.forEach(unverified::add);
        String users = TerminalEscaper.onOutput().line(String.join(", ", progress.otherPasswords));
        options.print(
                result,
                users.isEmpty()
                        ? "The new cluster has everything up to revision " + revision
                                + " and no longer follows the etcd. Its clients can start."
                        : "The new cluster has the same keys, leases and roles at revision " + revision
                                + " and no longer follows the etcd. But passwords that were set during the import are"
                                + " not copied. Unless you have done so, set those of these users with 'seaworthy user"
                                + " passwd' before the clients start: " + users);
        return ExitCode.CLEAN;
    }

    private final class Progress implements Mirror.Listener {
        private final ProgressLine line = new ProgressLine(options.err(), commandContext);
        private String last = "";
        private List<String> otherPasswords = List.of();

        @Override
        public void passwordsMayDiffer(List<String> users) {
            otherPasswords = users;
        }

        @Override
        public void onProgress(long revision, long newest) {
            boolean all = revision >= newest;
            show(
                    all ? "caught up" : "behind",
                    all ? "caught up to revision " + revision : "at revision " + revision + " of " + newest);
        }

        @Override
        public void onUnreachable(String reason) {
            show(reason, "waiting: " + TerminalEscaper.inMessages().line(reason));
        }

        /** At once if something else is the case now, otherwise now and then. */
        private void show(String kind, String text) {
            if (line.isDue() || !kind.equals(last)) {
                line.show(text);
                last = kind;
            }
        }
    }
}

package dev.seaworthy.cli.node;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.ByteProgress;
import dev.seaworthy.cli.common.ClientOptions;
import dev.seaworthy.cli.common.CommandContext;
import dev.seaworthy.cli.recovery.Consent;
import dev.seaworthy.cli.recovery.GroupSelection;
import dev.seaworthy.cli.recovery.Terminal;
import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.server.repair.CatalogRecover;
import dev.seaworthy.server.repair.GroupRecover;
import dev.seaworthy.server.repair.HostFiles;
import dev.seaworthy.service.remote.KvClient;
import dev.seaworthy.storage.StoreException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code seaworthy recover}: continues with the data of a survivor, when a majority is permanently lost. */
@Command(
        name = "recover",
        description = {
            "Continue with one survivor's data, after a majority is permanently lost.",
            "Writes that only the others had are lost, even if they were acknowledged. Writes that the survivor had "
                    + "are kept, even if they were never acknowledged.",
            "A stopped member becomes a new cluster of one. Groups are recovered on running hosts, with --group or "
                    + "--all-groups. The catalog of hosts is recovered on a stopped one, with --group 0, "
                    + "--data and --lost."
        },
        footer = "0 recovered; 1 some groups were not recovered; 2 bad usage, not confirmed, or the data cannot be "
                + "used, and it was not changed; 3 the outcome is unknown: repeat the command; "
                + "4 no host can be reached.")
public final class RecoverCommand implements Callable<Integer> {
    /** What has to be typed. */
    public static final String CONFIRMATION = Consent.WORDS;

    private final CommandContext context;

    @Mixin
    private Consent consent;

    @Mixin
    private MemberRecover member;

    @Mixin
    private GroupSelection groups;

    @Option(
            names = "--lost",
            paramLabel = "1,2",
            split = ",",
            description =
                    "The hosts that are lost. For the catalog, all others must answer at --endpoints. For groups, "
                            + "those with a replica to recover need not be named; default: none.")
    private List<Long> lost = new ArrayList<>();

    @Option(
            names = "--hosts",
            paramLabel = "1,2,3",
            split = ",",
            description = "For groups: the hosts for the new replicas; default: those that are left of each.")
    private List<Long> hosts = new ArrayList<>();

    @Option(
            names = "--keep-in",
            paramLabel = "DIR",
            description = "For groups: the folder for a backup of each survivor; default: the current one.")
    private Path folder = Path.of("");

    @Mixin
    private ClientOptions options;

    /** Creates the command. */
    public RecoverCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        boolean ofCatalog = groups.one().equals(Optional.of(GroupCatalog.GROUP_ID));
        if (!lost.isEmpty() && !groups.isGiven()) {
            throw new BadInputException("--lost needs --group or --all-groups");
        }
        if (!hosts.isEmpty() && (ofCatalog || !groups.isGiven())) {
            throw new BadInputException("--hosts needs --all-groups, or a --group other than 0");
        }
        if (!groups.isGiven()) {
            try (ByteProgress progress = new ByteProgress(options.err(), context)) {
                return onFiles(() -> member.run(new Terminal(options, progress, consent), options.json()));
            }
        }
        if (!member.others.isEmpty()) {
            throw new BadInputException("to combine the directories of hosts, give --also-read to 'seaworthy snapshot"
                    + " save', and restore that backup");
        }
        if (member.isGiven()) {
            throw new BadInputException(
                    "--config, --state-machine and the options for revisions are for members, not for hosts");
        }
        if (ofCatalog != (member.directory != null)) {
            throw new BadInputException(
                    ofCatalog
                            ? "the catalog is recovered on a stopped host: name its directory with --data"
                            : "groups are recovered on running hosts: give --endpoints instead of --data");
        }
        try (ByteProgress progress = new ByteProgress(options.err(), context)) {
            return options.run(
                    client -> onFiles(() -> onHosts(ofCatalog, client, new Terminal(options, progress, consent))));
        }
    }

    private int onHosts(boolean ofCatalog, KvClient client, Terminal terminal) throws IOException {
        terminal.callListed(
                client,
                ofCatalog
                        ? new CatalogRecover(terminal, new HostFiles.InDirectory(member.directory), lost)::run
                        : endpoints -> new GroupRecover(terminal, folder, hosts, lost).run(groups.one(), endpoints));
        if (terminal.isIdle() && !options.json()) {
            options.out().println("Every group has a quorum.");
        }
        return terminal.finish();
    }

    private interface Recovery {
        int run() throws IOException;
    }

    private static int onFiles(Recovery recovery) {
        try {
            return recovery.run();
        } catch (AccessDeniedException e) {
            throw new BadInputException(
                    "the account " + System.getProperty("user.name") + " has no access to " + e.getMessage()
                            + ": run the command as the owner of the node's files, or as root",
                    e);
        } catch (NoSuchFileException e) {
            throw new BadInputException("there is no file or folder " + e.getMessage(), e);
        } catch (StoreException | IOException | UncheckedIOException e) {
            throw new BadInputException(e.getMessage(), e);
        }
    }
}

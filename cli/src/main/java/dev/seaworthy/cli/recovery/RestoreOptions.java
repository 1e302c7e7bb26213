package dev.seaworthy.cli.recovery;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.ByteProgress;
import dev.seaworthy.cli.common.ClientOptions;
import dev.seaworthy.engine.durable.Convertible;
import dev.seaworthy.server.repair.BackupFiles;
import dev.seaworthy.server.repair.GroupRestore;
import dev.seaworthy.service.backup.ScratchFolder;
import dev.seaworthy.service.remote.KvClient;
import dev.seaworthy.service.repair.GroupUpload;
import dev.seaworthy.typed.runtime.Exchanges;
import dev.seaworthy.typed.runtime.Regrouping;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import picocli.CommandLine.Option;

/** The options of {@code snapshot restore} for a running cluster of hosts. */
public final class RestoreOptions {
    @Option(
            names = "--group",
            paramLabel = "ID",
            description = "The id of the group to create; default: that of a group's backup.")
    private Long groupId;

    @Option(
            names = "--hosts",
            paramLabel = "1,2,3",
            split = ",",
            description = "The hosts for the replicas of each group; default: those that it had.")
    private List<Long> hostIds;

    @Option(
            names = "--replace",
            description = "Also restore groups that exist. Their present data is deleted on all hosts.")
    private boolean replace;

    /** Has no effect. The manual of release 0.6.0 has asked for it. */
    @Option(names = "--lost", hidden = true)
    String lost;

    @Option(names = "--accept-damaged-database", description = Consent.DAMAGED_DATABASE)
    private boolean acceptDamagedDatabase;

    @Option(
            names = "--accept-store-loss",
            description = "Restore the backup of a member into a group without its keys, leases and users.")
    private boolean acceptStoreLoss;

    @Option(
            names = "--groups",
            paramLabel = "N",
            description = "Divide a typed service, from the backup of all its groups, by key among the groups 1 to N.")
    private Integer groups;

    @Option(
            names = "--accept-separation",
            description = "With --groups: divide it although calls have used several keys together.")
    private boolean acceptSeparation;

    @Option(
            names = "--accept-gaps",
            description = "Restore groups that disagree about their calls to each other. Those are lost or repeated.")
    private boolean acceptGaps;

    /** With {@code --groups}, the number in the backup. */
    private int oldGroups;

    /** Whether any of the options is given. */
    public boolean isGiven() {
        return groupId != null
                || hostIds != null
                || groups != null
                || acceptSeparation
                || acceptGaps
                || replace
                || acceptDamagedDatabase
                || acceptStoreLoss;
    }

    /** Checks a backup, and returns the files to restore. See {@link GroupUpload}. */
    public BackupFiles prepare(Path backup, GroupUpload upload, ScratchFolder scratch, Consumer<String> warnings)
            throws IOException {
        if (groups != null && (groups < 1 || groupId != null || !Files.isDirectory(backup))) {
            throw new BadInputException("--groups needs a positive number, the folder of 'snapshot save --all-groups',"
                    + " and no --group");
        } else if (!BackupFiles.isAt(backup)) {
            return upload.prepare(backup, scratch);
        }
        ServiceBackups services = new ServiceBackups(BackupFiles.verify(backup, upload.progress()), upload.progress());
        if (groups != null) {
            if (!services.files().lost().isEmpty() || services.files().backups().size() < 2) {
                throw new BadInputException("nothing was changed, because --groups needs the backups of all groups");
            }
            return upload.prepare(services.regroup(groups, scratch, this::review), scratch);
        }
        Exchanges exchanges = services.exchanges(warnings);
        requireNoGaps(exchanges.gaps());
        if (!exchanges.partners().isEmpty()) {
            warnings.accept("the calls that were exchanged with the groups " + exchanges.partners() + " after this"
                    + " backup are lost or repeated: compare their data, or restore a backup of all groups");
        }
        return upload.prepare(services.files(), scratch);
    }

    private void review(Regrouping regrouping) {
        requireNone(regrouping.obstacles(), "these parts cannot be routed", "See docs/embedders/sharding.md");
        requireNone(
                acceptSeparation ? List.of() : regrouping.separations(),
                "rows that were written together would be in different groups",
                "If no call needs them in one group, add --accept-separation");
        requireNoGaps(regrouping.gaps());
        oldGroups = regrouping.oldGroups();
    }

    private void requireNoGaps(List<String> gaps) {
        requireNone(
                acceptGaps ? List.of() : gaps,
                "its groups were saved at different moments",
                "Restore another backup, or add --accept-gaps and correct the data");
    }

    private static void requireNone(List<String> problems, String why, String remedy) {
        if (!problems.isEmpty()) {
            throw new BadInputException(
                    "nothing was changed, because " + why + ":\n  " + String.join("\n  ", problems) + "\n" + remedy);
        }
    }

    /** How a backup is prepared for the hosts. */
    public GroupUpload upload(Optional<Convertible> suspender, ByteProgress progress) {
        return new GroupUpload(restore(), acceptStoreLoss, suspender, progress);
    }

    private GroupRestore restore() {
        return new GroupRestore(groupId, hostIds, replace);
    }

    /** Returns the exit code. */
    public int run(BackupFiles files, KvClient client, ClientOptions options, ByteProgress progress)
            throws IOException {
        Terminal terminal = new Terminal(options, progress, Consent.accepting(false, acceptDamagedDatabase));
        terminal.call(client, hosts -> {
            if (groups != null) {
                restore().requireRoomFor(groups, oldGroups, hosts);
            }
            restore().run(files, hosts, terminal);
        });
        return terminal.finish();
    }
}

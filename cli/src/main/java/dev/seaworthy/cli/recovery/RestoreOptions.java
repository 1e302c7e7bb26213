package dev.seaworthy.cli.recovery;

import dev.seaworthy.cli.common.ByteProgress;
import dev.seaworthy.cli.common.ClientOptions;
import dev.seaworthy.engine.durable.Convertible;
import dev.seaworthy.server.repair.BackupFiles;
import dev.seaworthy.server.repair.GroupRestore;
import dev.seaworthy.service.KvClient;
import dev.seaworthy.service.repair.GroupUpload;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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

    @Option(
            names = "--lost",
            paramLabel = "1,2",
            split = ",",
            description =
                    "For backups of groups: hosts that are down, and are lost or will not start with release 0.3.0.")
    private List<Long> lost = new ArrayList<>();

    @Option(names = "--accept-damaged-database", description = Consent.DAMAGED_DATABASE)
    private boolean acceptDamagedDatabase;

    @Option(
            names = "--accept-store-loss",
            description = "Restore the backup of a member into a group without its keys, leases and users.")
    private boolean acceptStoreLoss;

    /** Whether any of the options is given. */
    public boolean isGiven() {
        return groupId != null
                || hostIds != null
                || replace
                || acceptDamagedDatabase
                || acceptStoreLoss
                || !lost.isEmpty();
    }

    /** See {@link GroupUpload}. */
    public GroupUpload upload(Optional<Convertible> suspender, ByteProgress progress) {
        return new GroupUpload(restore(), acceptStoreLoss, suspender, progress);
    }

    private GroupRestore restore() {
        return new GroupRestore(groupId, hostIds, replace, lost);
    }

    /** Returns the exit code. */
    public int run(BackupFiles files, KvClient client, ClientOptions options, ByteProgress progress)
            throws IOException {
        Terminal terminal = new Terminal(options, progress, Consent.accepting(false, acceptDamagedDatabase));
        terminal.call(client, hosts -> restore().run(files, hosts, terminal));
        return terminal.finish();
    }
}

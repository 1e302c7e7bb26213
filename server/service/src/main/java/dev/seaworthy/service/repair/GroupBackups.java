package dev.seaworthy.service.repair;

import dev.seaworthy.client.ConnectOptions;
import dev.seaworthy.client.GroupClient;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.server.repair.AtomicFile;
import dev.seaworthy.server.repair.BackupFiles;
import dev.seaworthy.server.repair.BackupProgress;
import dev.seaworthy.server.repair.GroupRestore;
import dev.seaworthy.server.repair.GroupSave;
import dev.seaworthy.server.repair.Operator;
import dev.seaworthy.service.backup.ScratchFolder;
import dev.seaworthy.service.remote.KvClient;
import dev.seaworthy.service.remote.KvClientException;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.files.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Saves and restores the groups of a running cluster of hosts, in the files of {@code seaworthy snapshot}. Methods
 * block, and are thread-safe for different files. They throw
 *
 * <ul>
 *   <li>{@link IOException} if a file cannot be read or written, or is no valid backup;
 *   <li>{@link StoreException} if the request does not fit the cluster, which is then unchanged;
 *   <li>{@link KvClientException} if a call fails. Its kind says whether a restore may have happened.
 * </ul>
 */
public final class GroupBackups implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(GroupBackups.class);

    private static final String GAPS = " has groups that may disagree about the calls of a GroupOutbox, which"
            + " 'seaworthy snapshot verify' checks";

    /** What a restore does with a group that exists. */
    public enum IfExists {
        REFUSE,
        /** Its present data is deleted on all hosts. */
        REPLACE
    }

    private final List<HostPort> hosts;
    private final Duration timeout;
    private final KvClient client;
    private final GroupClient groups;

    /**
     * Connects on the first use.
     *
     * @param options the client address of at least one host, as for a {@code GroupClient}, the certificate of an
     *     administrator, and how long to wait for each answer
     */
    public GroupBackups(ConnectOptions options) {
        hosts = options.members().stream().map(HostPort::parse).toList();
        timeout = options.timeout();
        client = new KvClient(options);
        groups = new GroupClient(options);
    }

    /**
     * Saves a group with every command that was acknowledged before the call.
     *
     * @param file must not exist. It appears when it is durable and verified
     */
    public void save(long groupId, Path file) throws IOException {
        save(Optional.of(groupId), file);
    }

    /**
     * The same for the catalog and all groups, into a new folder. The calls between the groups of a typed service wait
     * meanwhile, so that the groups agree about them.
     *
     * @throws IOException also if a group could not be saved, or may have received such a call. The folder then exists
     */
    public void saveAll(Path folder) throws IOException {
        save(Optional.empty(), folder);
    }

    private void save(Optional<Long> group, Path target) throws IOException {
        List<Long> lost = new ArrayList<>();
        GroupSave save = new GroupSave(group, /* allowStale= */ false, new Outcomes());
        AtomicFile.create(target, part -> {
            GrpcHostConnection.run(client, groups, allHosts(), timeout, it -> save.fromHosts(it, part));
            try {
                lost.addAll(BackupFiles.verify(part, BackupProgress.NONE).lost());
            } catch (IOException e) {
                Directories.delete(part);
                throw e;
            }
            return true;
        });
        if (!lost.isEmpty()) {
            throw new IOException(target + " is incomplete: the groups " + lost + " have no quorum");
        } else if (mayHaveGaps(target)) {
            throw new IOException(target + GAPS);
        }
    }

    /**
     * Restores a file, or every group of a folder, on the hosts that each group had. After a failure, a repetition
     * continues with the groups that are left.
     *
     * @throws IOException also if some groups of a folder were not restored; the message names them
     */
    public void restore(Path backup, IfExists ifExists) throws IOException {
        restore(backup, new GroupRestore(null, null, ifExists == IfExists.REPLACE), false);
    }

    /**
     * Restores a file as the group with this id, on the hosts with these node ids. It may be the backup of a member,
     * which is first converted in the folder for temporary files. That is refused if it has keys, leases or users.
     */
    public void restoreAs(Path file, long groupId, List<Long> nodeIds, IfExists ifExists) throws IOException {
        restore(file, new GroupRestore(groupId, List.copyOf(nodeIds), ifExists == IfExists.REPLACE), false);
    }

    /** As {@link #restoreAs}, but the keys, leases and users in the backup of a member are left out. */
    public void restoreWithoutStore(Path file, long groupId, List<Long> nodeIds, IfExists ifExists) throws IOException {
        restore(file, new GroupRestore(groupId, List.copyOf(nodeIds), ifExists == IfExists.REPLACE), true);
    }

    private void restore(Path backup, GroupRestore restore, boolean acceptsStoreLoss) throws IOException {
        Outcomes outcomes = new Outcomes();
        try (ScratchFolder scratch = ScratchFolder.ofSystem()) {
            BackupFiles files = new GroupUpload(restore, acceptsStoreLoss, Optional.empty(), BackupProgress.NONE)
                    .prepare(backup, scratch);
            if (mayHaveGaps(backup)) {
                outcomes.onWarning(backup + GAPS);
            }
            GrpcHostConnection.run(client, groups, allHosts(), timeout, it -> restore.run(files, it, outcomes));
        }
        if (!outcomes.failed.isEmpty()) {
            throw new IOException(
                    "the groups " + outcomes.failed + " were not restored from " + backup + "; the log has the causes");
        }
    }

    private static boolean mayHaveGaps(Path backup) throws IOException {
        return Files.isDirectory(backup) && !BackupFiles.isMarkedConsistent(backup);
    }

    private List<HostPort> allHosts() {
        return GrpcHostConnection.withRunningHosts(client, hosts);
    }

    @Override
    public void close() {
        groups.close();
        client.close();
    }

    private static final class Outcomes implements Operator {
        private final List<Long> failed = new ArrayList<>();

        @Override
        public void onWarning(String warning) {
            LOG.warn("{}", warning);
        }

        @Override
        public void onResult(Operator.Result result) {
            if (result.hosts().isEmpty()) {
                failed.add(result.groupId());
                onWarning(result.describe());
            }
        }
    }
}

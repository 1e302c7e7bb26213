package dev.seaworthy.cli.recovery;

import dev.seaworthy.cli.common.AtomicFileCreator;
import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.ByteProgress;
import dev.seaworthy.cli.common.ClientOptions;
import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.catalog.GroupPlacement;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.group.RecoveryFence;
import dev.seaworthy.engine.group.ReplicaPosition;
import dev.seaworthy.etcd.groups.ReplicaStatusResponse;
import dev.seaworthy.server.group.BackupCalls;
import dev.seaworthy.server.recovery.GroupBackup;
import dev.seaworthy.server.recovery.Survivors;
import dev.seaworthy.service.KvClient;
import dev.seaworthy.service.KvClientException;
import dev.seaworthy.storage.Directories;
import dev.seaworthy.storage.files.SetAside;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * {@code recover} for groups on running hosts: saves the most recent survivor of each to a file, fences all survivors,
 * and restores the file. It has a provisional name meanwhile, by which a repeated command finds it.
 *
 * @param folder where those files are kept
 * @param hostIds the hosts for the new replicas; empty for those of each group that are left
 * @param lostIds hosts that are lost, besides those of the recovered groups
 */
public record GroupRecover(
        Consent consent,
        Path folder,
        List<Long> hostIds,
        List<Long> lostIds,
        ClientOptions options,
        ByteProgress progress) {
    /**
     * @param source empty if an interrupted command has saved the survivor already
     * @param damaged the other survivors that may have later writes
     */
    private record Step(
            GroupPlacement placement,
            BackupCalls.Target target,
            Optional<ReplicaPosition> source,
            List<ReplicaPosition> damaged) {}

    /** Returns the exit code. */
    public int run(GroupSelection groups, KvClient client) throws IOException {
        RunningHosts hosts = new RunningHosts(client, options);
        hosts.requireAll();
        if (!hosts.ofCatalog().canElect()) {
            throw new BadInputException(
                    "the catalog has no quorum: first stop the most recent host, and recover the catalog"
                            + " with --group 0 --data DIR");
        }
        GroupCatalog catalog = hosts.catalog(/* allowStale= */ false);
        List<Step> plan = new ArrayList<>();
        List<Long> lost = new ArrayList<>();
        for (GroupPlacement placement : selected(groups, catalog)) {
            Survivors survivors = hosts.of(placement);
            if (!survivors.canElect()) {
                plan(placement, survivors, hosts).ifPresentOrElse(plan::add, () -> lost.add(placement.groupId()));
            } else if (Files.exists(provisionalFile(placement.groupId(), hosts))) {
                // An interrupted command has left it, and a later one must not restore it.
                keep(placement.groupId(), hosts);
            }
        }
        if (groups.one().isPresent() && plan.isEmpty()) {
            throw new BadInputException(
                    "nothing was changed, because group " + groups.one().get()
                            + (lost.isEmpty()
                                    ? " has a quorum: replace its lost replicas with 'seaworthy group move'"
                                    : " has no working replica left: use 'seaworthy snapshot restore --replace'"));
        }
        if (!plan.isEmpty() && !consent.isGiven()) {
            return describe(plan);
        }
        // The operator has confirmed that the other hosts of these groups are lost.
        List<Long> exempt = Stream.concat(
                        lostIds.stream(),
                        plan.stream()
                                .flatMap(it -> it.placement().replicas().stream())
                                .map(it -> it.host().nodeId()))
                .distinct()
                .toList();
        GroupResults results = new GroupResults(options);
        for (Step step : plan) {
            results.attempt(
                    step.target().groupId(),
                    groups.one().isEmpty(),
                    hosts,
                    () -> recover(step, exempt, hosts, results));
        }
        lost.forEach(id -> results.addFailure(id, "lost", "; restore a backup with --replace, or delete it"));
        if (plan.isEmpty() && lost.isEmpty() && !options.json()) {
            options.out().println("Every group has a quorum.");
        }
        return results.finish();
    }

    private static Collection<GroupPlacement> selected(GroupSelection groups, GroupCatalog catalog) {
        if (groups.one().isEmpty()) {
            return catalog.placementsAfter(GroupCatalog.GROUP_ID);
        }
        return List.of(groups.one()
                .map(catalog::placement)
                .orElseThrow(
                        () -> new BadInputException("group " + groups.one().get() + " does not exist: check the id")));
    }

    /** Empty if the group has no data left. */
    private Optional<Step> plan(GroupPlacement placement, Survivors survivors, RunningHosts hosts) {
        long groupId = placement.groupId();
        List<GroupPlacement.Assignment> left = placement.replicas().stream()
                .filter(it -> hosts.contains(it.host()))
                .toList();
        for (GroupPlacement.Assignment replica : left) {
            if (survivors.replicas().stream().noneMatch(it -> it.member().equals(replica.member()))
                    && !hosts.lacksReplica(replica, groupId)) {
                requireDispensable(groupId, hosts.status(replica.host().nodeId(), groupId));
            }
        }
        boolean wasInterrupted =
                placement.founders().isEmpty() && placement.moving() && Files.exists(provisionalFile(groupId, hosts));
        Optional<ReplicaPosition> source =
                survivors.mostRecent().filter(it -> !wasInterrupted || it.last().index() > 0);
        if (source.isEmpty() && !wasInterrupted) {
            return Optional.empty();
        }
        if (source.filter(ReplicaPosition::recovering).isPresent()) {
            requireAccepted("the most recent replica of group " + groupId
                    + " may have lost entries through damage to its host's log");
        }
        List<ReplicaPosition> damaged = survivors.damaged().stream()
                .filter(it -> source.isPresent() && !it.equals(source.get()))
                .toList();
        damaged.forEach(it -> requireAccepted("the replica of group " + groupId + " on host "
                + it.member().nodeId()
                + " has a damaged log, but may have later writes in a database. It would only be saved to a file"));
        List<Long> nodeIds =
                hostIds.isEmpty() ? left.stream().map(it -> it.host().nodeId()).toList() : hostIds;
        return Optional.of(
                new Step(placement, GroupRestore.target(groupId, nodeIds, placement, hosts, lostIds), source, damaged));
    }

    /** A replica that does not run may be the most recent one, and the recovery would delete it. */
    private void requireDispensable(long groupId, ReplicaStatusResponse status) {
        String replica = "the replica of group " + groupId + " on host " + status.getNode();
        if (status.getState() != ReplicaStatusResponse.State.HALTED) {
            throw new BadInputException(
                    "nothing was changed, because " + replica + " is being opened: wait, and retry");
        }
        requireAccepted(replica + " has halted (" + status.getDetail()
                + "), and would be deleted. Stop that host, and keep its data with 'snapshot save --data'");
    }

    private void requireAccepted(String damage) {
        if (!consent.acceptsDamage()) {
            throw new BadInputException("nothing was changed, because " + damage + ". To go on, give --accept-damage");
        }
    }

    private int describe(List<Step> plan) {
        PrintWriter err = options.err();
        err.println("seaworthy recover: NOT DONE. This would give these groups new replicas:");
        plan.forEach(step -> err.println("  group " + step.target().groupId() + " on the hosts "
                + step.target().nodeIds() + ", from "
                + step.source()
                        .map(it -> "host " + it.member().nodeId() + ", up to entry "
                                + it.last().index())
                        .orElse("the file of an interrupted recovery")));
        err.println("Acknowledged writes that only other replicas have would be LOST, and those replicas deleted.");
        return Consent.ask(err);
    }

    private void recover(Step step, List<Long> exempt, RunningHosts hosts, GroupResults results) throws IOException {
        long groupId = step.target().groupId();
        Path file = provisionalFile(groupId, hosts);
        if (step.source().isPresent()) {
            save(groupId, step.source().get(), file, hosts);
        }
        GroupBackup head = BackupFiles.verifyFile(file, progress).head();
        if (!head.stale()) {
            Files.delete(file);
            results.add(groupId, "kept", head.hosts(), ", because it has a quorum again");
            return;
        }
        for (ReplicaPosition damaged : step.damaged()) {
            saveDamaged(groupId, damaged, hosts);
        }
        fence(step.placement(), head, hosts);
        restore(
                file,
                new BackupCalls.Target(
                        groupId, step.target().nodeIds(), step.target().replacedVersion(), exempt),
                hosts);
        Path kept = keep(groupId, hosts);
        results.add(
                groupId,
                "recovered",
                step.target().nodeIds(),
                ", from entry " + head.last().index() + " of host " + head.nodeId() + ", which is kept in " + kept);
    }

    private void saveDamaged(long groupId, ReplicaPosition replica, RunningHosts hosts) throws IOException {
        long nodeId = replica.member().nodeId();
        Path file = folder.resolve("group-" + groupId + "-host-" + nodeId + "-before-recovery");
        try {
            save(groupId, replica, file, hosts);
        } catch (IOException | KvClientException e) {
            throw new IOException(
                    "nothing was changed, because the damaged replica of group " + groupId + " on host " + nodeId
                            + " cannot be saved (" + e.getMessage()
                            + "). Correct that and retry, or give up its data with"
                            + " 'seaworthy snapshot restore " + provisionalFile(groupId, hosts) + " --replace'",
                    e);
        }
        progress.erase();
        options.err()
                .println("warning: a damaged replica of group " + groupId + " is saved in " + file
                        + ". If it has a database, that may have later writes: restore it as another group to compare");
    }

    private void save(long groupId, ReplicaPosition replica, Path file, RunningHosts hosts) throws IOException {
        Path part = AtomicFileCreator.partOf(file);
        try {
            hosts.source(id -> new Survivors(List.of(replica)), /* allowStale= */ true)
                    .save(groupId, part, progress);
            renameKeepingOld(part, file);
        } finally {
            Files.deleteIfExists(part);
        }
    }

    /** A lost host may return at any time, and the survivors must not acknowledge writes that the file lacks. */
    private static void fence(GroupPlacement placement, GroupBackup saved, RunningHosts hosts) {
        Map<Boolean, List<Member>> byAnswer = placement.replicas().stream()
                .map(GroupPlacement.Assignment::host)
                .collect(Collectors.partitioningBy(hosts::contains));
        hosts.fence(
                placement.groupId(),
                byAnswer.get(true),
                new RecoveryFence(placement.version(), byAnswer.get(false)),
                saved.last());
    }

    private void restore(Path file, BackupCalls.Target target, RunningHosts hosts) throws IOException {
        try {
            hosts.restore(file, target, progress);
        } catch (KvClientException e) {
            List<Long> returned = e.kind() == KvClientException.Kind.UNAVAILABLE && hosts.allStillAnswer()
                    ? hosts.returned()
                    : List.of();
            if (returned.isEmpty()) {
                throw e;
            }
            throw new IOException(
                    "nothing was changed, because the hosts " + returned
                            + " have returned: see 'seaworthy status', and list them in --endpoints",
                    e);
        }
    }

    private Path provisionalFile(long groupId, RunningHosts hosts) {
        return folder.resolve("group-" + groupId + "-of-" + hosts.clusterId() + ".recovering");
    }

    private Path keep(long groupId, RunningHosts hosts) throws IOException {
        Path kept = folder.resolve("group-" + groupId + "-before-recovery");
        renameKeepingOld(provisionalFile(groupId, hosts), kept);
        return kept;
    }

    private static void renameKeepingOld(Path from, Path to) throws IOException {
        if (Files.exists(to)) {
            SetAside.move(to);
        }
        Directories.rename(from, to);
    }
}

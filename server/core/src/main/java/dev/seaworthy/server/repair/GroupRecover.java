package dev.seaworthy.server.repair;

import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.catalog.GroupPlacement;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.group.RecoveryFence;
import dev.seaworthy.engine.group.ReplicaPosition;
import dev.seaworthy.server.group.BackupCalls;
import dev.seaworthy.server.recovery.GroupBackup;
import dev.seaworthy.server.recovery.Survivors;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.remedy.RefusalException;
import dev.seaworthy.storage.remedy.Remedy;
import java.io.IOException;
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
 * Recovers groups without a quorum, on running hosts: saves the most recent copy of each to a file, fences all
 * survivors, and restores the file. It has a provisional name meanwhile, by which a repeated command finds it.
 *
 * <p>A replica that has halted or lost entries cannot say how much it has. Its host therefore always sends a backup of
 * what is intact in its files, and these are kept, too.
 *
 * @param folder where the files are kept
 * @param hostIds the hosts for the new replicas; empty for those of each group that are left
 * @param lostIds hosts that are lost, besides those of the recovered groups
 */
public record GroupRecover(Operator operator, Path folder, List<Long> hostIds, List<Long> lostIds) {
    private static final String NO_DATA =
            "no host has any of its data: use 'seaworthy snapshot restore --replace', or delete it";

    /**
     * @param sound the most recent replica that has lost nothing
     * @param damaged the hosts whose files may have more
     * @param awaiting whether an interrupted restore has retired the old replicas, and not created the new one
     */
    private record Step(
            GroupPlacement placement,
            BackupCalls.Target target,
            Optional<ReplicaPosition> sound,
            List<Long> damaged,
            boolean awaiting) {
        String describe() {
            Stream<String> sources = Stream.concat(
                    sound
                            .map(it -> "host " + it.member().nodeId() + ", up to entry "
                                    + it.last().index())
                            .stream(),
                    damaged.stream().map(it -> "what is intact in the files of host " + it));
            return "group " + target.groupId() + " on the hosts " + target.nodeIds() + ", from "
                    + (awaiting
                            ? "the file of an interrupted recovery"
                            : sources.collect(Collectors.joining("; or, if that has more, ")))
                    + (damaged.size() < 2
                            ? ""
                            : ". Together these files may have more: see --also-read of 'seaworthy snapshot save'");
        }
    }

    /** @param group empty for all */
    public void run(Optional<Long> group, HostEndpoints endpoints) throws IOException {
        RunningHosts hosts = new RunningHosts(endpoints);
        hosts.requireAll();
        Survivors ofCatalog = hosts.ofCatalog();
        if (!ofCatalog.canElect()) {
            throw new RefusalException(
                    "the catalog has no quorum",
                    new Remedy.RecoverCatalog(
                            ofCatalog.replicas().get(0).member().nodeId()));
        }
        List<Step> plan = new ArrayList<>();
        List<Long> lost = new ArrayList<>();
        for (GroupPlacement placement : selected(group, hosts.catalog(/* allowStale= */ false))) {
            Survivors survivors = hosts.of(placement);
            if (!survivors.canElect()) {
                plan(placement, survivors, hosts).ifPresentOrElse(plan::add, () -> lost.add(placement.groupId()));
            } else if (Files.exists(provisionalFile(placement.groupId(), hosts))) {
                // An interrupted command has left it, and a later one must not restore it.
                keep(placement.groupId(), hosts);
            }
        }
        if (group.isPresent() && plan.isEmpty() && lost.isEmpty()) {
            throw new StoreException("nothing was changed, because group " + group.get()
                    + " has a quorum: replace its lost replicas with 'seaworthy group move'");
        }
        if (!plan.isEmpty()) {
            String loss = "Acknowledged writes that only other replicas have are LOST, and those replicas deleted.";
            operator.onPlan(
                    "give these groups new replicas",
                    Stream.concat(plan.stream().map(Step::describe), Stream.of(loss))
                            .toList());
        }
        if (plan.isEmpty() || operator.hasConfirmed()) {
            recoverAll(plan, lost, group.isEmpty(), hosts);
        }
    }

    private void recoverAll(List<Step> plan, List<Long> lost, boolean ofAll, RunningHosts hosts) throws IOException {
        GroupResults results = new GroupResults(operator);
        for (Step step : plan) {
            BackupCalls.Target target = step.target();
            results.attempt(target.groupId(), ofAll, hosts, () -> {
                if (!recover(step, target, hosts, results)) {
                    lost.add(target.groupId());
                }
            });
        }
        if (!ofAll && !lost.isEmpty()) {
            throw new StoreException("nothing was changed, because group " + lost.get(0)
                    + " has no working replica left, and " + NO_DATA);
        }
        lost.forEach(id -> results.addFailure(id, "lost", "; " + NO_DATA));
    }

    private static Collection<GroupPlacement> selected(Optional<Long> group, GroupCatalog catalog) {
        if (group.isEmpty()) {
            return catalog.placementsAfter(GroupCatalog.GROUP_ID);
        }
        return List.of(group.map(catalog::placement)
                .orElseThrow(() -> new StoreException("group " + group.get() + " does not exist: check the id")));
    }

    /** Empty if the group has no data left. */
    private Optional<Step> plan(GroupPlacement placement, Survivors survivors, RunningHosts hosts) {
        long groupId = placement.groupId();
        List<GroupPlacement.Assignment> left = placement.replicas().stream()
                .filter(it -> hosts.contains(it.host()))
                .toList();
        List<Long> damaged = new ArrayList<>();
        for (GroupPlacement.Assignment replica : left) {
            damageOf(groupId, replica, survivors, hosts).ifPresent(damage -> {
                operator.requireAccepted(Remedy.Accept.DAMAGE, damage);
                damaged.add(replica.host().nodeId());
            });
        }
        Optional<ReplicaPosition> sound = survivors.undamaged().mostRecent();
        GroupPlacement.Assignment first = placement.restoringReplica();
        boolean hasFile =
                placement.founders().isEmpty() && placement.moving() && Files.exists(provisionalFile(groupId, hosts));
        boolean awaiting = damaged.isEmpty() && sound.isEmpty() && (hasFile || first != null && left.contains(first));
        if (sound.isEmpty() && damaged.isEmpty() && !awaiting) {
            return Optional.empty();
        }
        List<Long> nodeIds =
                hostIds.isEmpty() ? left.stream().map(it -> it.host().nodeId()).toList() : hostIds;
        return Optional.of(
                new Step(placement, GroupRestore.target(groupId, nodeIds, placement, hosts), sound, damaged, awaiting));
    }

    private static Optional<String> damageOf(
            long groupId, GroupPlacement.Assignment replica, Survivors survivors, RunningHosts hosts) {
        String name =
                "the replica of group " + groupId + " on host " + replica.host().nodeId();
        Optional<ReplicaPosition> running = survivors.replicas().stream()
                .filter(it -> it.member().equals(replica.member()))
                .findFirst();
        if (running.isPresent() || hosts.lacksReplica(replica, groupId)) {
            return running.filter(ReplicaPosition::recovering)
                    .map(it -> name + " may have lost entries through damage to its host's log");
        }
        String why = hosts.whyHalted(replica.host().nodeId(), groupId)
                .orElseThrow(() -> new StoreException(
                        "nothing was changed, because " + name + " is being opened: wait, and retry"));
        return Optional.of(name + " has halted (" + why + "), and may have lost entries");
    }

    /** Returns false if no host has any data of the group. */
    private boolean recover(Step step, BackupCalls.Target target, RunningHosts hosts, GroupResults results)
            throws IOException {
        long groupId = target.groupId();
        Path file = provisionalFile(groupId, hosts);
        List<BackupFiles.Item> copies = saveCopies(step, target, hosts);
        Optional<BackupFiles.Item> confirmed = copies.stream()
                .filter(it -> !it.head().stale() && !step.awaiting())
                .findFirst();
        if (confirmed.isPresent()) {
            Files.delete(confirmed.get().file());
            results.add(groupId, "kept", confirmed.get().hosts(), ", because it has a quorum again");
            return true;
        } else if (copies.isEmpty()) {
            return false;
        }
        BackupFiles.Item newest = BackupFiles.mostRecent(copies);
        if (!newest.file().equals(file)) {
            BackupFiles.renameKeepingOld(newest.file(), file);
        }
        copies.remove(newest);
        copies.forEach(it -> operator.onWarning("another replica of group " + groupId + " is saved in " + it.file()
                + ", up to entry " + it.head().last().index()
                + ". If it has a database, that may have later writes: restore it as another group to compare"));
        if (!newest.isCertain()) {
            operator.onWarning("the log of group " + groupId + " has a gap after entry "
                    + newest.certain().index()
                    + ". The later entries are applied only if its database has those in the gap");
        }
        fence(step.placement(), newest.head(), hosts);
        restore(file, target, copies, hosts);
        results.add(
                groupId,
                "recovered",
                target.nodeIds(),
                ", from entry " + newest.head().last().index() + " of host "
                        + newest.head().nodeId() + ", which is kept in " + keep(groupId, hosts));
        return true;
    }

    /** Of equally recent ones, the better comes first. */
    private List<BackupFiles.Item> saveCopies(Step step, BackupCalls.Target target, RunningHosts hosts)
            throws IOException {
        long groupId = target.groupId();
        List<BackupFiles.Item> copies = new ArrayList<>();
        if (step.awaiting() && Files.exists(provisionalFile(groupId, hosts))) {
            copies.add(BackupFiles.verifyFile(provisionalFile(groupId, hosts), operator));
        } else if (step.awaiting() || step.sound().isPresent()) {
            Member source = step.awaiting()
                    ? step.placement().restoringReplica().host()
                    : step.sound().get().member();
            save(groupId, source.nodeId(), hosts).ifPresent(copies::add);
        }
        for (long nodeId : step.damaged()) {
            try {
                save(groupId, nodeId, hosts).ifPresent(copies::add);
            } catch (IOException | HostCallException e) {
                throw new RefusalException(
                        "nothing was changed, because the damaged replica of group " + groupId + " on host " + nodeId
                                + " cannot be saved (" + e.getMessage() + ")",
                        copies.isEmpty() ? new Remedy.SaveStoppedGroup(groupId, nodeId) : restoring(copies, target));
            }
        }
        return copies;
    }

    private static Remedy restoring(List<BackupFiles.Item> copies, BackupCalls.Target target) {
        return new Remedy.RestoreGroup(BackupFiles.mostRecent(copies).file(), target.nodeIds());
    }

    private Optional<BackupFiles.Item> save(long groupId, long nodeId, RunningHosts hosts) throws IOException {
        return hosts.sourceAt(nodeId)
                .saveVerified(
                        groupId, folder.resolve("group-" + groupId + "-host-" + nodeId + "-before-recovery"), operator);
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

    private void restore(Path file, BackupCalls.Target target, List<BackupFiles.Item> others, RunningHosts hosts)
            throws IOException {
        try {
            hosts.restore(file, target, operator);
        } catch (HostCallException e) {
            if (e.kind() == HostCallException.Kind.REFUSED && !others.isEmpty()) {
                throw new RefusalException(e.getMessage(), restoring(others, target));
            }
            List<Long> returned = e.kind() == HostCallException.Kind.UNAVAILABLE && hosts.allStillAnswer()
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
        BackupFiles.renameKeepingOld(provisionalFile(groupId, hosts), kept);
        return kept;
    }
}

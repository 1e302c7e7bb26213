package dev.seaworthy.server.repair;

import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.group.RecoveryFence;
import dev.seaworthy.engine.group.ReplicaPosition;
import dev.seaworthy.server.recovery.Survivors;
import dev.seaworthy.storage.AmnesiaException;
import dev.seaworthy.storage.DamagedStoreException;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.remedy.RefusalException;
import dev.seaworthy.storage.remedy.Remedy;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Recovers the catalog: removes the lost hosts in the files of the most recent survivor, which is stopped. The other
 * survivors keep running, and get the new catalog when it starts. They are fenced, so that they commit nothing with
 * lost hosts that return before.
 *
 * @param lost the node ids of the lost hosts
 */
public record CatalogRecover(Operator operator, HostFiles files, List<Long> lost) {
    private static final long CATALOG = GroupCatalog.GROUP_ID;

    public void run(HostEndpoints endpoints) throws IOException {
        try {
            recover(endpoints);
        } catch (DamagedStoreException e) {
            throw new RefusalException(
                    "the log in " + files.data() + " is damaged (" + e.reason()
                            + "). Start this host, which tries to rebuild it; then stop"
                            + " it, and repeat the command. It may fail to start",
                    new Remedy.SaveAndRestore(files.data(), true));
        } catch (AmnesiaException e) {
            throw new RefusalException(
                    "this host cannot be recovered: " + e.verdict().why(),
                    new Remedy.SaveAndRestore(files.data(), true));
        }
    }

    private void recover(HostEndpoints endpoints) throws IOException {
        HostFiles.Catalog found = files.catalog();
        ReplicaPosition own = found.position();
        Optional<RunningHosts> running = connect(others(own), found.clusterId(), endpoints);
        Configuration hosts = survivors(own, running).hostsAfterRecoveryFrom(own);
        List<Long> nodeIds =
                hosts.members().stream().map(Member::nodeId).sorted().toList();
        operator.onPlan(
                "make the hosts " + nodeIds + " the whole cluster, with the catalog up to entry "
                        + own.last().index() + (own.recovering() ? ", and what is intact after it" : ""),
                List.of("Changes of groups that only the others know are LOST, and they can never rejoin."));
        if (!operator.hasConfirmed()) {
            return;
        }
        GroupCatalog catalog = files.read(source -> save(source, found));
        EntryId saved = BackupFiles.verifyFile(backupOf(own), operator).head().last();
        files.change(host -> {
            if (!host.position(CATALOG).equals(own)) {
                throw refusal("this host has run in the meantime: stop it, and retry");
            }
            running.ifPresent(it -> fence(it, own, hosts));
            host.replaceCatalog(catalog, saved.index(), hosts);
        });
        operator.onResult(new Operator.Result(
                CATALOG,
                "recovered",
                nodeIds,
                ". Its former state is in " + backupOf(own)
                        + ". Start this host, and then recover the groups with --all-groups"));
    }

    /** The other hosts that are not lost. */
    private List<Member> others(ReplicaPosition own) {
        List<Member> others = own.configuration().members().stream()
                .filter(it -> !it.equals(own.member()))
                .toList();
        List<Long> otherIds = others.stream().map(Member::nodeId).toList();
        if (own.configuration().voters().isEmpty()) {
            throw refusal("this host has never received the catalog: use another one");
        }
        if (!otherIds.containsAll(lost)) {
            throw refusal("--lost names " + lost + ", but the other hosts are " + otherIds
                    + ". If the catalog is recovered already, start this host");
        }
        return others.stream().filter(it -> !lost.contains(it.nodeId())).toList();
    }

    private Survivors survivors(ReplicaPosition own, Optional<RunningHosts> running) {
        List<Member> others = others(own);
        List<ReplicaPosition> positions = new ArrayList<>(List.of(own));
        List<ReplicaPosition> answers =
                running.map(hosts -> hosts.ofCatalog().replicas()).orElse(List.of());
        answers.stream().filter(it -> others.contains(it.member())).forEach(positions::add);
        Survivors survivors = new Survivors(positions);
        ReplicaPosition newest = survivors.replicas().get(0);
        if (survivors.canElect()) {
            if (operator.hasConfirmed()) {
                // An interrupted command may have fenced hosts that have returned since.
                running.ifPresent(it -> it.unfenceCatalog(newest.configuration().members()));
            }
            throw refusal("the hosts that are left have a quorum: start this one, and remove the lost ones"
                    + " with 'seaworthy member remove --group 0'");
        }
        // This includes hosts that were added while this one was down.
        Optional<ReplicaPosition> newer = new Survivors(answers).moreRecentThan(own);
        if (newer.isPresent()) {
            long nodeId = newer.get().member().nodeId();
            throw new RefusalException(
                    "nothing was changed, because host " + nodeId + " has a more recent catalog. Start this host again",
                    new Remedy.RecoverCatalog(nodeId));
        }
        if (own.recovering()) {
            operator.requireAccepted(Remedy.Accept.DAMAGE, "this host's catalog may have lost entries through damage");
        }
        return survivors;
    }

    /** Empty if no host of this cluster answers, and none has to. */
    private Optional<RunningHosts> connect(List<Member> expected, long clusterId, HostEndpoints endpoints) {
        RunningHosts running;
        try {
            running = new RunningHosts(endpoints);
        } catch (HostCallException e) {
            if (expected.isEmpty()) {
                return Optional.empty();
            }
            throw new StoreException(silence(expected) + " (" + e.getMessage() + ")", e);
        }
        List<Member> silent = expected.stream()
                .filter(it -> !running.contains(it) || running.clusterId() != clusterId)
                .toList();
        if (!silent.isEmpty()) {
            throw new StoreException(silence(silent));
        }
        List<Long> alive = running.clusterId() == clusterId ? running.stillRunning(lost) : List.of();
        if (!alive.isEmpty()) {
            throw refusal("the hosts " + alive + " still run: stop them, or take them out of --lost");
        }
        return running.clusterId() == clusterId ? Optional.of(running) : Optional.empty();
    }

    private static String silence(List<Member> hosts) {
        return "the hosts " + hosts.stream().map(Member::nodeId).toList()
                + " have not answered: list each in --endpoints or in --lost";
    }

    private GroupCatalog save(BackupSource source, HostFiles.Catalog found) throws IOException {
        GroupCatalog catalog = source.catalog();
        if (catalog.version() < found.appliedVersion()) {
            operator.requireAccepted(
                    Remedy.Accept.DAMAGE,
                    "this host has acted on changes that its catalog lacks,"
                            + " so their replicas would only be saved to files");
        }
        for (long groupId : source.unplacedGroupIds()) {
            source.saveVerified(groupId, files.data().resolve("group-" + groupId + "-before-recovery"), operator)
                    .ifPresent(it -> operator.onWarning("the catalog lacks this replica of group " + groupId
                            + ", so restore the file " + it.file() + " on its own"));
        }
        source.saveVerified(CATALOG, backupOf(found.position()), operator);
        return catalog;
    }

    /** Only a backup of the same log can be replaced. */
    private Path backupOf(ReplicaPosition catalog) {
        return files.data()
                .resolve("catalog-before-recovery-" + catalog.last().term() + "-"
                        + catalog.last().index());
    }

    private void fence(RunningHosts running, ReplicaPosition own, Configuration hosts) {
        List<Member> all = own.configuration().members();
        List<Member> lostHosts = all.stream().filter(it -> !hosts.contains(it)).toList();
        try {
            running.fence(CATALOG, others(own), new RecoveryFence(0, lostHosts), own.last());
        } catch (HostCallException e) {
            if (e.kind() == HostCallException.Kind.REFUSED) {
                running.unfenceCatalog(all);
            }
            throw e;
        }
    }

    private static StoreException refusal(String why) {
        return new StoreException("nothing was changed, because " + why);
    }
}

package dev.seaworthy.cli.recovery;

import dev.seaworthy.cli.common.AtomicFileCreator;
import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.ByteProgress;
import dev.seaworthy.cli.common.ClientOptions;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.group.RecoveryFence;
import dev.seaworthy.engine.group.ReplicaPosition;
import dev.seaworthy.server.recovery.Survivors;
import dev.seaworthy.service.KvClient;
import dev.seaworthy.service.KvClientException;
import dev.seaworthy.storage.DamagedStoreException;
import dev.seaworthy.storage.Directories;
import dev.seaworthy.storage.StoreIdentity;
import dev.seaworthy.storage.directory.HostDirectory;
import dev.seaworthy.storage.group.StoppedHost;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * {@code recover} for the catalog: removes the lost hosts in the files of the most recent survivor, which is stopped.
 * The other survivors keep running, and get the new catalog when it starts. They are fenced, so that they commit
 * nothing with lost hosts that return before.
 *
 * @param lost the node ids of the lost hosts
 */
public record CatalogRecover(
        Consent consent, Path data, List<Long> lost, ClientOptions options, ByteProgress progress) {
    private static final long CATALOG = GroupCatalog.GROUP_ID;

    /** Returns the exit code. */
    public int run(KvClient client) throws IOException {
        try {
            return recover(client);
        } catch (DamagedStoreException e) {
            throw new BadInputException(
                    "the log in " + data + " is damaged (" + e.reason()
                            + "). Start this host, which tries to rebuild it; then stop it, and repeat the command",
                    e);
        }
    }

    private int recover(KvClient client) throws IOException {
        StoreIdentity identity = HostDirectory.identityOf(data);
        ReplicaPosition own = HostDirectory.read(
                data, files -> StoppedHost.view(files, identity.member()).position(CATALOG));
        Optional<RunningHosts> running = connect(others(own), identity.clusterId(), client);
        Configuration hosts = survivors(own, running).hostsAfterRecoveryFrom(own);
        List<Long> nodeIds =
                hosts.members().stream().map(Member::nodeId).sorted().toList();
        if (!consent.isGiven()) {
            options.err()
                    .println("seaworthy recover: NOT DONE. This would make the hosts " + nodeIds
                            + " the whole cluster, with the catalog up to entry "
                            + own.last().index() + ".");
            options.err()
                    .println("Changes of groups that only the others know would be LOST, and they could never rejoin.");
            return Consent.ask(options.err());
        }
        try (HostDirectory files = HostDirectory.open(data, identity)) {
            StoppedHost host = StoppedHost.of(files, identity.member());
            GroupCatalog catalog = save(new StoppedHostSource(data, identity.clusterId(), host, accepted -> {}), own);
            running.ifPresent(it -> fence(it, own, hosts));
            host.replaceCatalog(catalog, hosts);
        } finally {
            Directories.giveToOwner(data);
        }
        GroupResults results = new GroupResults(options);
        results.add(
                CATALOG,
                "recovered",
                nodeIds,
                ". Its former state is in " + backupOf(own)
                        + ". Start this host, and then recover the groups with --all-groups");
        results.finish();
        return ExitCode.CLEAN;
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
            if (consent.isGiven()) {
                // An interrupted command may have fenced hosts that have returned since.
                running.ifPresent(it -> it.unfenceCatalog(newest.configuration().members()));
            }
            throw refusal("the hosts that are left have a quorum: start this one, and remove the lost ones"
                    + " with 'seaworthy member remove --group 0'");
        }
        // This includes hosts that were added while this one was down.
        Optional<ReplicaPosition> newer = new Survivors(answers).moreRecentThan(own);
        if (newer.isPresent()) {
            throw refusal("host " + newer.get().member().nodeId()
                    + " has a more recent catalog: start this host again, and recover that one");
        }
        if (own.recovering() && !consent.acceptsDamage()) {
            throw refusal("this host's catalog may have lost entries through damage. To go on, give --accept-damage");
        }
        return survivors;
    }

    /** Empty if no host of this cluster answers, and none has to. */
    private Optional<RunningHosts> connect(List<Member> expected, long clusterId, KvClient client) {
        RunningHosts running;
        try {
            running = new RunningHosts(client, options);
        } catch (KvClientException e) {
            if (expected.isEmpty()) {
                return Optional.empty();
            }
            throw new BadInputException(silence(expected) + " (" + e.getMessage() + ")", e);
        }
        List<Member> silent = expected.stream()
                .filter(it -> !running.contains(it) || running.clusterId() != clusterId)
                .toList();
        if (!silent.isEmpty()) {
            throw new BadInputException(silence(silent));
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

    private GroupCatalog save(StoppedHostSource source, ReplicaPosition checked) throws IOException {
        if (!source.host().position(CATALOG).equals(checked)) {
            throw refusal("this host has run in the meantime: stop it, and retry");
        }
        GroupCatalog catalog = source.catalog();
        if (catalog.version() < source.host().catalogVersion() && !consent.acceptsDamage()) {
            throw refusal("this host has acted on changes that its catalog lacks, so their replicas may be deleted."
                    + " Save them with 'snapshot save --data', and give --accept-damage");
        }
        Path part = AtomicFileCreator.partOf(backupOf(checked));
        source.save(CATALOG, part, progress);
        Directories.rename(part, backupOf(checked));
        progress.erase();
        return catalog;
    }

    /** Only a backup of the same log can be replaced. */
    private Path backupOf(ReplicaPosition catalog) {
        return data.resolve("catalog-before-recovery-" + catalog.last().term() + "-"
                + catalog.last().index());
    }

    private void fence(RunningHosts running, ReplicaPosition own, Configuration hosts) {
        List<Member> all = own.configuration().members();
        List<Member> lostHosts = all.stream().filter(it -> !hosts.contains(it)).toList();
        try {
            running.fence(CATALOG, others(own), new RecoveryFence(0, lostHosts), own.last());
        } catch (KvClientException e) {
            if (e.kind() == KvClientException.Kind.REFUSED) {
                running.unfenceCatalog(all);
            }
            throw e;
        }
    }

    private static BadInputException refusal(String why) {
        return new BadInputException("nothing was changed, because " + why);
    }
}

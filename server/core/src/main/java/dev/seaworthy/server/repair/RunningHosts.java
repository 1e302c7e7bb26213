package dev.seaworthy.server.repair;

import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.catalog.GroupPlacement;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.group.RecoveryFence;
import dev.seaworthy.engine.group.ReplicaPosition;
import dev.seaworthy.server.group.BackupCalls;
import dev.seaworthy.server.recovery.Survivors;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.remedy.Remedy;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/** The hosts that answer at a command's endpoints. Methods throw {@link HostCallException} if one stops doing so. */
final class RunningHosts {
    private final HostEndpoints given;
    private final TreeMap<Long, HostConnection> endpoints = new TreeMap<>();
    private final TreeSet<Member> members = new TreeSet<>();

    private long clusterId;

    /** @throws HostCallException if none answers */
    RunningHosts(HostEndpoints given) {
        this.given = given;
        HostCallException failure = null;
        for (HostConnection endpoint : given.hosts()) {
            try {
                add(endpoint);
            } catch (HostCallException e) {
                if (e.kind() != HostCallException.Kind.UNAVAILABLE) {
                    throw e;
                }
                failure = e;
            }
        }
        if (endpoints.isEmpty()) {
            throw failure;
        }
    }

    private void add(HostConnection endpoint) {
        // Hosts of every release answer this, and members explain the mistake.
        endpoint.heard();
        HostConnection.ReplicaInfo catalog = endpoint.replica(GroupCatalog.GROUP_ID);
        if (!endpoints.isEmpty() && catalog.clusterId() != clusterId) {
            throw new StoreException(
                    endpoint + " belongs to another cluster than " + endpoints.values() + ": correct --endpoints");
        }
        clusterId = catalog.clusterId();
        endpoints.put(catalog.nodeId(), endpoint);
        members.add(new Member(catalog.nodeId(), catalog.storedId()));
    }

    long clusterId() {
        return clusterId;
    }

    /** Whether this very disk answers. */
    boolean contains(Member host) {
        return members.contains(host);
    }

    /** Those of these nodes that answer, or that are still heard by one that does when the timeout has passed. */
    List<Long> stillRunning(List<Long> nodeIds) {
        given.await(() -> nodeIds.stream().anyMatch(endpoints::containsKey) || Collections.disjoint(nodeIds, heard()));
        List<Long> heard = heard();
        return nodeIds.stream()
                .filter(it -> endpoints.containsKey(it) || heard.contains(it))
                .toList();
    }

    /** A host that was not asked may have more recent data, or run a release that halts when a group is restored. */
    void requireAll() {
        // A host that has just died is still reported as heard.
        given.await(() -> endpoints.keySet().containsAll(heard()));
        requireAnswers(heard(), "they run, so list them in --endpoints");
    }

    /** The hosts that run now, but did not answer at first. */
    List<Long> returned() {
        return heard().stream().filter(it -> !endpoints.containsKey(it)).toList();
    }

    boolean allStillAnswer() {
        try {
            endpoints.values().forEach(HostConnection::heard);
            return true;
        } catch (HostCallException silent) {
            return false;
        }
    }

    /** The hosts of the cluster that any of these hears from. */
    private List<Long> heard() {
        return endpoints.values().stream()
                .flatMap(it -> it.heard().stream())
                .distinct()
                .sorted()
                .toList();
    }

    void requireAnswers(Collection<Long> nodeIds, String remedy) {
        List<Long> silent =
                nodeIds.stream().filter(it -> !endpoints.containsKey(it)).toList();
        if (!silent.isEmpty()) {
            throw new StoreException("the hosts " + silent + " have not answered: " + remedy);
        }
    }

    Survivors ofCatalog() {
        return survivors(GroupCatalog.GROUP_ID, endpoints.keySet().stream());
    }

    Survivors of(GroupPlacement placement) {
        return survivors(
                        placement.groupId(),
                        placement.replicas().stream()
                                .map(GroupPlacement.Assignment::host)
                                .filter(this::contains)
                                .map(Member::nodeId))
                .among(placement);
    }

    private Survivors survivors(long groupId, Stream<Long> nodeIds) {
        return new Survivors(nodeIds.flatMap(node -> positionOnceOpened(endpoints.get(node), groupId).stream())
                .toList());
    }

    private Optional<ReplicaPosition> positionOnceOpened(HostConnection host, long groupId) {
        BooleanSupplier retries = given.retries();
        HostConnection.ReplicaInfo found;
        do {
            found = host.replica(groupId);
        } while (found.storedId() != 0
                && found.position().isEmpty()
                && host.whyHalted(groupId).isEmpty()
                && retries.getAsBoolean());
        return found.position();
    }

    /** Whether a host has not even created a replica. */
    boolean lacksReplica(GroupPlacement.Assignment replica, long groupId) {
        return endpoints.get(replica.host().nodeId()).replica(groupId).storedId() != replica.replicaId();
    }

    Optional<String> whyHalted(long nodeId, long groupId) {
        return endpoints.get(nodeId).whyHalted(groupId);
    }

    /** The catalog with all committed changes, or else, if that is allowed, its most recent copy. */
    GroupCatalog catalog(boolean allowStale) throws IOException {
        return source(groupId -> ofCatalog(), allowStale).catalog();
    }

    /** Takes each backup from the most recent replica. One that needs a quorum may also come from another. */
    BackupSource source(LongFunction<Survivors> replicas, boolean allowStale) {
        return (groupId, out) -> download(groupId, allowStale, out, attempt -> {
            Survivors found = replicas.apply(groupId);
            return found.mostRecent()
                    .map(it -> allowStale
                            ? it
                            : found.replicas().get(attempt % found.replicas().size()))
                    .map(it -> it.member().nodeId());
        });
    }

    /** Takes the most that one host has, even if its replica does not run. */
    BackupSource sourceAt(long nodeId) {
        return (groupId, out) -> download(groupId, /* allowStale= */ true, out, attempt -> Optional.of(nodeId));
    }

    /** @param sources chooses the host for an attempt */
    private boolean download(long groupId, boolean allowStale, OutputStream out, IntFunction<Optional<Long>> sources)
            throws IOException {
        BooleanSupplier retries = given.retries();
        DataOutputStream counted = new DataOutputStream(out);
        for (int attempt = 0; ; attempt++) {
            Optional<Long> source = sources.apply(attempt);
            try {
                if (source.isPresent()) {
                    endpoints.get(source.get()).save(groupId, allowStale, counted);
                }
                return counted.size() > 0;
            } catch (HostCallException e) {
                if (counted.size() > 0 || e.kind() != HostCallException.Kind.UNAVAILABLE || !retries.getAsBoolean()) {
                    throw e;
                }
            }
        }
    }

    /** Fences a group on hosts that answer. One that has more than the saved state refuses. */
    void fence(long groupId, List<Member> hosts, RecoveryFence fence, EntryId saved) {
        hosts.forEach(it -> endpoints.get(it.nodeId()).fence(groupId, fence, saved));
    }

    /** @param hosts those of the most recent catalog */
    void unfenceCatalog(List<Member> hosts) {
        endpoints.values().forEach(it -> it.unfenceCatalog(hosts));
    }

    /** Sends a backup to the first host of the target, and returns when that has stored it. */
    void restore(Path file, BackupCalls.Target target, Operator operator) throws IOException {
        try {
            upload(file, target, /* acceptsDamage= */ false, operator);
        } catch (HostCallException e) {
            // Only a refusal names what is lost.
            int advice = e.getMessage().indexOf(". " + Remedy.Accept.DAMAGED_DATABASE.text());
            if (advice < 0 || !operator.accepts(Remedy.Accept.DAMAGED_DATABASE)) {
                throw e;
            }
            operator.onWarning("group " + target.groupId() + ": "
                    + e.getMessage().substring(0, advice).replaceFirst("(?s).*?nothing was changed, because ", ""));
            upload(file, target, /* acceptsDamage= */ true, operator);
        }
    }

    private void upload(Path file, BackupCalls.Target target, boolean acceptsDamage, Operator operator)
            throws IOException {
        try (InputStream in = operator.reading("restoring group " + target.groupId(), Files.newInputStream(file))) {
            endpoints.get(target.nodeIds().get(0)).restore(target, acceptsDamage, in);
        }
    }

    /** The id of the replicas that {@link #restore} has just created. */
    long restoredReplicaId(BackupCalls.Target target) {
        return endpoints.get(target.nodeIds().get(0)).replica(target.groupId()).storedId();
    }
}

package dev.seaworthy.cli.node;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.seaworthy.cli.common.ByteProgress;
import dev.seaworthy.cli.common.NumberFormats;
import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.storage.DamagedStoreException;
import dev.seaworthy.storage.StoreIdentity;
import dev.seaworthy.storage.Verdict;
import dev.seaworthy.storage.directory.HostDirectory;
import dev.seaworthy.storage.directory.Inspection;
import dev.seaworthy.storage.directory.LogFolder;
import dev.seaworthy.storage.group.StoppedHost;
import dev.seaworthy.storage.log.MultiplexedStore;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What is in the data directory of a host, for people and for programs.
 *
 * @param store the verdict on the files that the replicas share
 * @param replicas by group
 */
record HostStorageReport(StoreIdentity identity, Verdict store, SortedMap<Long, Inspection> replicas) {
    /**
     * Inspects a directory without changing it.
     *
     * @param groupId the only group to look at; null for all
     * @param contents whether to read every byte
     */
    static HostStorageReport of(Path directory, Long groupId, boolean contents, ByteProgress progress) {
        StoreIdentity identity = HostDirectory.identityOf(directory);
        try {
            return HostDirectory.read(directory, files -> {
                StoppedHost host = StoppedHost.view(files, identity.member());
                SortedMap<Long, Inspection> replicas = new TreeMap<>();
                for (long id : groupId == null ? host.groupIds() : List.of(groupId)) {
                    Inspection found = host.inspect(id, identity.clusterId(), contents);
                    replicas.put(id, found);
                    progress.add("reading group " + id, contents ? snapshotBytes(found) : 0);
                }
                return new HostStorageReport(
                        identity, contents ? readAll(directory, files, progress) : files.verdict(), replicas);
            });
        } catch (DamagedStoreException e) {
            Verdict verdict =
                    new Verdict.Amnesia("the log's folder " + e.reason() + "; the host cannot start without that part");
            return new HostStorageReport(identity, verdict, new TreeMap<>());
        }
    }

    private static long snapshotBytes(Inspection found) {
        return found.snapshots().stream()
                .filter(it -> it.meta() != null)
                .mapToLong(it -> it.meta().bytes())
                .sum();
    }

    private static Verdict readAll(Path directory, HostDirectory files, ByteProgress progress) {
        try {
            files.store()
                    .scan(
                            new byte[0],
                            new byte[] {(byte) 0xFF},
                            (key, value) -> progress.add("reading the log", value.length));
            return MultiplexedStore.skippedDamageOf(files.store())
                    .map(HostStorageReport::damaged)
                    .orElseGet(() -> withSkippedDamage(directory, files.verdict()));
        } catch (DamagedStoreException e) {
            return damaged(e.reason());
        }
    }

    private static Verdict withSkippedDamage(Path directory, Verdict verdict) {
        Optional<String> skipped = verdict instanceof Verdict.Damaged
                ? Optional.empty()
                : LogFolder.ofHost(directory).skippedDamage();
        return skipped.isEmpty()
                ? verdict
                : new Verdict.Damaged(
                        1, 0, skipped.get() + ". No replica needs that part, so the host starts; check the disk");
    }

    private static Verdict damaged(String reason) {
        return new Verdict.Damaged(
                1, 0, "the log's folder " + reason + "; the host rebuilds it once it has met that part");
    }

    /** A host starts with any replica lost but the catalog's. */
    Verdict verdict() {
        Inspection catalog = replicas.get(GroupCatalog.GROUP_ID);
        if (catalog != null && !catalog.verdict().opens()) {
            return catalog.verdict();
        }
        long damaged = replicas.values().stream().filter(Inspection::isDamaged).count();
        return damaged == 0 || store instanceof Verdict.Damaged
                ? store
                : new Verdict.Damaged(1, 0, NumberFormats.count(damaged, "replica") + " of " + replicas.size());
    }

    /** Prints a line for each replica, or all about the only one. */
    void print(PrintWriter out) {
        out.println(StorageReport.headline(verdict()));
        out.println("  cluster " + identity.clusterId() + ", host "
                + identity.member().nodeId() + ", disk " + identity.member().diskId());
        replicas.forEach((groupId, found) -> {
            if (replicas.size() == 1) {
                out.print("group " + groupId + ": ");
                StorageReport.print(out, found);
                return;
            }
            out.println("  group " + groupId
                    + (found.log() == null
                            ? ""
                            : " ends with entry " + found.log().last().index() + " of term "
                                    + found.log().last().term()
                                    + (found.hardState().recovering() ? ", recovering" : "")
                                    + StorageReport.haltOf(found.hardState()))
                    + ": " + StorageReport.headline(found.verdict()));
        });
    }

    ObjectNode toJson() {
        ObjectNode json = StorageReport.toJson(verdict()).put("clusterId", identity.clusterId());
        json.set("member", StorageReport.member(identity.member()));
        ArrayNode groups = json.putArray("groups");
        replicas.forEach(
                (groupId, found) -> groups.add(StorageReport.toJson(found).put("group", groupId)));
        return json;
    }
}

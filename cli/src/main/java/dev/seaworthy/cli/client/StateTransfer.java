package dev.seaworthy.cli.client;

import com.google.protobuf.UnsafeByteOperations;
import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.NumberFormats;
import dev.seaworthy.cli.common.TerminalEscaper;
import dev.seaworthy.cli.node.AddressMap;
import dev.seaworthy.cli.node.ClusterInitializer;
import dev.seaworthy.cli.node.NodeConfigFile;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.etcd.PutRequest;
import dev.seaworthy.etcd.SnapshotResponse;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.KeyValue;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.kv.mvcc.StoreView;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.server.recovery.FoundingState;
import dev.seaworthy.server.repair.BackupProgress;
import dev.seaworthy.service.ApiOptions;
import dev.seaworthy.service.SnapshotDownload;
import dev.seaworthy.service.backup.AddressFile;
import dev.seaworthy.service.backup.MemberData;
import dev.seaworthy.service.remote.KvClient;
import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.storage.StoreIdentity;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The way of a state out of one cluster and into another one. */
final class StateTransfer {
    /** The error message for a download whose checksum is wrong. */
    static final String WRONG_CHECKSUM =
            "the snapshot that was sent does not match its checksum: try again, or name another member first";

    /** The default of {@code --max-request-bytes}, here and in etcd. */
    private static final int REQUEST_BYTES_DEFAULT = ApiOptions.DEFAULT.maxRequestBytes();

    private static final int KEYS_NAMED_MAX = 100;

    private StateTransfer() {}

    /**
     * Writes the state of a running cluster to a file, which only its owner can read.
     *
     * @return whether its checksum is right
     * @throws BadInputException if the file cannot be written
     */
    static boolean download(
            KvClient client, Path file, Optional<HostPort> survivor, Consumer<SnapshotResponse> progress) {
        try {
            return SnapshotDownload.save(client, file, survivor, progress);
        } catch (FileNotFoundException e) {
            // The message has the name of the file and the reason.
            throw new BadInputException("cannot write " + e.getMessage(), e);
        } catch (IOException e) {
            throw new BadInputException("cannot write " + file + ": " + e.getMessage(), e);
        }
    }

    /** Names the keys that a node with the default request limit would not let clients write again. */
    static void warnOfLargeValues(CompositeStateMachine state, String command, PrintWriter err) {
        StoreView store = state.store().view();
        List<KeyValue> large = new ArrayList<>();
        store.visit(KeyRange.all(), store.revision(), pair -> {
            if (putBytes(pair) > REQUEST_BYTES_DEFAULT) {
                large.add(pair);
            }
        });
        if (large.isEmpty()) {
            return;
        }
        large.sort(Comparator.comparingInt(StateTransfer::putBytes).reversed());
        err.println(command + ": warning: " + NumberFormats.count(large.size(), "key")
                + " can be read, but not written again"
                + " within the default request limit of " + REQUEST_BYTES_DEFAULT + " bytes. Start the nodes with"
                + " --max-request-bytes as the old cluster had it, or at least " + putBytes(large.get(0)) + ":");
        for (KeyValue pair : large.subList(0, Math.min(large.size(), KEYS_NAMED_MAX))) {
            String key = TerminalEscaper.inMessages().line(new String(pair.key(), StandardCharsets.UTF_8));
            err.println("  " + key + " (" + pair.value().length + " bytes)");
        }
        if (large.size() > KEYS_NAMED_MAX) {
            err.println("  and " + (large.size() - KEYS_NAMED_MAX) + " smaller ones");
        }
        err.flush();
    }

    private static int putBytes(KeyValue pair) {
        return PutRequest.newBuilder()
                .setKey(UnsafeByteOperations.unsafeWrap(pair.key()))
                .setValue(UnsafeByteOperations.unsafeWrap(pair.value()))
                .setLease(pair.lease())
                .build()
                .getSerializedSize();
    }

    /**
     * Makes the folders of a new cluster that begins with this state, which has leases enabled and no member records.
     *
     * @return the commands that start its nodes
     */
    static List<String> createCluster(
            Path folder, AddressMap peers, AddressMap clients, EntryId last, CompositeStateMachine state) {
        return createCluster(
                folder,
                peers,
                clients,
                FoundingState.Start.after(last),
                state,
                MemberData.DatabaseSource.NONE,
                BackupProgress.NONE);
    }

    /** The same for a state that may have a durable state machine. Every member gets a copy of its database. */
    static List<String> createCluster(
            Path folder,
            AddressMap peers,
            AddressMap clients,
            FoundingState.Start start,
            CompositeStateMachine state,
            MemberData.DatabaseSource database,
            BackupProgress progress) {
        long clusterId = ClusterInitializer.randomId(new SecureRandom());
        ClusterInitializer.create(folder, clusterId, peers, clients, (directory, cluster, self, initial) -> {
            new MemberData(new StoreIdentity(cluster, self), initial, start, state)
                    .writeTo(directory, LogStoreKind.LEVELDB, database, progress);
            // A node that is started with etcd's flags cannot tell the ids of the others from their names.
            new AddressFile(directory).write(peers.byNode());
        });
        return peers.byNode().keySet().stream()
                .map(node -> "seaworthy node --config "
                        + ClusterInitializer.nodeFolder(folder, node).resolve(NodeConfigFile.NAME))
                .toList();
    }
}

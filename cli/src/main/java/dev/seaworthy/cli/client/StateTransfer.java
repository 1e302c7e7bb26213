package dev.seaworthy.cli.client;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.node.AddressMap;
import dev.seaworthy.cli.node.NewCluster;
import dev.seaworthy.cli.node.NodeFile;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.etcd.MaintenanceGrpc;
import dev.seaworthy.etcd.SnapshotRequest;
import dev.seaworthy.kv.members.MemberDirectory;
import dev.seaworthy.kv.members.ServedStateMachine;
import dev.seaworthy.service.KvClient;
import dev.seaworthy.service.MemberData;
import dev.seaworthy.storage.Directories;
import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.storage.StoreIdentity;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;

/** The way of a state out of one cluster and into another one. */
final class StateTransfer {
    private StateTransfer() {}

    /**
     * Writes the state of a running cluster to a file, which only its owner can read.
     *
     * @throws BadInputException if the file cannot be written
     */
    static void download(KvClient client, Path file) {
        try (FileOutputStream out = new FileOutputStream(file.toFile())) {
            Directories.keepPrivate(file);
            client.read(MaintenanceGrpc.getSnapshotMethod(), SnapshotRequest.getDefaultInstance(), piece -> {
                try {
                    piece.getBlob().writeTo(out);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
            out.getChannel().force(true);
        } catch (IOException | UncheckedIOException e) {
            throw new BadInputException("cannot write " + file + ": " + e.getMessage(), e);
        }
    }

    /**
     * Makes the folders of a new cluster that begins with this state.
     *
     * @return the commands that start its nodes
     */
    static List<String> begin(
            Path folder, AddressMap peers, AddressMap clients, EntryId last, ServedStateMachine state) {
        state.redescribe(MemberDirectory.NONE);
        long clusterId = NewCluster.positive(new SecureRandom());
        NewCluster.make(
                folder,
                clusterId,
                peers,
                clients,
                (directory, cluster, self, initial) -> new MemberData(
                                new StoreIdentity(cluster, self), initial, last, state)
                        .writeTo(directory, LogStoreKind.LEVELDB));
        return peers.byNode().keySet().stream()
                .map(node -> "seaworthy node --config "
                        + NewCluster.nodeFolder(folder, node).resolve(NodeFile.NAME))
                .toList();
    }
}

package dev.seaworthy.node.formation;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.formation.FormationState;
import dev.seaworthy.node.transport.FormationTransport;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.node.transport.JoinReply;
import dev.seaworthy.storage.StoreIdentity;
import dev.seaworthy.storage.directory.FormationDirectory;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks the members of a running cluster in turn to admit this node, and creates its data. Their leader decides. */
public final class ClusterJoin {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterJoin.class);
    private static final long ROUND_PAUSE_MILLIS = 500;
    private static final int ROUNDS_PER_WARNING = 20;

    private ClusterJoin() {}

    /**
     * Blocks until the cluster has decided, without a timeout. The process may be killed at any time; the next call
     * continues.
     *
     * @param options must list another member; the node ids in them need not be the real ones
     * @param address the peer address with which this node was added
     * @param formatter gets {@link Configuration#NONE} as the initial configuration
     * @return why the cluster has refused this node; empty if its data directory is now complete
     * @throws IOException if it cannot listen, or cannot use the certificates
     * @throws IllegalArgumentException if the directory holds a promise to form a cluster
     * @throws dev.seaworthy.storage.StoreException if the directory has data, is in use, or cannot be written
     */
    public static Optional<JoinReply.Refused> run(
            FormationOptions options, HostPort address, ClusterFormation.Formatter formatter)
            throws IOException, InterruptedException {
        try (FormationTransport transport = options.openTransport(FormationTransport.UNKNOWN_NODE);
                FormationDirectory directory = FormationDirectory.open(options.data())) {
            long diskId = storedDiskId(directory);
            List<HostPort> peers = options.members().peers().stream()
                    .map(options.routes()::get)
                    .toList();
            LOG.info(
                    "{} holds no data; asking {} to admit this node as the member at {}",
                    options.data(),
                    peers,
                    address);
            JoinReply decision = awaitDecision(transport, peers, address, diskId);
            if (decision instanceof JoinReply.Admitted admitted) {
                Member self = new Member(admitted.nodeId(), diskId);
                StoreIdentity identity = new StoreIdentity(admitted.clusterId(), self);
                directory.complete(path -> formatter.format(path, identity, Configuration.NONE));
                LOG.info("node {}: joined cluster {}", self.nodeId(), admitted.clusterId());
                return Optional.empty();
            }
            directory.discard();
            return Optional.of((JoinReply.Refused) decision);
        }
    }

    /** The id is stored first, so that a late request of an earlier process cannot bind another one. */
    private static long storedDiskId(FormationDirectory directory) {
        FormationState state = directory
                .read()
                .orElseGet(() -> new FormationState(1 + (new SecureRandom().nextLong() >>> 2), Optional.empty()));
        if (state.promise().isPresent()) {
            throw new IllegalArgumentException("this node has agreed to form a new cluster, so it cannot join a running"
                    + " one. Start it with its earlier settings, or empty its data directory");
        }
        directory.write(state);
        return state.diskId();
    }

    private static JoinReply awaitDecision(
            FormationTransport transport, List<HostPort> peers, HostPort address, long diskId)
            throws InterruptedException {
        for (long round = 0; ; round++) {
            for (HostPort peer : peers) {
                JoinReply reply = transport.join(peer, address, diskId).join();
                if (!(reply instanceof JoinReply.Failed failed)) {
                    return reply;
                }
                if (round % ROUNDS_PER_WARNING == 0) {
                    LOG.warn("cannot join through the member at {} yet: {}", peer, failed.reason());
                }
            }
            Thread.sleep(ROUND_PAUSE_MILLIS);
        }
    }
}

package dev.seaworthy.peers;

import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.RaftGroupService;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.rpc.RaftRpcServerFactory;
import com.alipay.sofa.jraft.rpc.RpcServer;
import com.alipay.sofa.jraft.storage.impl.RocksDBLogStorage;
import com.alipay.sofa.jraft.util.StorageOptionsFactory;
import dev.seaworthy.bench.embedded.GroupEngine;
import dev.seaworthy.bench.embedded.GroupSettings;
import dev.seaworthy.bench.embedded.HostAgent;
import dev.seaworthy.bench.embedded.PutState;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * SOFAJRaft, with each group's log in RocksDB. It takes no snapshots.
 *
 * <p>The groups share all that version 1.4.1 lets them share: the RPC server, the timers, the scheduler, and the pools
 * for callbacks and replication. It has no shared log store, so each group has its own database, and syncs it alone.
 * Each group also has its own RPC client, and a thread for each of its four queues.
 *
 * <p>The other defaults are meant for a few large groups. With more than one group, these are reduced:
 *
 * <ul>
 *   <li>Each queue has 1,024 slots instead of 16,384, because their events are allocated at the start.
 *   <li>Each RPC client keeps one thread for replies instead of up to 26, and none to reconnect, which the group does
 *       by itself.
 *   <li>RocksDB's write buffers have 4 MiB instead of 128, because an eighth of each is allocated as a Bloom filter.
 *   <li>RocksDB does not reserve disk space for a whole write buffer, and keeps no statistics.
 * </ul>
 */
public final class JRaftHost implements GroupEngine {
    /** Long enough that a busy machine causes no elections. */
    private static final int ELECTION_TIMEOUT_MILLIS = 3_000;

    private static final int QUEUE_SLOTS = 1_024;
    private static final long WRITE_BUFFER_BYTES = 4 << 20;

    /** The pool keeps a third of its maximum. */
    private static final int REPLY_THREADS_MAX = 3;

    private final List<Node> nodes;

    private static final class Machine extends StateMachineAdapter {
        private final Consumer<ByteBuffer> state;

        Machine(Consumer<ByteBuffer> state) {
            this.state = state;
        }

        @Override
        public void onApply(Iterator entries) {
            while (entries.hasNext()) {
                state.accept(entries.getData().duplicate());
                if (entries.done() != null) {
                    entries.done().run(Status.OK());
                }
                var _ = entries.next();
            }
        }
    }

    /** @param states creates the state of a group, which executes its commands */
    JRaftHost(Place place, GroupSettings settings, Supplier<Consumer<ByteBuffer>> states)
            throws InterruptedException, ExecutionException {
        List<PeerId> peers = place.ports().stream()
                .map(port -> new PeerId("127.0.0.1", port))
                .toList();
        PeerId self = peers.get(place.index());
        RpcServer server = RaftRpcServerFactory.createAndStartRaftRpcServer(self.getEndpoint());
        if (settings.groups() > 1) {
            reduceDatabases();
        }
        nodes = GroupStarter.startAll(settings.groups(), group -> {
            Path directory = Files.createDirectories(place.directory().resolve("group-" + group));
            NodeOptions options = optionsOf(settings);
            options.setFsm(new Machine(states.get()));
            options.setLogUri(directory.resolve("log").toString());
            options.setRaftMetaUri(directory.resolve("meta").toString());
            options.setInitialConf(new Configuration(peers));
            return new RaftGroupService("group-" + group, self, options, server, true).start(false);
        });
    }

    /** Runs a host; see {@link Place#of}. */
    public static void main(String[] arguments) throws Exception {
        HostAgent.serve(
                () -> new JRaftHost(Place.of(arguments), GroupSettings.ofThisProcess(), () -> new PutState()::apply));
    }

    private static NodeOptions optionsOf(GroupSettings settings) {
        NodeOptions options = new NodeOptions();
        options.setElectionTimeoutMs(settings.electionTimeoutMillisOr(ELECTION_TIMEOUT_MILLIS));
        options.getRaftOptions().setMaxElectionDelayMs(options.getElectionTimeoutMs());
        options.setSharedElectionTimer(true);
        options.setSharedVoteTimer(true);
        options.setSharedStepDownTimer(true);
        options.setSharedSnapshotTimer(true);
        options.setSharedTimerPool(true);
        if (settings.groups() > 1) {
            options.setRpcProcessorThreadPoolSize(REPLY_THREADS_MAX);
            // All groups connect at once, which takes longer than the default of a second on a small machine.
            options.setRpcConnectTimeoutMs(options.getElectionTimeoutMs());
            options.setEnableBoltReconnect(false);
            options.getRaftOptions().setDisruptorBufferSize(QUEUE_SLOTS);
            options.getRaftOptions().setOpenStatistics(false);
        }
        return options;
    }

    private static void reduceDatabases() {
        StorageOptionsFactory.registerRocksDBOptions(
                RocksDBLogStorage.class,
                StorageOptionsFactory.getDefaultRocksDBOptions().setAllowFAllocate(false));
        StorageOptionsFactory.registerRocksDBColumnFamilyOptions(
                RocksDBLogStorage.class,
                StorageOptionsFactory.getDefaultRocksDBColumnFamilyOptions().setWriteBufferSize(WRITE_BUFFER_BYTES));
    }

    @Override
    public boolean leads(int group) {
        return nodes.get(group - 1).isLeader();
    }

    @Override
    public void put(int group, byte[] command, Consumer<Boolean> done) {
        nodes.get(group - 1).apply(new Task(ByteBuffer.wrap(command), status -> done.accept(status.isOk())));
    }
}

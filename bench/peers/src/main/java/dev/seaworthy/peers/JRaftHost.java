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
import dev.seaworthy.bench.embedded.GroupEngine;
import dev.seaworthy.bench.embedded.HostAgent;
import dev.seaworthy.bench.embedded.PutState;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/** SOFAJRaft: one group, with its log in RocksDB. It takes no snapshots. */
public final class JRaftHost implements GroupEngine {
    /** Long enough that a busy machine causes no elections. */
    private static final int ELECTION_TIMEOUT_MILLIS = 3_000;

    private final Node node;

    private static final class Machine extends StateMachineAdapter {
        private final PutState state = new PutState();

        @Override
        public void onApply(Iterator entries) {
            while (entries.hasNext()) {
                state.apply(entries.getData().duplicate());
                if (entries.done() != null) {
                    entries.done().run(Status.OK());
                }
                ByteBuffer unused = entries.next();
            }
        }
    }

    private JRaftHost(Place place) throws IOException {
        List<PeerId> peers = place.ports().stream()
                .map(port -> new PeerId("127.0.0.1", port))
                .toList();
        PeerId self = peers.get(place.index());
        RpcServer server = RaftRpcServerFactory.createAndStartRaftRpcServer(self.getEndpoint());

        Path directory = Files.createDirectories(place.directory());
        NodeOptions options = new NodeOptions();
        options.setFsm(new Machine());
        options.setLogUri(directory.resolve("log").toString());
        options.setRaftMetaUri(directory.resolve("meta").toString());
        options.setInitialConf(new Configuration(peers));
        options.setElectionTimeoutMs(ELECTION_TIMEOUT_MILLIS);
        options.setSharedElectionTimer(true);
        options.setSharedVoteTimer(true);
        options.setSharedStepDownTimer(true);
        options.setSharedTimerPool(true);
        node = new RaftGroupService("group-1", self, options, server, true).start(false);
    }

    /** Runs a host; see {@link Place#of}. */
    public static void main(String[] arguments) throws Exception {
        HostAgent.serve(new JRaftHost(Place.of(arguments)));
    }

    @Override
    public boolean leads() {
        return node.isLeader();
    }

    @Override
    public void put(byte[] command, Consumer<Boolean> done) {
        node.apply(new Task(ByteBuffer.wrap(command), status -> done.accept(status.isOk())));
    }
}

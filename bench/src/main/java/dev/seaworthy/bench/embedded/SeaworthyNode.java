package dev.seaworthy.bench.embedded;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.node.RaftNode;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.storage.LogStoreKind;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** A {@link RaftNode} with its default options. */
public final class SeaworthyNode implements GroupEngine {
    /** The system property that names its kind of log store. */
    static final String LOG_STORE = "seaworthy.bench.logStore";

    static final long CLUSTER_ID = 1;
    static final List<Member> MEMBERS = List.of(new Member(1, 1), new Member(2, 2), new Member(3, 3));

    private final RaftNode node;

    /** A {@link PutState} as a state machine. */
    record Machine(PutState state) implements StateMachine {
        @Override
        public byte[] apply(long index, long timeNanos, byte[] command) {
            state.apply(ByteBuffer.wrap(command));
            return new byte[0];
        }

        @Override
        public byte[] query(byte[] query) {
            return state.values();
        }

        @Override
        public SnapshotView snapshot() {
            byte[] copy = state.values().clone();
            return out -> out.write(copy);
        }

        @Override
        public void restore(InputStream in) throws IOException {
            new DataInputStream(in).readFully(state.values());
        }
    }

    private SeaworthyNode(Place place) throws IOException {
        Member self = MEMBERS.get(place.index());
        Map<Long, HostPort> addresses = addressesOf(place);
        RaftNode.format(
                place.directory(),
                CLUSTER_ID,
                self,
                Configuration.ofVoters(MEMBERS),
                LogStoreKind.of(System.getProperty(LOG_STORE)));
        node = RaftNode.builder()
                .directory(place.directory())
                .identity(CLUSTER_ID, self)
                .listen(addresses.get(self.nodeId()))
                .addresses(addresses)
                .stateMachine(new Machine(new PutState()))
                .start();
    }

    /** Runs a node; see {@link Place#of}. */
    public static void main(String[] arguments) throws Exception {
        HostAgent.serve(() -> new SeaworthyNode(Place.of(arguments)));
    }

    static Map<Long, HostPort> addressesOf(Place place) {
        Map<Long, HostPort> addresses = new TreeMap<>();
        place.ports().forEach(port -> addresses.put(addresses.size() + 1L, new HostPort("127.0.0.1", port)));
        return addresses;
    }

    @Override
    public boolean leads(int group) {
        return node.leaderId() == node.self().nodeId();
    }

    @Override
    public void put(int group, byte[] command, Consumer<Boolean> done) {
        CompletableFuture<Void> _ =
                node.propose(command).thenAccept(outcome -> done.accept(outcome instanceof ProposalOutcome.Committed));
    }
}

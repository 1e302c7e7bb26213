package dev.seaworthy.bench.groups;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.node.RaftNode;
import dev.seaworthy.storage.LogStoreKind;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** A {@link RaftNode} with its default options, as the baseline for a host with one group. */
public final class SeaworthyNode implements GroupEngine {
    /** The system property that names its kind of log store. */
    static final String LOG_STORE = "seaworthy.bench.logStore";

    private final RaftNode node;

    private SeaworthyNode(Place place) throws IOException {
        Member self = SeaworthyHost.MEMBERS.get(place.index());
        RaftNode.format(
                place.directory(),
                SeaworthyHost.CLUSTER_ID,
                self,
                Configuration.ofVoters(SeaworthyHost.MEMBERS),
                LogStoreKind.of(System.getProperty(LOG_STORE)));
        node = RaftNode.builder()
                .directory(place.directory())
                .identity(SeaworthyHost.CLUSTER_ID, self)
                .listen(SeaworthyHost.addresses(place).get(self.nodeId()))
                .addresses(SeaworthyHost.addresses(place))
                .stateMachine(new SeaworthyHost.Machine(new PutState()))
                .start();
    }

    /** Runs a node; see {@link Place#of}. */
    public static void main(String[] arguments) throws Exception {
        HostAgent.serve(new SeaworthyNode(Place.of(arguments)));
    }

    @Override
    public void createGroups(int count) {
        if (count != 1) {
            throw new IllegalArgumentException("a RaftNode is one group, not " + count);
        }
    }

    @Override
    public boolean leads(int group) {
        return node.leaderId() == node.self().nodeId();
    }

    @Override
    public void put(int group, byte[] command, Consumer<Boolean> done) {
        CompletableFuture<Void> unused =
                node.propose(command).thenAccept(outcome -> done.accept(outcome instanceof ProposalOutcome.Committed));
    }
}

package dev.seaworthy.bench.groups;

import dev.seaworthy.engine.catalog.GroupOutcome;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.node.RaftHost;
import dev.seaworthy.node.transport.HostPort;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A {@link RaftHost} with its default options. */
public final class SeaworthyHost implements GroupEngine {
    static final long CLUSTER_ID = 1;
    static final List<Member> MEMBERS = List.of(new Member(1, 1), new Member(2, 2), new Member(3, 3));

    private final RaftHost host;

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

    private SeaworthyHost(Place place) throws IOException {
        Member self = MEMBERS.get(place.index());
        RaftHost.format(place.directory(), CLUSTER_ID, self, Configuration.ofVoters(MEMBERS));
        host = RaftHost.builder()
                .directory(place.directory())
                .identity(CLUSTER_ID, self)
                .listen(addresses(place).get(self.nodeId()))
                .addresses(addresses(place))
                .stateMachines(group -> new Machine(new PutState()))
                .start();
    }

    /** Runs a host; see {@link Place#of}. */
    public static void main(String[] arguments) throws Exception {
        HostAgent.serve(new SeaworthyHost(Place.of(arguments)));
    }

    static Map<Long, HostPort> addresses(Place place) {
        return MEMBERS.stream()
                .collect(Collectors.toMap(
                        Member::nodeId,
                        member -> new HostPort("127.0.0.1", place.ports().get(MEMBERS.indexOf(member)))));
    }

    @Override
    public void createGroups(int count) {
        if (host.self().equals(MEMBERS.get(0))) {
            List<Long> hosts = MEMBERS.stream().map(Member::nodeId).toList();
            List<CompletableFuture<GroupOutcome>> outcomes = IntStream.rangeClosed(1, count)
                    .mapToObj(group -> host.createGroup(group, hosts))
                    .toList();
            for (CompletableFuture<GroupOutcome> outcome : outcomes) {
                if (!(outcome.join() instanceof GroupOutcome.Done)) {
                    throw new IllegalStateException("a group was not created: " + outcome.join());
                }
            }
        }
    }

    @Override
    public boolean leads(int group) {
        return host.group(group).leaderId() == host.self().nodeId();
    }

    @Override
    public void put(int group, byte[] command, Consumer<Boolean> done) {
        CompletableFuture<Void> unused = host.group(group)
                .propose(command)
                .thenAccept(outcome -> done.accept(outcome instanceof ProposalOutcome.Committed));
    }
}

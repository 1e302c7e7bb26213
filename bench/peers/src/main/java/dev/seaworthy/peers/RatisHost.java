package dev.seaworthy.peers;

import dev.seaworthy.bench.groups.GroupEngine;
import dev.seaworthy.bench.groups.HostAgent;
import dev.seaworthy.bench.groups.PutState;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.GroupManagementRequest;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.apache.ratis.util.TimeDuration;

/** Apache Ratis: all groups in one server over gRPC, each with its log in segment files. It takes no snapshots. */
public final class RatisHost implements GroupEngine {
    private final List<RaftPeer> peers;
    private final RaftServer server;
    private final List<RaftServer.Division> divisions = new CopyOnWriteArrayList<>();
    private final ClientId client = ClientId.randomId();
    private final AtomicLong calls = new AtomicLong();

    private static final class Machine extends BaseStateMachine {
        private final PutState state = new PutState();

        @Override
        public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
            LogEntryProto entry = transaction.getLogEntry();
            state.apply(entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer());
            updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
            return CompletableFuture.completedFuture(Message.EMPTY);
        }
    }

    private RatisHost(Place place) throws IOException {
        peers = place.ports().stream()
                .map(port -> RaftPeer.newBuilder()
                        .setId("host-" + port)
                        .setAddress("127.0.0.1:" + port)
                        .build())
                .toList();
        RaftProperties properties = new RaftProperties();
        GrpcConfigKeys.Server.setHost(properties, "127.0.0.1");
        GrpcConfigKeys.Server.setPort(properties, place.ports().get(place.index()));
        RaftServerConfigKeys.setStorageDir(properties, List.of(place.directory().toFile()));
        // Long enough that a busy machine causes no elections.
        RaftServerConfigKeys.Rpc.setTimeoutMin(properties, TimeDuration.valueOf(3, TimeUnit.SECONDS));
        RaftServerConfigKeys.Rpc.setTimeoutMax(properties, TimeDuration.valueOf(6, TimeUnit.SECONDS));
        // No put is retried, so the cache of answers would only fill the heap.
        RaftServerConfigKeys.RetryCache.setExpiryTime(properties, TimeDuration.valueOf(5, TimeUnit.SECONDS));
        server = RaftServer.newBuilder()
                .setServerId(peers.get(place.index()).getId())
                .setProperties(properties)
                .setStateMachineRegistry(group -> new Machine())
                .build();
        server.start();
    }

    /** Runs a host; see {@link Place#of}. */
    public static void main(String[] arguments) throws Exception {
        HostAgent.serve(new RatisHost(Place.of(arguments)));
    }

    @Override
    public void createGroups(int count) throws IOException {
        for (int group = 1; group <= count; group++) {
            RaftGroupId id = RaftGroupId.valueOf(new UUID(0, group));
            RaftClientReply reply = server.groupManagement(GroupManagementRequest.newAdd(
                    client, server.getId(), calls.incrementAndGet(), RaftGroup.valueOf(id, peers), true));
            if (!reply.isSuccess()) {
                throw new IOException("group " + group + " was not created", reply.getException());
            }
            divisions.add(server.getDivision(id));
        }
    }

    @Override
    public boolean leads(int group) {
        return divisions.get(group - 1).getInfo().isLeaderReady();
    }

    @Override
    public void put(int group, byte[] command, Consumer<Boolean> done) {
        RaftClientRequest request = RaftClientRequest.newBuilder()
                .setClientId(client)
                .setServerId(server.getId())
                .setGroupId(divisions.get(group - 1).getMemberId().getGroupId())
                .setCallId(calls.incrementAndGet())
                .setMessage(Message.valueOf(UnsafeByteOperations.unsafeWrap(command)))
                .setType(RaftClientRequest.writeRequestType())
                .build();
        try {
            CompletableFuture<RaftClientReply> unused = server.submitClientRequestAsync(request)
                    .whenComplete((reply, failure) -> done.accept(failure == null && reply.isSuccess()));
        } catch (IOException refused) {
            done.accept(false);
        }
    }
}

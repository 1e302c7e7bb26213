package dev.seaworthy.peers;

import dev.seaworthy.bench.embedded.GroupEngine;
import dev.seaworthy.bench.embedded.GroupSettings;
import dev.seaworthy.bench.embedded.HostAgent;
import dev.seaworthy.bench.embedded.PutState;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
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
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/**
 * Apache Ratis: all groups in one server over gRPC. It takes no snapshots. The groups share the server's port and its
 * connections. Each has its own threads and its own segment files, which it syncs alone. Priorities spread the leaders
 * evenly.
 *
 * <p>The log does not record the commit index, which would add an entry after each commit; the other systems write no
 * such entries. The defaults for buffers are meant for a few large groups. With more than one group, these are reduced:
 *
 * <ul>
 *   <li>The write buffer, which each log allocates at the start, has 128 KiB instead of 8 MiB. A message must fit into
 *       it, so it has up to 64 KiB of entries instead of 4 MiB.
 *   <li>A segment is filled with zeros 4 KiB ahead instead of 4 MiB. With larger steps, Linux caches the file in larger
 *       units, and counts a whole unit as written at each sync.
 * </ul>
 */
public final class RatisHost implements GroupEngine {
    /** Long enough that a busy machine causes no elections. */
    private static final int ELECTION_TIMEOUT_MILLIS = 3_000;

    private final List<RaftPeer> peers;
    private final RaftServer server;
    private final List<RaftServer.Division> divisions;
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

    private RatisHost(Place place, GroupSettings settings)
            throws IOException, InterruptedException, ExecutionException {
        peers = place.ports().stream()
                .map(port -> RaftPeer.newBuilder()
                        .setId("host-" + port)
                        .setAddress("127.0.0.1:" + port)
                        .build())
                .toList();
        RaftProperties properties = propertiesOf(settings);
        GrpcConfigKeys.Server.setHost(properties, "127.0.0.1");
        GrpcConfigKeys.Server.setPort(properties, place.ports().get(place.index()));
        RaftServerConfigKeys.setStorageDir(properties, List.of(place.directory().toFile()));
        server = RaftServer.newBuilder()
                .setServerId(peers.get(place.index()).getId())
                .setProperties(properties)
                .setStateMachineRegistry(group -> new Machine())
                .build();
        server.start();
        divisions = GroupStarter.startAll(settings.groups(), this::createGroup);
    }

    /** Runs a host; see {@link Place#of}. */
    public static void main(String[] arguments) throws Exception {
        HostAgent.serve(() -> new RatisHost(Place.of(arguments), GroupSettings.ofThisProcess()));
    }

    private static RaftProperties propertiesOf(GroupSettings settings) {
        RaftProperties properties = new RaftProperties();
        TimeDuration timeout =
                TimeDuration.valueOf(settings.electionTimeoutMillisOr(ELECTION_TIMEOUT_MILLIS), TimeUnit.MILLISECONDS);
        RaftServerConfigKeys.Rpc.setTimeoutMin(properties, timeout);
        RaftServerConfigKeys.Rpc.setTimeoutMax(properties, timeout.multiply(2));
        RaftServerConfigKeys.Rpc.setRequestTimeout(properties, timeout);
        // No put is retried, so the cache of answers would only fill the heap.
        RaftServerConfigKeys.RetryCache.setExpiryTime(properties, TimeDuration.valueOf(5, TimeUnit.SECONDS));
        RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, false);
        if (settings.groups() > 1) {
            RaftServerConfigKeys.Log.setWriteBufferSize(properties, SizeInBytes.valueOf("128KB"));
            RaftServerConfigKeys.Log.Appender.setBufferByteLimit(properties, SizeInBytes.valueOf("64KB"));
            RaftServerConfigKeys.Log.setPreallocatedSize(properties, SizeInBytes.valueOf("4KB"));
        }
        return properties;
    }

    private List<RaftPeer> peersOf(int group) {
        RaftPeer preferred = peers.get(group % peers.size());
        return peers.stream()
                .map(peer -> RaftPeer.newBuilder(peer)
                        .setPriority(peer.equals(preferred) ? 1 : 0)
                        .build())
                .toList();
    }

    private RaftServer.Division createGroup(int group) throws IOException {
        RaftGroupId id = RaftGroupId.valueOf(new UUID(0, group));
        RaftClientReply reply = server.groupManagement(GroupManagementRequest.newAdd(
                client, server.getId(), calls.incrementAndGet(), RaftGroup.valueOf(id, peersOf(group)), true));
        if (!reply.isSuccess()) {
            throw new IOException("group " + group + " was not created", reply.getException());
        }
        return server.getDivision(id);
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
            CompletableFuture<RaftClientReply> _ = server.submitClientRequestAsync(request)
                    .whenComplete((reply, failure) -> done.accept(failure == null && reply.isSuccess()));
        } catch (IOException refused) {
            done.accept(false);
        }
    }
}

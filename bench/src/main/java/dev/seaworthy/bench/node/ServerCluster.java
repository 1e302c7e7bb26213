package dev.seaworthy.bench.node;

import com.google.protobuf.ByteString;
import dev.seaworthy.etcd.CompactionRequest;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.MaintenanceGrpc;
import dev.seaworthy.etcd.RangeRequest;
import dev.seaworthy.etcd.StatusRequest;
import dev.seaworthy.etcd.StatusResponse;
import dev.seaworthy.node.transport.HostPort;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A cluster on this machine with one process per server. Not thread-safe.
 *
 * @param name its name in tables
 * @param processes its servers
 * @param channels a channel to each server, in the same order, for requests that are not part of the load
 */
record ServerCluster(
        String name, List<ServerProcess> processes, List<ManagedChannel> channels, ClusterSecurity security)
        implements AutoCloseable {
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(60);
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    /** Frequent attempts would take processor time from a server that starts on a busy machine. */
    private static final long RESTART_PAUSE_NANOS = 10 * PAUSE_NANOS;

    private static final long CALL_SECONDS = 2;
    private static final long COMPACT_SECONDS = 30;

    /** Creates a cluster from started servers. */
    static ServerCluster of(String name, List<ServerProcess> processes, ClusterSecurity security) {
        return new ServerCluster(
                name,
                new ArrayList<>(processes),
                processes.stream().map(it -> security.connect(it.address())).toList(),
                security);
    }

    List<Long> pids() {
        return processes.stream().map(ServerProcess::pid).toList();
    }

    /**
     * Waits until all servers agree on the leader.
     *
     * @return the leader's position in {@link #processes}
     * @throws IOException if they do not agree in time, or one has ended
     */
    int awaitLeader() throws IOException {
        long deadline = System.nanoTime() + TIMEOUT_NANOS;
        while (System.nanoTime() < deadline) {
            for (ServerProcess server : processes) {
                if (!server.process().isAlive()) {
                    throw new IOException(name + " has ended; its last words are in " + server.log());
                }
            }
            int leader = agreedLeader();
            if (leader >= 0) {
                return leader;
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
        throw new IOException(name + " has no leader");
    }

    private int agreedLeader() {
        long agreed = 0;
        int place = -1;
        for (int i = 0; i < channels.size(); i++) {
            StatusResponse status;
            try {
                status = statusBy(channels.get(i));
            } catch (StatusRuntimeException notYet) {
                channels.get(i).resetConnectBackoff();
                return -1;
            }
            if (status.getLeader() == 0 || agreed != 0 && status.getLeader() != agreed) {
                return -1;
            }
            agreed = status.getLeader();
            place = status.getHeader().getMemberId() == agreed ? i : place;
        }
        return place;
    }

    private static StatusResponse statusBy(Channel channel) {
        return MaintenanceGrpc.newBlockingStub(channel)
                .withDeadlineAfter(CALL_SECONDS, TimeUnit.SECONDS)
                .status(StatusRequest.getDefaultInstance());
    }

    /** The leader's term. */
    long term() throws IOException {
        return statusBy(channels.get(awaitLeader())).getRaftTerm();
    }

    /** Opens so many connections to the leader, which the caller shuts down. */
    List<ManagedChannel> connectToLeader(int count) throws IOException {
        HostPort leader = processes.get(awaitLeader()).address();
        return Stream.generate(() -> security.connect(leader)).limit(count).toList();
    }

    /** Starts a server that has been killed, and waits until it has answered a request for its status. */
    void restart(int place) throws IOException {
        processes.set(place, processes.get(place).startAgain());
        awaitAnswer(place, ServerCluster::statusBy);
    }

    /** Waits until a server that was restarted has answered a linearizable read. */
    void awaitCaughtUp(int place) throws IOException {
        awaitAnswer(place, ServerCluster::readBy);
    }

    private static void readBy(Channel channel) {
        KVGrpc.newBlockingStub(channel)
                .withDeadlineAfter(CALL_SECONDS, TimeUnit.SECONDS)
                .range(RangeRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("k"))
                        .build());
    }

    private void awaitAnswer(int place, Consumer<Channel> call) throws IOException {
        long deadline = System.nanoTime() + TIMEOUT_NANOS;
        while (System.nanoTime() < deadline) {
            try {
                call.accept(channels.get(place));
                return;
            } catch (StatusRuntimeException notYet) {
                channels.get(place).resetConnectBackoff();
                LockSupport.parkNanos(RESTART_PAUSE_NANOS);
            }
        }
        throw new IOException(name + " does not answer");
    }

    /** Deletes the history of all keys, which is kept otherwise, so that one turn does not burden the next. */
    void compact() throws IOException {
        Channel leader = channels.get(awaitLeader());
        KVGrpc.KVBlockingStub store =
                KVGrpc.newBlockingStub(leader).withDeadlineAfter(COMPACT_SECONDS, TimeUnit.SECONDS);
        RangeRequest any = RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("k"))
                .setSerializable(true)
                .build();
        long revision = store.range(any).getHeader().getRevision();
        try {
            store.compact(CompactionRequest.newBuilder()
                    .setRevision(revision)
                    .setPhysical(true)
                    .build());
        } catch (StatusRuntimeException e) {
            // Nothing has been written since the last compaction.
            if (e.getStatus().getCode() != Status.Code.OUT_OF_RANGE) {
                throw e;
            }
        }
    }

    /** Kills all servers as {@code kill -9} does. */
    @Override
    public void close() {
        channels.forEach(ManagedChannel::shutdownNow);
        processes.forEach(ServerProcess::close);
    }
}

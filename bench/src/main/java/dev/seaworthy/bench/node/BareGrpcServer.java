package dev.seaworthy.bench.node;

import com.google.protobuf.ByteString;
import dev.seaworthy.bench.machine.FreePorts;
import dev.seaworthy.cli.node.NodeJvm;
import dev.seaworthy.etcd.CompactionRequest;
import dev.seaworthy.etcd.CompactionResponse;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.MaintenanceGrpc;
import dev.seaworthy.etcd.PutRequest;
import dev.seaworthy.etcd.PutResponse;
import dev.seaworthy.etcd.RangeRequest;
import dev.seaworthy.etcd.RangeResponse;
import dev.seaworthy.etcd.ResponseHeader;
import dev.seaworthy.etcd.StatusRequest;
import dev.seaworthy.etcd.StatusResponse;
import dev.seaworthy.etcd.mvccpb.KeyValue;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The upper bound for any store behind grpc-java: one process that answers puts and gets from a hash map, on the thread
 * of the connection, without a log or replicas.
 */
final class BareGrpcServer {
    private static final ResponseHeader HEADER =
            ResponseHeader.newBuilder().setMemberId(1).setRevision(1).build();

    private BareGrpcServer() {}

    /** Starts the process, with its output in this folder, which is created. */
    static ServerCluster start(Path folder, List<String> jvm) throws IOException {
        int port = FreePorts.find(1)[0];
        List<String> command = new ArrayList<>();
        command.add(ProcessHandle.current().info().command().orElse("java"));
        command.addAll(NodeJvm.OPTIONS);
        command.addAll(jvm);
        command.addAll(List.of("-cp", System.getProperty("java.class.path")));
        command.addAll(List.of(BareGrpcServer.class.getName(), Integer.toString(port)));
        Path log = Files.createDirectories(folder).resolve("log");
        return ServerCluster.of(
                "bare gRPC", List.of(ServerProcess.start(command, port, log)), ClusterSecurity.PLAINTEXT);
    }

    /** Serves on the port that the argument names, until it is killed. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        InetSocketAddress address =
                new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(arguments[0]));
        NettyServerBuilder.forAddress(address)
                .directExecutor()
                .addService(new Kv())
                .addService(new Maintenance())
                .build()
                .start()
                .awaitTermination();
    }

    private static <R> void answer(StreamObserver<R> observer, R response) {
        observer.onNext(response);
        observer.onCompleted();
    }

    private static final class Kv extends KVGrpc.KVImplBase {
        private final Map<ByteString, ByteString> values = new ConcurrentHashMap<>();

        @Override
        public void put(PutRequest request, StreamObserver<PutResponse> observer) {
            values.put(request.getKey(), request.getValue());
            answer(observer, PutResponse.newBuilder().setHeader(HEADER).build());
        }

        @Override
        public void range(RangeRequest request, StreamObserver<RangeResponse> observer) {
            RangeResponse.Builder response = RangeResponse.newBuilder().setHeader(HEADER);
            ByteString value = values.get(request.getKey());
            if (value != null) {
                response.addKvs(KeyValue.newBuilder().setKey(request.getKey()).setValue(value));
            }
            answer(observer, response.build());
        }

        @Override
        public void compact(CompactionRequest request, StreamObserver<CompactionResponse> observer) {
            answer(observer, CompactionResponse.getDefaultInstance());
        }
    }

    private static final class Maintenance extends MaintenanceGrpc.MaintenanceImplBase {
        @Override
        public void status(StatusRequest request, StreamObserver<StatusResponse> observer) {
            answer(
                    observer,
                    StatusResponse.newBuilder()
                            .setHeader(HEADER)
                            .setLeader(HEADER.getMemberId())
                            .build());
        }
    }
}

package dev.seaworthy.service.grpc;

import dev.seaworthy.kv.mvcc.StoreView;
import dev.seaworthy.service.call.UnaryCalls;
import io.grpc.BindableService;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * The services of a member that need only the server core.
 *
 * @param latest returns the store's latest state
 * @param requestBytesMax the option {@code max-request-bytes}
 * @param operationsMax the option {@code max-txn-ops}
 */
public record GrpcServices(UnaryCalls calls, Supplier<StoreView> latest, int requestBytesMax, int operationsMax) {
    /** The version of etcd by which clients choose what they use. kubeadm requires 3.5.24 or later. */
    public static final String ETCD_VERSION = "3.5.33";

    /**
     * Creates the services.
     *
     * @param data the member's data directory
     * @param version the member's release
     * @param files scans the directory, which may take long
     */
    public List<BindableService> create(Path data, String version, Executor files) {
        return List.of(
                new KvService(calls, latest, requestBytesMax, operationsMax),
                new LeaseService(calls),
                new LockService(calls, requestBytesMax),
                new AuthService(calls),
                new ElectionService(calls, requestBytesMax),
                new MaintenanceService(calls, data, version, files, latest),
                new StateMachineService(calls, requestBytesMax),
                new ClusterService(calls));
    }
}

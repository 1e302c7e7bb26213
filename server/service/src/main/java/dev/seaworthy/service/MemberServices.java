package dev.seaworthy.service;

import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.LeaseGrpc;
import dev.seaworthy.etcd.WatchGrpc;
import dev.seaworthy.etcd.election.ElectionGrpc;
import dev.seaworthy.etcd.lock.LockGrpc;
import dev.seaworthy.service.call.CallInterceptor;
import dev.seaworthy.service.call.UnaryCalls;
import dev.seaworthy.service.grpc.GrpcServices;
import dev.seaworthy.service.grpc.HealthTracker;
import dev.seaworthy.service.grpc.MalformedRequestHandler;
import dev.seaworthy.service.grpc.UnimplementedMethods;
import dev.seaworthy.service.http.HttpGateway;
import dev.seaworthy.service.http.MessageLimits;
import dev.seaworthy.service.http.ServiceGateway;
import dev.seaworthy.service.net.ClientCertificates;
import dev.seaworthy.service.protocol.Headers;
import dev.seaworthy.service.watch.WatchService;
import dev.seaworthy.service.watch.WatchStreamLimit;
import io.grpc.BindableService;
import io.grpc.ManagedChannel;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerStreamTracer;
import io.grpc.ServiceDescriptor;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The gRPC services of a member, which it offers at its ports for clients and to its own process. */
final class MemberServices {
    private static final Set<String> STORE_SERVICES = Set.of(
            KVGrpc.SERVICE_NAME,
            WatchGrpc.SERVICE_NAME,
            LeaseGrpc.SERVICE_NAME,
            LockGrpc.SERVICE_NAME,
            ElectionGrpc.SERVICE_NAME);

    private final ServerShell shell;
    private final List<BindableService> services;
    private final Set<String> disabled;
    private final CallInterceptor calls;

    /** A call passes them from the last to the first. */
    private final List<ServerInterceptor> interceptors;

    MemberServices(ServerShell shell, CoreRuntime core, HealthTracker health) {
        ServerSettings settings = shell.settings;
        this.shell = shell;
        ServerThreads threads = shell.threads;
        long clusterId = shell.identity.clusterId();
        Headers headers = new Headers(clusterId, shell.nodeId(), health::term);
        ApiOptions api = settings.api;
        UnaryCalls unary = new UnaryCalls(headers, threads.queries());
        services = new ArrayList<>(new GrpcServices(unary, core.events()::view, api.maxRequestBytes(), api.maxTxnOps())
                .create(settings.directory, settings.version, threads.files()));
        WatchStreamLimit watchStreams = new WatchStreamLimit(settings.clientLimits.maxWatchStreams(), shell.meters);
        services.add(new WatchService(core.watches(), watchStreams, headers, threads::currentClientThread));
        services.add(health.healthService());
        disabled = settings.servesStore ? Set.of() : STORE_SERVICES;
        services.removeIf(service -> disabled.contains(descriptorOf(service).getName()));
        ClientCertificates certificates = settings.clientEndpoints.certificates();
        calls = new CallInterceptor(core.calls(), certificates != ClientCertificates.REQUIRED_WITHOUT_USER);
        List<ServiceDescriptor> descriptors =
                services.stream().map(MemberServices::descriptorOf).toList();
        interceptors = List.of(calls, shell.meters.calls(descriptors));
    }

    private static ServiceDescriptor descriptorOf(BindableService service) {
        return service.bindService().getServiceDescriptor();
    }

    /** Returns the channel for the member's own process, which the caller closes. */
    ManagedChannel serveInProcess() throws IOException {
        return shell.serveInProcess(builder -> {
            builder.addTransportFilter(calls.inProcess()).intercept(calls);
            services.forEach(builder::addService);
        });
    }

    /** Starts a server at each address for clients. */
    void listen(ServiceGateway.Backend typed) throws IOException {
        ServerSettings settings = shell.settings;
        HttpGateway http = new HttpGateway(
                shell.pages(),
                services.stream()
                        .map(service -> ServerInterceptors.intercept(service, interceptors))
                        .toList(),
                List.of(calls),
                MessageLimits.forRequests(settings.api.maxRequestBytes(), settings.api.maxTxnOps()),
                typed);
        ServerStreamTracer.Factory traffic = shell.meters.clientTraffic();
        MalformedRequestHandler unreadable = new MalformedRequestHandler();
        shell.listen(http, builder -> {
            builder.addTransportFilter(calls)
                    .addStreamTracerFactory(traffic)
                    .fallbackHandlerRegistry(new UnimplementedMethods(disabled));
            interceptors.forEach(builder::intercept);
            services.forEach(service -> builder.addService(unreadable.refusedBy(service)));
        });
    }
}

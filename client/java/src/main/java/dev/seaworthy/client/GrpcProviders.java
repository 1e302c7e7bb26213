package dev.seaworthy.client;

import io.grpc.LoadBalancerProvider;
import io.grpc.LoadBalancerRegistry;
import io.grpc.NameResolverProvider;
import io.grpc.NameResolverRegistry;
import org.jetbrains.annotations.ApiStatus;

/**
 * Registers the providers that every channel of gRPC needs. Several of gRPC's jars list theirs in files of the same
 * name, of which a fat jar by default keeps only one. Thread-safe. Internal: not part of the supported API.
 */
@ApiStatus.Internal
public final class GrpcProviders {
    private GrpcProviders() {}

    /** Does nothing if gRPC has found them by itself. */
    public static synchronized void registerMissing() {
        LoadBalancerRegistry balancers = LoadBalancerRegistry.getDefaultRegistry();
        if (balancers.getProvider("pick_first") == null) {
            balancers.register(create("PickFirstLoadBalancerProvider", LoadBalancerProvider.class));
        }
        NameResolverRegistry resolvers = NameResolverRegistry.getDefaultRegistry();
        if (resolvers.getProviderForScheme("dns") == null) {
            resolvers.register(create("DnsNameResolverProvider", NameResolverProvider.class));
        }
    }

    private static <T> T create(String name, Class<T> type) {
        try {
            return type.cast(
                    Class.forName("io.grpc.internal." + name).getConstructor().newInstance());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "gRPC's " + name + " is missing: keep all of grpc-core in your jar, and merge META-INF/services",
                    e);
        }
    }
}

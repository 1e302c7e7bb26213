package dev.seaworthy.client;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jetbrains.annotations.ApiStatus;

/**
 * Diagnoses modules of gRPC with different versions, which Maven chooses if another library needs an older gRPC. Some
 * mixtures work, so none is refused. Thread-safe. Internal: not part of the supported API.
 */
@ApiStatus.Internal
public final class GrpcVersions {
    private record Jar(String artifact, String someClass) {}

    private static final List<Jar> JARS = List.of(
            new Jar("grpc-api", "io.grpc.Status"),
            new Jar("grpc-core", "io.grpc.internal.GrpcUtil"),
            new Jar("grpc-inprocess", "io.grpc.inprocess.InProcessSocketAddress"),
            new Jar("grpc-netty", "io.grpc.netty.NegotiationType"),
            new Jar("grpc-protobuf", "io.grpc.protobuf.ProtoUtils"),
            new Jar("grpc-services", "io.grpc.protobuf.services.HealthStatusManager"),
            new Jar("grpc-stub", "io.grpc.stub.ClientCalls"));

    private GrpcVersions() {}

    /** Describes the mixture and its remedy; empty if the versions are equal, or the jars do not state them. */
    public static Optional<String> mismatch(ClassLoader loader) {
        Map<String, String> versions = new TreeMap<>();
        for (Jar jar : JARS) {
            try {
                String version = Class.forName(jar.someClass(), false, loader)
                        .getPackage()
                        .getImplementationVersion();
                if (version != null) {
                    versions.put(jar.artifact(), version);
                }
            } catch (ClassNotFoundException absent) {
                // Clients lack the modules that only servers need.
            }
        }
        return Set.copyOf(versions.values()).size() <= 1
                ? Optional.empty()
                : Optional.of("the modules of gRPC have different versions, " + versions
                        + ": import the BOM io.grpc:grpc-bom with the newest of them in your build");
    }

    /** @throws IllegalStateException with the remedy, if a mixture of versions explains this failure */
    public static void diagnose(Throwable failure) {
        if (failure instanceof LinkageError) {
            mismatch(GrpcVersions.class.getClassLoader()).ifPresent(message -> {
                throw new IllegalStateException(message, failure);
            });
        }
    }
}

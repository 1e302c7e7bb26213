package dev.seaworthy.service;

import static dev.seaworthy.service.JetcdTest.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.client.GrpcVersions;
import io.etcd.jetcd.Client;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The server inside another program. */
@Tag("e2e")
@Timeout(120)
class EmbeddedStoreTest {
    @TempDir
    Path data;

    @Test
    void storeNeedsNoStateMachine() throws Exception {
        try (var etcd = EmbeddedCluster.startKeyValueStore(data, 1);
                var client = Client.builder().endpoints(etcd.endpoints()).build()) {
            client.getKVClient().put(bytes("key"), bytes("value")).get();
            assertEquals(1, client.getKVClient().get(bytes("key")).get().getCount());
        }
    }

    /** Runs a server until a garbage collection shows in its metrics, and ends when its threads have ended. */
    static final class Program {
        private Program() {}

        public static void main(String[] arguments) throws Exception {
            try (var cluster = EmbeddedCluster.start(
                    Path.of(arguments[0]), 1, (id, server) -> server.stateMachine(new NoOpStateMachine(() -> {})))) {
                cluster.server(1).execute(new byte[1]).join();
                while (!metrics(cluster).contains("jvm_memory_pool_allocated_bytes_total{pool=")) {
                    System.gc();
                    Servers.pause();
                }
            }
            long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
            while (!threads().isEmpty() && System.nanoTime() < deadline) {
                Servers.pause();
            }
            System.out.println("threads: " + threads());
        }

        private static String metrics(EmbeddedCluster cluster) throws IOException {
            try (InputStream in =
                    cluster.endpoints().get(0).resolve("/metrics").toURL().openStream()) {
                return new String(in.readAllBytes(), StandardCharsets.UTF_8);
            }
        }

        private static List<String> threads() {
            return Thread.getAllStackTraces().keySet().stream()
                    .map(Thread::getName)
                    .filter(name -> name.matches("(seaworthy|prometheus|grpc).*"))
                    .toList();
        }
    }

    @Test
    void noThreadOutlivesTheLastServer() throws Exception {
        Process program = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Program.class.getName(),
                        data.toString())
                .redirectErrorStream(true)
                .start();
        try {
            String output = new String(program.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

            assertTrue(output.contains("threads: []"), output);
        } finally {
            program.destroyForcibly();
        }
    }

    @Test
    void differentVersionsOfGrpcAreNamedWithTheRemedy() throws Exception {
        assertEquals(Optional.empty(), GrpcVersions.mismatch(getClass().getClassLoader()));
        Path older = Files.copy(Path.of(jarOf(ClientCalls.class).toURI()), data.resolve("stub.jar"));
        try (FileSystem jar = FileSystems.newFileSystem(older)) {
            Files.writeString(jar.getPath("META-INF/MANIFEST.MF"), "Implementation-Version: 1.70.0\n");
        }

        try (var loader = new URLClassLoader(
                new URL[] {jarOf(Status.class), older.toUri().toURL()}, ClassLoader.getPlatformClassLoader())) {
            String message = GrpcVersions.mismatch(loader).orElseThrow();
            assertTrue(message.contains("grpc-stub=1.70.0") && message.contains("io.grpc:grpc-bom"), message);
        }
    }

    private static URL jarOf(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation();
    }
}

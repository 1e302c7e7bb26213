package dev.seaworthy.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.typed.Service;
import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts with a library that lacks a class and states an old version, as those of older frameworks do. */
@Tag("slow")
class OldLibrariesTest {
    private static final String OF_JACKSON = "com.fasterxml.jackson.core.StreamReadConstraints";
    private static final String OF_PROMETHEUS = "io.prometheus.metrics.expositionformats.ExpositionFormats";

    @TempDir
    Path home;

    /** Runs in a class loader of its own. */
    public static final class Starts {
        private Starts() {}

        public static Service<Runnable> service(Path unused) {
            return Service.of(Runnable.class, tx -> () -> {});
        }

        public static void member(Path directory) throws IOException {
            RaftServer.builder()
                    .directory(directory)
                    .nodeId(1)
                    .members("1=127.0.0.1:0")
                    .logStore(LogStoreKind.SEGMENTS)
                    .stateMachine(service(directory).inMemory())
                    .start()
                    .close();
        }
    }

    @Test
    void serviceNamesAnOldJackson() throws Exception {
        assertNamed(
                "Jackson 2.14.3 (com.fasterxml.jackson.core:jackson-core) is too old, Seaworthy needs 2.15.0 or later",
                failureOf("service", "jackson-core", "2.14.3", OF_JACKSON));
    }

    @Test
    void memberNamesAnOldPrometheus() throws Exception {
        assertNamed(
                "import the BOM io.prometheus:prometheus-metrics-bom:1.3.5",
                failureOf("member", "prometheus-metrics-core", "1.2.1", OF_PROMETHEUS));
    }

    @Test
    void newerVersionIsNotBlamed() throws Exception {
        assertInstanceOf(LinkageError.class, failureOf("service", "jackson-core", "2.100.0", OF_JACKSON));
    }

    @Test
    void oldVersionThatWorksIsNotRefused() throws Exception {
        run("member", "jackson-core", "2.14.3", "");
    }

    private static void assertNamed(String text, Throwable failure) {
        assertTrue(failure.getMessage().contains(text), failure::toString);
        assertInstanceOf(LinkageError.class, failure.getCause());
    }

    private Throwable failureOf(String start, String artifact, String version, String missing) {
        return assertThrows(InvocationTargetException.class, () -> run(start, artifact, version, missing))
                .getCause();
    }

    private void run(String start, String artifact, String version, String missing) throws Exception {
        String[] classPath = System.getProperty("java.class.path").split(File.pathSeparator, -1);
        URL[] urls = new URL[classPath.length];
        for (int i = 0; i < urls.length; i++) {
            urls[i] = Path.of(classPath[i]).toUri().toURL();
        }
        // It stays open, because the threads of a server may load classes while they end.
        ClassLoader loader = new URLClassLoader(urls, ClassLoader.getPlatformClassLoader()) {
            @Override
            protected Class<?> findClass(String name) throws ClassNotFoundException {
                if (name.equals(missing)) {
                    throw new ClassNotFoundException(name);
                }
                return super.findClass(name);
            }

            @Override
            public InputStream getResourceAsStream(String name) {
                return name.endsWith("/" + artifact + "/pom.properties")
                        ? new ByteArrayInputStream(("version=" + version).getBytes(UTF_8))
                        : super.getResourceAsStream(name);
            }
        };
        loader.loadClass(Starts.class.getName()).getMethod(start, Path.class).invoke(null, home);
    }
}

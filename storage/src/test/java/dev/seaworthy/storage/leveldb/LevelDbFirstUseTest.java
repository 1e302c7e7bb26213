package dev.seaworthy.storage.leveldb;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.depth.Depth;
import dev.seaworthy.storage.ChildJvm;
import dev.seaworthy.storage.LevelDbStore;
import dev.seaworthy.storage.WriteBatch;
import dev.seaworthy.storage.records.KeyLayout;
import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With {@code -Xcheck:jni}, the JVM aborts as soon as one thread uses a local reference of another. */
@Tag("e2e")
class LevelDbFirstUseTest {
    private static final int ROUNDS = Depth.of(15, 60);
    private static final int THREADS = 2;

    @TempDir
    private Path root;

    @Test
    void storesThatAreFirstUsedAtTheSameTimeDoNotCrashTheProcess() throws Exception {
        List<String> options =
                List.of("-Xcheck:jni", "-Dseaworthy.depth.full=" + Depth.IS_FULL, "--enable-native-access=ALL-UNNAMED");
        Process child = ChildJvm.of(Rounds.class, options, root.toString()).start();
        String output = new String(child.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, child.waitFor(), output);
    }

    /** Gives each round a class loader with its own copy of the native library, which has never been called. */
    static final class Rounds {
        /** A library must not be unloaded while it has a thread. */
        private static final List<ClassLoader> LOADERS = new ArrayList<>();

        private Rounds() {}

        @SuppressWarnings("unchecked")
        public static void main(String[] arguments) throws Exception {
            List<URL> classPath = new ArrayList<>();
            for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
                classPath.add(Path.of(entry).toUri().toURL());
            }
            for (int round = 0; round < ROUNDS; round++) {
                System.clearProperty(NativeLibrary.PROPERTY);
                LOADERS.add(new URLClassLoader(classPath.toArray(URL[]::new), ClassLoader.getPlatformClassLoader()));
                Class<?> type = LOADERS.get(round).loadClass(Round.class.getName());
                ((Consumer<Path>) type.getConstructor().newInstance()).accept(Path.of(arguments[0], "round-" + round));
            }
        }
    }

    /** Makes the first call of each kind on all threads at once, each with its own store. */
    public static final class Round implements Consumer<Path> {
        private final AtomicInteger arrivals = new AtomicInteger();

        @Override
        public void accept(Path directory) {
            List<CompletableFuture<Void>> threads = new ArrayList<>();
            for (int i = 0; i < THREADS; i++) {
                Path store = directory.resolve("store-" + i);
                threads.add(CompletableFuture.runAsync(() -> use(store), task -> new Thread(task).start()));
            }
            threads.forEach(CompletableFuture::join);
        }

        private void use(Path directory) {
            byte[] key = KeyLayout.entryKey(1);
            try (LevelDbStore store = LevelDbStore.create(directory)) {
                awaitOthers(1);
                store.get(key);
                awaitOthers(2);
                store.reclaimEntriesBefore(key);
                awaitOthers(3);
                store.write(new WriteBatch().put(key, key), false);
            } finally {
                // A thread that has failed must not leave the others spinning.
                arrivals.addAndGet(3 * THREADS);
            }
        }

        /** Spins, because a thread that has to be woken would be too late. */
        private void awaitOthers(int step) {
            arrivals.incrementAndGet();
            while (arrivals.get() < step * THREADS) {
                Thread.onSpinWait();
            }
        }
    }
}

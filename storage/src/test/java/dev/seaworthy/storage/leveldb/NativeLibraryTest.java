package dev.seaworthy.storage.leveldb;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.storage.ChildJvm;
import dev.seaworthy.storage.LevelDbStore;
import dev.seaworthy.storage.SmallDisk;
import dev.seaworthy.storage.WriteBatch;
import dev.seaworthy.storage.files.Directories;
import dev.seaworthy.storage.platform.LevelDbBinaries;
import dev.seaworthy.storage.platform.OperatingSystem;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Where LevelDB's native library is unpacked, and that no other copies are left behind. */
class NativeLibraryTest {
    @TempDir
    private Path root;

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs inode numbers")
    void nativeLibraryIsUnpackedOnceAndRepairedIfItDiffers() throws IOException {
        Path directory = root.resolve("native");
        Path library = NativeLibrary.unpack(directory, true);
        byte[] sound = Files.readAllBytes(library);
        Object firstFile = Files.readAttributes(library, "unix:ino");
        assertEquals(library, NativeLibrary.unpack(directory, true));
        assertEquals(firstFile, Files.readAttributes(library, "unix:ino"), "the same file");
        Files.write(library, new byte[] {1, 2, 3});
        NativeLibrary.unpack(directory, true);
        assertArrayEquals(sound, Files.readAllBytes(library));
        assertEquals(List.of(library), files(directory), "nothing else is left there");
    }

    @Test
    void aNativeLibraryThatTheUserProvidesIsLeftAlone() throws IOException {
        Path directory = Files.createDirectory(root.resolve("native"));
        Path library = NativeLibrary.unpack(directory, false);
        Files.write(library, new byte[] {1, 2, 3});
        NativeLibrary.unpack(directory, false);
        assertArrayEquals(new byte[] {1, 2, 3}, Files.readAllBytes(library));
    }

    /** The offsets are those of the processor's number in ELF and Mach-O, and of the magic number otherwise. */
    @ParameterizedTest
    @CsvSource({
        "Linux, amd64, 18, 3e00",
        "Linux, aarch64, 18, b700",
        "Mac OS X, x86_64, 0, cafebabe",
        "Mac OS X, aarch64, 4, 0c000001",
        "Windows 11, amd64, 0, 4d5a"
    })
    void everySupportedPlatformHasItsLibrary(String system, String architecture, int offset, String hex)
            throws IOException {
        try (InputStream library = packaged(system, architecture).get(0).openStream()) {
            assertEquals(hex, HexFormat.of().formatHex(library.readAllBytes(), offset, offset + hex.length() / 2));
        }
    }

    @ParameterizedTest
    @CsvSource({"Linux, ppc64le", "Linux, arm", "Windows 11, aarch64"})
    void aLibraryForAnotherProcessorIsNotTaken(String system, String architecture) {
        assertEquals(List.of(), packaged(system, architecture));
    }

    private static List<URL> packaged(String system, String architecture) {
        return LevelDbBinaries.resources(OperatingSystem.named(system), architecture).stream()
                .map(NativeLibrary.class.getClassLoader()::getResource)
                .filter(Objects::nonNull)
                .toList();
    }

    @Tag("slow")
    @Test
    void storeOpensWithANoexecTemporaryDirectoryAndLeavesNothingThere() throws Exception {
        try (SmallDisk disk = SmallDisk.mount(root.resolve("tmp"), "size=4m,noexec")) {
            for (int start = 0; start < 2; start++) {
                assertEquals("", run(Opener.class, disk.directory(), root.resolve("data")), "what it printed");
            }
            assertEquals(List.of(), files(disk.directory()));
            assertEquals(1, files(root.resolve("native")).size());
        }
    }

    @Test
    void aDirectoryThatWasRemovedDoesNotComeBackWithTheNextStore() throws Exception {
        assertEquals("", run(Remover.class, root, root.resolve("members")), "what it printed");
        assertEquals(List.of(root.resolve("members/2")), files(root.resolve("members")));
    }

    /** Runs a class that uses stores in another JVM, as the launcher does, and returns its output. */
    private static String run(Class<?> type, Path temporary, Path argument) throws Exception {
        Process process = ChildJvm.of(
                        type,
                        List.of(
                                "--enable-native-access=ALL-UNNAMED",
                                "-XX:-UsePerfData",
                                "-Djava.io.tmpdir=" + temporary),
                        argument.toString())
                .redirectErrorStream(true)
                .start();
        String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), printed);
        return printed;
    }

    private static List<Path> files(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        }
    }

    /** Creates or opens a store and writes to it. */
    static final class Opener {
        private Opener() {}

        /** The only argument is the directory of the store. */
        public static void main(String[] arguments) {
            Path data = Path.of(arguments[0]);
            try (LevelDbStore store = Files.exists(data) ? LevelDbStore.open(data) : LevelDbStore.create(data)) {
                store.write(new WriteBatch().put(new byte[] {1}, new byte[] {1}), true);
            }
        }
    }

    /** Creates a store, deletes it with everything next to it, and creates another one. */
    static final class Remover {
        private Remover() {}

        /** The only argument is the parent directory of both stores. */
        public static void main(String[] arguments) throws IOException {
            Path members = Path.of(arguments[0]);
            LevelDbStore.create(members.resolve("1/log")).close();
            Directories.delete(members.resolve("1"));
            LevelDbStore.create(members.resolve("2/log")).close();
        }
    }
}

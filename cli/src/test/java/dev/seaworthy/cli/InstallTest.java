package dev.seaworthy.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The installer, with archives of the form that a release has: the launcher and the jars of this build. */
@Tag("e2e")
@EnabledOnOs(value = OS.LINUX, disabledReason = "installs a systemd service")
@Tag("release")
class InstallTest {
    private static final Path HOME = Path.of(System.getProperty("seaworthy.home"));

    @TempDir
    static Path lib;

    @TempDir
    Path home;

    private Path archive;

    /** Creating the cache takes seconds. */
    private final Map<String, String> environment =
            new HashMap<>(Map.of("SEAWORTHY_CLASS_CACHE", "off", "JAVA_HOME", System.getProperty("java.home")));

    @BeforeAll
    static void packTheClassesOfThisBuild() throws IOException {
        int jars = 0;
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            Path path = Path.of(entry);
            Path jar = lib.resolve(jars++ + ".jar");
            if (Files.isDirectory(path)) {
                pack(path, jar);
            } else if (Files.exists(path)) {
                Files.createSymbolicLink(jar, path);
            }
        }
    }

    @BeforeEach
    void makeOne() throws Exception {
        archive = archive("seaworthy-1", "one");
    }

    @Test
    void installedCommandRunsAndReportsWhatIsUnavailable() throws Exception {
        String said = install(0, archive);
        assertTrue(said.contains(archive + ".sha256 not found, so the checksum is not verified"), said);
        assertTrue(said.contains("; the command is " + home.resolve("bin/seaworthy")), said);

        Path command = home.resolve("bin/seaworthy");
        assertTrue(run(0, command, "sim", "--seeds", "1..2").contains("No violation."));
        assertTrue(run(2, command, "zoo").contains("needs the sources of Seaworthy"));
    }

    @Test
    void installedCommandLoadsItsClassesFromTheCacheAndIgnoresADamagedOne() throws Exception {
        environment.remove("SEAWORTHY_CLASS_CACHE");
        install(0, archive);
        Path command = home.resolve("bin/seaworthy");
        String plain = run(2, command, "get");
        environment.put("SEAWORTHY_JAVA_OPTS", "-Xlog:class+load");
        assertTrue(run(2, command, "get").contains("cli.client.GetCommand source: shared objects file"));

        environment.remove("SEAWORTHY_JAVA_OPTS");
        Path cache = home.resolve("opt/seaworthy/cache");
        Path file = cache.resolve(names(cache).get(0));
        Files.delete(file);
        Files.write(file, new byte[1 << 16]);
        assertEquals(plain, run(2, command, "get"));
        install(0, archive);
    }

    @Test
    void newVersionIsInstalledBesideTheOldAndRollbackIsAReinstall() throws Exception {
        install(0, archive);
        install(0, archive("seaworthy-2", "two"));
        assertEquals("two", Files.readString(home.resolve("opt/seaworthy/README.md")));
        assertEquals("one", Files.readString(home.resolve("opt/seaworthy-1/README.md")));

        install(0, archive);
        assertEquals("one", Files.readString(home.resolve("opt/seaworthy/README.md")));
    }

    @Test
    void differentBuildOfAnInstalledVersionIsRefused() throws Exception {
        install(0, archive);
        String said = install(1, archive("seaworthy-1", "another"));
        assertTrue(said.contains("opt/seaworthy-1 exists and contains a different build"), said);
        assertEquals("one", Files.readString(home.resolve("opt/seaworthy/README.md")));
    }

    @Test
    void everyAccountCanReadAnInstallationWhateverTheUmaskAndTheArchivesModes() throws Exception {
        run(0, "chmod", "-R", "go-rwx", home.resolve("seaworthy-1"));
        Path script = HOME.resolve("deploy/install.sh");
        run(
                0,
                "sh",
                "-c",
                "umask 077 && . \"$0\"",
                script,
                "--prefix",
                home.resolve("opt"),
                "--bin",
                home.resolve("bin"),
                packed("seaworthy-1"));
        assertEquals("", run(0, "find", home.resolve("opt"), home.resolve("bin"), "!", "-perm", "-o=r"));
    }

    @Test
    void reinstallingMakesAnEarlierInstallationReadable() throws Exception {
        install(0, archive);
        run(0, "chmod", "600", home.resolve("opt/seaworthy-1/README.md"));
        install(0, archive);
        assertEquals("", run(0, "find", home.resolve("opt"), "!", "-perm", "-o=r"));
    }

    @Test
    void aChecksumMayBePastedByHand() throws Exception {
        byte[] sum = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(archive));
        Files.writeString(
                Path.of(archive + ".sha256"),
                "\r\n" + HexFormat.of().withUpperCase().formatHex(sum));
        assertTrue(install(0, archive).contains("; the command is "));
    }

    @Test
    void aDamagedArchiveInstallsNothing() throws Exception {
        byte[] bytes = Files.readAllBytes(archive);
        Path sum = Path.of(archive + ".sha256");
        Files.writeString(
                sum,
                HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes)) + "  seaworthy-1\n");
        Files.write(archive, Arrays.copyOf(bytes, bytes.length / 2));
        assertTrue(install(1, archive).contains("is damaged: its SHA-256 is "));

        Files.delete(sum);
        assertTrue(install(1, archive).contains("cannot unpack " + archive + "; nothing was installed"));
        assertEquals(List.of(), names(home.resolve("opt")));

        Files.write(archive, bytes);
        install(0, archive);
        assertEquals(List.of("seaworthy", "seaworthy-1"), names(home.resolve("opt")));
    }

    @Test
    void foreignArchiveIsRefused() throws Exception {
        Files.createDirectory(home.resolve("else"));
        Files.writeString(home.resolve("else/README.md"), "something else");
        assertTrue(install(1, packed("else")).contains("does not contain the seaworthy command"));
        assertTrue(install(1, home.resolve("nothing")).contains("file not found: " + home.resolve("nothing")));
        Files.createDirectory(home.resolve("bin/seaworthy"));
        assertTrue(install(1, archive).contains("bin/seaworthy exists and is not a symbolic link; move it away first"));
        assertEquals(List.of(), names(home.resolve("opt")));
    }

    private Path archive(String name, String readme) throws Exception {
        Path folder = home.resolve(name);
        if (!Files.exists(folder)) {
            Files.createDirectory(folder);
            Files.createSymbolicLink(folder.resolve("lib"), lib);
            Files.copy(HOME.resolve("seaworthy"), folder.resolve("seaworthy"), StandardCopyOption.COPY_ATTRIBUTES);
        }
        Files.writeString(folder.resolve("README.md"), readme);
        return packed(name);
    }

    private static void pack(Path classes, Path jar) {
        StringWriter said = new StringWriter();
        PrintWriter out = new PrintWriter(said);
        int exit = ToolProvider.findFirst("jar")
                .orElseThrow()
                .run(out, out, "--create", "--no-compress", "--file", jar.toString(), "-C", classes.toString(), ".");
        assertEquals(0, exit, said::toString);
    }

    private Path packed(String name) throws Exception {
        Path packed = home.resolve(name + ".tar.gz");
        run(0, "tar", "-I", "gzip -1", "-cf", packed, "-C", home, name);
        return packed;
    }

    private String install(int exit, Path file) throws Exception {
        Path script = HOME.resolve("deploy/install.sh");
        return run(exit, "sh", script, "--prefix", home.resolve("opt"), "--bin", home.resolve("bin"), file);
    }

    /** What it says on both its outputs. */
    private String run(int exit, Object... command) throws Exception {
        List<String> words = new ArrayList<>();
        for (Object word : command) {
            words.add(word.toString());
        }
        ProcessBuilder builder = new ProcessBuilder(words).redirectErrorStream(true);
        builder.environment().putAll(environment);
        Process process = builder.start();
        process.getOutputStream().close();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(exit, process.waitFor(), said);
        return said;
    }

    private static List<String> names(Path folder) throws IOException {
        List<String> names = new ArrayList<>();
        try (var files = Files.list(folder)) {
            files.map(it -> it.getFileName().toString()).sorted().forEach(names::add);
        }
        assertFalse(names.stream().anyMatch(it -> it.startsWith(".")), names::toString);
        return names;
    }
}

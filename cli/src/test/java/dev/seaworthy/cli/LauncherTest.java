package dev.seaworthy.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** When the launcher builds, and when it creates its class cache. Scripts take the place of Maven and the JDK. */
@EnabledOnOs(
        value = {OS.LINUX, OS.MAC},
        disabledReason = "runs the shell script")
class LauncherTest {
    @TempDir
    Path home;

    @BeforeEach
    void createACheckout() throws IOException {
        script("seaworthy", Files.readString(Path.of(System.getProperty("seaworthy.home"), "seaworthy")));
        script("mvnw", """
                echo "[$MAVEN_ARGS]" >>builds
                [ "$MAVEN_ARGS" != -Pbroken ] || exit 1
                mkdir -p cli/target/lib && touch cli/target/seaworthy-cli-1.jar cli/target/lib/a.jar""");
        script("jdk/bin/javac", "");
        script("jdk/bin/java", """
                case $* in
                    *StartupTraining*) [ ! -f "${0%/*}/busy" ] ;;
                    *AOTMode=create*) for last; do :; done; echo classes >"${last#*=}" ;;
                    *) echo "$*" ;;
                esac""");
        Files.writeString(home.resolve("jdk/release"), "JAVA_VERSION=\"25\"\n");
    }

    @Test
    void buildsAgainExactlyWhenTheMavenArgumentsChange() throws Exception {
        for (String arguments :
                List.of("", "", "-Pknossos -Da='b c'", "-Pknossos -Da='b c'", "", "-Pbroken", "-Pbroken", "")) {
            launch(arguments, "off");
        }
        assertEquals(
                List.of("[]", "[-Pknossos -Da='b c']", "[]", "[-Pbroken]", "[-Pbroken]"),
                Files.readAllLines(home.resolve("builds")));
    }

    @Test
    void checkForWindowsNoticesOtherMavenArguments() throws Exception {
        String stamp = Files.createFile(home.resolve("stamp")).toString();
        String saved = home.resolve("maven-args").toString();
        assertEquals(0, checkForWindows("-Da=\"b & c\"", "--record", saved));
        assertEquals(0, checkForWindows("-Da=\"b & c\"", home.toString(), stamp, saved));
        assertEquals(1, checkForWindows("", home.toString(), stamp, saved));
    }

    @Test
    void failedCacheIsCreatedAtOnceForAUserWhoWaits() throws Exception {
        failToCreateTheCache();
        assertTrue(launch("", "wait").contains("-XX:AOTCache="));
    }

    @Test
    void failedCacheIsCreatedLaterButNotByTheNextCommand() throws Exception {
        Path archive = failToCreateTheCache();
        launch("", "");
        assertEquals(0, Files.size(archive));

        Files.setLastModifiedTime(home.resolve("lib"), FileTime.fromMillis(0));
        Files.setLastModifiedTime(archive, FileTime.from(Instant.now().minusSeconds(12 * 60)));
        launch("", "");
        assertEquals("classes\n", Files.readString(archive));
    }

    @Test
    void olderJdkIsRefusedBeforeABuild() throws Exception {
        Files.writeString(home.resolve("jdk/release"), "JAVA_VERSION=\"21.0.4\"\n");
        assertEquals(
                "seaworthy: JDK 25 or newer required, but " + home.resolve("jdk/bin/java")
                        + " is version 21: install a newer one, and set JAVA_HOME to it\n",
                launch("", "off"));
    }

    private Path failToCreateTheCache() throws Exception {
        Files.createDirectory(home.resolve("lib"));
        Path busy = Files.createFile(home.resolve("jdk/bin/busy"));
        assertTrue(launch("", "wait").contains("the class cache was not created"));
        Files.delete(busy);
        return home.resolve("cache/jdk-25");
    }

    /** Also waits for the launcher's background processes, which inherit the pipe as descriptor 3. */
    private String launch(String mavenArgs, String cache) throws Exception {
        ProcessBuilder builder =
                new ProcessBuilder("sh", "-c", "./seaworthy status 2>&1 3>&1 | cat").directory(home.toFile());
        builder.environment().remove("SEAWORTHY_JAVA_OPTS");
        builder.environment()
                .putAll(Map.of(
                        "JAVA_HOME",
                        home.resolve("jdk").toString(),
                        "MAVEN_ARGS",
                        mavenArgs,
                        "SEAWORTHY_CLASS_CACHE",
                        cache));
        return new String(builder.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    private static int checkForWindows(String mavenArgs, String... arguments) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(
                System.getProperty("java.home") + "/bin/java",
                "-cp",
                System.getProperty("java.class.path"),
                StaleBuildCheck.class.getName());
        builder.command().addAll(List.of(arguments));
        builder.environment().put("MAVEN_ARGS", mavenArgs);
        return builder.start().waitFor();
    }

    private void script(String name, String text) throws IOException {
        Path file = home.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, "#!/bin/sh\n" + text + "\n");
        assertTrue(file.toFile().setExecutable(true));
    }
}

package dev.seaworthy.cli.docs;

import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.seaworthy.depth.Depth;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;

/**
 * What the reader of a tutorial has installed: the launcher with the jars and examples of this build, and a Maven that
 * finds its libraries. Only timeouts differ from a real installation, so that a busy machine does not fail a test, and
 * by default the number of seeds.
 *
 * @param home the value of {@code SEAWORTHY_HOME}
 * @param offline whether this build may not download anything
 */
record Installation(Path home, boolean offline) {
    private static final String SHORT_LIVED = "-XX:TieredStopAtLevel=1";

    private static final String WITH_LONG_TIMEOUT = """
            case $1 in
                init | node) exec "${0%/*}/launcher" "$@" ;;
                *) exec "${0%/*}/launcher" "$@" --timeout 2m ;;
            esac""";

    static Installation create(Path root, Path home) throws Exception {
        String maven = System.getProperty("seaworthy.maven");
        assumeTrue(maven != null, "only a build with Maven says where Maven is");
        String[] session = System.getProperty("seaworthy.maven.session").split(";");
        boolean offline = Boolean.parseBoolean(session[0]);

        // Not that of UserProjectsTest, which another JVM may be filling.
        Path repository = root.resolve("cli/target/tutorial-projects");
        UserRepository.fill(root, repository, PomPart.version(root));
        script(
                Files.createDirectory(home.resolve("bin")).resolve("mvn"),
                "exec '%s/bin/mvn' -B -ntp -Dmaven.repo.local='%s' -Dmaven.repo.local.tail='%s' -DargLine=%s %s %s %s \"$@\""
                        .formatted(
                                maven,
                                repository,
                                session[1],
                                SHORT_LIVED,
                                // The page about a service shows the failure of seed 9.
                                Depth.IS_FULL ? "" : "-Dseaworthy.from=9 -Dseaworthy.seeds=1",
                                offline ? "-o" : "",
                                Files.exists(Path.of(session[2])) ? "-s '" + session[2] + "'" : ""));

        Files.copy(root.resolve("seaworthy"), home.resolve("launcher"));
        script(home.resolve("seaworthy"), WITH_LONG_TIMEOUT);
        Files.createSymbolicLink(home.resolve("examples"), root.resolve("examples"));
        Path lib = Files.createDirectory(home.resolve("lib"));
        String[] classPath = System.getProperty("java.class.path").split(File.pathSeparator);
        for (int i = 0; i < classPath.length; i++) {
            Path entry = Path.of(classPath[i]);
            if (classPath[i].matches(".*(test-classes|-tests\\.jar)")) {
                continue;
            }
            if (Files.isDirectory(entry)) {
                UserRepository.pack(entry, lib.resolve(i + ".jar"));
            } else {
                Files.createSymbolicLink(lib.resolve(i + ".jar"), entry);
            }
        }
        return new Installation(home, offline);
    }

    private static void script(Path file, String text) throws IOException {
        Files.writeString(file, "#!/bin/sh\n" + text + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    /** Sets the variables of the reader's shell. */
    void configure(Map<String, String> environment) {
        String java = System.getProperty("java.home");
        environment.keySet().removeIf(name -> name.startsWith("SEAWORTHY_"));
        environment.put("JAVA_HOME", java);
        environment.put("PATH", home.resolve("bin") + ":" + java + "/bin:" + environment.get("PATH"));
        environment.put("MAVEN_OPTS", SHORT_LIVED);
        environment.put("SEAWORTHY_JAVA_OPTS", SHORT_LIVED);
        // Its creation would outlast the test's folder.
        environment.put("SEAWORTHY_CLASS_CACHE", "off");
    }

    /** Skips the test if this output of Maven asks for a download that an offline build cannot make. */
    void skipIfOffline(String output) {
        assumeFalse(offline && output.contains("in offline mode"), "a library is missing, and this build is offline");
    }
}

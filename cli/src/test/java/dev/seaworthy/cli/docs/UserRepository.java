package dev.seaworthy.cli.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;

/**
 * A Maven repository with the libraries of this build, laid out as {@code ./mvnw install} does it. They are packed from
 * the class path of the tests, so that they are never older than the sources.
 */
final class UserRepository {
    private static final StandardCopyOption REPLACE = StandardCopyOption.REPLACE_EXISTING;
    private static final Pattern ARTIFACT = Pattern.compile("<artifactId>(seaworthy-[a-z-]+)<");

    private UserRepository() {}

    static void fill(Path root, Path repository, String version) throws IOException {
        Path group = repository.resolve("dev/seaworthy");
        Files.copy(root.resolve("pom.xml"), file(group, "seaworthy", version, "pom"), REPLACE);
        Files.copy(root.resolve("build/bom/pom.xml"), file(group, "seaworthy-bom", version, "pom"), REPLACE);
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            Path path = Path.of(entry);
            if (!path.startsWith(root) || entry.matches(".*(test-classes|-tests\\.jar)")) {
                continue;
            }
            Path module = path.getParent().getParent();
            Matcher name = ARTIFACT.matcher(Files.readString(module.resolve("pom.xml")));
            assertTrue(name.find(), module::toString);
            String artifact = name.group(1);
            Files.copy(module.resolve("pom.xml"), file(group, artifact, version, "pom"), REPLACE);
            Path jar = file(group, artifact, version, "jar");
            if (Files.isDirectory(path)) {
                pack(path, jar);
            } else {
                Files.copy(path, jar, REPLACE);
            }
        }
    }

    private static Path file(Path group, String artifact, String version, String type) throws IOException {
        Path folder = Files.createDirectories(group.resolve(artifact).resolve(version));
        return folder.resolve(artifact + "-" + version + "." + type);
    }

    static void pack(Path classes, Path jar) {
        StringWriter said = new StringWriter();
        PrintWriter out = new PrintWriter(said);
        int exit = ToolProvider.findFirst("jar")
                .orElseThrow()
                .run(out, out, "--create", "--no-compress", "--file", jar.toString(), "-C", classes.toString(), ".");
        assertEquals(0, exit, said::toString);
    }
}

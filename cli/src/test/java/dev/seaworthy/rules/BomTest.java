package dev.seaworthy.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** What users import for the versions of all libraries names all libraries. */
class BomTest {
    private static final Path HOME = Path.of(System.getProperty("seaworthy.home"));

    /** What is run and not built upon. */
    private static final List<String> NO_LIBRARIES = List.of("bom", "cli", "fuzz", "bench", "peers", "spark", "tools");

    @Test
    void bomListsEveryLibraryModule() throws IOException {
        TreeSet<String> modules = new TreeSet<>(Project.modules().keySet());
        modules.removeAll(NO_LIBRARIES);
        assertEquals(modules, all("<artifactId>seaworthy-((?!bom)[^<]+)</artifactId>", "build/bom/pom.xml"));
    }

    /** The archive is a Maven repository, too: one without a pom would not be found there. */
    @Test
    void theReleaseArchiveHasThePomOfEachLibrary() throws IOException {
        TreeSet<String> expected = all("<artifactId>(seaworthy-[^<]+)</artifactId>", "build/bom/pom.xml");
        expected.add("seaworthy");
        assertEquals(
                expected,
                all("<destName>(seaworthy[a-z-]*)-\\$\\{project.version}.pom<", "cli/src/assembly/archive.xml"));
    }

    /** It has no parent, so nothing else sets its version. */
    @Test
    void bomHasTheProjectVersion() throws IOException {
        assertEquals(
                all("(?s)<artifactId>seaworthy</artifactId>\\s*<version>([^<]+)</version>", "pom.xml"),
                all("(?s)<artifactId>seaworthy-bom</artifactId>\\s*<version>([^<]+)</version>", "build/bom/pom.xml"));
    }

    private static TreeSet<String> all(String pattern, String file) throws IOException {
        TreeSet<String> found = new TreeSet<>();
        Pattern.compile(pattern)
                .matcher(Files.readString(HOME.resolve(file)))
                .results()
                .forEach(it -> found.add(it.group(1)));
        return found;
    }
}

package dev.seaworthy.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.model.JApiBehavior;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiCompatibilityChange;
import japicmp.model.JApiParameter;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Programs written for a release compile and run with these sources. {@code build/api/types.txt} lists the supported
 * types, the jars beside it have the signatures of releases, and {@code withdrawn.txt} has the exceptions.
 * {@code -Dseaworthy.api.record=VERSION} writes such a jar.
 */
class ApiTest {
    private static final Path FOLDER = Project.root().resolve("build/api");
    private static final String INTERNAL = "@ApiStatus.Internal";

    @Test
    void signaturesOfEveryReleaseAreKeptUnlessTheyAreWithdrawn() throws IOException {
        byte[] today = today(listed());
        assertTrue(Signatures.read(today).keySet().containsAll(listed()), "types.txt lists a type that is not public");
        Set<String> broken = new TreeSet<>();
        for (Path jar : releases()) {
            broken.addAll(broken(jar.getFileName().toString(), Files.readAllBytes(jar), today));
        }
        assertEquals(String.join("\n", lines("withdrawn.txt")), String.join("\n", broken));
        String record = System.getProperty("seaworthy.api.record");
        if (record != null) {
            Files.write(FOLDER.resolve(record + ".jar"), today);
        }
    }

    /** A package without supported types is marked as a whole, and its types are not. */
    @Test
    void exactlyTheInternalTypesAreMarked() throws IOException {
        Set<String> kept = listed();
        Set<String> keptPackages = kept.stream().map(ApiTest::packageOf).collect(Collectors.toSet());
        List<String> wrong = new ArrayList<>();
        for (String module : Project.modules().keySet()) {
            Path sources = Project.modules().get(module).resolve("src/main/java");
            for (Path file : Project.sources(module, "src/main/java")) {
                String name =
                        sources.relativize(file).toString().replace(".java", "").replace(File.separator, ".");
                List<String> lines = Files.readAllLines(file);
                boolean isPublic = lines.stream().anyMatch(line -> line.startsWith("public "));
                boolean needsMark = keptPackages.contains(packageOf(name))
                        ? isPublic && !kept.contains(name)
                        : name.endsWith(".package-info");
                if (lines.contains(INTERNAL) != needsMark) {
                    wrong.add((needsMark ? "add " + INTERNAL + " to " : "remove " + INTERNAL + " from ") + name);
                }
            }
        }
        assertEquals(List.of(), wrong);
    }

    @Test
    void overviewOfTheJavadocLinksOnlyToSupportedTypes() throws IOException {
        List<String> linked = Pattern.compile("\\{@link ([\\w.]+)")
                .matcher(Files.readString(FOLDER.resolve("overview.html")))
                .results()
                .map(found -> found.group(1))
                .toList();
        Set<String> listed = listed();

        assertFalse(linked.isEmpty());
        assertEquals(
                List.of(), linked.stream().filter(it -> !listed.contains(it)).toList());
    }

    private static String packageOf(String name) {
        return name.substring(0, name.lastIndexOf('.'));
    }

    /** The current signatures of these top-level types and of their nested types, as a jar. */
    private static byte[] today(Set<String> types) throws IOException {
        return Signatures.of(
                System.getProperty("seaworthy.api.classes", ours()), name -> types.contains(topLevel(name)));
    }

    private static String topLevel(String name) {
        return name.replaceFirst("\\$.*", "");
    }

    private static Set<String> listed() throws IOException {
        return lines("types.txt");
    }

    private static Set<String> lines(String file) throws IOException {
        return Files.readAllLines(FOLDER.resolve(file)).stream()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static List<Path> releases() throws IOException {
        try (Stream<Path> files = Files.list(FOLDER)) {
            List<Path> jars =
                    files.filter(it -> it.toString().endsWith(".jar")).sorted().toList();
            assertFalse(jars.isEmpty(), "no release in " + FOLDER);
            return jars;
        }
    }

    /** Where the class path has our own classes, without those of tests. */
    private static String ours() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(place ->
                        place.startsWith(Project.root().toString()) && !place.matches(".*(test-classes|-tests.jar)"))
                .collect(Collectors.joining(File.pathSeparator));
    }

    private static List<String> broken(String release, byte[] then, byte[] today) throws IOException {
        JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
        options.getIgnoreMissingClasses().setIgnoreAllMissingClasses(true);
        List<String> broken = new ArrayList<>();
        Set<String> kept = listed();
        int compared = 0;
        for (JApiClass type : new JarArchiveComparator(options)
                .compare(new JApiCmpArchive(then, release, release), new JApiCmpArchive(today, "today", "today"))) {
            compared++;
            String name = type.getFullyQualifiedName();
            if (type.getNewClass().isEmpty()) {
                broken.add(kept.contains(topLevel(name)) ? name : topLevel(name));
                continue;
            }
            collect(name, type, broken);
            type.getInterfaces().forEach(it -> collect(name + " implements " + it.getFullyQualifiedName(), it, broken));
            type.getConstructors().forEach(it -> collect(name + "(" + parameters(it) + ")", it, broken));
            type.getMethods()
                    .forEach(it -> collect(name + "." + it.getName() + "(" + parameters(it) + ")", it, broken));
            type.getFields().forEach(it -> collect(name + "." + it.getName(), it, broken));
        }
        assertTrue(compared > 100, "compared only " + compared + " classes with " + release);
        return broken;
    }

    private static String parameters(JApiBehavior behavior) {
        return behavior.getParameters().stream().map(JApiParameter::getType).collect(Collectors.joining(", "));
    }

    private static void collect(String what, JApiCompatibility part, List<String> broken) {
        for (JApiCompatibilityChange change : part.getCompatibilityChanges()) {
            if (!change.isBinaryCompatible() || !change.isSourceCompatible()) {
                broken.add(what.replaceAll("(?<=[( ])(\\w+\\.)+", ""));
            }
        }
    }
}

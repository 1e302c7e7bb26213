package dev.seaworthy.cli.docs;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The pages, and the sources they speak of. */
final class Pages {
    private static final Pattern MODULE = Pattern.compile("<module>([^<]+)</module>");

    private Pages() {}

    /**
     * The pages at the root except the change log, which describes past releases, and all pages below docs. Paths are
     * relative to the root.
     */
    static List<String> all(Path root) throws IOException {
        List<String> pages = new ArrayList<>();
        for (Path folder : List.of(root, root.resolve("docs"))) {
            try (Stream<Path> files = Files.walk(folder, folder.equals(root) ? 1 : Integer.MAX_VALUE)) {
                files.map(file -> root.relativize(file).toString().replace(File.separatorChar, '/'))
                        .filter(name -> name.endsWith(".md") && !name.equals("CHANGELOG.md"))
                        .sorted()
                        .forEach(pages::add);
            }
        }
        return pages;
    }

    /** Whether {@link TutorialsTest} runs the commands of this page. */
    static boolean isTutorial(String page) {
        return page.endsWith("/tutorial.md");
    }

    /** The files of this name in the example projects. */
    static List<Path> exampleSources(Path root, String file) throws IOException {
        try (Stream<Path> files = Files.walk(root.resolve("examples"))) {
            return files.filter(path -> path.endsWith(file)).toList();
        }
    }

    static List<String> modules(Path root) throws IOException {
        return MODULE.matcher(Files.readString(root.resolve("pom.xml")))
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    /** The files of this name among the sources of the tests of all modules. */
    static List<Path> testSources(Path root, String file) throws IOException {
        List<Path> found = new ArrayList<>();
        for (String module : modules(root)) {
            Path folder = root.resolve(module).resolve(file.endsWith(".kt") ? "src/test/kotlin" : "src/test/java");
            if (Files.isDirectory(folder)) {
                try (Stream<Path> files = Files.walk(folder)) {
                    files.filter(path -> path.getFileName().toString().equals(file))
                            .forEach(found::add);
                }
            }
        }
        return found;
    }
}

package dev.seaworthy.cli.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/** The ways in which users package a project that Maven has built, with its libraries in {@code target}. */
record SamplePackaging(Path project) {
    /** The options of {@code java} that start a main class. */
    interface Launch {
        List<String> options(String main);
    }

    void assertSmallAndConsistent() {
        // The limits are those of seaworthy-service. The typed layer may add only its own jar.
        List<File> jars = jars().filter(jar -> !jar.getName().matches("(slf4j-simple|seaworthy-typed).*"))
                .toList();
        assertTrue(jars.size() <= 49, jars::toString);
        assertTrue(jars.stream().mapToLong(File::length).sum() <= 20_000_000, "more than 20 MB");
        List<String> netty = jars.stream()
                .map(File::getName)
                .filter(name -> name.startsWith("netty-"))
                .map(name -> name.replaceAll(".*-(4[.0-9]+)Final.*", "$1"))
                .distinct()
                .toList();
        assertEquals(1, netty.size(), netty::toString);
    }

    Launch onClassPath() {
        return main -> List.of("-cp", withJars(project.resolve("target/classes")), main);
    }

    /** Of several files with one name, it has that of the last jar, which for gRPC's providers is the worst choice. */
    Launch asFatJar() throws IOException {
        Path fat = project.resolve("fat.jar");
        Path own = project.resolve("own.jar");
        UserRepository.pack(project.resolve("target/classes"), own);
        Set<String> names = new HashSet<>();
        try (ZipOutputStream out = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(fat)))) {
            for (File jar : Stream.concat(Stream.of(own.toFile()), jars().sorted(Comparator.reverseOrder()))
                    .toList()) {
                try (ZipFile in = new ZipFile(jar)) {
                    for (ZipEntry entry : Collections.list(in.entries())) {
                        if (names.add(entry.getName())) {
                            out.putNextEntry(new ZipEntry(entry.getName()));
                            in.getInputStream(entry).transferTo(out);
                        }
                    }
                }
            }
        }
        return main -> List.of("-cp", fat.toString(), main);
    }

    Launch asModule() throws IOException {
        Path sources = project.resolve("src/main/java");
        Path classes = Files.createDirectory(project.resolve("module"));
        Files.writeString(
                sources.resolve("module-info.java"),
                "module sample { requires dev.seaworthy.service; requires dev.seaworthy.typed; opens com.example; }");
        List<String> arguments =
                new ArrayList<>(List.of("-proc:none", "-p", withJars(classes), "-d", classes.toString()));
        try (Stream<Path> files = Files.walk(sources)) {
            files.filter(Files::isRegularFile).forEach(file -> arguments.add(file.toString()));
        }
        assertEquals(
                0,
                ToolProvider.findFirst("javac")
                        .orElseThrow()
                        .run(System.out, System.err, arguments.toArray(String[]::new)));
        return main -> List.of("-p", withJars(classes), "-m", "sample/" + main);
    }

    private String withJars(Path classes) {
        return Stream.concat(Stream.of(classes.toFile()), jars())
                .map(File::toString)
                .collect(Collectors.joining(File.pathSeparator));
    }

    private Stream<File> jars() {
        return Stream.of(project.resolve("target").toFile().listFiles((folder, name) -> name.endsWith(".jar")));
    }
}

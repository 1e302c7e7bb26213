package dev.seaworthy.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DevelopmentModeTest {
    @ParameterizedTest
    @CsvSource({
        "pom.xml, target/classes, true",
        "build.gradle.kts, build/classes/java/main, true",
        "pom.xml, target/shop.jar, false",
        "pom.xml, ., false",
        "Dockerfile, app/classes, false"
    })
    void onlyFoldersOfClassesInAProjectCount(String file, String entry, boolean expected, @TempDir Path home)
            throws IOException {
        Path project = Files.createDirectories(home.resolve("a/b/c/d"));
        Files.createFile(project.resolve(file));
        Files.createDirectories(project.resolve(entry.replace("shop.jar", "")));

        assertEquals(
                expected,
                DevelopmentMode.hasClassesOfAProject(project.resolve(entry).toString()));
    }
}

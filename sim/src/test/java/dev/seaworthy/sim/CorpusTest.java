package dev.seaworthy.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.scenario.ScenarioJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** The form of the scenarios that reveal the bugs of the zoo. {@code ZooTest} runs each with and without its bug. */
@Tag("slow")
class CorpusTest {
    private static final Path CORPUS = Path.of(System.getProperty("seaworthy.home"), "sim/src/test/resources/corpus");

    @TestFactory
    Stream<DynamicTest> scenariosOfTheZooNameTheirFailureInTheNewestFormat() throws IOException {
        try (Stream<Path> files = Files.list(CORPUS)) {
            var all = files.filter(file -> file.toString().endsWith(".json"))
                    .sorted()
                    .toList();
            assertTrue(all.size() >= 10, "the corpus is gone");
            return all.stream()
                    .map(file -> DynamicTest.dynamicTest(file.getFileName().toString(), () -> assertWellFormed(file)));
        }
    }

    private static void assertWellFormed(Path file) throws IOException {
        Scenario scenario = ScenarioJson.read(file);
        assertNotNull(scenario.expect());
        assertEquals(ScenarioJson.write(scenario), Files.readString(file), "written in the newest format");
    }
}

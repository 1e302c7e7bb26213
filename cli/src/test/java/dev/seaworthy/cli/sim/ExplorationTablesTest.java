package dev.seaworthy.cli.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.seaworthy.cli.Shell;
import dev.seaworthy.cli.common.NumberFormats;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Repeats every search in the tables of {@code explorations.md}. That takes minutes, so only releases do it. */
@EnabledIfSystemProperty(named = "seaworthy.explore.tables", matches = "true")
class ExplorationTablesTest {
    private static final Pattern ROW =
            Pattern.compile("(?m)^\\| (\\d{3})?[^|]*\\| `(--[^`]+)` \\| ([\\d,]+) \\| (\\d+) \\|");

    static Stream<String> rows() throws IOException {
        Path page = Path.of(System.getProperty("seaworthy.home"), "cli/src/test/resources/explorations.md");
        return ROW.matcher(Files.readString(page)).results().map(row -> row.group());
    }

    @ParameterizedTest
    @MethodSource("rows")
    void searchResultsMatchTheDocumentation(String text) {
        Matcher row = ROW.matcher(text);
        assertTrue(row.matches());
        String zoo = row.group(1) == null ? "" : " --zoo " + row.group(1);
        JsonNode result = Shell.run(("explore --json " + row.group(2) + zoo).split(" ", -1))
                .expect(zoo.isEmpty() ? 0 : 1)
                .json();
        assertEquals(row.group(3), NumberFormats.count(result.get("states").asLong()));
        assertEquals(row.group(4), result.get("depth").asText());
    }
}

package dev.seaworthy.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.seaworthy.sim.oracle.ghost.Obligation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class GuaranteesPageTest {
    private static final Pattern CODE = Pattern.compile("`(\\w+)`");
    private static final Pattern LITERAL = Pattern.compile("\"(\\w+)\"");

    @Test
    void everyGuaranteeNamesPropertiesOrTestsThatExist() throws IOException {
        Set<String> checks = checks();
        List<String> rows = Files.readAllLines(Project.root().resolve("docs/guarantees.md")).stream()
                .filter(line -> line.startsWith("| ") && !line.endsWith("| checked by |"))
                .toList();
        List<String> wrong = new ArrayList<>();
        for (String row : rows) {
            List<String> named = all(CODE, row.substring(row.lastIndexOf("| ")));
            if (named.isEmpty() || !checks.containsAll(named)) {
                wrong.add(row);
            }
        }
        assertFalse(rows.isEmpty());
        assertEquals(List.of(), wrong);
    }

    @Test
    void obligationsAreThoseThatTheSimulatorJudges() throws IOException {
        String page = Files.readString(Project.root().resolve("docs/guarantees.md"));

        assertEquals(
                Stream.of(Obligation.values())
                        .map(it -> it.bound.units() + " *T* | `" + it.property + "` `" + it.code + "`")
                        .toList(),
                all(Pattern.compile("(\\d+ \\*T\\* \\| `\\w+` `\\w+`)"), page));
    }

    /** The names of all test classes, and the simulator's one-word literals, which include its properties. */
    private static Set<String> checks() throws IOException {
        Set<String> checks = new HashSet<>();
        for (String module : Project.modules().keySet()) {
            for (Path test : Project.sources(module, "src/test/java")) {
                checks.add(test.getFileName().toString().replace(".java", ""));
            }
        }
        for (Path source : Project.sources("sim", "src/main/java")) {
            checks.addAll(all(LITERAL, Files.readString(source)));
        }
        return checks;
    }

    private static List<String> all(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(found -> found.group(1)).toList();
    }
}

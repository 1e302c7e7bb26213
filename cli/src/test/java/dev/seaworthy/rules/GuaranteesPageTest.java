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
    private static final String GUARANTEES = "docs/guarantees.md";
    private static final String CHECKS = "docs/contributors/guarantee-checks.md";
    private static final Pattern CODE = Pattern.compile("`(\\w+)`");
    private static final Pattern LITERAL = Pattern.compile("\"(\\w+)\"");

    @Test
    void everyGuaranteeHasARowOfChecks() throws IOException {
        List<String> promised = names(read(GUARANTEES));
        String checks = read(CHECKS);

        assertFalse(promised.isEmpty());
        assertEquals(promised, names(checks.substring(0, checks.indexOf("## Obligations"))));
    }

    @Test
    void everyGuaranteeNamesPropertiesOrTestsThatExist() throws IOException {
        Set<String> checks = checks();
        List<String> rows = rows(read(CHECKS));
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
        String page = read(CHECKS);

        assertEquals(
                Stream.of(Obligation.values())
                        .map(it -> it.bound.units() + " *T* | `" + it.property + "` `" + it.code + "`")
                        .toList(),
                all(Pattern.compile("(\\d+ \\*T\\* \\| `\\w+` `\\w+`)"), page));
    }

    private static String read(String page) throws IOException {
        return Files.readString(Project.root().resolve(page));
    }

    /** The rows of all tables, without their headers. */
    private static List<String> rows(String page) {
        return page.lines()
                .filter(line -> line.startsWith("| ") && !line.endsWith("| checked by |"))
                .filter(line -> !line.startsWith("| name | guarantee |"))
                .toList();
    }

    /** The first cell of each row. */
    private static List<String> names(String page) {
        return rows(page).stream().map(row -> row.split("\\|")[1].strip()).toList();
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

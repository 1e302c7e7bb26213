package dev.seaworthy.cli.mutation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.seaworthy.cli.Shell;
import dev.seaworthy.zoo.mutation.Mutant;
import dev.seaworthy.zoo.mutation.MutantBuild;
import dev.seaworthy.zoo.mutation.MutantRunner;
import dev.seaworthy.zoo.mutation.MutationScore;
import dev.seaworthy.zoo.mutation.Mutator;
import dev.seaworthy.zoo.mutation.Suite;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("e2e")
@Tag("release")
class MutantRunnerTest {
    private static final Path HOME = Path.of(System.getProperty("seaworthy.home"));

    private static final String SOURCE = """
            public class Toy {
                static final int LIMIT = 2 + 1;

                static int unused(int a) {
                    assert a > 0;
                    return Math.max(a, 0);
                }

                public static int sum(int n) throws InterruptedException {
                    int sum;
                    sum = 0;
                    for (int i = 1; i <= n && i < 100; i++) {
                        sum += i;
                    }
                    if (n == 7) {
                        Thread.currentThread().join();
                    }
                    return sum;
                }
            }
            """;

    @Test
    void mutantsAreKilledByWrongResultsAndByHangingAndNotByATestThatFailsAnyway(@TempDir Path home) throws Exception {
        String folder = Mutant.folderOf("storage");
        Files.writeString(Files.createDirectories(home.resolve(folder)).resolve("Toy.java"), SOURCE);
        List<String> told = new ArrayList<>();
        StringWriter table = new StringWriter();
        try (MutantBuild build = MutantBuild.of(Mutator.mutantsOf(home, folder), home)) {
            MutantRunner hunt = new MutantRunner(build, 1, Duration.ofSeconds(3), told::add);
            hunt.run(new Suite(ToyTests.class, List.of(), home, List.of("2=5", "3=6")), mutant -> true);
            hunt.score(Set.of("Toy.sum: i < 100 => i <= 100", "Toy.sum: i <= n => i < n"))
                    .print(new PrintWriter(table));
        }
        assertEquals(
                List.of(
                        "left out, as it fails without a mutant: gives 3",
                        "1/7 Toy.unused: Math.max(a, 0) => Math.min(a, 0)  lives",
                        "2/7 Toy.sum: i <= n && i < 100 => i <= n || i < 100  gives 4950",
                        "3/7 Toy.sum: i <= n => i < n  gives 3",
                        "4/7 Toy.sum: i < 100 => i <= 100  lives",
                        "5/7 Toy.sum: without sum += i;  gives 0",
                        "6/7 Toy.sum: n == 7 => n != 7  the process hangs or dies in 3=6",
                        "7/7 Toy.sum: without Thread.currentThread().join();  lives"),
                told);
        assertTrue(
                table.toString().matches("(?s)not reached, line 6 of Toy.unused.*all +7 +4 +1 +2 +66 %\\s*"),
                table::toString);
    }

    @Test
    void everyMutantOfTheProjectCompilesAndEveryEquivalentOneExists() throws Exception {
        List<Mutant> all = MutantBuild.draw(HOME, "", Integer.MAX_VALUE, 1);
        MutantBuild.of(all, HOME).close();
        Set<String> unknown = new TreeSet<>(MutationScore.equivalentsIn(HOME));
        all.forEach(mutant -> unknown.remove(mutant.name()));
        List<Mutant> guards = MutantBuild.drawGuards(HOME, "", Integer.MAX_VALUE, 1);
        MutantBuild.of(guards, HOME).close();
        guards.forEach(mutant -> unknown.remove(mutant.name()));
        assertEquals(Set.of(), unknown, "of " + all.size() + " mutants");
    }

    @Test
    void guardIsForcedBothWaysAndAChoiceBetweenTwoCausesIsNoGuard() throws Exception {
        assertEquals(
                List.of("true", "false"),
                MutantBuild.drawGuards(HOME, "PasswordHandler.hash", 10, 1).stream()
                        .map(Mutant::replacement)
                        .toList());
        assertEquals(List.of(), MutantBuild.drawGuards(HOME, "RetryPolicy.forReconnect", 10, 1));
    }

    @Test
    void theSimulatorKillsMostOfASampleOfTheElections() {
        JsonNode mutants = mutants("--only", "Elections.", "--sample", "12", "--seeds", "6", "--jobs", "1", "--json")
                .json()
                .get("mutants");
        assertEquals(12, mutants.size());
        assertTrue(
                mutants.findValues("killedBy").stream()
                                .filter(JsonNode::isTextual)
                                .count()
                        > 6,
                mutants::toString);
    }

    @Test
    void emptySelectionIsRefused() {
        assertTrue(mutants("--only", "Electons").expect(2).err().contains("no mutant has 'Electons' in its name"));
        assertTrue(mutants("--sample", "0").expect(2).err().contains("at least 1"));
    }

    private static Shell.Outcome mutants(String... arguments) {
        return Shell.run(
                Stream.concat(Stream.of("zoo", "mutants"), Stream.of(arguments)).toArray(String[]::new));
    }

    static final class ToyTests {
        /** A test {@code 3=6} says that the sum up to 3 is 6. */
        public static void main(String[] arguments) throws Exception {
            Method sum = Class.forName("Toy").getMethod("sum", int.class);
            Suite.serve(test -> {
                try {
                    Object result = sum.invoke(null, Integer.parseInt(test.split("=")[0]));
                    return test.endsWith("=" + result) ? Optional.empty() : Optional.of("gives " + result);
                } catch (ReflectiveOperationException e) {
                    throw new IllegalStateException(e);
                }
            });
        }
    }
}

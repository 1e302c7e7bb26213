package dev.seaworthy.sweep;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.sweep.fs.Faults;
import dev.seaworthy.zoo.PatchCompiler;
import dev.seaworthy.zoo.PatchedClassLoader;
import dev.seaworthy.zoo.ZooPatchException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/** Shows that the sweeps notice a missing verification: each is removed from a copy of production's code in turn. */
@Tag("slow")
@EnabledOnOs(value = OS.LINUX, disabledReason = "other systems make other calls")
@Tag("release")
class RequiredVerificationsTest {
    private static final Path HOME = Path.of(System.getProperty("seaworthy.home"));
    private static final int SEEDS_MAX = 120;

    /** Yields the failure of a sweep and a seed, with its damage and, if asked for, with each wrong write. */
    public static final class Attempt implements Function<List<String>, Optional<AssertionError>> {
        @Override
        public Optional<AssertionError> apply(List<String> words) {
            Sweep sweep = Sweep.valueOf(words.get(0));
            long seed = Long.parseLong(words.get(1));
            try {
                Trial.Setup setup = sweep.setUp(seed);
                Faults.Kind kind = words.get(2).isEmpty() ? null : Faults.Kind.valueOf(words.get(2));
                int call = 0;
                while (sweep.attempt(seed, setup, kind, call)) {
                    call++;
                }
                return Optional.empty();
            } catch (AssertionError failure) {
                return Optional.of(failure);
            }
        }
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvFileSource(resources = "verifications.txt", delimiter = '|')
    void sweepFailsWithout(String file, String text, String replacement, String sweep, String fault, long firstSeed)
            throws Exception {
        String path = file.replace(":", "/src/main/java/dev/seaworthy/") + ".java";
        String source = Files.readString(HOME.resolve(path));
        assertTrue(source.contains(text), "the verification is gone");
        Function<List<String>, Optional<AssertionError>> without = attemptWith(path, source.replace(text, replacement));
        List<String> failing = LongStream.range(firstSeed, firstSeed + (fault.isEmpty() ? SEEDS_MAX : SEEDS_MAX / 10))
                .mapToObj(seed -> List.of(sweep, Long.toString(seed), fault))
                .filter(it -> without.apply(it).isPresent())
                .findFirst()
                .orElseThrow(() -> new AssertionError("no seed misses " + text));
        assertEquals(Optional.empty(), new Attempt().apply(failing));
    }

    @SuppressWarnings("unchecked") // a class literal has no type arguments
    private static Function<List<String>, Optional<AssertionError>> attemptWith(String path, String source)
            throws ZooPatchException {
        try (PatchCompiler compiler = new PatchCompiler(HOME)) {
            return new PatchedClassLoader(compiler.compile(path, new TreeMap<>(Map.of(path, source))), Sweeps.PACKAGES)
                    .instanceOf(Attempt.class, Function.class);
        }
    }
}

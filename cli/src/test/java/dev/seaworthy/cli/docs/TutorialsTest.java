package dev.seaworthy.cli.docs;

import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.depth.DefaultCases;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each tutorial works from an empty folder, exactly as it is written. */
@Tag("e2e")
@EnabledOnOs(value = OS.LINUX, disabledReason = "follows the tutorials in a Linux shell")
class TutorialsTest {
    private static final Path ROOT = Path.of(System.getProperty("seaworthy.home"));

    /** Only ends a tutorial that hangs. */
    private static final Duration TIMEOUT = Duration.ofMinutes(15);

    private static Installation installation;

    @BeforeAll
    static void install(@TempDir Path home) throws Exception {
        installation = Installation.create(ROOT, home);
    }

    static Stream<String> tutorials() throws IOException {
        return Pages.all(ROOT).stream().filter(Pages::isTutorial).sorted();
    }

    @ParameterizedTest
    @MethodSource("tutorials")
    @DefaultCases(1)
    void everyStepDoesWhatThePageShows(String page, @TempDir Path temp) throws Exception {
        try (TutorialShell shell = new TutorialShell(Block.of(ROOT, page), installation, temp)) {
            int steps = assertTimeoutPreemptively(TIMEOUT, shell::follow);
            assertTrue(steps > 5, page + " has only " + steps + " steps");
        }
    }
}

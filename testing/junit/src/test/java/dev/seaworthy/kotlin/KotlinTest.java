package dev.seaworthy.kotlin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** Compiles {@code src/test/kotlin}, and runs its tests. {@code -Dkotlin.version} chooses another compiler. */
@Tag("slow")
@Tag("release")
class KotlinTest {
    private static final String CLASS_PATH =
            System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));

    @TempDir
    Path folder;

    @Test
    void testsInKotlinPass() throws Exception {
        String classes = folder.resolve("classes").toString();
        java(
                CLASS_PATH,
                "org.jetbrains.kotlin.cli.jvm.K2JVMCompiler",
                "-no-stdlib",
                "-no-reflect",
                "-jvm-target",
                "25",
                "-classpath",
                CLASS_PATH,
                "-d",
                classes,
                "src/test/kotlin");
        // Simulations start further JVMs with the same class path.
        java(String.join(File.pathSeparator, classes, CLASS_PATH, jupiterEngine()), Runner.class.getName());
    }

    /** Surefire provides it, apart from the tests' class path. */
    private static String jupiterEngine() throws Exception {
        Class<?> engine = Class.forName("org.junit.jupiter.engine.JupiterTestEngine");
        return Path.of(engine.getProtectionDomain()
                        .getCodeSource()
                        .getLocation()
                        .toURI())
                .toString();
    }

    private void java(String classPath, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-ea",
                "-cp",
                classPath));
        command.addAll(List.of(arguments));
        Path output = folder.resolve("output.txt");
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertTrue(process.waitFor(5, TimeUnit.MINUTES), arguments[0] + " has not ended");
            assertEquals(0, process.exitValue(), new String(Files.readAllBytes(output), Charset.defaultCharset()));
        } finally {
            process.destroyForcibly();
        }
    }

    static final class Runner {
        private Runner() {}

        public static void main(String[] arguments) {
            SummaryGeneratingListener listener = new SummaryGeneratingListener();
            LauncherFactory.create()
                    .execute(
                            LauncherDiscoveryRequestBuilder.request()
                                    .selectors(DiscoverySelectors.selectPackage("dev.seaworthy.kotlin.compiled"))
                                    .build(),
                            listener);
            TestExecutionSummary summary = listener.getSummary();
            summary.printFailuresTo(new PrintWriter(System.out, true, Charset.defaultCharset()), 8);
            System.out.println(summary.getTestsSucceededCount() + " tests have passed");
            System.exit(summary.getTestsSucceededCount() > 0 && summary.getTotalFailureCount() == 0 ? 0 : 1);
        }
    }
}

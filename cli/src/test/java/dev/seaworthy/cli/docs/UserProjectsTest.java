package dev.seaworthy.cli.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.seaworthy.cli.node.Nodes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * The sample, and projects with the pom words of our pages, build and run their tests, outside these sources, whatever
 * JUnit they use.
 *
 * <p>Maven finds our libraries in a repository below {@code target}, and everything else in the one of this build,
 * which it only reads. What is missing there comes from Maven Central; a build with {@code -o} leaves this test out if
 * it is.
 */
@Tag("e2e")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs a POSIX shell")
@Tag("release")
class UserProjectsTest {
    private static final Path ROOT = Path.of(System.getProperty("seaworthy.home"));
    private static final String RAFT_NODE = "docs/embedders/raft-node.md";
    private static final String TESTING = "docs/testers/testing-your-state-machine.md";
    private static final String MAVEN = System.getProperty("seaworthy.maven");
    private static final String SHORT_LIVED = "-XX:TieredStopAtLevel=1";
    private static final Pattern MANAGEMENT = Pattern.compile(
            "(?s)<dependencyManagement>\\s*<dependencies>(.*?)</dependencies>\\s*</dependencyManagement>");
    private static final Pattern LIST = Pattern.compile("(?s)<dependencies>(.*?)</dependencies>");
    private static final Pattern COUNTS = Pattern.compile(
            "(?s)Test set: (?:\\w+\\.)*(\\w+)\\R.*Tests run: (\\d+), Failures: (\\d+), Errors: (\\d+),");

    /** The oldest JUnit that {@value #TESTING} promises. */
    private static final String OLDEST_JUNIT = "5.11.4";

    private static final String PROPERTY = """
            import dev.seaworthy.junit.jqwik.Scenarios;
            import dev.seaworthy.sim.scenario.Scenario;
            import net.jqwik.api.*;

            class PropertyTest {
                @Property(tries = 2)
                void everyScenarioHasNodes(@ForAll("scenarios") Scenario scenario) {
                    Assume.that(scenario.nodes() > 0);
                }

                @Provide
                Arbitrary<Scenario> scenarios() {
                    return Scenarios.any();
                }
            }
            """;

    @TempDir
    Path home;

    private final List<String> projects = new ArrayList<>();

    @Test
    void theirTestsRunWithEveryJUnitWithAndWithoutJqwik() throws Exception {
        assumeTrue(MAVEN != null, "only a build with Maven says where Maven is");
        String ours = words(RAFT_NODE, "seaworthy-bom");
        String jqwik = words(TESTING, "jqwik");
        write("as-shown", ours);
        copySample("box-office", "sample");
        copySample("job-queue", "durable");
        Path durable = home.resolve("durable/pom.xml");
        Files.writeString(durable, withOldestJunit(Files.readString(durable)));
        copySample("sharded-counters", "sharded");
        copySample("spring-boot", "spring");
        copySpringSampleForOldestBoot();
        write("jqwik", ours, jqwik);
        write("jqwik-junit-5", ours, withOldestJunit(jqwik));

        Path repository = ROOT.resolve("cli/target/user-projects");
        UserRepository.fill(ROOT, repository, version(ours));
        String said = build(repository);

        Map<String, String> ran = new TreeMap<>();
        for (String project : projects) {
            ran.put(project, ran(project));
        }
        String scores = "ScoreTableTest 1 of 1";
        String both = "PropertyTest 1 of 1, " + scores;
        assertEquals(
                new TreeMap<>(Map.of(
                        "durable",
                        "JobQueueClusterTest 1 of 1, JobQueueTest 2 of 2",
                        "as-shown",
                        scores,
                        "spring",
                        "CounterApplicationTest 2 of 2, CounterClusterTest 1 of 1",
                        "spring-oldest",
                        "CounterApplicationTest 2 of 2",
                        "sample",
                        "BoxOfficeTest 1 of 1",
                        "sharded",
                        "ShardedCountersTest 1 of 1",
                        "jqwik",
                        both,
                        "jqwik-junit-5",
                        both)),
                ran,
                said);
        SamplePackaging sample = new SamplePackaging(home.resolve("sample"));
        sample.assertSmallAndConsistent();
        theSampleServesItsClient(sample.onClassPath());
        theSampleServesItsClient(sample.asFatJar());
        theSampleServesItsClient(sample.asModule());
    }

    private static String withOldestJunit(String pom) {
        Matcher version = Pattern.compile("(junit-(?:bom|jupiter)</artifactId>\\s*<version>)[^<]+")
                .matcher(pom);
        assertTrue(version.find(), pom);
        return version.replaceFirst("$1" + OLDEST_JUNIT);
    }

    private void copySample(String name, String project) throws IOException {
        Path example = ROOT.resolve("examples").resolve(name);
        Path copy = Files.createDirectory(home.resolve(project));
        Files.copy(example.resolve("pom.xml"), copy.resolve("pom.xml"));
        try (Stream<Path> files = Files.walk(example.resolve("src"))) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(example.relativize(file)));
            }
        }
        projects.add(project);
    }

    /** With the version of Boot against which the starter is compiled, and without the test of three members. */
    private void copySpringSampleForOldestBoot() throws IOException {
        copySample("spring-boot", "spring-oldest");
        Matcher oldest = Pattern.compile("<spring-boot.version>([^<]+)<")
                .matcher(Files.readString(ROOT.resolve("server/spring/pom.xml")));
        assertTrue(oldest.find());
        Path pom = home.resolve("spring-oldest/pom.xml");
        Files.writeString(
                pom,
                Files.readString(pom)
                        .replaceFirst("<version>[^<]+<", "<version>" + oldest.group(1) + "<")
                        .replace("spring-boot-counter", "spring-oldest"));
        Files.delete(home.resolve("spring-oldest/src/test/java/com/example/CounterClusterTest.java"));
    }

    /** Maven may choose other versions of gRPC and Netty for a user than for these sources. */
    private void theSampleServesItsClient(SamplePackaging.Launch launch) throws Exception {
        String data = Files.createTempDirectory(home, "data").toString();
        List<String> addresses = Nodes.freeAddresses(2);

        String peers = "1=" + addresses.get(1);
        Process server = startSample(launch, "BoxOfficeServer", "1", data, peers, addresses.get(0));
        try {
            Process client = startSample(launch, "BoxOfficeClient", addresses.get(0), "hamlet", "2");
            String answer = new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertEquals("ticket 1, 198 left", answer.strip(), Files.readString(home.resolve("sample.log")));
            assertFalse(Files.readString(home.resolve("sample.log")).contains("epoll is unavailable"));
        } finally {
            server.destroyForcibly().waitFor();
        }
    }

    private Process startSample(SamplePackaging.Launch launch, String main, String... arguments) throws IOException {
        List<String> words = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java", SHORT_LIVED));
        words.addAll(launch.options("com.example." + main));
        words.addAll(List.of(arguments));
        return new ProcessBuilder(words)
                .directory(home.toFile())
                .redirectError(ProcessBuilder.Redirect.appendTo(
                        home.resolve("sample.log").toFile()))
                .start();
    }

    /** The part of a pom on the page that names the artifact. */
    private static String words(String page, String artifact) throws IOException {
        return Block.of(ROOT, page).stream()
                .filter(block -> block.kind().equals("xml"))
                .map(block -> String.join("\n", block.lines()))
                .filter(part -> part.contains("<artifactId>" + artifact + "</artifactId>"))
                .findFirst()
                .orElseThrow(() -> new AssertionError(page + " shows no pom with " + artifact));
    }

    private static String version(String part) {
        Matcher version = Pattern.compile("<version>([^<]+)</version>").matcher(part);
        assertTrue(version.find(), part);
        return version.group(1);
    }

    /** A project with these parts of a pom, the guest book in its sources and the table of scores in its tests. */
    private void write(String project, String... parts) throws IOException {
        StringBuilder managed = new StringBuilder();
        StringBuilder dependencies = new StringBuilder();
        for (String part : parts) {
            Matcher management = MANAGEMENT.matcher(part);
            management.results().forEach(it -> managed.append(it.group(1)));
            LIST.matcher(management.replaceAll("")).results().forEach(it -> dependencies.append(it.group(1)));
        }
        Path folder = Files.createDirectory(home.resolve(project));
        Files.writeString(folder.resolve("pom.xml"), pom(project, """
                <dependencyManagement><dependencies>%s</dependencies></dependencyManagement>
                <dependencies>%s</dependencies>""".formatted(managed, dependencies)));
        copy(folder, "src/main/java", "GuestBook");
        copy(folder, "src/test/java", "ScoreTable", "MendedScoreTable", "Scores", "ScoreTableTest");
        if (dependencies.indexOf("jqwik") > 0) {
            Files.writeString(folder.resolve("src/test/java/PropertyTest.java"), PROPERTY);
        }
        projects.add(project);
    }

    private static String pom(String artifact, String rest) {
        return """
                <project>
                    <modelVersion>4.0.0</modelVersion>
                    <groupId>com.example</groupId>
                    <artifactId>%s</artifactId>
                    <version>1</version>
                    <properties>
                        <maven.compiler.release>25</maven.compiler.release>
                        <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
                    </properties>
                    %s
                </project>
                """.formatted(artifact, rest);
    }

    private static void copy(Path project, String folder, String... types) throws IOException {
        Path to = Files.createDirectories(project.resolve(folder));
        for (String type : types) {
            Path source = Pages.testSources(ROOT, type + ".java").get(0);
            Files.copy(source, to.resolve(source.getFileName()));
        }
    }

    /** Builds all projects with one Maven, which is faster than one each; none of them has a parent. */
    private String build(Path repository) throws Exception {
        String modules = "<module>" + String.join("</module><module>", projects) + "</module>";
        Files.writeString(
                home.resolve("pom.xml"), pom("all", "<packaging>pom</packaging><modules>" + modules + "</modules>"));
        String[] session = System.getProperty("seaworthy.maven.session").split(";");
        List<String> words = new ArrayList<>(List.of(MAVEN + "/bin/mvn", "-B", "-ntp", "-fae", "-T2", "test"));
        words.add("-Dmaven.repo.local=" + repository);
        words.add("-Dmaven.repo.local.tail=" + session[1]);
        words.add("-Dseaworthy.seeds=2");
        words.add("-DargLine=" + SHORT_LIVED);
        boolean offline = Boolean.parseBoolean(session[0]);
        if (offline) {
            words.add("-o");
        }
        if (Files.exists(Path.of(session[2]))) {
            words.addAll(List.of("-s", session[2]));
        }
        ProcessBuilder maven =
                new ProcessBuilder(words).directory(home.toFile()).redirectErrorStream(true);
        maven.environment().put("JAVA_HOME", System.getProperty("java.home"));
        maven.environment().put("MAVEN_OPTS", SHORT_LIVED);
        Process process = maven.start();
        process.getOutputStream().close();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        assumeFalse(offline && said.contains("in offline mode"), "a JUnit is missing, and this build is offline");
        return said;
    }

    /** The project's test classes, each with how many of its tests have passed. */
    private String ran(String project) throws IOException {
        Path reports = home.resolve(project).resolve("target/surefire-reports");
        if (!Files.isDirectory(reports)) {
            return "no tests";
        }
        TreeSet<String> classes = new TreeSet<>();
        try (Stream<Path> files = Files.list(reports)) {
            for (Path file : files.filter(it -> it.toString().endsWith(".txt")).toList()) {
                Matcher counts = COUNTS.matcher(Files.readString(file));
                assertTrue(counts.find(), file::toString);
                int run = Integer.parseInt(counts.group(2));
                int bad = Integer.parseInt(counts.group(3)) + Integer.parseInt(counts.group(4));
                classes.add(counts.group(1) + " " + (run - bad) + " of " + run);
            }
        }
        return String.join(", ", classes);
    }
}

package dev.seaworthy.cli.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.cli.Main;
import dev.seaworthy.cli.Shell;
import dev.seaworthy.cli.common.CommandContext;
import dev.seaworthy.sim.campaign.RaftSimulator;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/**
 * The same seeds give the same runs in JVMs that differ in everything that must not matter: compiler, collector, class
 * sharing, identity hashes, locale, charset, zone, release. Where they do not, the doctor says in which event.
 */
@DisplayName("one seed, one run")
@Tag("e2e")
class DeterminismTest {
    private static final String OTHER_JDK = "seaworthy.jdk.other";

    @Tag("release")
    @Test
    void theDoctorFindsNothing() {
        List<String> command = new ArrayList<>(List.of("sim", "doctor", "--seeds", "1..2"));
        String jdk = System.getProperty(OTHER_JDK);
        if (jdk != null && !jdk.isBlank()) {
            command.addAll(List.of("--jdk", jdk));
        }
        String out = Shell.run(command.toArray(String[]::new)).expect(0).out();
        assertTrue(out.contains("All runs are the same."), out);
        List<String> hashes = out.lines()
                .filter(line -> line.matches("  [0-9a-f]{32}  .+"))
                .map(line -> line.substring(2, 34))
                .toList();
        assertTrue(hashes.size() >= 10, out);
        assertEquals(1, hashes.stream().distinct().count(), out);
        assertEquals(
                hashes.get(0),
                Shell.run("hash", "--seeds", "1..2").expect(0).out().strip());
    }

    @Test
    void runsAreTheSameInAJvmThatDiffersInManyWays() {
        Path home = Path.of(System.getProperty("java.home"));
        String flags = "-XX:TieredStopAtLevel=1 -XX:+UseParallelGC -XX:-UseCompressedOops -Xshare:off"
                + " -XX:+UnlockExperimentalVMOptions -XX:hashCode=2 -Duser.language=tr -Duser.country=TR"
                + " -Duser.timezone=Asia/Kathmandu -Dfile.encoding=ISO-8859-1";
        List<JvmConfiguration> other = List.of(new JvmConfiguration("other", home, List.of(flags.split(" "))));
        StringWriter out = new StringWriter();

        int code = new CommandLine(
                        new DoctorCommand(Shell.surroundings(new RaftSimulator(), () -> 0), Main.class, _ -> other))
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(out, true))
                .execute("--seeds", "1..2");

        assertEquals(0, code, out::toString);
        String here = Shell.run("hash", "--seeds", "1..2").expect(0).out().strip();
        assertTrue(out.toString().contains("  " + here + "  other"), out::toString);
    }

    @Test
    void everySeedGivesADifferentRun() {
        List<String> lines = Shell.run("hash", "--seeds", "1..5", "--each")
                .expect(0)
                .out()
                .lines()
                .toList();
        assertEquals(6, lines.size());
        assertEquals(6, lines.stream().distinct().count());
    }

    @Test
    void anIdentityHashInAnEventIsFoundAndNamed() {
        String out = doctor(1);
        assertTrue(out.contains("Seed 2 runs differently with -XX:+UnlockExperimentalVMOptions -XX:hashCode=2."), out);
        assertTrue(out.contains("The first difference: an event."), out);
        assertTrue(out.contains("event 2999, 2999 ns: planted at 1 bb7, hash "), out);
        assertTrue(out.contains("event 3000, 3000 ns: planted at 1 bb8, hash "), out);
        assertTrue(out.contains("    n1 commits to 3000"), out);
        assertEquals(2, out.split("event 3000, ", -1).length - 1, out);
        assertEquals(1, out.split("event 2999, ", -1).length - 1, out);
    }

    /**
     * The JVM with default options, one that computes identity hashes in another way, and one that differs in neither.
     */
    private static List<JvmConfiguration> threeOf(List<Path> jdks) {
        return JvmConfiguration.matrix(jdks).stream()
                .filter(it -> it.name().matches("default options.*|.*hashCode=2|.*TieredStopAtLevel=1"))
                .toList();
    }

    private static String doctor(int expected) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        CommandContext surroundings = Shell.surroundings(new NondeterministicSimulator(), () -> 0);
        int code = new CommandLine(
                        new DoctorCommand(surroundings, NondeterministicMain.class, DeterminismTest::threeOf))
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute("--seeds", "1..3");
        assertEquals(expected, code, () -> out + "\n" + err);
        assertTrue(err.toString().contains("Starting JVM 3 of 3: "), err::toString);
        return out.toString();
    }
}

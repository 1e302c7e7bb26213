package dev.seaworthy.storage.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.depth.DefaultCases;
import dev.seaworthy.depth.Depth;
import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.storage.AmnesiaException;
import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A small data directory, damaged at every position in turn. It opens with exactly what was written to it, or reports
 * the damage; it never silently returns wrong data.
 */
@Tag("e2e")
class DamageOnDiskTest {
    private static final boolean TORTURE = Boolean.getBoolean("seaworthy.storage.torture");
    /** The distance between the tested positions in the short form. It is odd, so that no field is always skipped. */
    private static final int STRIDE = TORTURE ? 1 : Depth.of(241, 61);

    private static final int STEPS = 30;
    private static final int PAYLOAD_BYTES_MAX = 300;

    private WorkloadPlan course = new WorkloadPlan(5, PAYLOAD_BYTES_MAX);
    private final Map<String, Integer> outcomes = new TreeMap<>();
    private final List<String> findings = new ArrayList<>();
    private Path scratch;

    @BeforeEach
    void make() throws IOException {
        scratch = Images.scratch();
    }

    @AfterEach
    void clear() throws IOException {
        Images.delete(scratch);
    }

    @ParameterizedTest
    @CsvSource({"LEVELDB, true", "LEVELDB, false", "SEGMENTS, true"})
    @DefaultCases({1, 3})
    void everyChangedByteIsHarmlessOrDetected(LogStoreKind kind, boolean rotates) throws IOException {
        int changed = 0;
        for (Map<String, byte[]> sound : directories(kind, rotates)) {
            for (String name : filesThatMatter(sound)) {
                byte[] content = sound.get(name);
                for (int at = 0; at < content.length; at += STRIDE) {
                    byte[] damaged = content.clone();
                    damaged[at] ^= (byte) (at % 3 == 0 ? 0xFF : 1 << at % 8);
                    judge(sound, name, damaged, false, name + " changed at byte " + at);
                    changed++;
                }
            }
        }
        assertHarmless("changed bytes", changed);
    }

    @ParameterizedTest
    @CsvSource({"LEVELDB, true", "LEVELDB, false", "SEGMENTS, true"})
    @DefaultCases({1, 3})
    void everyTruncatedFileIsHarmlessOrDetected(LogStoreKind kind, boolean rotates) throws IOException {
        int cut = 0;
        for (Map<String, byte[]> sound : directories(kind, rotates)) {
            for (String name : filesThatMatter(sound)) {
                byte[] content = sound.get(name);
                for (int length = 0; length < content.length; length += STRIDE) {
                    judge(sound, name, Arrays.copyOf(content, length), false, name + " cut to " + length + " bytes");
                    cut++;
                }
            }
        }
        assertHarmless("files cut short", cut);
    }

    @ParameterizedTest
    @CsvSource({"LEVELDB, true", "LEVELDB, false", "SEGMENTS, true"})
    void everyMissingFileIsHarmlessOrDetected(LogStoreKind kind, boolean rotates) throws IOException {
        int gone = 0;
        for (Map<String, byte[]> sound : directories(kind, rotates)) {
            for (String name : filesThatMatter(sound)) {
                judge(sound, name, null, true, name + " gone");
                gone++;
            }
        }
        assertHarmless("missing files", gone);
    }

    @Test
    void damageToOneOfSeveralDatabasesIsHarmlessOrDetected() throws IOException {
        Run run = new Run(5, 200_000, STEPS, 1, 64 << 10);
        course = run.course();
        Path data = scratch.resolve("sound");
        ReplicaFiles.create(data, LogStoreKind.LEVELDB);
        try (ReplicaFiles home = ReplicaFiles.open(data, run)) {
            IntStream.rangeClosed(1, STEPS).mapToObj(course::step).forEach(home::write);
        }
        Map<String, byte[]> sound = Images.read(data);
        List<String> databases = sound.keySet().stream()
                .filter(name -> name.matches("log/db-\\d+"))
                .toList();
        assertTrue(databases.size() > 1, databases::toString);
        for (String database : databases) {
            judge(sound, database, null, true, database + " gone");
        }
        int cases = 0;
        for (String name : filesThatMatter(sound)) {
            byte[] content = sound.get(name);
            judge(sound, name, null, true, name + " gone");
            for (int at = 0; at < content.length; at += 1 + content.length / (TORTURE ? 300 : 5), cases++) {
                byte[] damaged = content.clone();
                damaged[at] ^= 1;
                judge(sound, name, damaged, false, name + " changed at byte " + at);
                judge(sound, name, Arrays.copyOf(content, at), false, name + " cut to " + at + " bytes");
            }
        }
        assertHarmless("several databases", cases);
    }

    /** A directory that was opened once, and a reopened one, in which LevelDB has part of the log in a table. */
    private List<Map<String, byte[]>> directories(LogStoreKind kind, boolean rotates) throws IOException {
        Path data = scratch.resolve("sound");
        ReplicaFiles.create(data, kind, rotates);
        try (ReplicaFiles home = ReplicaFiles.open(data)) {
            for (int step = 1; step < STEPS; step++) {
                home.write(course.step(step));
            }
        }
        try (ReplicaFiles home = ReplicaFiles.open(data)) {
            home.write(course.step(STEPS));
        }
        Map<String, byte[]> both = Images.read(data);
        Path fresh = scratch.resolve("fresh");
        ReplicaFiles.create(fresh, kind, rotates);
        try (ReplicaFiles home = ReplicaFiles.open(fresh)) {
            for (int step = 1; step <= STEPS; step++) {
                home.write(course.step(step));
            }
        }
        return List.of(Images.read(fresh), both);
    }

    /** All files except LevelDB's info log and those that are only locked or loaded. */
    private static List<String> filesThatMatter(Map<String, byte[]> image) {
        return image.keySet().stream()
                .filter(name -> image.get(name) != null)
                .filter(name -> !name.startsWith("native/") && !name.endsWith("lock"))
                .filter(name -> !name.endsWith("/LOG") && !name.endsWith("/LOG.old") && !name.endsWith("/LOCK"))
                .toList();
    }

    private void judge(Map<String, byte[]> sound, String name, byte[] damaged, boolean gone, String what)
            throws IOException {
        Map<String, byte[]> image = new TreeMap<>(sound);
        if (gone) {
            image.keySet().removeIf(path -> path.equals(name) || path.startsWith(name + "/"));
        } else {
            image.put(name, damaged);
        }
        Path data = scratch.resolve("damaged");
        Images.write(image, data);
        try (ReplicaFiles home = ReplicaFiles.open(data)) {
            judge(home, what);
        } catch (AmnesiaException e) {
            count("refused as amnesia");
        } catch (StoreException e) {
            count("refused");
        }
    }

    private void judge(ReplicaFiles home, String what) {
        Verdict verdict = home.verdict();
        Contents found = home.contents();
        if (verdict instanceof Verdict.Damaged && isHonest(found)) {
            count("opened as damaged");
        } else if (found.equals(course.after(STEPS))) {
            count("harmless, " + verdict.word());
        } else {
            count("WRONG");
            findings.add(what + ": called " + verdict + ", but found " + found);
        }
    }

    /** Whether a replica that knows of its loss has kept term and vote, and holds only entries once in its log. */
    private boolean isHonest(Contents found) {
        HardState written = course.after(STEPS).hardState();
        HardState kept = found.hardState();
        boolean binding = kept.term() == written.term()
                && Objects.equals(kept.votedFor(), written.votedFor())
                && kept.incarnation() > written.incarnation()
                && kept.recovering();
        Set<String> everWritten = new HashSet<>();
        for (int step = 0; step <= STEPS; step++) {
            everWritten.addAll(List.of(course.after(step).log().split("\n")));
        }
        return binding && found.log().lines().skip(1).allMatch(everWritten::contains);
    }

    private void count(String outcome) {
        outcomes.merge(outcome, 1, Integer::sum);
    }

    private void assertHarmless(String what, int count) {
        System.out.println(what + ": " + count + ", " + outcomes);
        assertEquals(List.of(), findings.subList(0, Math.min(5, findings.size())));
        assertTrue(count > 10 && outcomes.size() > 1, "only " + outcomes);
    }
}

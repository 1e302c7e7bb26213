package dev.seaworthy.storage.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.depth.DefaultCases;
import dev.seaworthy.depth.Depth;
import dev.seaworthy.storage.LogStoreKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Records the file calls of a run, builds the disks that a power failure at any point could have left, and opens them
 * with the real stores: everything acknowledged is there, and nothing that was never written.
 */
@Tag("e2e")
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs LD_PRELOAD")
class PowerFailureTest {
    private static final boolean TORTURE = Boolean.getBoolean("seaworthy.storage.torture");
    private static final Pattern COMPACTED_AT_ONCE = Pattern.compile("Level-0 table #(\\d+): \\d+ bytes OK\n"
            + "(?:.* (?:Delete|Expanding|Manual compaction|Compact|Generated).*\n)+.* MANIFEST write: ");

    private Path scratch;
    private Path recorder;

    @BeforeEach
    void build() throws Exception {
        scratch = Images.scratch();
        recorder = Recording.recorder(scratch);
    }

    @AfterEach
    void clear() throws IOException {
        Images.delete(scratch);
    }

    @ParameterizedTest
    @EnumSource(LogStoreKind.class)
    void acknowledgedWritesSurviveEveryPowerFailure(LogStoreKind kind) throws Exception {
        CrashCounts counts = new CrashCounts();
        for (int seed = 1; seed <= (TORTURE ? 12 : 2); seed++) {
            Run run = new Run(seed, 6_000, 25, 3).on(kind);
            Path root = scratch.resolve("run" + seed);
            crashRun(root, run, counts).check(Recording.of(recorder, root, run, 0), TORTURE ? 1 : 0.04);
            Images.delete(root);
        }
        assertSound("power failures", counts, 300);
    }

    @ParameterizedTest
    @EnumSource(LogStoreKind.class)
    @DefaultCases(2)
    void onlyATornSectorIsReportedAsDamageIfMarksAreSyncedLater(LogStoreKind kind) throws Exception {
        CrashCounts counts = new CrashCounts();
        for (int seed = 21; seed <= (TORTURE ? 26 : Depth.of(21, 22)); seed++) {
            Run run = new Run(seed, 6_000, 25, 3).on(kind).withMarksLater();
            Path root = scratch.resolve("later" + seed);
            crashRun(root, run, counts).check(Recording.of(recorder, root, run, 0), TORTURE ? 1 : 0.04);
            Images.delete(root);
        }
        assertSound("power failures, marks later", counts, 300);
        int tolerated = kind == LogStoreKind.LEVELDB ? counts.openings() / 1000 : 0;
        assertTrue(counts.coincidences() <= tolerated, () -> "too many coincidences: " + counts);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @DefaultCases(2)
    void acknowledgedWritesSurviveWhileLevelDbCreatesAndRemovesFiles(boolean rotates) throws Exception {
        CrashCounts counts = new CrashCounts();
        for (int seed = 1; seed <= (TORTURE ? 6 : 1); seed++) {
            Run run = new Run(seed, 20_000, 60, 2, 64 << 10).rotating(rotates);
            Path root = scratch.resolve("files" + seed);
            List<Recording.Call> calls = Recording.of(recorder, root, run, 0);
            assertEquals(rotates, Files.notExists(root.resolve("data/log/CURRENT")));
            crashRun(root, run, counts).checkWhereNamesChange(calls, TORTURE ? 0.5 : 0.01);
            Images.delete(root);
        }
        assertSound("power failures while files come and go", counts, 100);
    }

    @ParameterizedTest
    @EnumSource(LogStoreKind.class)
    void afterASyncThatFailedNothingIsAcknowledgedThatADiskMayHaveLost(LogStoreKind kind) throws Exception {
        CrashCounts counts = new CrashCounts();
        for (int i = 0; i < (TORTURE ? 60 : 4); i++) {
            Run run = new Run(7, 3_000, 30, 1).on(kind);
            Path root = scratch.resolve("failing" + i);
            List<Recording.Call> calls = Recording.of(recorder, root, run, 45 + i * 7 % 53);
            crashRun(root, run, counts).checkFromFailure(calls, TORTURE ? 1 : 0.3);
            Images.delete(root);
        }
        assertSound("power failures after a failed sync", counts, 20);
    }

    /** LevelDB itself goes on after such a failure, and deletes files that the MANIFEST on disk still names. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @DefaultCases(2)
    void afterASyncOfTheManifestThatFailedTheWriterStopsAndNothingIsLost(boolean rotates) throws Exception {
        CrashCounts counts = new CrashCounts();
        for (int sync = 2; sync <= (TORTURE ? 14 : Depth.of(3, 5)); sync++) {
            Run run = new Run(3, 20_000, TORTURE ? 500 : 150, 1, 64 << 10).rotating(rotates);
            Path root = scratch.resolve("manifest" + sync);
            List<Recording.Call> calls = Recording.of(recorder, root, run, sync, "MANIFEST");
            assertTrue(Files.exists(root.resolve("failed")), "the writer did not notice that sync " + sync + " failed");
            crashRun(root, run, counts)
                    .withWholeSectors()
                    .withUnguarded(rotates ? null : compactedAtOnce(root, calls))
                    .checkFromFailure(calls, TORTURE ? 1 : 0.1);
            Images.delete(root);
        }
        assertSound("power failures after a failed sync of the MANIFEST", counts, 20);
    }

    @Test
    void afterASyncOfASegmentThatFailedTheWriterStopsAndNothingIsLost() throws Exception {
        CrashCounts counts = new CrashCounts();
        for (int sync = 5; sync <= (TORTURE ? 30 : 6); sync++) {
            Run run = new Run(7, 3_000, 20, 2).on(LogStoreKind.SEGMENTS);
            Path root = scratch.resolve("segment" + sync);
            List<Recording.Call> calls = Recording.of(recorder, root, run, sync, "00000000");
            assertTrue(Files.exists(root.resolve("failed")), "the writer did not notice that sync " + sync + " failed");
            crashRun(root, run, counts).checkFromFailure(calls, 1);
            Images.delete(root);
        }
        assertSound("power failures after a failed sync of a segment", counts, 4);
    }

    @Test
    void aMigrationInEitherDirectionLosesNothingAndCanBeRepeated() throws Exception {
        CrashCounts counts = new CrashCounts();
        for (int seed = 1; seed <= (TORTURE ? 3 : 1); seed++) {
            Run run = new Run(seed, 3_000, TORTURE ? 15 : 4, 2).migrating();
            Path root = scratch.resolve("migrating" + seed);
            crashRun(root, run, counts)
                    .withWholeSectors()
                    .check(Recording.of(recorder, root, run, 0), TORTURE ? 1 : 0.15);
            Images.delete(root);
        }
        assertSound("power failures during migrations", counts, 50);
    }

    /**
     * The table that LevelDB has compacted away right after writing it, in the step whose sync failed, and before it
     * got a hard link; or null.
     */
    private static String compactedAtOnce(Path root, List<Recording.Call> calls) throws IOException {
        Matcher steps = COMPACTED_AT_ONCE.matcher(Files.readString(root.resolve("data/log/LOG")));
        if (!steps.find()) {
            return null;
        }
        String table = String.format(Locale.ROOT, "%06d.sst", Integer.parseInt(steps.group(1)));
        return calls.stream().anyMatch(it -> it.kind() == 'L' && it.text().contains(table)) ? null : table;
    }

    private CrashRun crashRun(Path root, Run run, CrashCounts counts) {
        return new CrashRun(root, run, scratch.resolve("image"), counts);
    }

    private static void assertSound(String what, CrashCounts counts, int imagesMin) {
        System.out.println(what + ": " + counts);
        assertEquals(List.of(), counts.findings());
        assertTrue(counts.tornManifests() <= 1 + counts.images() / 10_000, () -> "too many refusals: " + counts);
        assertTrue(counts.images() >= imagesMin, "only " + counts);
    }
}

package dev.seaworthy.storage.contract;

import dev.seaworthy.storage.AmnesiaException;
import dev.seaworthy.storage.MarkSync;
import dev.seaworthy.storage.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Checks what is found after a power failure at any point of one recorded run. */
final class CrashRun {
    private static final int RECOVERING = -1;

    /** LevelDB's directory. LevelDB syncs no names, so it needs a file system that syncs a name with its file. */
    private static final String LEVELDB = "/data/log";

    /** How much more often an image with a torn sector is checked than any other. */
    private static final int TORN_WEIGHT = 5;

    private final String root;
    private final Run run;
    private final WorkloadPlan course;
    private final Path image;
    private final CrashCounts counts;
    private final Random random;
    private final CrashDisk disk;
    private boolean tearsSectors = true;
    private String unguarded;

    CrashRun(Path root, Run run, Path image, CrashCounts counts) {
        this.root = root.toString();
        this.run = run;
        this.course = run.course();
        this.image = image;
        this.counts = counts;
        this.random = new Random(run.seed());
        this.disk = new CrashDisk(this.root, directory -> directory.startsWith(this.root + LEVELDB));
    }

    /** On a disk that writes each sector completely or not at all. */
    CrashRun withWholeSectors() {
        tearsSectors = false;
        return this;
    }

    /** Accepts the refusal of a store that lacks this table, which may never have got a second name. */
    CrashRun withUnguarded(String table) {
        unguarded = table;
        return this;
    }

    /**
     * Checks after every call.
     *
     * @param part the fraction of the images to open
     */
    void check(List<Recording.Call> calls, double part) throws IOException {
        for (Recording.Call call : calls) {
            disk.follow(call);
            check(call, part);
        }
    }

    /** Checks after every call that leaves names or sizes uncertain: LevelDB creates, completes or deletes a file. */
    void checkWhereNamesChange(List<Recording.Call> calls, double part) throws IOException {
        for (Recording.Call call : calls) {
            disk.follow(call);
            if (disk.unsureNames() > 0) {
                check(call, part);
            }
        }
    }

    /** Checks after every call, beginning with the sync that failed. */
    void checkFromFailure(List<Recording.Call> calls, double part) throws IOException {
        boolean failed = false;
        for (Recording.Call call : calls) {
            disk.follow(call);
            failed |= call.kind() == 'F';
            if (failed) {
                check(call, part);
            }
        }
    }

    private void check(Recording.Call call, double part) throws IOException {
        if (disk.last(AckFile.ACKNOWLEDGED) < 0) {
            return;
        }
        counts.point();
        List<String> directories =
                List.of("", root + "/data", root + "/data/log", root + "/data/segments", root + "/data/snapshots");
        List<CrashDisk.Choice> choices = CrashChoices.of(disk, directories, random);
        for (int i = 0; i < choices.size(); i++) {
            CrashDisk.Choice choice = choices.get(i);
            if (choice.torn() < FileOnDisk.SECTOR && !tearsSectors) {
                continue;
            }
            // The first choice tears one sector, which is all that can happen to records that fit in one sector.
            if (random.nextDouble() < (i == 0 ? TORN_WEIGHT : 1) * part) {
                Map<String, byte[]> left = disk.after(choice);
                if (counts.isNew(Images.digest(left), disk.last(AckFile.ACKNOWLEDGED))) {
                    Images.write(left, image);
                    open(call + " " + choice, choice.torn() < FileOnDisk.SECTOR);
                }
            }
        }
    }

    private void open(String where, boolean sectorTorn) {
        int acknowledged = disk.last(AckFile.ACKNOWLEDGED);
        int begun = Math.max(acknowledged, disk.last(AckFile.BEGUN));
        try {
            int found = open(acknowledged, begun, sectorTorn);
            if (found == RECOVERING) {
                return;
            }
            counts.opened(found > acknowledged);
            if (random.nextInt(8) == 0) {
                if (run.migrates()) {
                    ReplicaFiles.migrate(image.resolve("data"));
                }
                try (ReplicaFiles home = ReplicaFiles.open(image.resolve("data"), run)) {
                    home.write(course.step(found + 1));
                }
                open(found + 1, found + 1, false);
                counts.wentOn();
            }
        } catch (RuntimeException e) {
            // The two refusals that docs/operators/storage.md names as limits.
            if (sectorTorn
                    && e instanceof AmnesiaException
                    && e.getMessage().matches("(?s).*file (db-\\d+/)?MANIFEST-.*")) {
                counts.tornManifest();
            } else if (unguarded != null
                    && e instanceof AmnesiaException
                    && e.getMessage().contains(unguarded + " is missing")) {
                counts.verdict("refused for its newest table");
            } else {
                counts.finding("after step " + acknowledged + ": " + e + "; at " + where);
            }
        }
    }

    /**
     * Opens the image and returns the last step it contains, or {@link #RECOVERING} if the data is reported as damaged.
     */
    private int open(int acknowledged, int begun, boolean sectorTorn) {
        try (ReplicaFiles home = ReplicaFiles.open(image.resolve("data"), run)) {
            Verdict verdict = home.verdict();
            if (verdict instanceof Verdict.Damaged && run.markSync() == MarkSync.LATER) {
                // In case of doubt, the replica has to recover although it lacks nothing. If no sector is torn, there
                // is no doubt, except for records that one wrong byte explains by chance.
                if (!course.holdsAll(home.contents(), acknowledged, begun)) {
                    throw new IllegalStateException("called " + verdict + ", found " + home.contents());
                }
                if (!sectorTorn) {
                    counts.coincidence();
                }
                counts.verdict(verdict.word());
                return RECOVERING;
            }
            if (!(verdict instanceof Verdict.Clean || verdict instanceof Verdict.Torn)) {
                throw new IllegalStateException("a sound disk is called " + verdict);
            }
            counts.verdict(verdict.word());
            int found = course.stepOf(home.contents(), acknowledged, begun);
            if (found < 0) {
                throw new IllegalStateException("called " + verdict.word() + ", found " + home.contents()
                        + ", acknowledged " + course.after(acknowledged));
            }
            return found;
        }
    }
}

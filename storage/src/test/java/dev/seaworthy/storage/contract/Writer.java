package dev.seaworthy.storage.contract;

import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.Verdict;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A process that opens the directory of earlier writers, verifies that it holds what they wrote, and continues. It
 * prints one byte for each event: {@code o} when it begins to open, {@code a} when a step was acknowledged. If the
 * contents are wrong, it exits with status {@value #WRONG}.
 */
final class Writer {
    static final int WRONG = 3;
    static final int FAILED = 4;

    private Writer() {}

    /** The arguments are the directory and those of a {@link Run}. */
    public static void main(String[] arguments) throws Exception {
        try {
            run(arguments);
        } catch (StoreException e) {
            Files.writeString(Path.of(arguments[0], "failed"), e.toString());
            Runtime.getRuntime().halt(FAILED);
        }
    }

    private static void run(String[] arguments) throws Exception {
        Path root = Path.of(arguments[0]);
        Path data = root.resolve("data");
        Run run = Run.of(arguments);
        WorkloadPlan course = run.course();
        try (AckFile acks = new AckFile(root)) {
            if (AckFile.last(root, AckFile.ACKNOWLEDGED) < 0) {
                say('o');
                if (!Files.exists(data.resolve("identity"))) {
                    ReplicaFiles.create(data, run.logStore(), run.rotates());
                }
                acks.note(AckFile.ACKNOWLEDGED, 0);
            }
            for (int i = 0; i < run.openings(); i++) {
                say('o');
                try (ReplicaFiles home = ReplicaFiles.open(data, run)) {
                    int step = found(root, home, course);
                    acks.note(AckFile.ACKNOWLEDGED, step);
                    say('a');
                    write(home, course, acks, step, run.steps());
                }
                if (run.migrates()) {
                    ReplicaFiles.migrate(data);
                }
            }
        }
    }

    private static void write(ReplicaFiles home, WorkloadPlan course, AckFile acks, int taken, int steps)
            throws Exception {
        for (int step = taken + 1; step <= taken + steps; step++) {
            acks.note(AckFile.BEGUN, step);
            home.write(course.step(step));
            acks.note(AckFile.ACKNOWLEDGED, step);
            course.forgetBefore(step);
            say('a');
        }
    }

    /** The last step on the disk: the last acknowledged one, or the one begun after that. */
    private static int found(Path root, ReplicaFiles home, WorkloadPlan course) throws Exception {
        int acknowledged = AckFile.last(root, AckFile.ACKNOWLEDGED);
        int begun = Math.max(acknowledged, AckFile.last(root, AckFile.BEGUN));
        Contents found = home.contents();
        int step = course.stepOf(found, acknowledged, begun);
        boolean sound = home.verdict() instanceof Verdict.Clean || home.verdict() instanceof Verdict.Torn;
        if (step < 0 || !sound) {
            Files.writeString(
                    root.resolve("wrong"),
                    home.verdict() + ", found " + found + "\nacknowledged " + course.after(acknowledged) + "\nbegun "
                            + course.after(begun));
            Runtime.getRuntime().halt(WRONG);
        }
        return step;
    }

    private static void say(char what) {
        System.out.write(what);
        System.out.flush();
    }
}

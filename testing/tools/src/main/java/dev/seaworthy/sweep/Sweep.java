package dev.seaworthy.sweep;

import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.server.repair.HostCallException;
import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.files.Layout;
import dev.seaworthy.sweep.fs.Faults;
import dev.seaworthy.sweep.fs.SimFileSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;

/** Runs the procedure of a seed once undisturbed, and then with each kind of fault at each call. */
enum Sweep {
    MEMBER_LIFE(MemberLife::setUp, EnumSet.complementOf(EnumSet.of(Faults.Kind.WRONG_WRITE))),
    MIGRATION(Migration::setUp, EnumSet.allOf(Faults.Kind.class)),
    MEMBER_REPAIR(MemberRepair::setUp, EnumSet.allOf(Faults.Kind.class)),
    HOST_REPAIR(HostRepair::setUp, EnumSet.allOf(Faults.Kind.class)),
    GROUP_RESTORE(GroupRollback::setUp, EnumSet.allOf(Faults.Kind.class)),
    LOG_REBUILD(LogRebuild::setUp, EnumSet.allOf(Faults.Kind.class)),
    // LevelDB does not read its own writes back.
    TABLE_REPAIR(TableRepair::setUp, EnumSet.complementOf(EnumSet.of(Faults.Kind.WRONG_WRITE))),
    JOINT_REPAIR(JointRepair::setUp, EnumSet.allOf(Faults.Kind.class)),
    HOST_MIGRATION(HostMigration::setUp, EnumSet.allOf(Faults.Kind.class));

    private interface Builder {
        Trial.Setup setUp(Random random) throws IOException;
    }

    @SuppressWarnings("ImmutableEnumChecker") // a static method
    private final Builder builder;

    @SuppressWarnings("ImmutableEnumChecker") // never changed
    private final Set<Faults.Kind> kinds;

    Sweep(Builder builder, Set<Faults.Kind> kinds) {
        this.builder = builder;
        this.kinds = kinds;
    }

    Trial.Setup setUp(long seed) {
        try {
            return builder.setUp(new Random(Digest.mix(seed)));
        } catch (IOException | RuntimeException | AssertionError | VirtualMachineError e) {
            throw new SweepError(step(seed, null, 0), "while the files were built", e);
        }
    }

    SweepStep step(long seed, Faults.Kind kind, int call) {
        return new SweepStep(SweepStep.word(this), seed, kind, call);
    }

    /**
     * Returns how many faults have struck.
     *
     * @param stride one in so many calls gets a fault
     */
    int run(long seed, int stride) {
        Trial.Setup setup = setUp(seed);
        attempt(seed, setup, null, 0);
        int struck = 0;
        for (Faults.Kind kind : kinds) {
            // Few writes have a user's data, and most calls only read.
            int step = kind == Faults.Kind.WRONG_WRITE
                    ? 1 + stride / 20
                    : kind == Faults.Kind.IO_ERROR ? 4 * stride - 3 : stride;
            for (int call = Math.floorMod(Digest.mix(seed + kind.name().hashCode()), step);
                    attempt(seed, setup, kind, call);
                    call += step) {
                struck++;
            }
        }
        return struck;
    }

    /** Returns whether the fault has struck. The power may fail again during the repetition. */
    boolean attempt(long seed, Trial.Setup setup, Faults.Kind kind, int call) {
        Random random = new Random(Digest.mix(seed << 20 | call));
        Trial trial = setup.trials().apply(new Random(Digest.mix(~seed)));
        List<Throwable> struck = new ArrayList<>();
        SimFileSystem files = setup.files().restart();
        files.faults().plan(kind, call);
        try {
            while (!completes(trial, files, struck)) {
                files = files.faults().has(Faults.Kind.POWER_FAILURE)
                        ? failPower(trial, files, random)
                        : files.restart();
                trial.checkInterrupted(files.restart());
                if (struck.size() == 1 && random.nextBoolean()) {
                    files.faults().plan(Faults.Kind.POWER_FAILURE, random.nextInt(1 << random.nextInt(9)));
                }
            }
            trial.check(files.failPower(random));
            return !struck.isEmpty();
        } catch (IOException | RuntimeException | AssertionError | VirtualMachineError e) {
            String faults = struck.stream().map(it -> "; " + it.getMessage()).collect(Collectors.joining());
            SweepError failure = new SweepError(step(seed, kind, call), setup.description() + faults, e);
            struck.forEach(failure::addSuppressed);
            throw failure;
        }
    }

    /**
     * In LevelDB's format, a record that lacks a single byte equals a complete one with a damaged byte, so its replica
     * may have to recover. The trial judges those files separately, and the procedure continues with that byte
     * restored.
     */
    private static SimFileSystem failPower(Trial trial, SimFileSystem files, Random random) throws IOException {
        SimFileSystem left = files.failPower(random);
        SimFileSystem written = files.restart();
        Path log = Layout.logIn(Layouts.dataOf(left), LogStoreKind.LEVELDB);
        for (Path file : Files.isDirectory(log) ? Layouts.filesIn(log) : List.<Path>of()) {
            Path whole = written.getPath(file.toString());
            if (file.toString().endsWith(".log") && Files.exists(whole) && differInOneByte(file, whole)) {
                trial.checkLostByte(left.restart());
                Files.write(file, Files.readAllBytes(whole), StandardOpenOption.WRITE);
                return left.synced();
            }
        }
        return left;
    }

    private static boolean differInOneByte(Path first, Path second) throws IOException {
        byte[] one = Files.readAllBytes(first);
        byte[] other = Files.readAllBytes(second);
        int next = Arrays.mismatch(one, other) + 1;
        return next > 0 && one.length == other.length && Arrays.equals(one, next, one.length, other, next, one.length);
    }

    private static boolean completes(Trial trial, SimFileSystem files, List<Throwable> struck) throws IOException {
        try {
            trial.run(files);
            files.faults().requireAlive();
            return true;
        } catch (Faults.KilledError | IOException | StoreException | HostCallException e) {
            if (files.faults().struck().isEmpty()) {
                throw e;
            }
            return false;
        } finally {
            files.faults().struck().ifPresent(struck::add);
        }
    }
}

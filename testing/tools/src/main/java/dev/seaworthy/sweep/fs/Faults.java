package dev.seaworthy.sweep.fs;

import dev.seaworthy.storage.files.Layout;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Counts the calls of one process, and makes one of them fail. */
public final class Faults {
    /** Begins the data that {@link Kind#WRONG_WRITE} changes. */
    public static final String MARKER = "<<";

    private static final Pattern MARKED = Pattern.compile(MARKER + "([a-z])[0-9]+>");

    enum Call {
        OPEN,
        READ,
        CREATE,
        WRITE,
        CHANGE
    }

    public enum Kind {
        /** This call and all later ones throw {@link KilledError}, so no {@code finally} block can tidy up. */
        KILL,
        POWER_FAILURE,
        /** One call fails. */
        IO_ERROR,
        /** From this call on. */
        NO_SPACE,
        /** For one call. */
        NO_DESCRIPTOR,
        /** A write succeeds, but flips a bit of a user's data. */
        WRONG_WRITE;

        private boolean strikes(Call call) {
            return switch (this) {
                // Being killed at a read leaves the same files as at the next change.
                case KILL, POWER_FAILURE -> call != Call.OPEN && call != Call.READ;
                case IO_ERROR -> true;
                case NO_SPACE -> call == Call.CREATE || call == Call.WRITE;
                case NO_DESCRIPTOR -> call == Call.OPEN;
                case WRONG_WRITE -> false;
            };
        }
    }

    /** The process has ended. */
    public static final class KilledError extends Error {
        private static final long serialVersionUID = 1L;
    }

    private Kind kind;
    private int callsLeft;
    private Throwable struck;
    private Set<Character> sparedSeries = Set.of();

    /** Plans a fault, after so many of the calls that it can strike. */
    public void plan(Kind planned, int calls) {
        kind = planned;
        callsLeft = calls;
    }

    /** Runs a step of the test's own without the fault, unless that has struck already. */
    public void suspend(Runnable step) {
        if (struck == null) {
            Kind planned = kind;
            kind = null;
            step.run();
            kind = planned;
        }
    }

    /** Runs a step in which {@link Kind#WRONG_WRITE} does not change a snapshot with data of these series. */
    public void spareSnapshots(Set<Character> series, Runnable step) {
        sparedSeries = series;
        try {
            step.run();
        } finally {
            sparedSeries = Set.of();
        }
    }

    public int callsLeft() {
        return callsLeft;
    }

    /** Where the fault has struck. */
    public Optional<Throwable> struck() {
        return Optional.ofNullable(struck);
    }

    public boolean has(Kind wanted) {
        return struck != null && kind == wanted;
    }

    /** Throws again what a handler may have caught. */
    public void requireAlive() {
        if (has(Kind.KILL) || has(Kind.POWER_FAILURE)) {
            throw new KilledError();
        }
    }

    private boolean isDue(Call call, Path path) {
        boolean isDue = callsLeft-- == 0;
        struck = isDue ? new Exception(kind + " at " + call + " " + path) : struck;
        return isDue;
    }

    void before(Call call, Path path) throws FileSystemException {
        boolean fails = kind != null && kind.strikes(call) && (isDue(call, path) || has(Kind.NO_SPACE));
        requireAlive();
        if (fails) {
            throw new FileSystemException(
                    path.toString(),
                    null,
                    switch (kind) {
                        case NO_SPACE -> "No space left on device";
                        case NO_DESCRIPTOR -> "Too many open files";
                        default -> "Input/output error";
                    });
        }
    }

    /** Only copies can be verified. That spares bytes that are written again in place, and LevelDB's own tables. */
    void mayCorrupt(byte[] bytes, Path path, Consumer<ByteBuffer> readOld) {
        if (kind == Kind.WRONG_WRITE && !path.toString().endsWith(".sst")) {
            Matcher data = MARKED.matcher(new String(bytes, StandardCharsets.ISO_8859_1));
            boolean isSnapshot = path.getParent().endsWith(Layout.SNAPSHOTS);
            int end = data.results()
                    .filter(it ->
                            !(isSnapshot && sparedSeries.contains(it.group(1).charAt(0))))
                    .mapToInt(MatchResult::end)
                    .max()
                    .orElse(0);
            ByteBuffer old = ByteBuffer.allocate(end);
            readOld.accept(old);
            if (end > 0 && old.get(end - 2) != bytes[end - 2] && isDue(Call.WRITE, path)) {
                bytes[end - 2] ^= 1;
            }
        }
    }
}

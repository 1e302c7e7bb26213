package dev.seaworthy.sweep;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.seaworthy.storage.files.Folders;
import dev.seaworthy.storage.files.Layout;
import dev.seaworthy.storage.snapshot.SnapshotFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Damages files of any kind, and says what a repair must still yield. It knows no format: a value is intact if its text
 * is in an undamaged snapshot or database, or in the log well before the first damage.
 */
final class Damage {
    /** More than a batch, or a block of a table. */
    private static final int RECORD_BYTES_MAX = 34 << 10;

    private static final Pattern OF_LOG = Pattern.compile(".*\\.(log|sst|segment)");

    private final Map<String, Integer> firstWrongBytes = new TreeMap<>();
    private final List<String> done = new ArrayList<>();
    private final List<String> snapshots;
    private final StringBuilder inCopies = new StringBuilder();
    private final StringBuilder inLog = new StringBuilder();

    /** The log may drop what a snapshot covers at any time, even if that snapshot is damaged. */
    private final StringBuilder compacted = new StringBuilder();

    Damage(Path data, int count, Random random) throws IOException {
        List<Path> files = Layouts.filesIn(data).stream()
                .filter(it -> !it.getParent().endsWith(Layout.NATIVE))
                .toList();
        snapshots = Folders.namesIn(data.resolve(Layout.SNAPSHOTS)).toList();
        Map<String, List<Path>> byKind =
                files.stream().collect(Collectors.groupingBy(Damage::kindOf, TreeMap::new, Collectors.toList()));
        List<String> kinds = Stream.concat(
                        byKind.keySet().stream(),
                        Stream.of("log", "log", "log", "sst", "sst", "segment", "segment", "snapshot", DiskLedger.FILE)
                                .filter(byKind::containsKey))
                .toList();
        for (int i = 0; i < count; i++) {
            List<Path> ofKind = byKind.get(kinds.get(random.nextInt(kinds.size())));
            Path file = ofKind.get(random.nextInt(ofKind.size()));
            if (!firstWrongBytes.containsKey(file.toString())) {
                firstWrongBytes.put(file.toString(), strike(file, random));
            }
        }
        boolean isLogIntact = true;
        for (Path file : files) {
            boolean isOfLog = OF_LOG.matcher(file.toString()).matches();
            Integer wrong = firstWrongBytes.get(file.toString());
            if (wrong == null && (isLogIntact || !isOfLog)) {
                (isOfLog ? inLog : inCopies).append(Files.readString(file, ISO_8859_1));
            } else if (isOfLog && isLogIntact) {
                isLogIntact = false;
                inLog.append(
                        wrong > RECORD_BYTES_MAX
                                ? Files.readString(file, ISO_8859_1).substring(0, wrong - RECORD_BYTES_MAX)
                                : "");
            }
        }
    }

    private static String kindOf(Path file) {
        String name = file.getFileName().toString();
        if (name.matches("(?i)lock|audited|log.*|.*owner|founders")) {
            return "other";
        }
        return file.getParent().endsWith(Layout.SNAPSHOTS) ? "snapshot" : name.replaceAll(".*\\.|-.*", "");
    }

    /** Returns the first offset that may be wrong. */
    private int strike(Path file, Random random) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        compacted.append(kindOf(file).equals("snapshot") ? new String(bytes, ISO_8859_1) : "");
        int written = bytes.length;
        while (written > 0 && bytes[written - 1] == 0) {
            written--;
        }
        int how = written == 0 ? 0 : random.nextInt(6);
        int at = how == 0 ? 0 : written - 1 - random.nextInt(random.nextInt(4) == 0 ? Math.min(written, 100) : written);
        switch (how) {
            case 0 -> Files.delete(file);
            case 1 -> Files.write(file, Arrays.copyOf(bytes, at));
            case 2 -> {
                at &= -512;
                Arrays.fill(bytes, at, Math.min(bytes.length, at + 512), (byte) 0);
                Files.write(file, bytes);
            }
            default -> {
                bytes[at] ^= (byte) (1 << random.nextInt(8));
                Files.write(file, bytes);
            }
        }
        done.add(List.of("deleted", "cut", "zeroed", "flipped").get(Math.min(3, how)) + " " + file + " at " + at);
        return at;
    }

    boolean isNone() {
        return done.isEmpty();
    }

    boolean concerns(Path file) {
        return firstWrongBytes.containsKey(file.toString());
    }

    boolean concernsTable() {
        return firstWrongBytes.keySet().stream().anyMatch(it -> it.endsWith(".sst"));
    }

    boolean isOneBitOfTable() {
        return done.size() == 1 && done.get(0).startsWith("flipped") && concernsTable();
    }

    /** Whether only databases are damaged, and no snapshot has allowed the log to drop entries of this series. */
    boolean leavesWholeLog(char series) {
        String ofGroup = Character.forDigit(series - 'a' + 1, Character.MAX_RADIX) + "-";
        return firstWrongBytes.keySet().stream().allMatch(it -> it.endsWith(DiskLedger.FILE))
                && snapshots.stream().noneMatch(it -> it.startsWith(ofGroup) || SnapshotFormat.isName(it));
    }

    boolean concernsDatabase() {
        return firstWrongBytes.keySet().stream().anyMatch(it -> it.endsWith(DiskLedger.FILE));
    }

    /** How many of the first values of a series are intact. */
    int intactCount(char series) {
        Set<Integer> numbers = new TreeSet<>(Values.numbersIn(inLog.toString(), series));
        // A member's snapshot covers the command of each key in it, even if only a database holds that command.
        for (char covering : List.of(series, SweptMember.KEYS)) {
            Values.numbersIn(compacted.toString(), covering).forEach(numbers::remove);
        }
        numbers.addAll(Values.numbersIn(inCopies.toString(), series));
        return (int) IntStream.iterate(1, numbers::contains, it -> it + 1).count();
    }

    @Override
    public String toString() {
        return done.toString();
    }
}

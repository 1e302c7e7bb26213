package dev.seaworthy.cli.typed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.storage.files.Directories;
import dev.seaworthy.typed.Query;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.ServiceClient;
import dev.seaworthy.typed.Table;
import dev.seaworthy.typed.Transaction;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Flips one bit in each kind of file of one process of three. The process repairs itself, or the operator follows the
 * first advice in its log. In the end, each replica must have every acknowledged row.
 */
@Tag("e2e")
@Timeout(value = 400, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class FlippedBitTest {
    private static final int VICTIM = 3;
    private static final ServiceProcesses.Code CODE = ServiceProcesses.Code.current(Rows.Rules.class);

    /** A smaller table has no rows. */
    private static final int TABLE_BYTES_MIN = 1_000;

    /** Each group is one kind of advice. */
    private static final Pattern ADVICE = Pattern.compile("(?<restart>a start rebuilds the log)"
            + "|Move (?<file>\\S+) away, and try again"
            + "|(?<move>move the group off it)"
            + "|(?<replace>remove the member from the cluster|replace the old member|replace this member)");

    interface Rows {
        /** Adds rows that do not compress, and returns the checksum of all. */
        long add(int count);

        @Query
        long checksum();

        record Rules(Transaction tx) implements Rows {
            static final Table<Long, String> ROWS = Table.of("rows", Long.class, String.class);
            static final Service<Rows> SERVICE = Service.of(Rows.class, Rules::new);

            @Override
            public long add(int count) {
                for (int i = 0; i < count; i++) {
                    tx.put(ROWS, tx.nextId("row"), tx.randomUuid() + " " + tx.randomUuid());
                }
                return checksum();
            }

            @Override
            public long checksum() {
                return tx.scan(ROWS).values().mapToLong(String::hashCode).sum();
            }
        }
    }

    @TempDir
    Path home;

    private ServiceProcesses cluster;
    private ServiceClient<Rows> client;
    private long checksum;

    @Tag("release")
    @ParameterizedTest
    @EnumSource(names = {"MEMBER_ON_DISK", "HOST_ON_DISK"})
    void bitInAnyFileOfOneReplicaLosesNothing(ServiceProcess.Kind kind) throws Exception {
        try (ServiceProcesses processes = new ServiceProcesses(home, kind)) {
            cluster = processes;
            cluster.form(CODE);
            client = cluster.client(Rows.class);
            write();
            cluster.deploy(VICTIM, CODE);
            write();
            cluster.stop(VICTIM);
            Set<String> kinds = new TreeSet<>(files().map(this::kindOf).toList());
            cluster.start(VICTIM, CODE);
            cluster.awaitHealth();
            String logTable = kind.isHost() ? "log/db-N/N.sst" : "log/N.sst";
            assertTrue(
                    kinds.containsAll(List.of(logTable, "snapshots/N", "state/current/tables/N.sst")), kinds::toString);

            for (String files : kinds) {
                String log = damageAndStart(files, kind.isHost());
                if (files.equals("state/current/tables/N.sst")) {
                    assertTrue(
                            log.contains("serves again") && !ADVICE.matcher(log).find(),
                            () -> "the table was not replaced: " + log);
                }
            }
        }
    }

    /** Leaves a snapshot, and entries after it. */
    private void write() {
        client.blocking().add(300);
        awaitReplicas(client.blocking().checksum());
        cluster.takeSnapshots();
        checksum = client.blocking().add(30);
        awaitReplicas(checksum);
    }

    private void awaitReplicas(long expected) {
        for (int id : ServiceProcesses.IDS) {
            assertEquals(
                    expected, cluster.replica(id, Rows.class, client.position()).checksum(), "replica " + id);
        }
    }

    /** Returns what the damaged process has logged. */
    private String damageAndStart(String kind, boolean isHost) throws Exception {
        cluster.stop(VICTIM);
        for (int restarts = 0; largest(kind).isEmpty(); restarts++) {
            // A new replica has no tables yet.
            assertTrue(restarts < 3, "there is no " + kind);
            cluster.start(VICTIM, CODE);
            cluster.awaitHealth();
            write();
            cluster.stop(VICTIM);
        }
        flipBit(largest(kind).orElseThrow());
        int logged = cluster.log(VICTIM).length();
        cluster.start(VICTIM, CODE);

        boolean isAdvised = false;
        while (!cluster.isHealthy()) {
            String log = cluster.log(VICTIM).substring(logged);
            boolean hasStopped = !cluster.isRunning(VICTIM) || log.contains(" halts, ");
            if (hasStopped && !isAdvised) {
                follow(cluster.log(VICTIM).substring(logged), isHost);
                isAdvised = true;
            }
            assertFalse(isAdvised && !cluster.isRunning(VICTIM), () -> kind + ": the advice was not enough: " + log);
            Thread.sleep(100);
        }
        awaitReplicas(checksum);
        write();
        cluster.awaitHealth();
        return cluster.log(VICTIM).substring(logged);
    }

    private void follow(String log, boolean isHost) throws Exception {
        Matcher advice = ADVICE.matcher(log);
        assertTrue(advice.find(), log);
        // The start that has announced a rebuild also runs it, and then names what that could not repair.
        if (advice.group("restart") != null && !advice.find()) {
            assertTrue(advice.find(0));
        }
        if (cluster.isRunning(VICTIM)) {
            assertTrue(isHost, log);
            if (advice.group("restart") == null) {
                // To remove a member from a group, and to add a new one, is to move the group.
                cluster.move("1,2");
                cluster.move("1,2,3");
                return;
            }
            cluster.stop(VICTIM);
        }
        if (advice.group("replace") != null) {
            cluster.replace(VICTIM, CODE);
            return;
        } else if (advice.group("file") != null) {
            Files.delete(Path.of(advice.group("file")));
        }
        cluster.start(VICTIM, CODE);
    }

    /** The files with content, except the copies of earlier damage and of LevelDB's library, and LevelDB's messages. */
    private Stream<Path> files() throws IOException {
        Path data = cluster.directory(VICTIM);
        return Directories.files(data, it -> true).stream()
                .map(data::resolve)
                .filter(it -> Files.isRegularFile(it) && it.toFile().length() > 0)
                .filter(it -> !kindOf(it).matches(".*(set-aside|damaged|cut-|native|LOG).*"));
    }

    private String kindOf(Path file) {
        return cluster.directory(VICTIM)
                .relativize(file)
                .toString()
                .replace('\\', '/')
                .replaceAll("/\\d+-\\d+/", "/")
                .replaceAll("\\d[-\\da-f]*", "N");
    }

    private Optional<Path> largest(String kind) throws IOException {
        long bytesMin = kind.endsWith(".sst") ? TABLE_BYTES_MIN : 1;
        return files().filter(it -> kindOf(it).equals(kind) && it.toFile().length() >= bytesMin)
                .max(Comparator.comparingLong(it -> it.toFile().length()));
    }

    /** In a row of a table, which queries read; otherwise in the middle, without the zeros that fill a file up. */
    private static void flipBit(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        int end = bytes.length;
        while (end > 1 && bytes[end - 1] == 0) {
            end--;
        }
        boolean isTable = file.getParent().endsWith("tables") && file.toString().endsWith(".sst");
        int row = isTable ? new String(bytes, StandardCharsets.ISO_8859_1).lastIndexOf("rows\0") : -1;
        bytes[row < 0 ? end / 2 : row] ^= 4;
        Files.write(file, bytes);
    }
}

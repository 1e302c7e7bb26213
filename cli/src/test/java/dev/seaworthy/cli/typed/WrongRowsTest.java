package dev.seaworthy.cli.typed;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.cli.Shell;
import dev.seaworthy.engine.core.HaltCode;
import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.node.NodeHalt;
import dev.seaworthy.storage.files.Directories;
import dev.seaworthy.typed.Query;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.Table;
import dev.seaworthy.typed.Transaction;
import dev.seaworthy.typed.store.Rows;
import dev.seaworthy.typed.store.TableSalvage;
import dev.seaworthy.typed.store.WriteBufferBudget;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Node 1 has lost a row, although all its checksums are right. No other node is blamed for that. */
@Tag("e2e")
@Timeout(120)
class WrongRowsTest {
    interface Counts {
        long add(String name);

        @Query
        long get(String name);

        record Rules(Transaction tx) implements Counts {
            static final Table<String, Long> COUNTS = Table.of("counts", String.class, Long.class);
            static final Service<Counts> SERVICE = Service.of(Counts.class, Rules::new);

            @Override
            public long add(String name) {
                return tx.put(COUNTS, name, get(name) + 1);
            }

            @Override
            public long get(String name) {
                return tx.get(COUNTS, name).orElse(0L);
            }
        }
    }

    @TempDir
    Path home;

    private Counts counts;

    /** Counts "a" and "b" twice, and takes "a" from node 1. */
    private Deployment start(Deployment.Kind kind, int size, boolean isAuditDue) throws Exception {
        Deployment cluster = new Deployment(kind, home, size, Counts.Rules.SERVICE);
        counts = cluster.client(Counts.class).blocking();
        List.of("a", "a", "b", "b").forEach(counts::add);
        lead(cluster);
        assertEquals(2, counts.get("b"));
        cluster.stop(1);
        Path database = databaseOf(cluster, 1);
        TableSalvage.change(database, new WriteBufferBudget(1 << 20), state -> {
            byte[] prefix = "counts\0".getBytes(ISO_8859_1);
            byte[] key =
                    state.rows().scan(prefix, Rows.endOf(prefix), false).next().getKey();
            return state.with(state.rows().with(key, null, state.rows().digest()));
        });
        if (isAuditDue) {
            Files.delete(database.resolve("tables/AUDITED"));
        }
        cluster.restart(1);
        return cluster;
    }

    private static Path databaseOf(Deployment cluster, long node) throws IOException {
        Path state = cluster.directory(node).resolve("state");
        return state.resolve(Directories.files(state, it -> it.endsWith("current/tables/CURRENT"))
                        .getFirst())
                .getParent()
                .getParent();
    }

    private static void lead(Deployment cluster) throws InterruptedException {
        while (cluster.leader() != 1) {
            cluster.transferLeadership();
        }
    }

    private static boolean has(Deployment cluster, long node, String metric) {
        try {
            return MetricsPage.metrics(cluster.clientAddress(node)).contains("\nseaworthy_" + metric + " 1.0");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Shell.Outcome status(Deployment cluster) {
        return Shell.run("status", "--endpoints=" + cluster.endpoints());
    }

    private void assertOnlyNode1IsRepaired(Deployment cluster, long count) throws Exception {
        Deployment.await(() -> has(cluster, 1, "durable_checkpoints_installed_total"));
        Deployment.await(() -> status(cluster).code() == 0);
        lead(cluster);
        assertEquals(count + 1, counts.add("a"));
        assertEquals(3, counts.add("b"));
        assertEquals(List.of(), cluster.halts);
        assertEquals(
                List.of(1L),
                cluster.nodes().stream()
                        .filter(it -> has(cluster, it, "durable_damaged_total"))
                        .toList());
    }

    @ParameterizedTest
    @EnumSource(names = {"MEMBERS_ON_DISK", "HOSTS_ON_DISK"})
    void databaseOfAnEarlierReleaseIsReplacedBeforeItIsUsed(Deployment.Kind kind) throws Exception {
        try (Deployment cluster = start(kind, 3, true)) {
            assertOnlyNode1IsRepaired(cluster, 2);
        }
    }

    @Test
    void followerThatMeetsItsWrongRowIsRepaired() throws Exception {
        try (Deployment cluster = start(Deployment.Kind.MEMBERS_ON_DISK, 3, false)) {
            if (cluster.leader() == 1) {
                cluster.transferLeadership();
            }
            assertEquals(3, counts.add("a"));

            assertOnlyNode1IsRepaired(cluster, 3);
        }
    }

    @Test
    void leaderThatHasUsedAWrongRowHaltsAndItsFollowersGoOn() throws Exception {
        try (Deployment cluster = start(Deployment.Kind.MEMBERS_ON_DISK, 3, false)) {
            lead(cluster);
            assertEquals(1, counts.add("a"));

            Deployment.await(() -> !cluster.halts.isEmpty());
            assertEquals(2, counts.add("a"));
            assertEquals(
                    List.of(HaltCode.DIVERGED),
                    cluster.halts.stream().map(NodeHalt::code).toList());
            assertTrue(cluster.halts.getFirst().evidence().contains("node 1 differs"), cluster.halts::toString);
        }
    }

    @Test
    void suchALeaderFindsItsOwnFaultIfNoMajorityAgrees() throws Exception {
        try (Deployment cluster = start(Deployment.Kind.MEMBERS_ON_DISK, 2, false)) {
            lead(cluster);
            assertEquals(1, counts.add("a"));

            assertOnlyNode1IsRepaired(cluster, 1);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"MEMBERS_ON_DISK", "HOSTS_ON_DISK"})
    void onlyCopyServesAndReportsItsDamageAlsoAfterARestart(Deployment.Kind kind) throws Exception {
        try (Deployment cluster = start(kind, 1, false)) {
            assertEquals(3, counts.add("b"));
            status(cluster).expect(0);
            String group = kind.hasHosts() ? " --group 1" : "";
            String save =
                    "snapshot save " + home.resolve("backup") + " --timeout 3s --endpoints " + cluster.endpoints();
            assertTrue(Shell.run((save + group).split(" ")).code() != 0);

            for (int start = 0; start < 2; start++) {
                assertEquals(3, counts.get("b"));
                assertTrue(has(cluster, 1, "durable_damaged_total") && has(cluster, 1, "raft_damaged"));
                String report = status(cluster).expect(1).out();
                assertTrue(report.contains("1 has a damaged database"), report);
                cluster.restartAll();
            }
        }
    }

    @Test
    void recoveryRebuildsAnOnlyCopyWithWhatWasWrittenOnTopOfTheWrongRow() throws Exception {
        try (Deployment cluster = start(Deployment.Kind.MEMBERS_ON_DISK, 1, true)) {
            assertEquals(1, counts.add("a"));
            assertEquals(3, counts.add("b"));
            cluster.stop(1);
            String data = cluster.directory(1).toString();
            Shell.run("storage", "verify", data).expect(1);

            Shell.run(
                            "recover",
                            "--force-new-cluster",
                            "--data=" + data,
                            "--state-machine=" + getClass().getName() + "::onDisk",
                            "--confirm=the others are permanently lost")
                    .expect(0);

            cluster.restart(1);
            assertEquals(2, counts.add("a"));
            assertEquals(4, counts.add("b"));
            status(cluster).expect(0);
        }
    }

    static DurableStateMachine.Factory onDisk() {
        return Counts.Rules.SERVICE.onDisk();
    }
}

package dev.seaworthy.cli.typed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.cli.Shell;
import dev.seaworthy.cli.recovery.ServiceBackups;
import dev.seaworthy.client.GroupClient;
import dev.seaworthy.client.KeyRouter;
import dev.seaworthy.server.repair.BackupFiles;
import dev.seaworthy.server.repair.BackupProgress;
import dev.seaworthy.service.EmbeddedGroupCluster;
import dev.seaworthy.service.GroupServer;
import dev.seaworthy.sim.bank.Bank;
import dev.seaworthy.sim.bank.BankChecks;
import dev.seaworthy.sim.bank.BankRules;
import dev.seaworthy.typed.CallFailedException;
import dev.seaworthy.typed.Relay;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.ServiceClient;
import dev.seaworthy.typed.TableAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The commands for all groups of a service, on real hosts. */
@Tag("e2e")
@Timeout(300)
class AllGroupsTest {
    private static final Service<Bank.Next> BANK = BankRules.NextRules.SERVICE.withTableAccess(TableAccess.WRITE);
    private static final List<String> NAMES =
            IntStream.range(0, 40).mapToObj(it -> "customer" + it).toList();

    @TempDir
    Path home;

    private final Queue<Long> receipts = new ConcurrentLinkedQueue<>();
    private final List<AutoCloseable> open = new ArrayList<>();
    private EmbeddedGroupCluster cluster;
    private GroupClient client;

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable it : open.reversed()) {
            it.close();
        }
        open.clear();
    }

    private void startHosts(String name, int hosts) throws IOException {
        cluster = EmbeddedGroupCluster.start(
                home.resolve(name), hosts, (_, host) -> host.durableStateMachines(_ -> BANK.onDisk()));
        client = new GroupClient(cluster.connectOptions().withTimeout(Duration.ofMinutes(1)));
        open.addAll(List.of(cluster, client));
        Relay relay = Relay.of(BANK).to(Bank.RECEIPTS, (_, id) -> receipts.add(id));
        for (GroupServer host : cluster.servers()) {
            host.addLeadershipListeners(relay.on(host.client()));
        }
    }

    private ServiceClient<Bank.Next> startBank(int hosts, int groups) throws IOException {
        startHosts("old", hosts);
        ServiceClient<Bank.Next> bank = ServiceClient.of(
                Bank.Next.class, client.shards(groups).createAll(hosts).join());
        NAMES.forEach(it -> bank.blocking().deposit(it, 10_000));
        return bank;
    }

    /** In the command, {@code ~} stands for the test's folder, and {@code @} for the cluster. */
    private Shell.Outcome run(String command) {
        String at = "--timeout 60s --endpoints "
                + String.join(",", cluster.connectOptions().members());
        return Shell.run(command.replace("@", at).replace("~", home.toString()).split(" "));
    }

    private long lines(String command) {
        return run(command).expect(0).out().lines().count();
    }

    private List<String> violatedIn(String backup) throws IOException {
        return new ServiceBackups(BackupFiles.verify(home.resolve(backup), BackupProgress.NONE), BackupProgress.NONE)
                .readAll(states -> BankChecks.violatedIn(states, null));
    }

    private static void await(BooleanSupplier condition) throws InterruptedException {
        while (!condition.getAsBoolean()) {
            Thread.sleep(100);
        }
    }

    private static long pay(ServiceClient<Bank.Next> bank, int number) {
        return bank.withIdempotencyKey("order " + number)
                .blocking()
                .pay(
                        NAMES.get(number % 40),
                        "order " + number,
                        number % 9 == 0 ? "nobody" : NAMES.get(number * 7 % 40),
                        3);
    }

    @Test
    void bankGoesFromFourGroupsToSixteenThroughABackupUnderLoad() throws Exception {
        ServiceClient<Bank.Next> old = startBank(3, 4);
        NAMES.forEach(it -> old.blocking().hold(50, it, Duration.ofHours(1).toMillis()));
        Map<Integer, Long> orders = new ConcurrentHashMap<>();
        AtomicBoolean pays = new AtomicBoolean(true);
        CompletableFuture<Void> load = CompletableFuture.runAsync(
                () -> IntStream.iterate(0, _ -> pays.get(), it -> it + 1).forEach(it -> orders.put(it, pay(old, it))),
                Thread.ofPlatform()::start);
        await(() -> orders.size() > 60);
        Map<Integer, Long> acknowledged = Map.copyOf(orders);
        long shortHold = old.blocking().hold(1, NAMES.getFirst(), 8_000);
        run("snapshot save ~/four --all-groups @").expect(0);
        pays.set(false);
        load.join();
        assertEquals(List.of(), violatedIn("four"));
        stop();

        startHosts("new", 3);
        run("snapshot restore ~/four --groups 16 @").expect(0);

        ServiceClient<Bank.Next> bank = ServiceClient.of(Bank.Next.class, client);
        assertEquals(16, bank.inEachGroup().size());
        acknowledged.forEach((number, id) -> {
            assertEquals(id, pay(bank, number));
            assertEquals(List.of(id), bank.blocking().orders(NAMES.get(number % 40), "order " + number));
        });
        assertFalse(orders.containsValue(pay(bank, 1_000_000)));
        await(() -> lines("service scan orders --all-groups @") == 0
                && !run("service scan holds --all-groups @").out().contains("\"id\":" + shortHold + "}"));
        assertEquals(40, lines("service scan holds --all-groups @"));
        run("snapshot save ~/sixteen --all-groups @").expect(0);
        assertEquals(List.of(), violatedIn("sixteen"));
        assertEquals(
                40 * (10_000 - 50),
                run("service scan accounts --all-groups @")
                        .out()
                        .lines()
                        .mapToLong(it -> Long.parseLong(it.replaceAll(".*\"balance\":(\\d+).*", "$1")))
                        .sum());
        assertThrows(CallFailedException.class, () -> pay(ServiceClient.of(Bank.Next.class, client.shards(4)), 1));
    }

    @Test
    void groupsOfDifferentMomentsAreNamedAndNotRestoredInSilence() throws Exception {
        ServiceClient<Bank.Next> bank = startBank(1, 2);
        run("snapshot save ~/mixed --all-groups @").expect(0);
        IntStream.range(1, 9).forEach(it -> pay(bank, it));
        await(() -> lines("service scan archive --all-groups @") == 8);
        run("snapshot save ~/later --all-groups @").expect(0);
        // As release 0.6.0 would have saved them.
        Files.copy(home.resolve("later/group-2"), home.resolve("mixed/group-2"), StandardCopyOption.REPLACE_EXISTING);
        Files.delete(home.resolve("mixed/consistent"));
        Files.delete(home.resolve("later/consistent"));

        run("snapshot verify ~/later").expect(0);
        String verdict = run("snapshot verify ~/mixed").expect(1).out();
        assertTrue(verdict.contains("group 1 lacks calls that the outbox payments of group 2 has delivered"), verdict);
        assertTrue(run("snapshot restore ~/mixed --replace @").expect(2).err().contains("--accept-gaps"));
        assertTrue(run("snapshot restore ~/mixed --replace --groups 3 @")
                .expect(2)
                .err()
                .contains("--accept-gaps"));
        assertEquals(8, lines("service scan archive --all-groups @"));
        assertTrue(run("snapshot restore ~/later/group-2 --replace @")
                .expect(0)
                .err()
                .contains("the groups [1]"));
        run("snapshot restore ~/mixed --replace --accept-gaps @").expect(0);
    }

    @Test
    void changeOfTheNumberFirstNamesWhatItCannotRoute() throws Exception {
        ServiceClient<Bank.Next> bank = startBank(1, 2);
        KeyRouter router = new KeyRouter(2);
        List<String> inFirst =
                NAMES.stream().filter(it -> router.groupOf(it) == 1).toList();
        bank.blocking().payDirectly(inFirst.get(0), inFirst.get(1), 1);
        run("snapshot save ~/together --all-groups @").expect(0);
        bank.inGroup(2).blocking().deposit(inFirst.getFirst(), 1);
        run("snapshot save ~/misplaced --all-groups @").expect(0);

        String misplaced = run("snapshot restore ~/misplaced --groups 3 --replace @")
                .expect(2)
                .err();
        assertTrue(misplaced.contains("the table accounts: its key \"" + inFirst.getFirst()), misplaced);
        String together = run("snapshot restore ~/together --groups 3 --replace @")
                .expect(2)
                .err();
        assertTrue(together.contains("payDirectly has used the table accounts"), together);
        String fewer = run("snapshot restore ~/together --groups 1 --replace --accept-separation @")
                .expect(2)
                .err();
        assertTrue(fewer.contains("group 2 would keep its old data"), fewer);
        assertTrue(run("snapshot restore ~/together --groups 3 --accept-separation @")
                .expect(2)
                .err()
                .contains("give --replace"));
        assertEquals(41, lines("service scan accounts --all-groups @"));

        run("snapshot restore ~/together --groups 3 --replace --accept-separation @")
                .expect(0);
        assertEquals(40, lines("service scan accounts --all-groups @"));
    }

    @Test
    void groupThatIsDownLeavesAnIncompleteBackupOfTheOthers() throws Exception {
        startHosts("old", 3);
        client.createGroup(1, List.of(1L)).join();
        client.createGroup(2, List.of(3L)).join();
        run("service call deposit ann 1 --group 1 @").expect(0);
        run("snapshot rotate ~/series --keep 1 --all-groups @").expect(0);
        cluster.stop(3);

        String output = run("snapshot rotate ~/series --keep 1 --all-groups @")
                .expect(1)
                .out();

        assertTrue(output.contains("incomplete") && output.contains("group 2 is missing"), output);
        try (var files = Files.walk(home.resolve("series"))) {
            assertEquals(2, files.filter(it -> it.endsWith("group-1")).count());
        }
        cluster.restart(3);
        run("service call deposit bob 1 --group 2 @").expect(0);
        run("snapshot rotate ~/series --keep 2 --all-groups @").expect(0);
        try (var files = Files.walk(home.resolve("series"))) {
            assertEquals(2, files.filter(it -> it.endsWith("group-2")).count());
        }
    }

    @Test
    void everyCommandOfTheServiceCoversAllGroups() throws Exception {
        ServiceClient<Bank.Next> bank = startBank(1, 3);
        client.createGroup(4, 1).join();
        long group = new KeyRouter(3).groupOf("ann");

        run("service call deposit ann 7 --all-groups @").expect(0);
        run("service call hold 2 ann 3600000 --all-groups @").expect(0);
        assertTrue(
                run("service call deposit ann 7 --groups 4 @").expect(2).err().contains("has 3 groups, not 4"));
        assertTrue(run("service scan accounts --key ann --all-groups @").out().startsWith("{\"group\":" + group + ","));
        run("service scan accounts --key bob --all-groups @").expect(1);
        run("service put accounts bob {\"balance\":0,\"deposited\":0,\"alias\":\"\"} --all-groups @")
                .expect(0);
        run("service scan accounts --key bob @ --group " + new KeyRouter(3).groupOf("bob"))
                .expect(0);
        run("service delete accounts bob --all-groups @").expect(0);
        assertTrue(run("service timers --pending --all-groups @").out().contains("release"));
        assertEquals(4, lines("service describe --json --all-groups @"));
        run("service retry --all --all-groups @").expect(0);
        run("service retry none --all-groups @").expect(1);
        assertEquals(4, lines("service suspend --all-groups @"));
        assertEquals(4, lines("service resume --all-groups @"));
        assertTrue(lines("service calls --all-groups @") > 40);
        run("service suspend --all-groups @").expect(0);
        List<Long> orders = IntStream.range(1, 9).mapToObj(it -> pay(bank, it)).toList();
        run("service export ~/export --all-groups @").expect(0);
        stop();
        assertEquals(List.of(), List.copyOf(receipts));

        startHosts("new", 1);
        client.shards(4).createAll(1).join();
        run("service import ~/export --all-groups @").expect(0);
        run("service import ~/export --all-groups @").expect(0);
        await(() -> lines("service scan archive --all-groups @") == 8);
        await(() -> receipts.containsAll(orders));
        assertTrue(run("service timers --pending --all-groups @").out().contains("\"routedBy\":\"ann\""));
        client.deleteGroup(4).join();
        run("snapshot save ~/imported --all-groups @").expect(0);
        assertEquals(List.of(), violatedIn("imported"));
        ServiceClient<Bank.Next> other = ServiceClient.of(Bank.Next.class, client.shards(4));
        assertThrows(CallFailedException.class, () -> pay(other, 1));
        assertThrows(
                CompletionException.class,
                other.forKey("ann").subscribe(Bank.ORDERED, _ -> {}).end()::join);
    }

    @Test
    void commandThatOnlyReadsDoesNotRecordAMistypedNumber() throws Exception {
        startHosts("old", 1);
        client.shards(3).createAll(1).join();
        Files.writeString(home.resolve("rows"), "");

        run("service import ~/rows --check --groups 2 @").expect(0);
        run("service call orders ann none --groups 2 @").expect(0);

        run("service call deposit ann 7 --groups 3 @").expect(0);
        assertTrue(
                run("service call orders ann none --groups 2 @").expect(2).err().contains("has 3 groups, not 2"));
    }

    /** A host announces a full disk in the same way. */
    @Test
    void hostThatIsAboutToStopGetsNoNewReplicas() throws Exception {
        startHosts("old", 3);
        run("host drain 3 --leaders @").expect(0);
        await(() -> run("host list @").out().contains("degraded"));

        cluster.server(1).client().shards(6).createAll(1).join();

        assertEquals(0, run("host list --json @").json().at("/hosts/2/replicas").asInt());
    }
}

package dev.seaworthy.bench.typed;

import static java.util.Objects.requireNonNullElse;

import dev.seaworthy.bench.machine.MachineCpuTime;
import dev.seaworthy.bench.machine.Spread;
import dev.seaworthy.bench.machine.Turns;
import dev.seaworthy.service.EmbeddedCluster;
import dev.seaworthy.service.RaftServer;
import dev.seaworthy.service.RaftServerBuilder;
import dev.seaworthy.storage.files.Directories;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.ServiceClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code typed}: what the typed layer costs. */
@Command(
        name = "typed",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Commands per second of a typed service and of the same one in bytes, in memory and on LevelDB."
                + " Three members and their caller share this JVM. With --against or --jraft,"
                + " compares the typed service"
                + " with another release or with SOFAJRaft instead, each on three processes.")
public final class TypedBench implements Callable<Integer> {
    static final int ACCOUNTS = 100_000;
    private static final int IN_FLIGHT = 256;

    @Option(names = "--dir", paramLabel = "DIR", description = "Where to write; default: the current directory.")
    private Path directory = Path.of("");

    @Option(names = "--warm-up", paramLabel = "SECONDS", description = "For each service; default: 30.")
    private int warmUpSeconds = 30;

    @Option(names = "--runs", paramLabel = "N", description = "For each service; default: 9, or 5 on processes.")
    private Integer runs;

    @Option(names = "--seconds", paramLabel = "SECONDS", description = "Of each run; default: 3, or 2 on processes.")
    private Integer seconds;

    @Option(names = "--index", description = "Compare a declared index with a second table instead.")
    private boolean comparesIndexes;

    @ArgGroup(exclusive = false)
    private ProcessComparison comparison;

    private interface Deposits extends Function<String, CompletableFuture<?>> {}

    private record Subject(
            String name, BiConsumer<Long, RaftServerBuilder> members, Function<RaftServer, Deposits> client) {}

    @Override
    public Integer call() throws Exception {
        if (comparison != null) {
            comparison.run(directory, warmUpSeconds, requireNonNullElse(runs, 5), requireNonNullElse(seconds, 2));
            return 0;
        }
        for (boolean onDisk : List.of(false, true)) {
            String store = onDisk ? "on disk" : "in memory";
            if (comparesIndexes) {
                compare(
                        store,
                        typed("index", IndexedAccounts.Declared.SERVICE, onDisk),
                        typed("second table", IndexedAccounts.SecondTable.SERVICE, onDisk));
            } else {
                compare(store, typed("typed", Accounts.Rules.SERVICE, onDisk), bytes(onDisk));
            }
        }
        return 0;
    }

    private static Subject typed(String name, Service<Accounts> service, boolean onDisk) {
        return new Subject(
                name,
                onDisk
                        ? (id, it) -> it.durableStateMachine(service.onDisk())
                        : (id, it) -> it.stateMachine(service.inMemory()),
                leader -> {
                    ServiceClient<Accounts> client = ServiceClient.of(Accounts.class, leader);
                    return account -> client.callAsync(it -> it.deposit(account, 100));
                });
    }

    private static Subject bytes(boolean onDisk) {
        return new Subject(
                "bytes",
                onDisk
                        ? (id, it) -> it.durableStateMachine(ByteAccounts.OnDisk::new)
                        : (id, it) -> it.stateMachine(new ByteAccounts.InMemory()),
                leader -> account -> leader.execute(ByteAccounts.command(account, 100)));
    }

    private void compare(String store, Subject first, Subject second) throws Exception {
        Path root = Files.createTempDirectory(directory.toAbsolutePath(), "typed-bench");
        try (EmbeddedCluster one = EmbeddedCluster.start(root.resolve("first"), 3, first.members());
                EmbeddedCluster other = EmbeddedCluster.start(root.resolve("second"), 3, second.members())) {
            List<Supplier<Deposits>> services = List.of(
                    () -> first.client().apply(leaderOf(one)),
                    () -> second.client().apply(leaderOf(other)));
            Turns.take(warmUpSeconds, services, it -> rateOf(it.get(), 1));
            MachineCpuTime before = MachineCpuTime.now();
            List<List<Double>> rates = Turns.take(
                    requireNonNullElse(runs, 9), services, it -> rateOf(it.get(), requireNonNullElse(seconds, 3)));
            System.out.printf(
                    Locale.ROOT,
                    "%s: %s %,.0f, %s %,.0f commands/s; ratio %s; CPU steal %.0f %%%n",
                    store,
                    first.name(),
                    Spread.of(rates.get(0), it -> it).median(),
                    second.name(),
                    Spread.of(rates.get(1), it -> it).median(),
                    Spread.ofRatios(rates.get(0), rates.get(1), it -> it),
                    100 * MachineCpuTime.now().since(before).stolenShare());
        } finally {
            Directories.delete(root);
        }
    }

    private static RaftServer leaderOf(EmbeddedCluster cluster) {
        return cluster.server(Math.max(1, cluster.server(1).leaderId()));
    }

    private static double rateOf(Deposits deposits, int seconds) {
        ArrayDeque<CompletableFuture<?>> pending = new ArrayDeque<>();
        long begun = System.nanoTime();
        long count = 0;
        for (; System.nanoTime() - begun < TimeUnit.SECONDS.toNanos(seconds); count++) {
            pending.add(deposits.apply("account-" + ThreadLocalRandom.current().nextInt(ACCOUNTS)));
            if (pending.size() == IN_FLIGHT) {
                pending.remove().join();
            }
        }
        pending.forEach(CompletableFuture::join);
        return count * 1e9 / (System.nanoTime() - begun);
    }
}

package dev.seaworthy.cli.typed;

import static dev.seaworthy.cli.typed.Deployment.assertRefused;
import static dev.seaworthy.cli.typed.Deployment.await;
import static dev.seaworthy.cli.typed.Scripts.ROWS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.cli.typed.Deployment.Kind;
import dev.seaworthy.cli.typed.Scripts.Calls;
import dev.seaworthy.cli.typed.Scripts.Script;
import dev.seaworthy.depth.DefaultCases;
import dev.seaworthy.typed.ServiceClient;
import dev.seaworthy.typed.Transaction;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("e2e")
@Timeout(300)
class LargeCallTest {
    private static final int ROWS_PER_MEBIBYTE = 16;
    private static final String ROW = "x".repeat((1 << 20) / ROWS_PER_MEBIBYTE);
    private static final int HEAP_MEBIBYTES = 80;

    @TempDir
    Path home;

    private static Script writing(int mebibytes) {
        return tx -> {
            IntStream.range(0, mebibytes * ROWS_PER_MEBIBYTE).forEach(i -> Scripts.append(tx, ROW));
            return "" + tx.size(ROWS) / ROWS_PER_MEBIBYTE;
        };
    }

    private static String mebibytes(Transaction tx) {
        return "" + (tx.scan(ROWS).values().mapToLong(String::length).sum() >> 20);
    }

    @ParameterizedTest
    @EnumSource(names = {"MEMBERS_IN_MEMORY", "HOSTS_ON_DISK"})
    @DefaultCases(1)
    void callWritesSixtyMebibytesOnceAlthoughItsLeaderStops(Kind kind) throws Exception {
        Scripts scripts = new Scripts();
        try (Deployment cluster = new Deployment(kind, home, 3, scripts.service)) {
            ServiceClient<Calls> client = cluster.client(Calls.class);
            assertRefused(
                    "run",
                    "limit of " + (64 << 20) + " bytes",
                    () -> client.blocking().run(scripts.add(writing(64))));

            long leader = cluster.leader();
            long committed = cluster.commitIndex(leader);
            String large = scripts.add(writing(60));
            CompletableFuture<String> call = client.callAsync(it -> it.run(large));
            // Then the first parts of the outcome are committed.
            await(() -> call.isDone() || cluster.commitIndex(leader) > committed + 4);
            cluster.stop(leader);
            assertEquals("60", call.join());
            assertEquals("60", client.blocking().read(scripts.add(LargeCallTest::mebibytes)));

            assertEquals(List.of(), cluster.halts);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"-XX:+UseG1GC", "-XX:+UseSerialGC"})
    @DefaultCases(1)
    void callThatHoldsMoreThanTheHeapFailsAlone(String collector) throws Exception {
        ChildJvm.assertSucceeds(getClass(), home, "-Xmx" + HEAP_MEBIBYTES + "m", collector, "-XX:TieredStopAtLevel=1");
    }

    public static void main(String[] arguments) throws Exception {
        Scripts scripts = new Scripts();
        try (Deployment cluster = new Deployment(Kind.MEMBERS_ON_DISK, Path.of(arguments[0]), 1, scripts.service)) {
            Calls calls = cluster.client(Calls.class).blocking();
            IntStream.range(0, HEAP_MEBIBYTES / 2).forEach(i -> calls.run(scripts.add(writing(2))));
            String collecting =
                    scripts.add(tx -> "" + tx.scan(ROWS).values().toList().size());
            // Not an OutOfMemoryError, which could have struck any thread.
            assertRefused("run", "what it holds of the rows", () -> calls.run(collecting));
            assertRefused("read", "what it holds of the rows", () -> calls.read(collecting));
            String streaming = scripts.add(LargeCallTest::mebibytes);
            assertEquals("80 80", calls.run(streaming) + " " + calls.read(streaming));

            // The heap has room for these rows, but not for their copy in the outcome.
            assertRefused("run", "OutOfMemoryError", () -> calls.run(scripts.add(writing(HEAP_MEBIBYTES / 2 - 4))));
            assertEquals("81", calls.run(scripts.add(writing(1))));
            assertEquals(List.of(), cluster.halts);
        }
    }
}

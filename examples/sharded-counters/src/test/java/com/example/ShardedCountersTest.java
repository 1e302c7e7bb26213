package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.client.ConnectOptions;
import dev.seaworthy.client.GroupClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Three hosts as processes, which are killed with SIGKILL while every shard is being written. */
@Timeout(300)
class ShardedCountersTest {
    @TempDir
    Path home;

    /** Three addresses for clients, then three for hosts. */
    private final List<String> addresses = freeAddresses(6);

    private final Map<Integer, Process> hosts = new HashMap<>();
    private final List<Writer> writers = new ArrayList<>();
    private volatile boolean writing = true;

    @Test
    void noAcknowledgedWriteIsLostOrAppliedTwice() throws Exception {
        for (int id = 1; id <= 3; id++) {
            start(id);
        }
        ConnectOptions options = ConnectOptions.of(addresses.subList(0, 3).toArray(String[]::new));
        try (GroupClient client = new GroupClient(options.withTimeout(Duration.ofMinutes(2)))) {
            ShardedCounters counters = new ShardedCounters(client);
            counters.createShards();
            for (int i = 0; i < 4 * ShardedCounters.SHARDS; i++) {
                writers.add(new Writer(counters, "key-" + i));
            }
            writers.forEach(Writer::write);
            awaitWrites();

            int leader = (int) counters.shardOf("key-0").status().join().leaderId();
            kill(leader);
            awaitWrites();
            start(leader);
            // From now on, every majority needs the restarted host.
            kill(leader % 3 + 1);
            awaitWrites();

            writing = false;
            for (Writer writer : writers) {
                assertEquals(writer.ended.get(), counters.get(writer.key).join(), writer.key);
            }
        }
    }

    private void awaitWrites() throws InterruptedException {
        writers.forEach(writer -> writer.acknowledged.drainPermits());
        for (Writer writer : writers) {
            if (!writer.ended.isDone()) {
                writer.acknowledged.acquire(10);
            }
        }
    }

    /** Increments a key of its own, one command at a time, so every answer must be the next number. */
    private final class Writer {
        final ShardedCounters counters;
        final String key;
        final Semaphore acknowledged = new Semaphore(0);
        final CompletableFuture<Long> ended = new CompletableFuture<>();
        long count;

        Writer(ShardedCounters counters, String key) {
            this.counters = counters;
            this.key = key;
        }

        void write() {
            counters.increment(key).thenAccept(this::onAnswer).exceptionally(failure -> {
                ended.completeExceptionally(failure);
                acknowledged.release(10);
                return null;
            });
        }

        private void onAnswer(long value) {
            assertEquals(++count, value, key);
            acknowledged.release();
            if (writing) {
                write();
            } else {
                ended.complete(count);
            }
        }
    }

    private void start(int id) throws IOException {
        ProcessBuilder host = new ProcessBuilder(
                System.getProperty("java.home") + "/bin/java",
                "-XX:TieredStopAtLevel=1",
                "-Xmx256m",
                "-cp",
                System.getProperty("java.class.path"),
                CounterHost.class.getName(),
                Integer.toString(id),
                home.resolve("host-" + id).toString(),
                "1=" + addresses.get(3) + ",2=" + addresses.get(4) + ",3=" + addresses.get(5),
                addresses.get(id - 1));
        Path log = Path.of("target", "host-" + id + ".log");
        hosts.put(id, host.redirectError(ProcessBuilder.Redirect.appendTo(log.toFile())).start());
    }

    private void kill(int id) throws InterruptedException {
        hosts.remove(id).destroyForcibly().waitFor();
    }

    @AfterEach
    void killAll() throws InterruptedException {
        for (int id : List.copyOf(hosts.keySet())) {
            kill(id);
        }
    }

    private static List<String> freeAddresses(int count) {
        Set<String> free = new LinkedHashSet<>();
        while (free.size() < count) {
            try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                free.add("127.0.0.1:" + socket.getLocalPort());
            } catch (IOException e) {
                throw new IllegalStateException("no port is free", e);
            }
        }
        return List.copyOf(free);
    }
}

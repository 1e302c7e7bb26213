package dev.seaworthy.service;

import static dev.seaworthy.service.JetcdTest.bytes;
import static dev.seaworthy.service.JetcdTest.got;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.common.exception.CompactedException;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.watch.WatchEvent;
import io.etcd.jetcd.watch.WatchResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Watches through jetcd, an independent etcd client, with three members. */
@Timeout(value = 120, unit = TimeUnit.SECONDS)
@SuppressWarnings("try") // a watch works by being open
@Tag("slow")
class JetcdWatchTest {
    @TempDir
    static Path home;

    private static Servers servers;
    /** Talks to one member that does not lead when the tests begin. */
    private static Client client;

    private static long member;

    private final BlockingQueue<WatchResponse> responses = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> events = new LinkedBlockingQueue<>();

    @BeforeAll
    static void start() throws Exception {
        servers = new Servers(home.resolve("c"), 3, Duration.ofSeconds(20));
        member = servers.awaitFollower();
        client = Client.builder().endpoints("http://" + servers.address(member)).build();
    }

    @AfterAll
    static void stop() {
        client.close();
        servers.close();
    }

    private static long put(String key, String value) throws Exception {
        return got(client.getKVClient().put(bytes(key), bytes(value)))
                .getHeader()
                .getRevision();
    }

    private static Watch.Watcher watch(String key, WatchOption.Builder options, Consumer<WatchResponse> taker) {
        return client.getWatchClient().watch(bytes(key), options.build(), taker);
    }

    /** Notes each event as type, key, value and the value before. */
    private void note(WatchResponse response) {
        for (WatchEvent event : response.getEvents()) {
            events.add(event.getEventType() + " " + event.getKeyValue().getKey() + "="
                    + event.getKeyValue().getValue() + " after ["
                    + event.getPrevKV().getValue() + "]");
        }
    }

    private void seesNext(String... expected) throws InterruptedException {
        for (String event : expected) {
            assertEquals(event, events.take());
        }
    }

    @Test
    void watchFromARevisionSeesAllEventsUnderItsPrefixWithPreviousValues() throws Exception {
        put("from/a", "0");
        long first = put("from/a", "1");
        put("from", "another key");
        put("from/b", "2");
        WatchOption.Builder options =
                WatchOption.builder().isPrefix(true).withRevision(first).withPrevKV(true);
        try (Watch.Watcher watcher = watch("from/", options, this::note)) {
            seesNext("PUT from/a=1 after [0]", "PUT from/b=2 after []");
            got(client.getKVClient().delete(bytes("from/a")));
            seesNext("DELETE from/a= after [1]");
        }
    }

    @Test
    void watchOmitsFilteredEvents() throws Exception {
        long first = put("filter", "1");
        got(client.getKVClient().delete(bytes("filter")));
        put("filter", "2");
        WatchOption.Builder puts = WatchOption.builder().withRevision(first).withNoDelete(true);
        try (Watch.Watcher watcher = watch("filter", puts, this::note)) {
            seesNext("PUT filter=1 after []", "PUT filter=2 after []");
        }
        WatchOption.Builder deletes = WatchOption.builder().withRevision(first).withNoPut(true);
        try (Watch.Watcher watcher = watch("filter", deletes, this::note)) {
            seesNext("DELETE filter= after []");
        }
        assertNull(events.poll());
    }

    @Test
    void watchGetsAProgressNotificationOnRequest() throws Exception {
        try (Watch.Watcher watcher = watch("quiet", WatchOption.builder().withCreateNotify(true), responses::add)) {
            assertTrue(responses.take().isCreatedNotify());
            long last = put("elsewhere", "x");
            long seen = 0;
            while (seen < last) { // The watch may be at another member than the put was, and that a moment behind.
                client.getWatchClient().requestProgress();
                WatchResponse progress = responses.take();
                assertTrue(progress.isProgressNotify());
                seen = progress.getHeader().getRevision();
            }
        }
    }

    @Test
    void watchesOfOneClientDoNotDisturbEachOther() throws Exception {
        BlockingQueue<WatchResponse> others = new LinkedBlockingQueue<>();
        long first = put("many/a", "1");
        put("many/b", "2");
        WatchOption.Builder all = WatchOption.builder().isPrefix(true).withRevision(first);
        try (Watch.Watcher one = watch("many/", all, this::note)) {
            try (Watch.Watcher two = watch("many/b", WatchOption.builder().withRevision(first), others::add)) {
                seesNext("PUT many/a=1 after []", "PUT many/b=2 after []");
                assertEquals(
                        bytes("2"),
                        others.take().getEvents().get(0).getKeyValue().getValue());
            }
            put("many/b", "3");
            seesNext("PUT many/b=3 after []");
            assertNull(others.poll());
        }
    }

    @Test
    void aWatchOfCompactedRevisionsFailsWithTheCompaction() throws Exception {
        KV kv = client.getKVClient();
        long first = put("compacted", "1");
        long last = put("compacted", "2");
        got(kv.compact(last));
        CompletableFuture<Throwable> failure = new CompletableFuture<>();
        WatchOption option = WatchOption.builder().withRevision(first).build();
        try (Watch.Watcher watcher = client.getWatchClient()
                .watch(bytes("compacted"), option, Watch.listener(this::note, failure::complete))) {
            CompactedException told = assertInstanceOf(CompactedException.class, got(failure));
            assertEquals(last, told.getCompactedRevision());
        }
        try (Watch.Watcher watcher = watch("compacted", WatchOption.builder().withRevision(last), this::note)) {
            seesNext("PUT compacted=2 after []");
        }
    }

    @Test
    void watchResumesAfterARestartOfItsMember() throws Exception {
        long first = put("resumed", "1");
        try (Watch.Watcher watcher = watch("resumed", WatchOption.builder().withRevision(first), this::note)) {
            seesNext("PUT resumed=1 after []");
            servers.stop(member);
            long other = List.of(1L, 2L, 3L).stream()
                    .filter(it -> it != member)
                    .findFirst()
                    .orElseThrow();
            try (Client elsewhere = Client.builder()
                    .endpoints("http://" + servers.address(other))
                    .build()) {
                got(elsewhere.getKVClient().put(bytes("resumed"), bytes("2")));
            }
            servers.start(member);
            seesNext("PUT resumed=2 after []");
            put("resumed", "3");
            seesNext("PUT resumed=3 after []");
        }
    }
}

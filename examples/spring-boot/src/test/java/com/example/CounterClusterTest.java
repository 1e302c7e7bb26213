package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
class CounterClusterTest {
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Member> members = new ArrayList<>();
    private final Set<Long> counts = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean done = new AtomicBoolean();

    @AfterEach
    void stop() {
        threads.shutdownNow();
        members.forEach(Member::close);
    }

    @Test
    void leaderStopsUnderLoadWithoutAFailedOrDoubledRequest(@TempDir Path data) throws Exception {
        start(data);
        members.get(0).increment("first");
        Member leader = members.get((int) members.get(0).server().leaderId() - 1);
        List<Member> others = members.stream().filter(it -> it != leader).toList();
        List<Future<?>> clients = new ArrayList<>();
        for (Member member : List.of(leader, leader, leader, leader, others.get(0), others.get(1))) {
            clients.add(threads.submit(() -> increment(member, others.get(0))));
        }

        awaitMoreRequests(clients);
        leader.close();
        awaitMoreRequests(clients);
        done.set(true);
        for (Future<?> client : clients) {
            client.get();
        }
        assertEquals(String.valueOf(counts.size() + 1), others.get(1).get("/counter").body());
        assertEquals(200, others.get(0).health("readiness"));

        // Without a quorum, a restart would not help.
        others.get(1).close();
        assertEquals(503, others.get(0).health("readiness"));
        assertEquals(200, others.get(0).health("liveness"));
        others.get(0).close();
    }

    /** A member that stops may refuse a connection, but must not answer with an error. */
    private Void increment(Member member, Member fallback) throws Exception {
        while (!done.get()) {
            String key = UUID.randomUUID().toString();
            try {
                assertTrue(counts.add(member.increment(key)));
            } catch (IOException refused) {
                assertTrue(counts.add(fallback.increment(key)));
            }
        }
        return null;
    }

    private void awaitMoreRequests(List<Future<?>> clients) throws InterruptedException {
        int goal = counts.size() + 100;
        while (counts.size() < goal && clients.stream().noneMatch(Future::isDone)) {
            Thread.sleep(10);
        }
    }

    /** New members wait for each other, so they start at the same time. */
    private void start(Path data) throws Exception {
        // Boot cannot configure one Logback from several threads.
        System.setProperty("org.springframework.boot.logging.LoggingSystem", "none");
        String list;
        try (var a = new ServerSocket(0);
                var b = new ServerSocket(0);
                var c = new ServerSocket(0)) {
            list = "1=127.0.0.1:%d,2=127.0.0.1:%d,3=127.0.0.1:%d"
                    .formatted(a.getLocalPort(), b.getLocalPort(), c.getLocalPort());
        }
        List<Future<Member>> starts = Stream.of(1, 2, 3)
                .map(id -> threads.submit(() -> Member.start(id, list, data)))
                .toList();
        for (Future<Member> start : starts) {
            members.add(start.get());
        }
    }
}

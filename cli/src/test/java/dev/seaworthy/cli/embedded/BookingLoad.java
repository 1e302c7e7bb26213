package dev.seaworthy.cli.embedded;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import dev.seaworthy.cli.embedded.Bookings.Booking;
import dev.seaworthy.typed.ServiceClient;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Four callers that book without a pause, and a subscriber. Any failed call fails the test. */
final class BookingLoad implements AutoCloseable {
    private final Queue<Booking> acknowledged = new ConcurrentLinkedQueue<>();
    private final BlockingQueue<Long> events = new LinkedBlockingQueue<>();
    private final List<CompletableFuture<Void>> callers;
    private volatile boolean stopped;

    BookingLoad(ServiceClient<Bookings> client) {
        client.subscribe(Bookings.SETTLED, events::add).started().join();
        callers = Stream.generate(() -> CompletableFuture.runAsync(
                        () -> {
                            while (!stopped) {
                                acknowledged.add(client.blocking().book());
                            }
                        },
                        task -> new Thread(task, "booking-load").start()))
                .limit(4)
                .toList();
    }

    /** Waits for a hundred further commands. */
    void awaitProgress() throws InterruptedException {
        int wanted = acknowledged.size() + 100;
        CounterLogic.await(() -> {
            callers.forEach(it -> it.getNow(null));
            return acknowledged.size() >= wanted;
        });
    }

    /** Stops, checks that each command and each timer ran once, and returns the rows that every replica must have. */
    List<Booking> finish() throws InterruptedException {
        close();
        callers.forEach(CompletableFuture::join);
        List<Booking> rows = acknowledged.stream()
                .sorted(Comparator.comparingLong(Booking::id))
                .map(it -> new Booking(it.id(), it.time(), it.reference(), 1))
                .toList();
        List<Long> ids = LongStream.rangeClosed(1, rows.size()).boxed().toList();
        assertEquals(ids, rows.stream().map(Booking::id).toList());
        List<Long> settled = new ArrayList<>();
        while (settled.size() < ids.size()) {
            Long id = events.poll(1, TimeUnit.MINUTES);
            assertNotNull(id, "only " + settled.size() + " of " + ids.size() + " events have arrived");
            settled.add(id);
        }
        assertEquals(ids, settled.stream().sorted().toList());
        return rows;
    }

    /** Reads the whole table. */
    static List<Booking> rowsOf(Bookings service) {
        List<Booking> rows = new ArrayList<>();
        for (List<Booking> page = service.page(0); !page.isEmpty(); page = service.page(rows.size())) {
            rows.addAll(page);
        }
        return rows;
    }

    @Override
    public void close() {
        stopped = true;
    }
}

package dev.seaworthy.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.ByteString;
import dev.seaworthy.etcd.WatchCreateRequest;
import dev.seaworthy.etcd.WatchProgressRequest;
import dev.seaworthy.etcd.WatchRequest;
import dev.seaworthy.etcd.WatchResponse;
import dev.seaworthy.kv.Compact;
import dev.seaworthy.kv.DeleteRange;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.KvCodec;
import dev.seaworthy.kv.KvCommand;
import dev.seaworthy.kv.KvStateMachine;
import dev.seaworthy.kv.Put;
import dev.seaworthy.kv.StoreView;
import dev.seaworthy.kv.watch.Watch;
import dev.seaworthy.kv.watch.Watcher;
import dev.seaworthy.service.ops.Meters;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Tests what the watchers' thread does between two steps of the replica's, and with a client that reads slowly. */
class WatchingTest {
    private static final byte[] KEY = {'k'};

    private final KvStateMachine machine = new KvStateMachine();
    private StoreView published = machine.view();
    private final ArrayDeque<Runnable> work = new ArrayDeque<>();
    private final Watching watching = new Watching(published, work::add, ApiOptions.DEFAULT.maxRequestBytes());

    /** A client that takes one message, and then none until it has {@link #room} again. */
    private static final class Slow extends ServerCallStreamObserver<WatchResponse> {
        private boolean room = true;
        private int requests;
        private final List<WatchResponse> responses = new ArrayList<>();
        private Status failure;

        @Override
        public boolean isReady() {
            return room;
        }

        @Override
        public void onNext(WatchResponse response) {
            responses.add(response);
            room = false;
        }

        @Override
        public void request(int count) {
            requests += count;
        }

        @Override
        public boolean isCancelled() {
            return false;
        }

        @Override
        public void setOnCancelHandler(Runnable handler) {}

        @Override
        public void setOnReadyHandler(Runnable handler) {}

        @Override
        public void setCompression(String compression) {}

        @Override
        public void setMessageCompression(boolean enable) {}

        @Override
        public void disableAutoInboundFlowControl() {}

        @Override
        public void disableAutoRequest() {}

        @Override
        public void onError(Throwable told) {
            failure = Status.fromThrowable(told);
        }

        @Override
        public void onCompleted() {}
    }

    /** Does what the replica's thread does first; returns what it does next. */
    private Runnable apply(KvCommand command) {
        StoreView before = published;
        machine.apply(machine.lastApplied() + 1, 0, KvCodec.encode(command));
        StoreView now = machine.view();
        published = now;
        return () -> watching.moved(before, now);
    }

    private void work() {
        while (!work.isEmpty()) {
            work.remove().run();
        }
    }

    @Test
    void aWatcherThatKeepsPaceSeesWhatIsCompactedAtThatMoment() {
        Watcher watcher = watching.add(Watch.of(KeyRange.single(KEY), 0), null, () -> {});
        watching.take(watcher, 1);
        apply(new Put(KEY, KEY, false)).run();
        apply(new Put(KEY, KEY, false)).run();
        Runnable next = apply(new Compact(machine.revision()));
        work();
        next.run();
        work();
        assertEquals(0, watching.compacted(watcher));
        assertEquals(2, watching.take(watcher, Long.MAX_VALUE).size());
    }

    @Test
    void aClientIsHeardAlthoughItsEventsNeverEnd() {
        Slow client = new Slow();
        Headers headers = new Headers(1, 1, new Leadership(leader -> {}));
        WatchStream stream = new WatchStream(watching, client, Runnable::run, headers, new Meters());
        WatchCreateRequest create =
                WatchCreateRequest.newBuilder().setKey(ByteString.copyFrom(KEY)).build();
        stream.handle(WatchRequest.newBuilder().setCreateRequest(create).build());
        for (int i = 0; i < 10; i++) {
            apply(new Put(KEY, KEY, false)).run();
            work();
            client.room = true;
            stream.send();
        }
        assertNotEquals(0, client.requests);
    }

    @Test
    void aConnectionThatIsBusyHoldsBackItsEventsAndGetsThemAllAfterwards() {
        Slow client = new Slow();
        ArrayDeque<Runnable> connection = new ArrayDeque<>();
        Headers headers = new Headers(1, 1, new Leadership(leader -> {}));
        WatchStream stream = new WatchStream(watching, client, connection::add, headers, new Meters());
        WatchCreateRequest.Builder wish = WatchCreateRequest.newBuilder().setKey(ByteString.copyFrom(KEY));
        for (int i = 0; i < 100; i++) {
            stream.handle(WatchRequest.newBuilder().setCreateRequest(wish).build());
            client.room = true;
            work();
        }
        client.responses.clear();
        apply(new Put(KEY, new byte[Outbox.ROOM_BYTES / 10], false)).run();
        work();
        connection.remove().run();
        assertEquals(10, client.responses.size());
        for (int i = 0; i < 9; i++) {
            client.room = true;
            work();
            connection.remove().run();
        }
        assertEquals(
                LongStream.range(0, 100).boxed().toList(),
                client.responses.stream()
                        .map(WatchResponse::getWatchId)
                        .sorted()
                        .toList());
    }

    @Test
    void aWatchFromARevisionThatThisMemberLacksIsNotSetBackByNewsOfProgress() {
        Slow client = new Slow();
        Headers headers = new Headers(1, 1, new Leadership(leader -> {}));
        WatchStream stream = new WatchStream(watching, client, Runnable::run, headers, new Meters());
        WatchCreateRequest.Builder wish = WatchCreateRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("idle"))
                .setProgressNotify(true)
                .setStartRevision(machine.revision() + 2);
        stream.handle(WatchRequest.newBuilder().setCreateRequest(wish).build());
        WatchRequest ask = WatchRequest.newBuilder()
                .setProgressRequest(WatchProgressRequest.getDefaultInstance())
                .build();
        for (int told : List.of(0, 2)) {
            client.responses.clear();
            client.room = true;
            stream.handle(ask);
            client.room = true;
            stream.notifyOfProgress();
            assertEquals(told, client.responses.size());
            apply(new Put(KEY, KEY, false)).run();
            work();
        }
    }

    @Test
    void onlyAnIdleWatchThatAsksForItIsNotifiedOfProgress() {
        Slow client = new Slow();
        Headers headers = new Headers(1, 1, new Leadership(leader -> {}));
        WatchStream stream = new WatchStream(watching, client, Runnable::run, headers, new Meters());
        WatchCreateRequest.Builder wish = WatchCreateRequest.newBuilder().setKey(ByteString.copyFromUtf8("idle"));
        stream.handle(WatchRequest.newBuilder().setCreateRequest(wish).build());
        wish.setProgressNotify(true).setKey(ByteString.copyFrom(KEY));
        stream.handle(WatchRequest.newBuilder().setCreateRequest(wish).build());
        wish.setKey(ByteString.copyFromUtf8("idle"));
        stream.handle(WatchRequest.newBuilder().setCreateRequest(wish).build());
        apply(new Put(KEY, KEY, false)).run();
        for (int i = 0; i < 5; i++) {
            client.room = true;
            work();
            stream.send();
        }
        client.responses.clear();
        client.room = true;
        stream.notifyOfProgress();
        WatchResponse progress = WatchResponse.newBuilder()
                .setHeader(headers.at(machine.revision()))
                .setWatchId(2)
                .build();
        assertEquals(List.of(progress), client.responses);
    }

    @Test
    void whoeverWaitsOrComesWhileTheMemberStopsIsToldToAskAnother() {
        Headers headers = new Headers(1, 1, new Leadership(leader -> {}));
        WatchService service = new WatchService(watching, headers, new Meters(), () -> Runnable::run);
        Watch next = Watch.of(KeyRange.single(KEY), 0);
        Slow early = new Slow();
        Slow late = new Slow();
        service.watch(early);
        CompletableFuture<Void> waits = watching.next(next, Context.ROOT);
        work();
        service.stop();
        service.watch(late);
        CompletableFuture<Void> comes = watching.next(next, Context.ROOT);
        work();
        assertEquals(EtcdErrors.STOPPED, early.failure);
        assertEquals(EtcdErrors.STOPPED, late.failure);
        assertEquals(
                EtcdErrors.STOPPED,
                Status.fromThrowable(assertThrows(CompletionException.class, () -> waits.getNow(null))));
        assertEquals(
                EtcdErrors.STOPPED,
                Status.fromThrowable(assertThrows(CompletionException.class, () -> comes.getNow(null))));
        assertEquals(0, watching.watches());
    }

    /** What a client sees that watches all keys from this revision on: keys and revisions, or the compaction. */
    private static String seenFrom(long revision, KvStateMachine of) {
        ArrayDeque<Runnable> work = new ArrayDeque<>();
        Slow client = new Slow();
        Headers headers = new Headers(1, 1, new Leadership(leader -> {}));
        WatchStream stream = new WatchStream(
                new Watching(of.view(), work::add, ApiOptions.DEFAULT.maxRequestBytes()),
                client,
                Runnable::run,
                headers,
                new Meters());
        WatchCreateRequest create = WatchCreateRequest.newBuilder()
                .setRangeEnd(ByteString.copyFrom(new byte[1]))
                .setStartRevision(revision)
                .build();
        stream.handle(WatchRequest.newBuilder().setCreateRequest(create).build());
        client.room = true;
        stream.send();
        StringBuilder seen = new StringBuilder();
        for (WatchResponse response : client.responses) {
            response.getEventsList()
                    .forEach(event -> seen.append(event.getKv().getKey().toStringUtf8())
                            .append(event.getKv().getModRevision())
                            .append(' '));
            seen.append(response.getCanceled() ? "compacted at " + response.getCompactRevision() : "");
        }
        return seen.toString();
    }

    @Test
    void aMemberThatHasForgottenWhatARevisionDeletedDoesNotPassItOffAsWhole() throws Exception {
        byte[] other = {'o'};
        apply(new Put(KEY, KEY, false));
        apply(new Put(other, KEY, false));
        apply(new DeleteRange(KeyRange.single(KEY), false));
        apply(new Put(other, KEY, false));
        apply(new Compact(4));
        ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
        machine.snapshot().writeTo(snapshot);
        KvStateMachine restored = new KvStateMachine();
        restored.restore(new ByteArrayInputStream(snapshot.toByteArray()));
        assertEquals("compacted at 4", seenFrom(3, machine));
        assertEquals("k4 o5 ", seenFrom(4, machine));
        assertEquals("compacted at 5", seenFrom(4, restored));
        assertEquals("o5 ", seenFrom(5, restored));
    }
}

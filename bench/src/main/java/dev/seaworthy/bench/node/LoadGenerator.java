package dev.seaworthy.bench.node;

import com.google.protobuf.ByteString;
import dev.seaworthy.bench.machine.MachineCpuTime;
import dev.seaworthy.bench.machine.ResourceUsage;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.PutRequest;
import dev.seaworthy.etcd.RangeRequest;
import dev.seaworthy.etcd.RangeResponse;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.ConcurrentHistogram;

/**
 * Keeps a fixed number of requests outstanding, on uniformly random keys. The thread that reads an answer from a
 * connection sends the next request. Used by one thread; the connections' threads do the work.
 */
final class LoadGenerator {
    /** The number of keys, except in a large store. */
    static final int KEYS = 10_000;

    private static final long LONGEST_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final long FAILURES_MAX = 1_000;
    private static final int DIGITS = 3;
    private static final int KEY_DIGITS = 8;
    private static final CallOptions WHEN_CONNECTED = CallOptions.DEFAULT.withWaitForReady();
    private static final int TIMEOUT_SECONDS = 15;
    private static final int FILLING_CLIENTS = 256;

    private final BenchCase cell;
    private final List<? extends Channel> channels;
    private final ConcurrentHistogram nanos = new ConcurrentHistogram(LONGEST_NANOS, DIGITS);
    private final LongAdder answered = new LongAdder();
    private final LongAdder failures = new LongAdder();
    private final CountDownLatch ended;

    /** How long each client takes for a request and the pause after it; 0 without pauses. */
    private long intervalNanos;

    private volatile boolean measuring;
    private volatile boolean stopped;
    private volatile Throwable failure;

    LoadGenerator(BenchCase cell, List<? extends Channel> channels) {
        this.cell = cell;
        this.channels = channels;
        ended = new CountDownLatch(cell.clients());
    }

    /** Writes this many keys once, repeating failed requests. */
    static void fill(List<? extends Channel> channels, int keys, int valueBytes) throws IOException {
        AtomicInteger next = new AtomicInteger();
        LoadGenerator load = new LoadGenerator(
                new BenchCase(RequestMix.PUT, valueBytes, Math.min(keys, FILLING_CLIENTS), keys), channels);
        for (int i = 0; i < load.cell.clients(); i++) {
            load.new Client(i) {
                @Override
                ByteString nextKey() {
                    int key = next.getAndIncrement();
                    load.stopped |= key >= keys - 1;
                    return nameOf(Math.min(key, keys - 1));
                }

                @Override
                void failed(Throwable why) {
                    load.failure = why;
                    sendRequest();
                }
            }.startNext();
        }
        load.drain();
    }

    /** The name of a key; in order of numbers. */
    static ByteString nameOf(int key) {
        String digits = Integer.toString(key);
        return ByteString.copyFromUtf8("key-" + "0".repeat(Math.max(0, KEY_DIGITS - digits.length())) + digits);
    }

    /**
     * Runs the load.
     *
     * @param rampNanos how long to run before measuring
     * @param forNanos how long to measure
     * @param all all server processes of this benchmark
     * @throws IOException if too many requests fail, or some never end
     */
    RoundResult run(ServerCluster servers, long rampNanos, long forNanos, List<Long> all) throws IOException {
        start();
        pause(rampNanos);
        failures.reset();
        List<Long> self = List.of(ProcessHandle.current().pid());
        MachineCpuTime machineBefore = MachineCpuTime.now();
        ResourceUsage allBefore = ResourceUsage.of(all);
        ResourceUsage selfBefore = ResourceUsage.of(self);
        ResourceUsage serversBefore = ResourceUsage.of(servers.pids());
        long begin = System.nanoTime();
        measuring = true;
        pause(forNanos);
        measuring = false;
        double seconds = (System.nanoTime() - begin) / 1e9;
        ResourceUsage spent = ResourceUsage.of(servers.pids()).since(serversBefore);
        double generator = ResourceUsage.of(self).since(selfBefore).cpuSeconds();
        double known = ResourceUsage.of(all).since(allBefore).cpuSeconds() + generator;
        MachineCpuTime machine = MachineCpuTime.now().since(machineBefore);
        stop();
        return new RoundResult(
                seconds,
                nanos.copy(),
                failures.sum(),
                spent,
                Math.max(0, machine.busy() - known) / seconds,
                machine.stolenShare());
    }

    /** Starts the load, without measuring it. */
    void start() {
        for (int i = 0; i < cell.clients(); i++) {
            new Client(i).startNext();
        }
    }

    /** The same with pauses, for so many requests per second unless the servers are slower. */
    void start(int perSecond) {
        intervalNanos = TimeUnit.SECONDS.toNanos(cell.clients()) / perSecond;
        for (int i = 0; i < cell.clients(); i++) {
            new Client(i).startAfter(intervalNanos * i / cell.clients());
        }
    }

    /** Waits for the outstanding requests. Throws as {@link #run} does. */
    void stop() throws IOException {
        stopped = true;
        drain();
    }

    /** How many requests have been answered since the start. */
    long answered() {
        return answered.sum();
    }

    private void recordFailure(Throwable why) {
        failures.increment();
        failure = why;
    }

    private static void pause(long nanos) {
        long end = System.nanoTime() + nanos;
        for (long left = nanos; left > 0; left = end - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
    }

    private void drain() throws IOException {
        try {
            long before;
            do {
                before = answered.sum();
                if (ended.await(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                    break;
                }
            } while (answered.sum() > before);
            if (ended.getCount() > 0) {
                throw new IOException("requests are not answered any more", failure);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
        if (failures.sum() > FAILURES_MAX) {
            throw new IOException("too many requests fail", failure);
        }
    }

    /** A sequence of requests, one at a time. */
    private class Client {
        private final SplittableRandom random;
        private final Channel channel;
        private ByteString key;

        Client(int number) {
            random = new SplittableRandom();
            channel = channels.get(number % channels.size());
        }

        /** Selects the next key. */
        ByteString nextKey() {
            return nameOf(random.nextInt(cell.keys()));
        }

        final void startAfter(long pauseNanos) {
            if (pauseNanos > 0) {
                CompletableFuture.delayedExecutor(pauseNanos, TimeUnit.NANOSECONDS, Runnable::run)
                        .execute(this::startNext);
            } else {
                startNext();
            }
        }

        final void startNext() {
            if (stopped || failures.sum() > FAILURES_MAX) {
                ended.countDown();
                return;
            }
            key = nextKey();
            sendRequest();
        }

        final void sendRequest() {
            boolean reads =
                    cell.workload() == RequestMix.GET || cell.workload() == RequestMix.MIXED && random.nextBoolean();
            if (reads) {
                call(
                        KVGrpc.getRangeMethod(),
                        RangeRequest.newBuilder().setKey(key).build());
            } else {
                byte[] value = new byte[cell.valueBytes()];
                random.nextBytes(value);
                PutRequest put = PutRequest.newBuilder()
                        .setKey(key)
                        .setValue(ByteString.copyFrom(value))
                        .build();
                call(KVGrpc.getPutMethod(), put);
            }
        }

        private <Q, R> void call(MethodDescriptor<Q, R> method, Q request) {
            long begin = System.nanoTime();
            ClientCalls.asyncUnaryCall(channel.newCall(method, WHEN_CONNECTED), request, new Answer<R>(this, begin));
        }

        void failed(Throwable why) {
            recordFailure(why);
            startNext();
        }

        private void ended(long begin) {
            answered.increment();
            if (measuring) {
                nanos.recordValue(Math.min(System.nanoTime() - begin, LONGEST_NANOS));
            }
            startAfter(intervalNanos == 0 ? 0 : begin + intervalNanos - System.nanoTime());
        }
    }

    /** Receives the answer to one request. */
    private final class Answer<R> implements StreamObserver<R> {
        private final Client client;
        private final long begin;

        Answer(Client client, long begin) {
            this.client = client;
            this.begin = begin;
        }

        @Override
        public void onNext(R answer) {
            if (answer instanceof RangeResponse range
                    && (range.getKvsCount() != 1 || range.getKvs(0).getValue().size() != cell.valueBytes())) {
                recordFailure(
                        new IOException("a read found " + range.getKvsCount() + " keys, or a value of another size"));
            }
        }

        @Override
        public void onError(Throwable why) {
            client.failed(why);
        }

        @Override
        public void onCompleted() {
            client.ended(begin);
        }
    }
}

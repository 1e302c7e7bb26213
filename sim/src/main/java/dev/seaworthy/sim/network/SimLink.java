package dev.seaworthy.sim.network;

import dev.seaworthy.engine.group.Bundle;
import dev.seaworthy.engine.link.OutboundFrame;
import dev.seaworthy.engine.link.SendQueue;
import dev.seaworthy.engine.wire.FrameCodec;
import dev.seaworthy.engine.wire.FrameException;
import dev.seaworthy.engine.wire.ServiceFrame;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.oracle.ghost.ViolationSink;
import dev.seaworthy.sim.scenario.Scenario;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * One process's link to a peer: production's {@link SendQueue} in front of the {@link SimNetwork}. It also checks that
 * no chunk is sent while a copy of it is on its way. Not thread safe.
 */
public final class SimLink {
    /** The sending process. */
    public interface Sender extends ViolationSink {
        long now();

        /** Runs a task at a time, unless the process has ended. */
        void at(long nanos, Runnable task);

        /** Routes a frame through the network. Returns how many copies arrive. */
        int transmit(int to, OutboundFrame frame);
    }

    private static final int BYTES_PER_FRAME = 100;
    private static final int BURSTS_PER_QUEUE = 16;

    private final SimNetwork network;
    private final Scenario scenario;
    private final int from;
    private final int to;
    private final Sender sender;
    private final SendQueue queue;

    /** When each chunk will have arrived, by the frame of its replica. */
    private final TreeMap<ByteBuffer, Long> arrivals = new TreeMap<>();

    private int connection;
    private boolean waiting;
    private long answerNanos;

    /** Creates a link of a scenario whose network has queues. */
    public SimLink(SimNetwork network, Scenario scenario, int from, int to, Sender sender) {
        this.network = network;
        this.scenario = scenario;
        this.from = from;
        this.to = to;
        this.sender = sender;
        long bytesMax = scenario.network().queueBytesMax();
        int framesMax = (int) Math.min(Integer.MAX_VALUE, bytesMax / BYTES_PER_FRAME);
        queue = new SendQueue(new SendQueue.Bounds(framesMax, bytesMax, bytesMax / BURSTS_PER_QUEUE), () -> {});
    }

    /** Adds to the queue, and sends what the link takes. */
    public void send(Consumer<SendQueue> addition) {
        followResets();
        addition.accept(queue);
        drain();
    }

    private void followResets() {
        if (connection != network.connection(from, to)) {
            connection = network.connection(from, to);
            queue.clear();
            arrivals.clear();
        }
    }

    private void drain() {
        while (!waiting && !queue.isEmpty()) {
            long writableNanos = network.writableNanos(from, to);
            if (writableNanos > sender.now()) {
                waiting = true;
                sender.at(writableNanos, () -> {
                    waiting = false;
                    followResets();
                    drain();
                });
            } else {
                write(queue.poll());
            }
        }
    }

    private void write(OutboundFrame frame) {
        long arrivesNanos = sender.transmit(to, frame) > 0 ? network.deliveryNanos(0) : sender.now();
        // A connection that is silent for longer would be replaced.
        long readNanos = Math.min(arrivesNanos, sender.now() + scenario.limits().electionTimeoutMaxNanos());
        if (readNanos - sender.now() > scenario.limits().heartbeatNanos() || !arrivals.isEmpty()) {
            checkChunks(frame, readNanos);
        }
        if (queue.needsProbe()) {
            long probe = queue.onProbeSent();
            int probed = connection;
            answerNanos = Math.max(answerNanos, readNanos);
            sender.at(answerNanos, () -> queue.onProbesAnswered(probed == connection ? probe : 0));
        }
    }

    private void checkChunks(OutboundFrame frame, long readNanos) {
        arrivals.values().removeIf(nanos -> nanos <= sender.now());
        ByteBuffer whole = InFlightFrame.joined(frame.parts());
        List<ByteBuffer> frames = scenario.hosts() == null
                ? List.of(whole)
                : framesIn(whole).stream().map(it -> it.parts()[0]).toList();
        for (ByteBuffer one : frames) {
            if (FrameCodec.isSnapshotChunk(one) && arrivals.put(one, readNanos) != null) {
                sender.report(
                        "Link",
                        "CHUNK_REPEATED",
                        Sentence.node(from),
                        " sends ",
                        Sentence.node(to),
                        " a snapshot chunk that is still on its way");
            }
        }
    }

    /** The frames of the replicas in a host's frame. */
    public static List<Bundle.Frame> framesIn(ByteBuffer bundle) {
        try {
            return Bundle.decode(ServiceFrame.decode(bundle).body()).items().stream()
                    .filter(Bundle.Frame.class::isInstance)
                    .map(Bundle.Frame.class::cast)
                    .toList();
        } catch (FrameException e) {
            throw new IllegalStateException("a host has sent a malformed frame", e);
        }
    }
}

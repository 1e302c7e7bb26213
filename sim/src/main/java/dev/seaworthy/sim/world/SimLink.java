package dev.seaworthy.sim.world;

import dev.seaworthy.engine.group.Bundle;
import dev.seaworthy.engine.link.OutboundFrame;
import dev.seaworthy.engine.link.SendQueue;
import dev.seaworthy.engine.wire.FrameCodec;
import dev.seaworthy.engine.wire.FrameException;
import dev.seaworthy.engine.wire.ServiceFrame;
import dev.seaworthy.sim.event.MessageEvent;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.network.InFlightFrame;
import dev.seaworthy.sim.network.SimNetwork;
import dev.seaworthy.sim.scenario.FaultKind;
import dev.seaworthy.sim.scenario.Scenario;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;

/**
 * One process's link to a peer: production's {@link SendQueue} in front of the {@link SimNetwork}. It also checks that
 * no chunk is sent while a copy of it is on its way. Not thread safe.
 */
public final class SimLink {
    /**
     * A frame as the network sees it.
     *
     * @param identity keys the draws about its fate
     * @param rare whether it is subject to {@link FaultKind#ECHO}
     * @param checksum enters the run's hash
     */
    public record Transmission(ByteBuffer frame, int bytes, long identity, boolean rare, long checksum) {}

    /** The other end of a link. */
    public interface Receiver {
        /** Returns false if the transport refuses the frame. */
        boolean onFrame(ByteBuffer frame, boolean damaged);
    }

    private static final int BYTES_PER_FRAME = 100;
    private static final int BURSTS_PER_QUEUE = 16;

    private final SimNetwork network;
    private final Scenario scenario;
    private final int from;
    private final int to;
    private final World world;
    private final BiConsumer<Long, Runnable> tasks;
    private final ToIntFunction<OutboundFrame> writer;
    private final SendQueue queue;

    /** When each chunk will have arrived, by the frame of its replica. */
    private final TreeMap<ByteBuffer, Long> arrivals = new TreeMap<>();

    private int connection;
    private boolean waiting;
    private long answerNanos;

    /** @param writer passes a frame that leaves the queue to {@link #transmit} */
    public SimLink(World world, int from, int to, ToIntFunction<OutboundFrame> writer) {
        this.world = world;
        this.from = from;
        this.to = to;
        this.writer = writer;
        network = world.network();
        scenario = world.scenario();
        tasks = world.machine(from).tasksOfProcess();
        long bytesMax = scenario.network().queueBytesMax();
        int framesMax = (int) Math.min(Integer.MAX_VALUE, bytesMax / BYTES_PER_FRAME);
        queue = new SendQueue(new SendQueue.Bounds(framesMax, bytesMax, bytesMax / BURSTS_PER_QUEUE), () -> {});
    }

    /** Hands a frame to the network. Returns how many copies arrive, unless their connection is reset before. */
    public static int transmit(World world, int from, int to, Transmission sent, Receiver receiver) {
        SimNetwork network = world.network();
        int copies = network.route(world.now(), from, to, sent.identity(), sent.bytes(), sent.rare());
        // A lull ends a bandwidth limit early, but its link stays busy with the frames that it has taken.
        long busyNanos = Math.max(network.lastInOrderNanos(from, to), network.writableNanos(from, to));
        world.disturbances().busyUntil(from, busyNanos);
        world.disturbances().busyUntil(to, busyNanos);
        int connection = network.connection(from, to);
        for (int i = 0; i < copies; i++) {
            boolean damaged = network.isDamaged(i);
            ByteBuffer bytes = damaged
                    ? InFlightFrame.damaged(sent.frame(), world.draws(), sent.identity(), world.now() + i)
                    : sent.frame().duplicate();
            world.attempt(network.deliveryNanos(i), EventKind.FRAME, to, sent.checksum(), () -> {
                if (connection == network.connection(from, to)) {
                    return receiver.onFrame(bytes, damaged);
                }
                network.lostWithItsConnection();
                world.emit(() -> new MessageEvent.LostWithConnection(from, to));
                return false;
            });
        }
        return copies;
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
            if (writableNanos > world.now()) {
                waiting = true;
                tasks.accept(writableNanos - world.now(), () -> {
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
        long arrivesNanos = writer.applyAsInt(frame) > 0 ? network.deliveryNanos(0) : world.now();
        // A connection that is silent for longer would be replaced.
        long readNanos = Math.min(arrivesNanos, world.now() + scenario.limits().electionTimeoutMaxNanos());
        if (readNanos - world.now() > scenario.limits().heartbeatNanos() || !arrivals.isEmpty()) {
            checkChunks(frame, readNanos);
        }
        if (queue.needsProbe()) {
            long probe = queue.onProbeSent();
            int probed = connection;
            answerNanos = Math.max(answerNanos, readNanos);
            tasks.accept(answerNanos - world.now(), () -> queue.onProbesAnswered(probed == connection ? probe : 0));
        }
    }

    private void checkChunks(OutboundFrame frame, long readNanos) {
        arrivals.values().removeIf(nanos -> nanos <= world.now());
        ByteBuffer whole = InFlightFrame.joined(frame.parts());
        List<ByteBuffer> frames = scenario.hosts() == null
                ? List.of(whole)
                : framesIn(whole).stream().map(it -> it.parts()[0]).toList();
        for (ByteBuffer one : frames) {
            if (FrameCodec.isSnapshotChunk(one) && arrivals.put(one, readNanos) != null) {
                world.report(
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

package dev.seaworthy.sim;

import dev.seaworthy.engine.core.Capabilities;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.host.ExtensionMessage;
import dev.seaworthy.engine.host.Transport;
import dev.seaworthy.engine.link.OutboundFrame;
import dev.seaworthy.engine.wire.FrameException;
import dev.seaworthy.engine.wire.ServiceFrame;
import dev.seaworthy.sim.event.MessageEvent;
import dev.seaworthy.sim.event.Violated;
import dev.seaworthy.sim.narration.PacketFactory;
import dev.seaworthy.sim.network.InFlightFrame;
import dev.seaworthy.sim.network.SimLink;
import dev.seaworthy.sim.network.SimNetwork;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.TreeMap;

/** A replica's network, which carries real frames as bytes. Frames for a lost disk still reach the machine. */
final class NodeTransport implements Transport, SimLink.Sender {
    /** The assumed size of an application's frames, whose real size depends on its files. */
    private static final int EXTENSION_FRAME_BYTES = 500;

    private record Outgoing(ByteBuffer[] parts, int bytes, long number, long identity, boolean rare, boolean aboutRead)
            implements OutboundFrame {}

    private final Map<Integer, SimLink> links = new TreeMap<>();
    private final int node;
    private final World world;
    private final SimNetwork network;
    private final NodeMonitor monitor;
    private final NodeProcess process;

    NodeTransport(int node, World world, NodeMonitor monitor, NodeProcess process) {
        this.node = node;
        this.world = world;
        this.monitor = monitor;
        this.process = process;
        network = world.network();
    }

    @Override
    public void send(Member to, ByteBuffer[] frame) {
        ByteBuffer whole = frame.length == 1 ? frame[0] : InFlightFrame.joined(frame);
        if (to.nodeId() > world.scenario().nodes()) {
            // A server has added a member for which there is no machine.
            return;
        }
        if (ServiceFrame.is(whole)) {
            world.emit(() -> new MessageEvent.Sent(
                    node, PacketFactory.ofService(world.node(node).member(), to, whole), null));
            // The bytes of a native database differ between runs, so they must not decide a frame's fate.
            long identity = world.application() == null
                    ? checksumOf(whole)
                    : PacketFactory.extensionType(whole).hashCode();
            int size = world.application() != null ? EXTENSION_FRAME_BYTES : whole.remaining();
            enqueue(
                    (int) to.nodeId(),
                    new Outgoing(new ByteBuffer[] {whole}, size, world.nextFrame(), identity, true, false));
            if (!ExtensionMessage.DISK_NOTICE.isTypeOf(whole)) {
                monitor.serviceFrameSent();
            }
        } else {
            enqueue(
                    (int) to.nodeId(),
                    new Outgoing(
                            new ByteBuffer[] {whole},
                            whole.remaining(),
                            world.nextFrame(),
                            monitor.lastSentIdentity(),
                            monitor.wasRare(),
                            monitor.wasAboutRead()));
        }
    }

    /** Without newer capabilities, which would change the fate of every frame in a saved scenario. */
    private int checksumOf(ByteBuffer frame) {
        try {
            int capabilities = process.capabilities() & ~Capabilities.FULL_DISK_NOTICES;
            return ServiceFrame.decode(frame).encode(capabilities)[0].getInt(Integer.BYTES);
        } catch (FrameException e) {
            throw new IllegalStateException("a replica has sent a malformed frame", e);
        }
    }

    private void enqueue(int to, Outgoing frame) {
        if (world.scenario().network().queueBytesMax() == null) {
            transmit(to, frame);
            return;
        }
        world.emit(() -> new MessageEvent.Queued(node, to, frame.number()));
        links.computeIfAbsent(to, peer -> new SimLink(network, world.scenario(), node, peer, this))
                .send(queue -> queue.add(frame));
    }

    @Override
    public long now() {
        return world.now();
    }

    @Override
    public void at(long nanos, Runnable task) {
        Runnable unlessEnded = () -> {
            if (world.node(node).process() == process) {
                task.run();
            }
        };
        world.queue().schedule(nanos, EventKind.SERVER_TASK, node, 0, unlessEnded);
    }

    @Override
    public void found(Violated violated) {
        world.found(violated);
    }

    @Override
    public int transmit(int to, OutboundFrame queued) {
        Outgoing outgoing = (Outgoing) queued;
        ByteBuffer frame = outgoing.parts()[0];
        long identity = outgoing.identity();
        long number = outgoing.number();
        int copies = network.route(world.now(), node, to, identity, outgoing.bytes(), outgoing.rare());
        world.calm().busyUntil(network.lastInOrderNanos(node, to));
        if (world.isTraced()) {
            world.emit(network.routed(node, to, number, copies));
        }
        long flight = InFlightFrame.of(node, network.connection(node, to), number);
        for (int i = 0; i < copies; i++) {
            boolean damaged = network.isDamaged(i);
            ByteBuffer bytes = damaged
                    ? InFlightFrame.damaged(frame, world.draws(), identity, world.now() + i)
                    : frame.duplicate();
            world.queue()
                    .schedule(
                            network.deliveryNanos(i),
                            EventKind.FRAME,
                            to,
                            damaged ? flight | InFlightFrame.DAMAGED : flight,
                            new FrameEnvelope(bytes, process.capabilities(), process.requiredCapabilities()));
        }
        if (copies == 0 && outgoing.aboutRead() && world.served() != null) {
            // Unlike entries, a read is repeated only after an election timeout, so this loss is a fault.
            world.served().disturb();
        }
        return copies;
    }
}

package dev.seaworthy.sim;

import dev.seaworthy.engine.core.Capabilities;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.host.ExtensionMessage;
import dev.seaworthy.engine.host.Transport;
import dev.seaworthy.engine.wire.FrameException;
import dev.seaworthy.engine.wire.ServiceFrame;
import dev.seaworthy.sim.event.MessageEvent;
import dev.seaworthy.sim.event.MessageEvent.Fate;
import dev.seaworthy.sim.event.MessageEvent.Routed;
import dev.seaworthy.sim.narration.PacketFactory;
import dev.seaworthy.sim.network.SimNetwork;
import java.nio.ByteBuffer;

/** A replica's network, which carries real frames as bytes. Frames for a lost disk still reach the machine. */
final class NodeTransport implements Transport {
    /** The assumed size of an application's frames, whose real size depends on its files. */
    private static final int EXTENSION_FRAME_BYTES = 500;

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
        ByteBuffer whole = frame.length == 1 ? frame[0] : joined(frame);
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
            sendFrame((int) to.nodeId(), whole, identity, true);
            if (!ExtensionMessage.DISK_NOTICE.isTypeOf(whole)) {
                monitor.serviceFrameSent();
            }
        } else {
            boolean arrives = sendFrame((int) to.nodeId(), whole, monitor.lastSentIdentity(), monitor.wasRare());
            if (!arrives && monitor.wasAboutRead() && world.served() != null) {
                // Unlike entries, a read is repeated only after an election timeout, so this loss is a fault.
                world.served().disturb();
            }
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

    private static ByteBuffer joined(ByteBuffer[] parts) {
        int length = 0;
        for (ByteBuffer part : parts) {
            length += part.remaining();
        }
        ByteBuffer whole = ByteBuffer.allocate(length);
        for (ByteBuffer part : parts) {
            whole.put(part.duplicate());
        }
        return whole.flip();
    }

    /** Hands a frame to the network; false if it is lost. */
    private boolean sendFrame(int to, ByteBuffer frame, long identity, boolean rare) {
        int size = world.application() != null && ServiceFrame.is(frame) ? EXTENSION_FRAME_BYTES : frame.remaining();
        int copies = network.route(world.now(), node, to, identity, size, rare);
        world.calm().busyUntil(network.lastInOrderNanos(node, to));
        long number = world.nextFrame();
        if (world.isTraced()) {
            Fate fate = copies == 1 ? Fate.ARRIVES : copies > 1 ? Fate.REPEATED : lossTo(to);
            long arrivesNanos = copies > 0 ? network.deliveryNanos(0) : -1;
            long againNanos = copies > 1 ? network.deliveryNanos(1) : -1;
            world.emit(new Routed(node, to, number, fate, arrivesNanos, againNanos));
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
        return copies > 0;
    }

    private Fate lossTo(int to) {
        return network.isCut(node, to) ? Fate.CUT : Fate.LOST;
    }
}

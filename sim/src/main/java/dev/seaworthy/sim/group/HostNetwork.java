package dev.seaworthy.sim.group;

import dev.seaworthy.engine.core.Capabilities;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.Message;
import dev.seaworthy.engine.group.Bundle;
import dev.seaworthy.engine.group.BundleTransport;
import dev.seaworthy.engine.link.OutboundFrame;
import dev.seaworthy.engine.wire.FrameCodec;
import dev.seaworthy.engine.wire.FrameException;
import dev.seaworthy.engine.wire.ServiceFrame;
import dev.seaworthy.sim.event.Violated;
import dev.seaworthy.sim.network.InFlightFrame;
import dev.seaworthy.sim.network.SimLink;
import dev.seaworthy.sim.network.SimNetwork;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The links of one process of a host. Without a fault, each bundle arrives once, within the network's longest delay.
 */
final class HostNetwork implements BundleTransport, SimLink.Sender {
    private final GroupWorld world;
    private final HostProcess process;
    private final int from;
    private final Map<Integer, SimLink> links = new TreeMap<>();

    HostNetwork(GroupWorld world, HostProcess process) {
        this.world = world;
        this.process = process;
        from = process.machine.id;
    }

    /** Frames for a lost disk still reach the machine. */
    @Override
    public void send(Member to, List<Bundle.Item> items, Bundler bundler) {
        links.computeIfAbsent((int) to.nodeId(), peer -> new SimLink(world.network, world.scenario, from, peer, this))
                .send(queue -> queue.add(items, bundler));
    }

    @Override
    public int transmit(int to, OutboundFrame bundle) {
        SimNetwork network = world.network;
        ByteBuffer frame = InFlightFrame.joined(bundle.parts());
        world.hash.add(frame.remaining());
        int copies = network.route(now(), from, to, 0, frame.remaining());
        if (world.isTraced()) {
            trace(to, frame, copies);
        }
        int connection = network.connection(from, to);
        for (int i = 0; i < copies; i++) {
            long nanos = network.deliveryNanos(i) - now();
            boolean late = nanos > world.spec.frameNanos();
            // On an ordered link, it holds up all later frames, also after its fault has ended.
            boolean blocks = late && network.lastInOrderNanos(from, to) >= network.deliveryNanos(i);
            ByteBuffer bytes = network.isDamaged(i)
                    ? InFlightFrame.damaged(frame, world.random, to, now() + i)
                    : frame.duplicate();
            if (blocks) {
                world.disturbances.begin();
            }
            world.after(nanos, () -> {
                if (blocks) {
                    world.disturbances.end();
                } else if (late) {
                    world.disturbances.occur();
                }
                if (connection == network.connection(from, to)) {
                    world.host(to).receive(bytes);
                }
            });
        }
        return copies;
    }

    private void trace(int to, ByteBuffer bundle, int copies) {
        for (Bundle.Frame frame : SimLink.framesIn(bundle)) {
            try {
                if (!ServiceFrame.is(frame.parts()[0])) {
                    long number = numberOf(FrameCodec.decode(frame.parts()[0]).message());
                    world.emit(frame.groupId(), () -> world.network.routed(from, to, number, copies));
                }
            } catch (FrameException e) {
                throw new IllegalStateException("a replica has sent a malformed frame", e);
            }
        }
    }

    /** Connects the events of a message by its checksum, because the hosts' frames have no room for a number. */
    static long numberOf(Message message) {
        return Integer.toUnsignedLong(FrameCodec.encode(message, Capabilities.NONE)[0].getInt(Integer.BYTES));
    }

    @Override
    public long now() {
        return world.now();
    }

    @Override
    public void at(long nanos, Runnable task) {
        world.after(nanos - now(), () -> {
            if (!process.hasEnded()) {
                task.run();
            }
        });
    }

    @Override
    public void found(Violated violated) {
        world.found(violated);
    }
}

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
import dev.seaworthy.sim.network.InFlightFrame;
import dev.seaworthy.sim.world.Disturbances;
import dev.seaworthy.sim.world.SimLink;
import dev.seaworthy.sim.world.World;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The links of one process of a host. Without a fault, each bundle arrives once, within the network's longest delay.
 */
final class HostNetwork implements BundleTransport {
    private final World world;
    private final HostCluster cluster;

    private final int from;
    private final Map<Integer, SimLink> links = new TreeMap<>();

    /** By receiver, the highest number of a bundle that has arrived. */
    private final Map<Integer, Long> newestArrived = new TreeMap<>();

    private long bundles;

    HostNetwork(HostCluster cluster, HostProcess process) {
        this.cluster = cluster;
        world = cluster.world;

        from = process.machine.id;
    }

    /** Frames for a lost disk still reach the machine. */
    @Override
    public void send(Member to, List<Bundle.Item> items, Bundler bundler) {
        links.computeIfAbsent(
                        (int) to.nodeId(), peer -> new SimLink(world, from, peer, bundle -> transmit(peer, bundle)))
                .send(queue -> queue.add(items, bundler));
    }

    private int transmit(int to, OutboundFrame bundle) {
        ByteBuffer frame = InFlightFrame.joined(bundle.parts());
        SimLink.Transmission sent = new SimLink.Transmission(frame, frame.remaining(), 0, true, frame.remaining());
        long number = ++bundles;
        int copies = SimLink.transmit(world, from, to, sent, (bytes, damaged) -> {
            if (newestArrived.merge(to, number, Math::max) > number) {
                noteOvertaken(to, frame);
            }
            cluster.host(to).receive(bytes);
            return true;
        });
        if (world.isTraced()) {
            trace(to, frame, copies);
        }
        for (int i = 0; i < copies; i++) {
            long atNanos = world.network().deliveryNanos(i);
            if (atNanos - world.now() > cluster.spec.frameNanos()) {
                int culprit = culpritOfDelay(to);
                world.checkAfter(
                        atNanos - world.now(), () -> world.disturbances().occur(culprit));
                // On an ordered link, it holds up all later frames, also after its fault has ended.
                if (world.network().lastInOrderNanos(from, to) >= atNanos) {
                    world.disturbances().occurUntil(culprit, atNanos);
                }
            }
        }
        return copies;
    }

    private void noteOvertaken(int to, ByteBuffer bundle) {
        for (Bundle.Frame frame : SimLink.framesIn(bundle)) {
            GroupGhost group = cluster.groups.get(frame.groupId());
            if (group != null && frame.leaderTerm() != 0) {
                group.onOvertaken(to);
            }
        }
    }

    private int culpritOfDelay(int to) {
        boolean isSenderHealthy = world.disturbances().healthyNanos(from) > 0;
        if (isSenderHealthy == world.disturbances().healthyNanos(to) > 0) {
            return Disturbances.ALL;
        }
        return isSenderHealthy ? to : from;
    }

    private void trace(int to, ByteBuffer bundle, int copies) {
        for (Bundle.Frame frame : SimLink.framesIn(bundle)) {
            try {
                if (!ServiceFrame.is(frame.parts()[0])) {
                    long number = numberOf(FrameCodec.decode(frame.parts()[0]).message());
                    cluster.emit(frame.groupId(), () -> world.network().routed(from, to, number, copies));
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
}

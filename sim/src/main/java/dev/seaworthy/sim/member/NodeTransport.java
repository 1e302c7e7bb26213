package dev.seaworthy.sim.member;

import dev.seaworthy.engine.core.Capabilities;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.host.ExtensionMessage;
import dev.seaworthy.engine.host.Transport;
import dev.seaworthy.engine.link.OutboundFrame;
import dev.seaworthy.engine.wire.ServiceFrame;
import dev.seaworthy.sim.event.MessageEvent;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.narration.PacketFactory;
import dev.seaworthy.sim.network.InFlightFrame;
import dev.seaworthy.sim.scenario.FaultKind;
import dev.seaworthy.sim.scenario.Variation;
import dev.seaworthy.sim.world.SimLink;
import dev.seaworthy.sim.world.World;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A replica's network, which carries real frames as bytes. Frames for a lost disk still reach the machine. */
final class NodeTransport implements Transport {
    /** The assumed size of an application's frames, whose real size depends on its files. */
    private static final int EXTENSION_FRAME_BYTES = 500;

    /** These are no part of a request. */
    private static final List<ExtensionMessage> STATUS_MESSAGES = List.of(
            ExtensionMessage.DISK_NOTICE,
            ExtensionMessage.LATENCY_PROBE,
            ExtensionMessage.LATENCY_REPLY,
            ExtensionMessage.LEADER_REPLACED,
            ExtensionMessage.LEVEL_REQUEST,
            ExtensionMessage.LEVEL_REPLY,
            ExtensionMessage.ACKNOWLEDGMENT_CHECK,
            ExtensionMessage.FITNESS_REPORT,
            ExtensionMessage.ELECTION_PROBE,
            ExtensionMessage.ELECTION_PROBE_REPLY,
            ExtensionMessage.STALL_PROBE,
            ExtensionMessage.STALL_PROBE_REPLY,
            ExtensionMessage.COMMIT_LATENCY,
            ExtensionMessage.DIGEST_REPORT);

    private record Outgoing(
            ByteBuffer[] parts,
            int bytes,
            long number,
            long identity,
            boolean rare,
            boolean aboutRead,
            boolean timeoutNow)
            implements OutboundFrame {}

    private final Map<Integer, SimLink> links = new TreeMap<>();
    private final int node;
    private final World world;
    private final MemberCluster cluster;

    private final NodeMonitor monitor;
    private final NodeProcess process;

    NodeTransport(int node, MemberCluster cluster, NodeMonitor monitor, NodeProcess process) {
        this.node = node;
        this.cluster = cluster;
        world = cluster.world;
        this.monitor = monitor;
        this.process = process;
    }

    @Override
    public void send(Member to, ByteBuffer[] frame) {
        ByteBuffer whole = frame.length == 1 ? frame[0] : InFlightFrame.joined(frame);
        if (to.nodeId() > world.scenario().nodes()) {
            // A server has added a member for which there is no machine.
            return;
        }
        if (ServiceFrame.capabilitiesOf(whole) != process.capabilities()) {
            world.report("Capability", "FOREIGN_BITS", Sentence.node(node), " announces bits that it was not given");
        }
        if (ServiceFrame.is(whole)) {
            world.emit(() -> new MessageEvent.Sent(node, PacketFactory.of(whole), null));
            // The bytes of a native database differ between runs, so they must not decide a frame's fate.
            long identity = cluster.application == null
                    ? checksumOf(whole)
                    : ServiceFrame.isForExtension(whole)
                            ? PacketFactory.extensionType(whole).hashCode()
                            : 0;
            int size = cluster.application != null ? EXTENSION_FRAME_BYTES : whole.remaining();
            enqueue(
                    (int) to.nodeId(),
                    new Outgoing(new ByteBuffer[] {whole}, size, cluster.nextFrame(), identity, true, false, false));
            if (STATUS_MESSAGES.stream().noneMatch(type -> type.isTypeOf(whole))) {
                monitor.serviceFrameSent();
            }
        } else {
            enqueue(
                    (int) to.nodeId(),
                    new Outgoing(
                            new ByteBuffer[] {whole},
                            whole.remaining(),
                            cluster.nextFrame(),
                            monitor.lastSentIdentity(),
                            monitor.wasRare(),
                            monitor.wasAboutRead(),
                            monitor.wasTimeoutNow()));
        }
    }

    /** Without newer capabilities, which would change the fate of every frame in a saved scenario. */
    private int checksumOf(ByteBuffer frame) {
        int capabilities = process.capabilities() & ~Capabilities.SERVED_REPLICA;
        return InFlightFrame.decodeSent(frame).encode(capabilities)[0].getInt(Integer.BYTES);
    }

    private void enqueue(int to, Outgoing frame) {
        if (world.scenario().network().queueBytesMax() == null) {
            transmit(to, frame);
            return;
        }
        world.emit(() -> new MessageEvent.Queued(node, to, frame.number()));
        links.computeIfAbsent(to, peer -> new SimLink(world, node, to, queued -> transmit(to, (Outgoing) queued)))
                .send(queue -> queue.add(frame));
    }

    private int transmit(int to, Outgoing outgoing) {
        ByteBuffer frame = outgoing.parts()[0];
        new MemberDisaster.Frame(to, frame.duplicate(), outgoing.number()).keepIn(cluster.recentFrames());
        // What a transport in production learns about the sender from the handshake or the envelope.
        int capabilities = process.capabilities();
        int required = process.requiredCapabilities();
        long sentNanos = world.now();
        SimLink.Receiver receiver = (bytes, damaged) -> {
            if (!cluster.node(to).isUp()) {
                return true;
            }
            NodeProcess peer = cluster.node(to).process();
            if (!Capabilities.areCompatible(peer.capabilities(), peer.requiredCapabilities(), capabilities, required)) {
                world.emit(() -> new MessageEvent.Incompatible(node, to));
                return false;
            }
            if (world.now() - sentNanos > world.scenario().limits().heartbeatNanos()
                    && ServiceFrame.is(frame)
                    && ExtensionMessage.DISK_NOTICE.isTypeOf(frame)) {
                // The leader cannot know that the network has held this back, and believes it for one timeout.
                world.disturbances().occurUntil(node, world.now() + world.timeoutNanos());
            }
            peer.onFrame(bytes, damaged, outgoing.number());
            return true;
        };
        long checksum = cluster.application == null ? frame.getInt(Integer.BYTES) : outgoing.number();
        boolean isLost = outgoing.timeoutNow()
                && world.scenario().replica().has(Variation.LOST_TIMEOUT_NOW)
                && world.faults().suffers(to, FaultKind.LOSS::equals);
        int copies = isLost
                ? 0
                : SimLink.transmit(
                        world,
                        node,
                        to,
                        new SimLink.Transmission(
                                frame, outgoing.bytes(), outgoing.identity(), outgoing.rare(), checksum),
                        receiver);
        world.emit(() -> world.network().routed(node, to, outgoing.number(), copies));
        if (copies == 0) {
            cluster.service.onFrameLost(node, to);
            if (ServiceFrame.is(frame) && !ServiceFrame.isForExtension(frame)) {
                cluster.service.forwardingLosses.add(world.now(), node, to);
            }
        }
        if (copies == 0 && outgoing.aboutRead()) {
            // Unlike an entry, a read times out after an election timeout, which a few losses in a row use up.
            cluster.service.disturb(cluster.node(node).isLeader() ? to : node);
        }
        return copies;
    }
}

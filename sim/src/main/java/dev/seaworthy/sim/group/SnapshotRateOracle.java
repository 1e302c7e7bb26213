package dev.seaworthy.sim.group;

import dev.seaworthy.engine.core.Limits;
import dev.seaworthy.engine.durable.Manifest;
import dev.seaworthy.engine.host.ExtensionMessage;
import dev.seaworthy.engine.wire.FrameException;
import dev.seaworthy.engine.wire.ServiceFrame;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.network.InFlightFrame;
import dev.seaworthy.sim.world.World;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Checks the bytes of snapshots and checkpoints that one process sends against a token bucket. */
final class SnapshotRateOracle {
    private static final double NANOS_PER_SECOND = 1e9;

    /** The clock of a host may run fast. */
    private static final double DRIFT = 1.03;

    /** The type, the position of the block, its hash and two lengths. */
    private static final int BLOCK_HEADER_BYTES = 1 + 24 + 32 + 2 * Integer.BYTES;

    private final World world;
    private final HostCluster cluster;
    private final int node;
    private final double bytesPerNano;
    private final long burstNanos;
    private double excessBytes;
    private long sentNanos;

    /** For how long injected failures have recently held admitted chunks back, and until when those may be sent. */
    private long heldNanos;

    private long heldUntilNanos;

    SnapshotRateOracle(HostCluster cluster, int node) {
        this.cluster = cluster;
        world = cluster.world;
        this.node = node;
        sentNanos = world.now();
        Limits limits = cluster.spec.limits();
        bytesPerNano = DRIFT * (double) cluster.spec.options().snapshotBytesPerSecond() / NANOS_PER_SECOND;
        // The time that the throttle carries over, and that for which it keeps a reservation.
        burstNanos = 2 * limits.heartbeatNanos() + limits.electionTimeoutMinNanos();
    }

    /** When it last sent a chunk or a block. */
    long sentNanos() {
        return sentNanos;
    }

    /**
     * A replica whose state is on disk sends a frame, which may hold a block of a checkpoint, or its manifest. The size
     * in that is noted for the group, like that of a snapshot.
     */
    void onFrameSent(ByteBuffer[] parts, GroupGhost group) {
        if (!ServiceFrame.is(parts[0])) {
            return;
        }
        try {
            ServiceFrame frame = ServiceFrame.decode(InFlightFrame.joined(parts));
            byte[] body = new byte[frame.body().remaining()];
            frame.body().get(body);
            ExtensionMessage type = ExtensionMessage.read(ByteBuffer.wrap(body));
            if (type == ExtensionMessage.BLOCK_REPLY) {
                // A block that the receiver has already is progress, too, although it has no content.
                group.service.model.monitor().onChunk((int) frame.to().nodeId());
                onSent(body.length - BLOCK_HEADER_BYTES);
            } else if (type == ExtensionMessage.MANIFEST_REPLY) {
                Manifest manifest =
                        Manifest.read(new DataInputStream(new ByteArrayInputStream(body, 1, body.length - 1)));
                group.snapshotBytes.merge(frame.to(), manifest.bytes(), Math::max);
            }
        } catch (FrameException | IOException e) {
            throw new IllegalStateException("a replica has sent a malformed frame", e);
        }
    }

    /** A fault has failed the read of a chunk. It is repeated after a pause, and the chunks behind it wait. */
    void onReadFailed() {
        long pauseNanos =
                cluster.spec.storage().pollNanos() + cluster.spec.hosts().jobNanos();
        heldNanos = recentlyHeldNanos() + pauseNanos;
        heldUntilNanos = world.now() + heldNanos + burstNanos;
    }

    /** The rate is per second of the host's clock. */
    void onClockJumped(long nanos) {
        sentNanos -= nanos;
    }

    private long recentlyHeldNanos() {
        return world.now() < heldUntilNanos ? heldNanos : 0;
    }

    void onSent(int bytes) {
        excessBytes -= bytesPerNano * (double) (world.now() - sentNanos);
        // The limit applies when a chunk is read. A pause or a slow disk holds the reads up, and they then end
        // together.
        if (world.disturbances().calmNanos() >= world.timeoutNanos()) {
            excessBytes = Math.max(-bytesPerNano * (double) recentlyHeldNanos(), excessBytes);
        }
        sentNanos = world.now();
        if (excessBytes > bytesPerNano * (double) burstNanos) {
            world.report(
                    "SnapshotRate",
                    "EXCEEDED",
                    Sentence.node(node),
                    " has sent ",
                    (long) excessBytes,
                    " bytes of snapshots more than its rate limit allows");
        }
        excessBytes += bytes;
    }
}

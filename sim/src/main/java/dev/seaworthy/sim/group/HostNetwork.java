package dev.seaworthy.sim.group;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.sim.group.scenario.HostSpec;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.kernel.RandomStream;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** The links between the hosts. Without a fault, each frame arrives once within {@link HostSpec#frameNanos}. */
final class HostNetwork {
    private static final int LATE_TIMEOUTS_MAX = 12;

    // The number of active faults of each kind, which affect every link.
    int losses;
    int duplications;
    int delays;

    private final GroupWorld world;
    private final Link[][] links;

    private static final class Link {
        private final DrawSequence draws;
        private int cuts;
        private long lastArrivalNanos;

        Link(DrawSequence draws) {
            this.draws = draws;
        }
    }

    HostNetwork(GroupWorld world) {
        this.world = world;
        int size = world.scenario.hosts() + 1;
        links = new Link[size][size];
        for (int from = 1; from < size; from++) {
            for (int to = 1; to < size; to++) {
                links[from][to] = new Link(world.draws(RandomStream.NETWORK_DELAY, from, to));
            }
        }
    }

    /** @param change 1 to cut the link, and -1 to undo that */
    void cut(int from, int to, int change) {
        links[from][to].cuts += change;
    }

    /** Frames for a lost disk still reach the machine. */
    void send(int from, Member to, ByteBuffer[] parts) {
        Link link = links[from][(int) to.nodeId()];
        if (link.cuts > 0 || losses > 0 && link.draws.percent(30)) {
            return;
        }
        SimHost receiver = world.host(to.nodeId());
        ByteBuffer frame = joined(parts);
        world.hash.add(frame.remaining());
        for (int copies = duplications > 0 && link.draws.percent(40) ? 2 : 1; copies > 0; copies--) {
            if (delays > 0 && link.draws.percent(30)) {
                long nanos = link.draws.logUniform(world.spec.frameNanos(), LATE_TIMEOUTS_MAX * world.timeoutNanos);
                world.after(nanos, () -> {
                    world.disturbances.occur();
                    receiver.receive(frame.duplicate());
                });
            } else {
                world.after(delay(link), () -> receiver.receive(frame.duplicate()));
            }
        }
    }

    static ByteBuffer joined(ByteBuffer[] parts) {
        ByteBuffer whole = ByteBuffer.allocate(
                Arrays.stream(parts).mapToInt(ByteBuffer::remaining).sum());
        for (ByteBuffer part : parts) {
            whole.put(part.duplicate());
        }
        return whole.flip();
    }

    private long delay(Link link) {
        long arrivalNanos = world.now() + link.draws.between(world.spec.frameNanos() / 4, world.spec.frameNanos());
        link.lastArrivalNanos = Math.max(link.lastArrivalNanos, arrivalNanos);
        return (world.spec.inOrder() ? link.lastArrivalNanos : arrivalNanos) - world.now();
    }
}

package dev.seaworthy.sim.member;

import dev.seaworthy.engine.core.Message;
import dev.seaworthy.engine.wire.ServiceFrame;
import dev.seaworthy.sim.event.MessageEvent;
import dev.seaworthy.sim.event.Packet;
import dev.seaworthy.sim.narration.PacketFactory;
import dev.seaworthy.sim.world.World;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/** Connects the messages that a process handles with the frames that carried them, if the run is traced. */
final class ArrivedFrames {
    private record Arrival(long number, Packet content) {}

    private final World world;
    private final int node;
    private final ArrayDeque<Arrival> forCore = new ArrayDeque<>();
    private final List<Arrival> forServices = new ArrayList<>();

    ArrivedFrames(World world, int node) {
        this.world = world;
        this.node = node;
    }

    /** An undamaged frame reaches the process. */
    void add(long number, ByteBuffer frame) {
        if (!world.isTraced()) {
            return;
        }
        try {
            (ServiceFrame.is(frame) ? forServices : forCore).add(new Arrival(number, PacketFactory.of(frame)));
        } catch (IllegalArgumentException malformed) {
            // An oracle reports the replica's refusal, and tracing must not change the result of a run.
        }
    }

    /** Reports the frames that bypass the core, whose receipt the replica does not announce. */
    void onTurn() {
        for (Arrival arrival : forServices) {
            world.emit(new MessageEvent.Arrived(node, arrival.number()));
            world.emit(new MessageEvent.Received(node, arrival.content()));
        }
        forServices.clear();
    }

    /** Reports the frame of a message that the core handles next. The replica has dropped all earlier ones. */
    void onReceived(Message message) {
        Packet content = PacketFactory.of(message);
        for (Arrival arrival = forCore.poll(); arrival != null; arrival = forCore.poll()) {
            if (arrival.content().equals(content)) {
                world.emit(new MessageEvent.Arrived(node, arrival.number()));
                return;
            }
        }
    }
}

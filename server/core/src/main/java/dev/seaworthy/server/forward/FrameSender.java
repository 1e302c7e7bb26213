package dev.seaworthy.server.forward;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.host.Transport;
import dev.seaworthy.engine.wire.ServiceFrame;
import dev.seaworthy.server.state.ServerContext;
import java.nio.ByteBuffer;
import java.util.List;

/** Packs messages into frames and sends them. */
record FrameSender(ServerContext server, Transport transport, int capabilities) {
    /**
     * Sends messages in order, beginning another frame when one has the size of a chunk. A whole chunk has a frame of
     * its own, so that the link recognizes its copies.
     */
    void send(Member to, long term, long boot, long floor, List<ForwardMessage> messages) {
        int first = 0;
        long bytes = 0;
        for (int i = 0; i < messages.size(); i++) {
            bytes += messages.get(i).bytes();
            if (i == messages.size() - 1
                    || Math.max(bytes, messages.get(i + 1).bytes())
                            >= server.limits().forwarding().chunkBytes()) {
                send(to, term, new ForwardMessage.Batch(boot, floor, messages.subList(first, i + 1)));
                first = i + 1;
                bytes = 0;
            }
        }
    }

    void send(Member to, long term, ForwardMessage.Batch batch) {
        ByteBuffer body = ForwardCodec.encode(batch);
        transport.send(to, new ServiceFrame(server.raft().self(), to, term, body).encode(capabilities));
    }
}

package dev.seaworthy.node.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.host.PeerTransport;
import dev.seaworthy.engine.wire.ServiceFrame;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class CustomNetworkTest implements PeerTransport, Founding {
    private static final Member SELF = new Member(1, 1);
    private static final Envelope VALID = new Envelope(7, 5, 1, true);

    private final List<ByteBuffer> frames = new ArrayList<>();
    private final List<String> contradictions = new ArrayList<>();
    private final CustomNetwork network =
            new CustomNetwork(this, new Identity(7, SELF, 1), this, () -> 1, Optional.empty());
    private Consumer<byte[]> receiver;

    @AfterEach
    void closeNetwork() {
        network.close();
    }

    @Test
    void refusesWhatTheHandshakeWouldRefuse() throws IOException {
        network.start(frames::add);
        receiver.accept(message(new Envelope(8, 6, 1, true), SELF, 1));
        receiver.accept(message(new Envelope(7, 6, 1, false), SELF, 1));
        receiver.accept(message(new Envelope(7, 5, 3, true), SELF, 3));
        receiver.accept(message(VALID, SELF, 0));
        receiver.accept(message(VALID, new Member(1, 2), 1));
        assertEquals(5, network.status().refused());
        assertEquals(List.of(), contradictions);
        receiver.accept(message(new Envelope(7, 6, 1, true), SELF, 1));
        assertEquals(1, contradictions.size());
        assertEquals(List.of(), frames);
    }

    @Test
    void dropsEveryDamagedOrTruncatedMessage() throws IOException {
        network.start(frames::add);
        byte[] valid = message(VALID, SELF, 1);
        for (int i = 0; i < valid.length; i++) {
            byte[] damaged = valid.clone();
            damaged[i]++;
            receiver.accept(damaged);
            receiver.accept(Arrays.copyOf(valid, i));
        }
        assertEquals(2L * valid.length, network.status().hostile());
    }

    @Test
    void dropsMessagesWhileTheInboxIsFull() throws IOException {
        network.start(frame -> !frames.add(frame));
        receiver.accept(message(VALID, SELF, 1));
        receiver.accept(message(VALID, SELF, 1));
        network.resume();
        receiver.accept(message(VALID, SELF, 1));
        assertEquals(2, frames.size());
    }

    private static byte[] message(Envelope envelope, Member to, int capabilities) {
        return envelope.wrap(
                new ServiceFrame(new Member(2, 1), to, 1, ByteBuffer.allocate(1), true).encode(capabilities));
    }

    @Override
    public void start(Consumer<byte[]> started) {
        receiver = started;
    }

    @Override
    public void send(long nodeId, byte[] message) {}

    @Override
    public void close() {}

    @Override
    public long digest() {
        return 5;
    }

    @Override
    public void contradicted(String evidence) {
        contradictions.add(evidence);
    }
}

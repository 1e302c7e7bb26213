package dev.seaworthy.cli.custom;

import dev.seaworthy.engine.host.PeerTransport;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** A network inside one process. */
final class LocalNetwork {
    private final Map<Long, Consumer<byte[]>> receivers = new ConcurrentHashMap<>();

    PeerTransport transport(long self) {
        return new PeerTransport() {
            @Override
            public void start(Consumer<byte[]> receiver) {
                receivers.put(self, receiver);
            }

            @Override
            public void send(long nodeId, byte[] message) {
                receivers.getOrDefault(nodeId, dropped -> {}).accept(message);
            }

            @Override
            public void close() {
                receivers.remove(self);
            }
        };
    }
}

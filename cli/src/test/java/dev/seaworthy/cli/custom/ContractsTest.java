package dev.seaworthy.cli.custom;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.host.PeerTransport;
import dev.seaworthy.engine.wire.FrameException;
import dev.seaworthy.engine.wire.ServiceFrame;
import dev.seaworthy.junit.contract.LogStoreContract;
import dev.seaworthy.junit.contract.PeerTransportContract;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.node.transport.Identity;
import dev.seaworthy.node.transport.NettyTransport;
import dev.seaworthy.node.transport.TransportOptions;
import dev.seaworthy.node.transport.TransportSecurity;
import dev.seaworthy.sim.disk.SimDisk;
import dev.seaworthy.storage.LevelDbStore;
import dev.seaworthy.storage.LogStoreProvider;
import dev.seaworthy.storage.OrderedStore;
import dev.seaworthy.storage.SegmentOptions;
import dev.seaworthy.storage.SlotStore;
import dev.seaworthy.storage.files.FileSlotStore;
import dev.seaworthy.storage.segment.SegmentDirectory;
import dev.seaworthy.storage.segment.SegmentStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** The published contracts hold for our own stores and transport, and for small custom ones. */
class ContractsTest {
    @TestFactory
    Stream<DynamicTest> customStore(@TempDir Path directory) {
        return LogStoreContract.tests(new SingleFileStore.Provider("single-file"), directory);
    }

    @TestFactory
    Stream<DynamicTest> customTransport() {
        return PeerTransportContract.tests(() -> new LocalNetwork()::transport);
    }

    @TestFactory
    Stream<DynamicContainer> ownStores(@TempDir Path directory) {
        Map<Path, SimDisk> disks = new TreeMap<>();
        return Stream.of(
                        new Own(
                                "leveldb",
                                log -> Files.exists(log) ? LevelDbStore.open(log) : LevelDbStore.create(log)),
                        new Own("segments", ContractsTest::segments),
                        new Own(
                                "immediate-syncs",
                                log -> disks.computeIfAbsent(log, it -> SimDisk.withImmediateSyncs())
                                        .open()),
                        new Own(
                                "deferred-syncs",
                                log -> disks.computeIfAbsent(log, it -> SimDisk.withDeferredSyncs())
                                        .open()))
                .map(it -> DynamicContainer.dynamicContainer(it.name(), LogStoreContract.tests(it, directory)));
    }

    private static OrderedStore segments(Path log) {
        SegmentOptions small = new SegmentOptions(4 << 10, 2, 0);
        if (Files.notExists(log)) {
            FileSlotStore.create(log.getParent()).close();
            return SegmentStore.create(SegmentDirectory.create(log), small);
        }
        try (SlotStore slots = FileSlotStore.open(log.getParent())) {
            return SegmentStore.open(SegmentDirectory.open(log), slots, small);
        }
    }

    @Tag("e2e")
    @TestFactory
    Stream<DynamicTest> ownTransport() {
        return PeerTransportContract.tests(() -> {
            Map<Long, HostPort> addresses = new TreeMap<>();
            return node -> new Tcp(node, addresses);
        });
    }

    private record Own(String name, Function<Path, OrderedStore> opener) implements LogStoreProvider {
        @Override
        public OrderedStore open(Path folder) {
            return opener.apply(folder.resolve("log"));
        }
    }

    /** Sends each message as the body of a frame. */
    private static final class Tcp implements PeerTransport {
        private final Member self;
        private final Map<Long, HostPort> addresses;
        private NettyTransport netty;

        Tcp(long node, Map<Long, HostPort> addresses) {
            self = new Member(node, 1);
            this.addresses = addresses;
        }

        @Override
        public void start(Consumer<byte[]> receiver) throws IOException {
            netty = new NettyTransport(
                    new Identity(1, self, 0),
                    HostPort.anyLoopback(),
                    TransportSecurity.LOOPBACK,
                    TransportOptions.DEFAULT,
                    frame -> {
                        receiver.accept(body(frame));
                        return true;
                    });
            addresses.put(self.nodeId(), netty.listening());
        }

        private static byte[] body(ByteBuffer frame) {
            try {
                ByteBuffer body = ServiceFrame.decode(frame).body();
                byte[] bytes = new byte[body.remaining()];
                body.get(bytes);
                return bytes;
            } catch (FrameException e) {
                throw new AssertionError(e);
            }
        }

        @Override
        public void send(long nodeId, byte[] message) {
            Member to = new Member(nodeId, 1);
            netty.addresses(addresses);
            netty.send(to, new ServiceFrame(self, to, 1, ByteBuffer.wrap(message), true).encode(0));
        }

        @Override
        public void close() {
            addresses.remove(self.nodeId());
            netty.close();
        }
    }
}

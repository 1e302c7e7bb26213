package dev.seaworthy.spring;

import dev.seaworthy.node.NodeHalt;
import dev.seaworthy.service.RaftServerBuilder;
import dev.seaworthy.storage.LevelDbStore;
import dev.seaworthy.storage.LogStoreProvider;
import dev.seaworthy.storage.OrderedStore;
import dev.seaworthy.storage.WriteBatch;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.context.ApplicationListener;

/** Gives the member a log store that fails on demand, and keeps the event of its halt. */
final class FailingDisk
        implements RaftServerCustomizer, LogStoreProvider, ApplicationListener<AvailabilityChangeEvent<?>> {
    final CompletableFuture<NodeHalt> halt = new CompletableFuture<>();
    volatile boolean failed;

    @Override
    public void customize(RaftServerBuilder server) {
        server.logStore(this);
    }

    @Override
    public void onApplicationEvent(AvailabilityChangeEvent<?> event) {
        if (event.getState() == LivenessState.BROKEN) {
            halt.complete((NodeHalt) event.getSource());
        }
    }

    @Override
    public String name() {
        return "failing";
    }

    @Override
    public OrderedStore open(Path folder) {
        OrderedStore store =
                Files.exists(folder.resolve("CURRENT")) ? LevelDbStore.open(folder) : LevelDbStore.create(folder);
        return new OrderedStore() {
            @Override
            public void write(WriteBatch batch, boolean sync) {
                if (failed) {
                    throw new IllegalStateException("the disk has failed");
                }
                store.write(batch, sync);
            }

            @Override
            public byte[] get(byte[] key) {
                return store.get(key);
            }

            @Override
            public void scan(byte[] from, byte[] to, Visitor visitor) {
                store.scan(from, to, visitor);
            }

            @Override
            public void close() {
                store.close();
            }
        };
    }
}

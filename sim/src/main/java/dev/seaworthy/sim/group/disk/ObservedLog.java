package dev.seaworthy.sim.group.disk;

import dev.seaworthy.engine.host.LogStore;
import dev.seaworthy.engine.host.StorageBatch;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * Reports each request before it passes it on to a replica's log.
 *
 * @param onRead gets the first index
 */
public record ObservedLog(LogStore log, Consumer<StorageBatch> onSubmit, LongConsumer onRead) implements LogStore {
    @Override
    public void submit(StorageBatch batch) {
        onSubmit.accept(batch);
        log.submit(batch);
    }

    @Override
    public void read(long firstIndex, long lastIndex) {
        onRead.accept(firstIndex);
        log.read(firstIndex, lastIndex);
    }

    @Override
    public boolean hasHeadroom() {
        return log.hasHeadroom();
    }
}

package dev.seaworthy.sim.disk;

import dev.seaworthy.sim.testing.Failure;
import dev.seaworthy.storage.OrderedStore;
import dev.seaworthy.storage.SlotStore;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.WriteBatch;
import dev.seaworthy.storage.log.MultiplexedStore;

/** The disk of a host as the real {@link MultiplexedStore}, on a backing store for one log. Not thread safe. */
final class MultiplexedBackingStore implements BackingStore {
    private final BackingStore below;
    private final MultiplexedStore.Limits limits;
    private OrderedStore opened;

    /** The fate of the batch that is being written; null if it succeeds. */
    private Failure failure;

    MultiplexedBackingStore(BackingStore below, MultiplexedStore.Limits limits) {
        this.below = below;
        this.limits = limits;
    }

    @Override
    public Opened open(SlotStore slots) {
        Opened files = below.open(slots);
        try {
            opened = new MultiplexedStore(new Failing(files.store()), limits);
        } catch (StoreException e) {
            throw new BackingStoreException("the multiplexed store cannot be opened: " + e.getMessage(), e);
        }
        MultiplexedStore.skippedDamageOf(opened).ifPresent(damage -> {
            throw new BackingStoreException("the multiplexed store " + damage, null);
        });
        return new Opened(opened, files.verdict());
    }

    @Override
    public void reclaimSpace() {
        opened.reclaimSpace();
    }

    @Override
    public void writeFailing(OrderedStore store, WriteBatch batch, Failure fate) {
        failure = fate;
        try {
            store.write(batch, true);
            throw new BackingStoreException("the multiplexed store acknowledges a batch despite " + fate, null);
        } catch (InjectedErrorException expected) {
            failure = null;
        }
    }

    @Override
    public void crash(int lost, CrashRandom chance) {
        below.crash(lost, chance);
    }

    private final class Failing implements OrderedStore {
        private final OrderedStore store;

        Failing(OrderedStore store) {
            this.store = store;
        }

        @Override
        public void write(WriteBatch batch, boolean sync) {
            if (failure != null) {
                below.writeFailing(store, batch, failure);
                throw new InjectedErrorException("the batch has failed");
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
        public void reclaimSpace() {
            below.reclaimSpace();
        }

        @Override
        public void close() {
            store.close();
        }
    }
}

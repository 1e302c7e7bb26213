package dev.seaworthy.storage.group;

import dev.seaworthy.storage.OrderedStore;
import dev.seaworthy.storage.Slot;
import dev.seaworthy.storage.SlotStore;
import dev.seaworthy.storage.WriteBatch;
import java.util.Arrays;
import java.util.EnumMap;

/**
 * A replica's slots as keys of an ordered store. Only a sync writes a slot. The mark of each batch therefore costs
 * nothing; the {@link Journal} keeps one for all replicas.
 */
final class KeyedSlots implements SlotStore {
    private final OrderedStore store;
    private final EnumMap<Slot, byte[]> unsynced = new EnumMap<>(Slot.class);

    KeyedSlots(OrderedStore store) {
        this.store = store;
    }

    static byte[] keyOf(Slot slot) {
        char letter = switch (slot) {
            case HARD_STATE_A -> 'H';
            case HARD_STATE_B -> 'h';
            case MARK_A -> 'M';
            case MARK_B -> 'm';
        };
        return new byte[] {(byte) letter};
    }

    @Override
    public byte[] read(Slot slot) {
        byte[] content = unsynced.containsKey(slot) ? unsynced.get(slot) : store.get(keyOf(slot));
        return content == null ? new byte[SLOT_BYTES] : Arrays.copyOf(content, SLOT_BYTES);
    }

    @Override
    public void write(Slot slot, byte[] content) {
        unsynced.put(slot, content.clone());
    }

    @Override
    public void sync(Slot slot) {
        byte[] content = unsynced.remove(slot);
        if (content != null) {
            store.write(new WriteBatch().put(keyOf(slot), content), true);
        }
    }

    @Override
    public void close() {}
}

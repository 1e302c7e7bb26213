package dev.seaworthy.storage.files;

import dev.seaworthy.storage.Slot;
import dev.seaworthy.storage.SlotStore;
import dev.seaworthy.storage.StoreException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;

/**
 * Stores each slot in a preallocated file of one directory, so that slots can be written even when the disk is full.
 *
 * <p>At most one process may have a directory open at a time; the owner of the data directory has to ensure that.
 */
public final class FileSlotStore implements SlotStore {
    private final Path directory;
    private final Map<Slot, RandomFile> files = new EnumMap<>(Slot.class);
    /** Why all operations are refused; null while the store is usable. */
    private volatile String refusal;

    private FileSlotStore(Path directory) {
        this.directory = directory;
    }

    /**
     * Durably creates empty slots.
     *
     * @param directory an existing directory
     * @throws StoreException if one of them already exists or cannot be written
     */
    public static FileSlotStore create(Path directory) {
        FileSlotStore slots = new FileSlotStore(directory);
        try {
            for (Slot slot : Slot.values()) {
                Path file = directory.resolve(slot.fileName());
                if (Files.exists(file)) {
                    throw new StoreException(file + " is there already: open it, or name another directory");
                }
                slots.open(slot);
                slots.write(slot, new byte[SLOT_BYTES]);
                slots.sync(slot);
            }
            Directories.sync(directory);
        } catch (IOException | RuntimeException e) {
            slots.close();
            throw e instanceof StoreException known
                    ? known
                    : new StoreException("no slots could be made in " + directory, e);
        }
        return slots;
    }

    /**
     * Opens the slots in a directory. A slot whose file is missing is empty; the reader of its content has to judge
     * that.
     *
     * @throws StoreException if they cannot be opened for writing
     */
    public static FileSlotStore open(Path directory) {
        FileSlotStore slots = new FileSlotStore(directory);
        try {
            for (Slot slot : Slot.values()) {
                slots.open(slot);
            }
            // Makes the names of newly created files durable.
            Directories.sync(directory);
        } catch (IOException e) {
            slots.close();
            throw new StoreException("the slots in " + directory + " could not be opened", e);
        }
        return slots;
    }

    private void open(Slot slot) throws IOException {
        files.put(slot, RandomFile.forWriting(directory.resolve(slot.fileName())));
    }

    @Override
    public byte[] read(Slot slot) {
        requireUsable();
        byte[] content = new byte[SLOT_BYTES];
        // An unreadable slot counts as a loss, which stays recorded, so one passing error must not decide that.
        for (boolean isLast = false; ; isLast = true) {
            try {
                // Missing bytes at the end count as zeros.
                files.get(slot).read(0, content, 0, SLOT_BYTES);
                return content;
            } catch (IOException e) {
                if (isLast) {
                    throw new StoreException(directory.resolve(slot.fileName()) + " could not be read", e);
                }
            }
        }
    }

    @Override
    public void write(Slot slot, byte[] content) {
        requireUsable();
        if (content.length > SLOT_BYTES) {
            throw new IllegalArgumentException(content.length + " bytes in a slot of " + SLOT_BYTES);
        }
        ByteBuffer rest = ByteBuffer.wrap(content);
        try {
            while (rest.hasRemaining()) {
                files.get(slot).channel().write(rest, rest.position());
            }
        } catch (IOException e) {
            throw failed(slot, "written", e);
        }
    }

    @Override
    public void sync(Slot slot) {
        requireUsable();
        try {
            // The size never changes. Without the file's timestamps, one flush of the disk is enough.
            files.get(slot).channel().force(false);
        } catch (IOException e) {
            throw failed(slot, "synced", e);
        }
    }

    @Override
    public void close() {
        refusal = "the slots in " + directory + " are closed";
        for (RandomFile file : files.values()) {
            try {
                file.close();
            } catch (IOException e) {
                // Harmless: everything that matters was synced before, successfully.
            }
        }
    }

    private StoreException failed(Slot slot, String what, IOException e) {
        StoreException failed = new StoreException(
                directory.resolve(slot.fileName()) + " could not be " + what
                        + ", so what is on the disk is unknown: look at the disk",
                e);
        refusal = failed.getMessage();
        return failed;
    }

    private void requireUsable() {
        String reason = refusal;
        if (reason != null) {
            throw new StoreException(reason);
        }
    }
}

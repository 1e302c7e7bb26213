package dev.seaworthy.sim.durable;

import dev.seaworthy.engine.entry.Encodable;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.machine.DurableStateMachine;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The files of the simulator's own durable state machines: a snapshot followed by transactions. Some syncs begin a new
 * file under another name. Only the simulator decides what is durable, so this class never forces a file. Not thread
 * safe.
 */
public final class Journal {
    private static final int TRANSACTIONS_MAX = 12;

    /** The committed state. */
    public interface Content {
        SnapshotView snapshot();

        void restore(DataInputStream snapshot) throws IOException;

        /** Applies the changes of one transaction, which may be empty. */
        void replay(DataInputStream changes) throws IOException;
    }

    private final Content content;
    private final TreeMap<Integer, byte[]> records = new TreeMap<>();
    private Path file;
    private int transactions;

    /** Opens or creates the files, and restores their content. */
    public Journal(Path directory, Content content) throws IOException {
        this.content = content;
        Path folder = Files.createDirectories(directory.resolve("journals"));
        // The same on all members, so that a transfer has something to reuse.
        Files.writeString(directory.resolve("format"), "1");
        List<Path> journals = FileImage.children(folder);
        file = journals.isEmpty() ? Files.write(folder.resolve("0"), snapshot()) : journals.get(0);
        load();
    }

    private void load() throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        DataInputStream in = stream(bytes);
        content.restore(stream(Encodable.readBytes(in)));
        for (int left = in.available(); left > 0; left = in.available()) {
            try {
                replay(in);
            } catch (EOFException torn) {
                Files.write(file, Arrays.copyOf(bytes, bytes.length - left));
            }
        }
    }

    private void replay(DataInputStream transaction) throws IOException {
        DataInputStream changes = stream(Encodable.readBytes(transaction));
        records.put(transaction.readInt(), Encodable.readBytes(transaction));
        content.replay(changes);
        transactions++;
    }

    private static byte[] transaction(byte[] changes, int slot, byte[] record) {
        return Encodable.toBytes(out -> {
            Encodable.writeBytes(out, changes);
            out.writeInt(slot);
            Encodable.writeBytes(out, record);
        });
    }

    private byte[] snapshot() {
        return Encodable.toBytes(out -> {
            Encodable.writeBytes(out, Encodable.toBytes(content.snapshot()::writeTo));
            for (Map.Entry<Integer, byte[]> record : records.entrySet()) {
                out.write(transaction(new byte[0], record.getKey(), record.getValue()));
            }
        });
    }

    private static DataInputStream stream(byte[] bytes) {
        return new DataInputStream(new ByteArrayInputStream(bytes));
    }

    /** Returns a snapshot of the committed state. */
    public DataInputStream copyOfContent() {
        return stream(Encodable.toBytes(content.snapshot()::writeTo));
    }

    /** Appends a transaction, and applies it to the content. */
    public void commit(byte[] changes, int slot, byte[] record) throws IOException {
        byte[] transaction = transaction(changes, slot, record);
        Files.write(file, transaction, StandardOpenOption.APPEND);
        replay(stream(transaction));
    }

    public byte[] readRecord(int slot) {
        return records.get(slot);
    }

    /** @param number names the next file */
    public void sync(long number) throws IOException {
        if (transactions > TRANSACTIONS_MAX) {
            Files.delete(file);
            file = Files.write(file.resolveSibling(Long.toString(number)), snapshot());
            transactions = 0;
        }
    }

    public DurableStateMachine.CheckpointWriter checkpoint(Path directory) {
        FileImage pinned = FileImage.read(file.getParent().getParent());
        return () -> pinned.writeTo(directory);
    }
}

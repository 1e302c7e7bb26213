package dev.seaworthy.sweep;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.seaworthy.engine.entry.Encodable;
import dev.seaworthy.engine.machine.CommandContext;
import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.storage.files.Directories;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;

/**
 * The same as a {@link MemoryLedger}, in one file that each sync replaces. As in a real database, opening checks only
 * its records: a wrong bit in its values stays hidden until a checkpoint is verified.
 */
final class DiskLedger implements DurableStateMachine {
    static final String FILE = "ledger";

    private final Path directory;
    private final TreeMap<Integer, byte[]> records = new TreeMap<>();
    private String values = "";
    private int checksum;

    /** For commands that are given its name. */
    public static final class Opener implements DurableStateMachine.Factory {
        @Override
        public DurableStateMachine open(Path directory) throws IOException {
            return new DiskLedger(directory);
        }
    }

    DiskLedger(Path directory) throws IOException {
        this.directory = directory;
        if (Files.notExists(directory.resolve(FILE))) {
            return;
        }
        DataInputStream file =
                new DataInputStream(new ByteArrayInputStream(Files.readAllBytes(directory.resolve(FILE))));
        byte[] stored = file.readNBytes(file.readUnsignedShort());
        if (file.readInt() != Arrays.hashCode(stored)) {
            throw new IOException("the records are damaged");
        }
        for (DataInputStream in = new DataInputStream(new ByteArrayInputStream(stored)); in.available() > 0; ) {
            records.put(in.readInt(), Base64.getDecoder().decode(in.readUTF()));
        }
        checksum = file.readInt();
        values = new String(file.readAllBytes(), ISO_8859_1);
    }

    private byte[] encode() {
        byte[] stored = Encodable.toBytes(out -> {
            for (Map.Entry<Integer, byte[]> record : records.entrySet()) {
                out.writeInt(record.getKey());
                out.writeUTF(Base64.getEncoder().encodeToString(record.getValue()));
            }
        });
        return Encodable.toBytes(out -> {
            out.writeShort(stored.length);
            out.write(stored);
            out.writeInt(Arrays.hashCode(stored));
            out.writeInt(checksum);
            out.write(values.getBytes(ISO_8859_1));
        });
    }

    @Override
    public byte[] apply(CommandContext context, byte[] command) {
        values += new String(command, ISO_8859_1);
        for (byte next : command) {
            checksum = 31 * checksum + next;
        }
        return new byte[1];
    }

    @Override
    public byte[] query(byte[] query) {
        return values.getBytes(ISO_8859_1);
    }

    @Override
    public void commit(int slot, byte[] record) {
        records.put(slot, record);
    }

    @Override
    public byte[] readRecord(int slot) {
        return records.get(slot);
    }

    /** The database reads its own writes back: Seaworthy answers only for the copies that it makes. */
    @Override
    public void sync() throws IOException {
        Path draft = directory.resolve("draft");
        Files.write(draft, encode());
        Directories.sync(draft);
        if (!Arrays.equals(encode(), Files.readAllBytes(draft))) {
            throw new IOException("a wrong write");
        }
        Directories.rename(draft, directory.resolve(FILE));
    }

    @Override
    public DurableStateMachine.CheckpointWriter checkpoint(Path target) {
        byte[] captured = encode();
        return () -> Files.write(target.resolve(FILE), captured);
    }

    @Override
    public void verifyCheckpoint(Path checkpoint) throws IOException {
        DiskLedger copy = new DiskLedger(checkpoint);
        if (copy.checksum != copy.values.hashCode()) {
            throw new IOException("a page is damaged");
        }
    }

    @Override
    public void close() {}
}

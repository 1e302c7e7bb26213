package dev.seaworthy.bench.typed;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.seaworthy.engine.entry.Encodable;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.engine.machine.CommandContext;
import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.engine.session.SortedTree;
import dev.seaworthy.storage.LevelDbStore;
import dev.seaworthy.storage.WriteBatch;
import dev.seaworthy.typed.store.TableDatabase;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;

/** {@link Accounts} written by hand, with only what the benchmark calls. A command is the amount and the name. */
public final class ByteAccounts {
    private ByteAccounts() {}

    /** The command of a deposit into a random account, as the typed service gets them. */
    public static byte[] randomDeposit() {
        return command("account-" + ThreadLocalRandom.current().nextInt(TypedBench.ACCOUNTS), 100);
    }

    static byte[] command(String name, long amount) {
        byte[] key = name.getBytes(UTF_8);
        return ByteBuffer.allocate(Long.BYTES + key.length)
                .putLong(amount)
                .put(key)
                .array();
    }

    private static byte[] keyOf(byte[] command) {
        return Arrays.copyOfRange(command, Long.BYTES, command.length);
    }

    private static byte[] deposit(byte[] account, byte[] command) {
        ByteBuffer before = ByteBuffer.wrap(account == null ? new byte[2 * Long.BYTES] : account);
        return ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(before.getLong() + ByteBuffer.wrap(command).getLong())
                .putLong(before.getLong() + 1)
                .array();
    }

    /** The accounts for a library that takes no snapshots, so that a hash table is enough. Not thread-safe. */
    public static final class Hashed {
        private final Map<ByteBuffer, byte[]> accounts = new HashMap<>();

        /** Executes a command. */
        public void apply(ByteBuffer entry) {
            byte[] command = new byte[entry.remaining()];
            entry.get(command);
            accounts.compute(ByteBuffer.wrap(keyOf(command)), (key, account) -> deposit(account, command));
        }
    }

    static final class InMemory implements StateMachine {
        private SortedTree<byte[], byte[]> accounts = SortedTree.empty(Arrays::compareUnsigned);

        @Override
        public byte[] apply(long index, long timeNanos, byte[] command) {
            byte[] key = keyOf(command);
            byte[] account = deposit(accounts.get(key), command);
            accounts = accounts.with(key, account);
            return account;
        }

        @Override
        public byte[] query(byte[] key) {
            return accounts.get(key);
        }

        @Override
        public SnapshotView snapshot() {
            SortedTree<byte[], byte[]> captured = accounts;
            return stream -> {
                DataOutputStream out = new DataOutputStream(new BufferedOutputStream(stream));
                out.writeInt(captured.size());
                for (var account : captured) {
                    Encodable.writeBytes(out, account.key());
                    Encodable.writeBytes(out, account.value());
                }
                out.flush();
            };
        }

        /** Accounts are never removed, so a snapshot replaces all. */
        @Override
        public void restore(InputStream stream) throws IOException {
            DataInputStream in = new DataInputStream(stream);
            for (int left = in.readInt(); left > 0; left--) {
                accounts = accounts.with(Encodable.readBytes(in), Encodable.readBytes(in));
            }
        }
    }

    record OnDisk(LevelDbStore store, Map<ByteBuffer, byte[]> batch) implements DurableStateMachine {
        OnDisk(Path directory) {
            this(LevelDbStore.create(directory, TableDatabase.OPTIONS), new HashMap<>());
        }

        @Override
        public byte[] apply(CommandContext context, byte[] command) {
            byte[] key = keyOf(command);
            return batch.compute(
                    ByteBuffer.wrap(key),
                    (any, changed) -> deposit(changed == null ? store.get(key) : changed, command));
        }

        @Override
        @SuppressWarnings("ByteBufferBackingArray") // each wraps a whole array
        public void commit(int slot, byte[] record) {
            WriteBatch changes = new WriteBatch().put(TableDatabase.recordKey(slot), record);
            batch.forEach((key, account) -> changes.put(key.array(), account));
            store.write(changes, false);
            batch.clear();
        }

        @Override
        public byte[] readRecord(int slot) {
            return store.get(TableDatabase.recordKey(slot));
        }

        @Override
        public byte[] query(byte[] key) {
            return store.get(key);
        }

        @Override
        public void sync() {
            store.write(new WriteBatch(), true);
        }

        @Override
        public CheckpointWriter checkpoint(Path directory) {
            throw new UnsupportedOperationException("a member has fallen behind, so the measurement is invalid");
        }

        @Override
        public void close() {
            store.close();
        }
    }
}

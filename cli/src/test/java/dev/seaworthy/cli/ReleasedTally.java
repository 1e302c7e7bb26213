package dev.seaworthy.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.machine.CommandContext;
import dev.seaworthy.engine.machine.CommandHandler;
import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.engine.machine.InMemoryStateMachine;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;

/**
 * The state machine in the files of 0.3.0 and later, so its commands and formats must not change. {@code add} adds 1,
 * and {@code later} adds 1,000 after five seconds. Every new value is published under {@code values}.
 */
abstract class ReleasedTally implements CommandHandler {
    long value;

    @Override
    public byte[] apply(CommandContext context, byte[] command) {
        if (new String(command, UTF_8).equals("later")) {
            context.schedule("later", Duration.ofSeconds(5));
        } else {
            add(context, 1);
        }
        return text(value);
    }

    @Override
    public void onTimer(CommandContext context, String timerId) {
        add(context, 1000);
    }

    @Override
    public int version() {
        return 2;
    }

    private void add(CommandContext context, long amount) {
        value += amount;
        context.publish("values", text(value));
    }

    private static byte[] text(long number) {
        return Long.toString(number).getBytes(UTF_8);
    }

    static final class InMemory extends ReleasedTally implements InMemoryStateMachine {
        @Override
        public byte[] query(byte[] query) {
            return text(value);
        }

        @Override
        public SnapshotView snapshot() {
            byte[] captured = text(value);
            return out -> out.write(captured);
        }

        @Override
        public void restore(InputStream in) throws IOException {
            value = Long.parseLong(new String(in.readAllBytes(), UTF_8));
        }
    }

    /** Keeps the value and the records as lines of one file, which every commit replaces. */
    static final class OnDisk extends ReleasedTally implements DurableStateMachine {
        private static final String FILE = "tally";

        private final Path file;
        private final Map<String, String> fields = new TreeMap<>();
        private volatile long committed;

        OnDisk(Path directory) throws IOException {
            file = directory.resolve(FILE);
            if (Files.exists(file)) {
                Files.readAllLines(file).stream().map(it -> it.split("=", 2)).forEach(it -> fields.put(it[0], it[1]));
            }
            value = Long.parseLong(fields.getOrDefault("value", "0"));
            committed = value;
        }

        @Override
        public byte[] query(byte[] query) {
            return text(committed);
        }

        @Override
        public void commit(int slot, byte[] record) throws IOException {
            fields.put("value", Long.toString(value));
            fields.put("slot-" + slot, HexFormat.of().formatHex(record));
            Path next = file.resolveSibling(FILE + ".new");
            write(next);
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
            committed = value;
        }

        @Override
        public byte[] readRecord(int slot) {
            String hex = fields.get("slot-" + slot);
            return hex == null ? null : HexFormat.of().parseHex(hex);
        }

        /** No test cuts the power. */
        @Override
        public void sync() {}

        @Override
        public CheckpointWriter checkpoint(Path directory) throws IOException {
            write(directory.resolve(FILE));
            return CheckpointWriter.DONE;
        }

        @Override
        public void close() {}

        private void write(Path to) throws IOException {
            Files.write(
                    to,
                    fields.entrySet().stream()
                            .map(it -> it.getKey() + "=" + it.getValue())
                            .toList());
        }
    }
}

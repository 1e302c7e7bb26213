package dev.seaworthy.cli.platform;

import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.service.RaftServer;
import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.storage.files.Directories;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A process that adds {@value #COMMANDS} commands to a cluster of one on each kind of log store, and prints the counts.
 * The arguments are a directory, a peer address per kind, and "crash" or "delete", which is how it ends.
 */
public final class CountingMember implements StateMachine {
    static final int COMMANDS = 20;

    private long count;

    public static void main(String[] arguments) {
        try {
            run(Path.of(arguments[0]), arguments[1].split(","), arguments[2].equals("delete"));
            Runtime.getRuntime().halt(0);
        } catch (IOException | RuntimeException | Error e) {
            e.printStackTrace();
            Runtime.getRuntime().halt(1);
        }
    }

    private static void run(Path directory, String[] addresses, boolean deletes) throws IOException {
        List<Long> counts = new ArrayList<>();
        for (LogStoreKind kind : List.of(LogStoreKind.LEVELDB, LogStoreKind.SEGMENTS)) {
            RaftServer server = RaftServer.builder()
                    .nodeId(1)
                    .members("1=" + addresses[counts.size()])
                    .directory(directory.resolve(kind.name()))
                    .logStore(kind)
                    .requestTimeout(Duration.ofMinutes(2))
                    .stateMachine(new CountingMember())
                    .start();
            for (int i = 0; i < COMMANDS; i++) {
                server.execute(new byte[50_000]).join();
                if (i == COMMANDS / 2) {
                    server.takeSnapshot().join();
                }
            }
            counts.add(ByteBuffer.wrap(server.query(new byte[0]).join()).getLong());
            if (deletes) {
                server.close();
            }
        }
        if (deletes) {
            Directories.delete(directory);
        }
        System.out.println("counts " + counts);
    }

    @Override
    public byte[] apply(long index, long timeNanos, byte[] command) {
        count++;
        return query(command);
    }

    @Override
    public byte[] query(byte[] query) {
        return ByteBuffer.allocate(Long.BYTES).putLong(count).array();
    }

    @Override
    public SnapshotView snapshot() {
        byte[] captured = query(new byte[0]);
        return out -> out.write(captured);
    }

    @Override
    public void restore(InputStream in) throws IOException {
        count = new DataInputStream(in).readLong();
    }
}

package dev.seaworthy.cli.embedded;

import dev.seaworthy.client.ConnectOptions;
import dev.seaworthy.client.GroupClient;
import dev.seaworthy.client.SeaworthyClient;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.host.ReadOutcome;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.node.RaftNode;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.service.ApiOptions;
import dev.seaworthy.service.GroupServer;
import dev.seaworthy.service.RaftServer;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A member, a host and a plain node in one process, each under load until it gets input. It uses only the API of 0.3.0.
 * The arguments are the directory, the node id, and the twelve addresses of three such processes.
 */
final class UpgradedProcess {
    static final String SERVED = "served, and refused frames: ";
    private static final List<Long> IDS = List.of(1L, 2L, 3L);
    private static final long GROUP = 7;

    private UpgradedProcess() {}

    public static void main(String[] args) throws Exception {
        Path home = Path.of(args[0]);
        long id = Long.parseLong(args[1]);
        Duration timeout = Duration.ofSeconds(60);
        try (RaftNode node = node(home.resolve("node"), id, addresses(args, 0));
                RaftServer member = RaftServer.builder()
                        .directory(home.resolve("member"))
                        .nodeId(id)
                        .members(addresses(args, 1))
                        .clientAddress("127.0.0.1:0")
                        .keyValueStore(ApiOptions.DEFAULT)
                        .snapshotEntries(200)
                        .requestTimeout(timeout)
                        .stateMachine(counter())
                        .start();
                GroupServer host = GroupServer.builder()
                        .directory(home.resolve("host"))
                        .nodeId(id)
                        .hosts(addresses(args, 2))
                        .clientAddress(addresses(args, 3).get(id).toString())
                        .durableStateMachines(group -> LevelDbCounter::new)
                        .start();
                SeaworthyClient store = new SeaworthyClient(
                        ConnectOptions.of(member.clientAddress().orElseThrow().toString())
                                .withTimeout(timeout));
                GroupClient groups = new GroupClient(
                        ConnectOptions.of(args[11], args[12], args[13]).withTimeout(timeout))) {
            // The group may exist already.
            groups.createGroup(GROUP, IDS).exceptionally(refused -> null).join();
            byte[] add = CounterLogic.bytes("add");
            for (long round = 1; System.in.available() == 0; round++) {
                node.propose(add).join();
                member.execute(add).join();
                groups.group(GROUP).execute(add).join();
                store.put("k" + round % 50, "v" + round)
                        .exceptionally(unknown -> null)
                        .join();
                if (round % 200 == 0 && node.read(new byte[0]).join() instanceof ReadOutcome.Answered) {
                    System.out.println(SERVED
                            + (node.status().join().refusedFrames()
                                    + CounterLogic.metric(member, "transport_refused_frames")
                                    + CounterLogic.metric(host.metrics(), "host_refused_frames")));
                }
            }
        }
    }

    private static FaultyCounter counter() {
        return new FaultyCounter((counter, context) -> {});
    }

    private static RaftNode node(Path directory, long id, Map<Long, HostPort> addresses) throws IOException {
        if (Files.notExists(directory)) {
            RaftNode.format(
                    directory,
                    1,
                    new Member(id, id),
                    Configuration.ofVoters(
                            IDS.stream().map(it -> new Member(it, it)).toList()));
        }
        return RaftNode.builder()
                .identity(1, new Member(id, id))
                .directory(directory)
                .stateMachine(new ByteCounter())
                .listen(addresses.get(id))
                .addresses(addresses)
                .start();
    }

    private static Map<Long, HostPort> addresses(String[] args, int set) {
        return IDS.stream().collect(Collectors.toMap(id -> id, id -> HostPort.parse(args[(int) (1 + 3L * set + id)])));
    }

    /** The process runs on several releases, so it uses only their supported API. */
    private static final class ByteCounter implements StateMachine {
        private byte count;

        @Override
        public byte[] apply(long index, long timeNanos, byte[] command) {
            return new byte[] {++count};
        }

        @Override
        public byte[] query(byte[] query) {
            return new byte[] {count};
        }

        @Override
        public SnapshotView snapshot() {
            byte captured = count;
            return out -> out.write(captured);
        }

        @Override
        public void restore(InputStream in) throws IOException {
            count = (byte) in.read();
        }
    }
}

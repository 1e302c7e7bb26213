package dev.seaworthy.cli.embedded;

import static dev.seaworthy.cli.embedded.CounterLogic.await;
import static dev.seaworthy.cli.embedded.CounterLogic.bytes;
import static dev.seaworthy.cli.embedded.CounterLogic.metric;
import static dev.seaworthy.cli.embedded.CounterLogic.propose;
import static dev.seaworthy.cli.embedded.CounterLogic.read;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.cli.Shell;
import dev.seaworthy.engine.condition.DivergencePolicy;
import dev.seaworthy.engine.core.HaltCode;
import dev.seaworthy.engine.machine.CommandContext;
import dev.seaworthy.etcd.AlarmMember;
import dev.seaworthy.etcd.AlarmRequest;
import dev.seaworthy.etcd.AlarmType;
import dev.seaworthy.etcd.MaintenanceGrpc;
import dev.seaworthy.node.NodeHalt;
import dev.seaworthy.service.EmbeddedCluster;
import dev.seaworthy.service.RaftServer;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.LongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Real servers whose state machines differ, and the remedies that their messages name. */
@Tag("e2e")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class DivergedReplicaTest {
    @TempDir
    Path home;

    private volatile long faultyId;
    private volatile DivergencePolicy policy = DivergencePolicy.HALT_ON_STATE;

    @Test
    void leaderWithAnotherStateHaltsStaysDownAndIsReplaced() throws Exception {
        try (EmbeddedCluster cluster = start(this::counter)) {
            propose(cluster.server(1), "add");
            long id = cluster.server(1).leaderId();
            RaftServer faulty = cluster.server(id);
            RaftServer sound = cluster.server(id % 3 + 1);
            faultyId = id;
            long index = propose(sound, "index");

            NodeHalt halt = faulty.awaitHalt();
            assertEquals(HaltCode.DIVERGED, halt.code());
            Matcher range = Pattern.compile(
                            "the state of node " + id + " differs from the majority's \\D+(\\d+)(?: to (\\d+))?:.*")
                    .matcher(halt.evidence());
            assertTrue(range.matches(), halt.evidence());
            assertTrue(
                    Long.parseLong(range.group(1)) <= index
                            && index <= Long.parseLong(Objects.requireNonNullElse(range.group(2), range.group(1))),
                    halt.evidence());
            assertEquals(2, propose(sound, "add"));
            assertEquals(1, metric(sound, "raft_divergences"));
            assertEquals(1, metric(sound, "raft_divergence"));
            assertEquals(List.of(id), corruptMembers(sound));
            assertStatus(sound, 1, "member " + id + " has halted, because it differs from the majority");

            cluster.stop(id);
            Shell.Outcome backup = Shell.run(
                    "snapshot",
                    "save",
                    home + "/backup",
                    "--allow-stale",
                    "--data",
                    cluster.directory(id).toString());
            assertTrue(backup.expect(2).err().contains("differed from the majority"), backup.err());
            assertEquals(HaltCode.DIVERGED, cluster.restart(id).awaitHalt().code());

            cluster.stop(id);
            sound.removeMember(id).join();
            assertEquals(2, read(cluster.addMember()));
            await(() -> corruptMembers(sound).isEmpty());
        }
    }

    @Test
    void memberWithCorrectedCodeReturnsWithThePolicyReport() throws Exception {
        try (EmbeddedCluster cluster = start(this::counter)) {
            propose(cluster.server(3), "add");
            cluster.server(3).takeSnapshot().join();
            faultyId = 3;
            propose(cluster.server(1), "index");
            cluster.server(3).awaitHalt();
            await(() -> metric(cluster.server(1), "raft_divergences") == 1);

            cluster.stop(3);
            faultyId = 0;
            policy = DivergencePolicy.REPORT;
            assertEquals(1, read(cluster.restart(3)));
            await(() -> metric(cluster.server(1), "raft_divergences") == 0);

            cluster.stop(3);
            policy = DivergencePolicy.HALT_ON_STATE;
            assertEquals(1, read(cluster.restart(3)));
        }
    }

    @Test
    void eventsThatDifferAreOnlyReported() throws Exception {
        try (EmbeddedCluster cluster =
                start(id -> new FaultyCounter((counter, context) -> context.publish("id", bytes(id / 3))))) {
            propose(cluster.server(1), "add");

            await(() -> metric(cluster.server(3), "raft_divergences") == 1);
            assertStatus(cluster.server(3), 0, "the results, timers or events of node 3 differ from the majority's");
            assertEquals(List.of(), corruptMembers(cluster.server(3)));
            assertEquals(2, propose(cluster.server(3), "add"));
        }
    }

    @Test
    void databaseWithOtherResultsHaltsIfItsMemberOptsIn() throws Exception {
        try (EmbeddedCluster cluster = EmbeddedCluster.start(
                home,
                3,
                (id, server) -> server.divergencePolicy(DivergencePolicy.HALT_ON_ANY)
                        .durableStateMachine(directory -> {
                            LevelDbCounter counter = new LevelDbCounter(directory);
                            counter.value += id / 3;
                            return counter;
                        }))) {
            propose(cluster.server(1), "add");

            assertEquals(HaltCode.DIVERGED, cluster.server(3).awaitHalt().code());
        }
    }

    @Test
    void withoutAMajorityAllMembersReportAndContinue() throws Exception {
        try (EmbeddedCluster cluster = start(id -> new FaultyCounter((counter, context) -> counter.value += id))) {
            propose(cluster.server(1), "index");

            await(() -> corruptMembers(cluster.server(1)).size() == 3);
            assertStatus(cluster.server(1), 1, "no majority agrees");
            assertEquals(
                    List.of(1L, 2L, 3L),
                    cluster.servers().stream().map(CounterLogic::read).toList());
        }
    }

    @Test
    void onlyTheDivergedGroupOfAHostHaltsAndCanBeMoved() throws Exception {
        faultyId = 3;
        try (GroupCluster cluster = new GroupCluster(
                home, 3, (id, server) -> server.stateMachines(group -> counter(group == 7 ? id : 1)))) {
            cluster.client.createGroup(7, List.of(1L, 2L, 3L)).join();
            cluster.client.createGroup(8, List.of(3L)).join();
            cluster.execute(7, "index");

            await(() -> metric(cluster.server(3).metrics(), "host_groups_halted") == 1);
            assertEquals(1, metric(cluster.server(3).metrics(), "raft_divergences"));
            assertEquals(1, cluster.execute(7, "add"));
            assertEquals(1, cluster.execute(8, "add"));
            String status = cluster.run("status", home).expect(1).out();
            assertTrue(status.contains("the state of node 3 differs from the majority's"), status);

            cluster.stop(3);
            Shell.Outcome backup = Shell.run(
                    "snapshot",
                    "save",
                    home + "/backup",
                    "--group",
                    "7",
                    "--allow-stale",
                    "--data",
                    cluster.directory(3).toString());
            assertTrue(backup.code() != 0 && backup.err().contains("differed from the majority"), backup.toString());
            cluster.stop(1);
            cluster.stop(2);
            GroupCluster.ALL.forEach(cluster::restart);
            await(() -> metric(cluster.server(3).metrics(), "host_groups_halted") == 1);
            String fault = "host 3 has halted, because it differs from the majority";
            String remedy = "member replace 3 --with 3 --group 7";
            await(() -> cluster.run("status", home).out().contains(fault + ": run 'seaworthy " + remedy + "'"));
            await(() -> cluster.run("group list", home).cells().contains("7  impaired  1,2,3  " + fault));

            cluster.client.createGroup(9, List.of(1L, 2L)).join();
            faultyId = 0;
            cluster.run(remedy, home).expect(0);
            cluster.awaitPlaced(7);
            await(() -> cluster.run("status", home).code() == 0);
            await(() -> cluster.run("group list", home).cells().contains("7  placed  1,2,3"));

            cluster.stop(2);
            await(() -> cluster.run("group list", home).cells().contains("7  impaired  1,2,3  host 2 does not answer"));

            String replace = "member replace 1 --with 1 --group 9 --timeout 5s --endpoints " + cluster.endpoints();
            await(() -> Shell.run(replace.split(" ")).err().contains("run 'seaworthy member add --host 1 --group 9'"));
            cluster.restart(2);
            await(() ->
                    !cluster.run("member list --group 9", home).expect(0).out().contains("1  leaving"));
            cluster.run("member add --host 1 --group 9", home).expect(0);
            await(() -> cluster.run("group list", home).cells().contains("9  placed  1,2"));
        }
    }

    @Test
    void newMemberThatReplaysDifferentlyGetsASnapshotBeforeItVotes() throws Exception {
        faultyId = 4;
        try (EmbeddedCluster cluster = start(this::counter)) {
            propose(cluster.server(1), "add");

            RaftServer added = cluster.addMember();

            await(() -> added.members().join().stream().allMatch(RaftServer.MemberInfo::voter));
            assertEquals(1, read(added));
            await(() -> corruptMembers(added).isEmpty());
        }
    }

    @Test
    void moveToHostsThatReplayDifferentlyKeepsTheState() throws Exception {
        final class Counter extends LevelDbCounter {
            private final long host;

            Counter(long host, Path directory) throws IOException {
                super(directory);
                this.host = host;
            }

            @Override
            public byte[] apply(CommandContext context, byte[] command) {
                value += host == 1 ? 0 : 100;
                return super.apply(context, command);
            }

            @Override
            public OptionalLong stateDigest() {
                return OptionalLong.of(value);
            }
        }
        try (GroupCluster cluster = new GroupCluster(
                home,
                3,
                (id, server) -> server.durableStateMachines(group -> directory -> new Counter(id, directory)))) {
            cluster.client.createGroup(7, List.of(1L)).join();
            cluster.execute(7, "add");

            cluster.move(7, List.of(2L, 3L));

            assertEquals(1, cluster.read(7));
            await(() -> cluster.run("status", home).code() == 0);
        }
    }

    private FaultyCounter counter(long id) {
        return new FaultyCounter((counter, context) -> counter.value += id == faultyId ? 100 : 0);
    }

    private EmbeddedCluster start(LongFunction<FaultyCounter> counters) throws IOException {
        return EmbeddedCluster.start(
                home,
                3,
                (id, server) -> server.stateMachine(counters.apply(id))
                        .divergencePolicy(policy)
                        .requestTimeout(Duration.ofSeconds(60)));
    }

    private static void assertStatus(RaftServer server, int code, String text) {
        String out = Shell.run(
                        "status",
                        "--endpoints",
                        server.clientAddress().orElseThrow().toString())
                .expect(code)
                .out();
        assertTrue(out.contains(text), out);
    }

    private static List<Long> corruptMembers(RaftServer server) {
        ManagedChannel channel = ManagedChannelBuilder.forTarget(
                        server.clientAddress().orElseThrow().toString())
                .usePlaintext()
                .build();
        try {
            return MaintenanceGrpc.newBlockingStub(channel)
                    .alarm(AlarmRequest.getDefaultInstance())
                    .getAlarmsList()
                    .stream()
                    .filter(it -> it.getAlarm() == AlarmType.CORRUPT)
                    .map(AlarmMember::getMemberID)
                    .toList();
        } finally {
            channel.shutdownNow();
        }
    }
}

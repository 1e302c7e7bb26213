package dev.seaworthy.node;

import static dev.seaworthy.node.HostCluster.refusal;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.catalog.GroupOutcome;
import dev.seaworthy.engine.catalog.GroupOutcome.Cause;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.group.GroupStatus;
import dev.seaworthy.engine.group.HostOptions;
import dev.seaworthy.engine.group.HostStatus;
import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.engine.host.ReadOutcome;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.thread.StorageLimits;
import java.io.InputStream;
import java.io.NotSerializableException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.ServiceConfigurationError;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests hosts of many groups on real disks and sockets. */
@Tag("e2e")
@Timeout(120)
class RaftHostTest {
    private static final List<Long> THREE = List.of(1L, 2L, 3L);
    private static final GroupOutcome DONE = new GroupOutcome.Done();

    /** A new replica needs a snapshot after a few entries. */
    private static final HostOptions SHORT_LOGS = HostOptions.DEFAULT
            .withSnapshotEntries(5)
            .withLimits(HostOptions.DEFAULT.limits().withTrailingEntries(1));

    @TempDir
    Path home;

    @Test
    void groupsKeepSeparateStatesAcrossARestartOfAllHosts() throws Exception {
        try (HostCluster cluster = new HostCluster(home, 3, SHORT_LOGS)) {
            cluster.createGroups(12, THREE);
            for (long id = 1; id <= 12; id++) {
                cluster.countTo(id, id);
            }
            THREE.forEach(id -> cluster.detach(id).stopNow());
            for (long id : THREE) {
                cluster.start(id);
            }
            for (long id = 1; id <= 12; id++) {
                assertEquals(id, cluster.read(id));
            }
        }
    }

    @Test
    void cancelledReadOfAnUnreachedIndexFreesItsMemory() throws Exception {
        try (HostCluster cluster = new HostCluster(home, 1, HostOptions.DEFAULT.withMemoryBytesMax(24 << 20))) {
            cluster.createGroups(1, List.of(1L));
            cluster.countTo(1, 1);
            RaftGroup group = cluster.hosts().iterator().next().group(1);
            CompletableFuture<ReadOutcome> waiting = group.readAt(new byte[5 << 20], 1_000_000);
            assertInstanceOf(
                    ReadOutcome.Failed.class, group.readLocal(new byte[0]).join());
            waiting.cancel(false);
            Await.until(() -> group.readLocal(new byte[0]).join() instanceof ReadOutcome.Answered);
        }
    }

    @Test
    void quietGroupsFailOverAndSpreadTheirLeadersAgain() throws Exception {
        try (HostCluster cluster = new HostCluster(home, 3, HostOptions.DEFAULT)) {
            cluster.createGroups(300, THREE);
            Await.until(() -> cluster.sum(HostStatus::quiet) == 900);
            cluster.detach(1).stopNow();
            Await.until(() -> cluster.sum(HostStatus::leaders) == 300 && cluster.sum(HostStatus::quiet) == 600);
            cluster.start(1);
            Await.until(() -> cluster.hosts().stream()
                    .allMatch(host -> host.status().join().leaders() == 100));
            Await.until(() -> cluster.sum(HostStatus::quiet) == 900);
        }
    }

    @Test
    void closeHandsOverEveryLeadership() throws Exception {
        try (HostCluster cluster = new HostCluster(home, 3, HostOptions.DEFAULT)) {
            cluster.createGroups(30, THREE);
            Await.until(() -> cluster.sum(HostStatus::quiet) == 90
                    && cluster.host(1).status().join().leaders() > 0);
            RaftHost closed = cluster.detach(1);
            closed.close();
            for (long id = 1; id <= 30; id++) {
                // Without a transfer, the leader would be replaced only after an election timeout.
                long second = cluster.host(2).group(id).leaderId();
                long third = cluster.host(3).group(id).leaderId();
                assertTrue(second != 1 || third != 1, "group " + id);
            }
            assertEquals(
                    new ProposalOutcome.Refused(Reason.STOPPED, 0),
                    closed.group(1).propose(CounterMachine.bytes(1)).get());
            assertEquals(Cause.STOPPED, refusal(closed.createGroup(31, THREE)));
        }
    }

    @Test
    void groupMovesToAnAddedHostAndLeavesNoFilesBehind() throws Exception {
        try (HostCluster cluster = new HostCluster(home, 3, SHORT_LOGS)) {
            cluster.createGroups(1, List.of(1L));
            cluster.countTo(1, 20);
            Await.until(() -> snapshotFiles(cluster, 1) > 0);
            Member fourth = HostCluster.member(4);
            RaftHost.format(cluster.directory(4), HostCluster.CLUSTER_ID, fourth, Configuration.NONE);
            cluster.start(4);
            Await.until(() -> cluster.hosts().stream()
                    .anyMatch(host ->
                            host.changeHosts(hosts -> hosts.withLearner(fourth)).join()
                                    instanceof ProposalOutcome.Committed));
            Await.until(() -> cluster.host(4).status().get().hosts().contains(fourth));

            assertEquals(DONE, cluster.host(4).moveGroup(1, List.of(2L, 3L, 4L)).get());
            cluster.countTo(1, 40);
            Await.until(() -> state(cluster, 1, 1) == GroupStatus.State.NOT_HOSTED && snapshotFiles(cluster, 1) == 0);

            ProposalOutcome.Refused redirect = assertInstanceOf(
                    ProposalOutcome.Refused.class,
                    cluster.host(1).group(1).propose(CounterMachine.bytes(1)).get());
            assertEquals(Reason.NOT_LEADER, redirect.reason());
            assertTrue(redirect.leaderId() > 1);
            cluster.detach(2).stopNow();
            assertEquals(40, cluster.read(1));
        }
    }

    @Test
    void groupMovesOffHostsThatAreAllFull() throws Exception {
        try (HostCluster cluster = new HostCluster(home, 3, SHORT_LOGS)) {
            cluster.createGroups(1, List.of(1L, 2L));
            cluster.countTo(1, 20);
            long fullBytes = home.toFile().getUsableSpace() / 4 * 5;
            cluster.useStorage(StorageLimits.DEFAULT.withSpace(fullBytes, fullBytes));
            for (long id = 1; id <= 2; id++) {
                cluster.detach(id).close();
                cluster.start(id);
            }
            assertEquals(20, cluster.read(1));

            Await.until(
                    () -> DONE.equals(cluster.host(3).moveGroup(1, List.of(3L)).get()));

            Await.until(() -> state(cluster, 1, 1) == GroupStatus.State.NOT_HOSTED);
            cluster.countTo(1, 40);
        }
    }

    @Test
    void hostIsRemovedOnlyIfEveryGroupKeepsAMajority() throws Exception {
        try (HostCluster cluster = new HostCluster(home, 3, SHORT_LOGS)) {
            cluster.createGroups(1, List.of(1L, 2L));

            Await.until(() -> refusesRemoval(cluster, 2, "node 2 runs, and has replicas (1)"));
            cluster.detach(2).close();
            Await.until(() -> refusesRemoval(cluster, 2, "majority for good (1): [1]"));
            cluster.start(2);
            cluster.detach(3).close();
            Await.until(() -> cluster.hosts().stream()
                    .map(host -> host.removeHost(HostCluster.member(3))
                            .thenCompose(outcome -> host.status())
                            .join())
                    .anyMatch(status -> status.hosts().members().size() == 2));
        }
    }

    private static boolean refusesRemoval(HostCluster cluster, int node, String detail) {
        return cluster.hosts().stream()
                .map(host -> host.removeHost(HostCluster.member(node)).join())
                .anyMatch(it -> it instanceof ProposalOutcome.Refused refused
                        && refused.detail().contains(detail));
    }

    @Test
    void deletedGroupDoesNotComeBackWithAHostThatWasDown() throws Exception {
        try (HostCluster cluster = new HostCluster(home, 3, HostOptions.DEFAULT)) {
            cluster.createGroups(2, THREE);
            cluster.countTo(1, 3);
            Await.until(() -> cluster.sum(HostStatus::quiet) == 6);
            cluster.detach(3).stopNow();
            assertEquals(DONE, cluster.host(1).deleteGroup(1).get());
            cluster.start(3);
            Await.until(() -> state(cluster, 3, 1) == GroupStatus.State.DELETED);
            assertEquals(Cause.GROUP_DELETED, refusal(cluster.host(3).createGroup(1, THREE)));
            assertEquals(
                    new ProposalOutcome.Refused(Reason.GROUP_DELETED, 0),
                    cluster.host(3).group(1).propose(CounterMachine.bytes(1)).get());
            assertEquals(1, cluster.host(3).status().get().groups());
        }
    }

    @Test
    void groupWhoseStateMachineThrowsHaltsAlone() throws Exception {
        try (HostCluster cluster = new HostCluster(home, 1, HostOptions.DEFAULT)) {
            cluster.createGroups(2, List.of(1L));
            assertEquals(new ProposalOutcome.Unknown(Reason.HALTED), cluster.propose(1, CounterMachine.POISON));
            GroupStatus status = cluster.host(1).group(1).status().get();
            assertEquals(GroupStatus.State.HALTED, status.state());
            assertTrue(status.detail().contains("cannot digest"), status.detail());
            cluster.countTo(2, 3);
            assertEquals(DONE, cluster.host(1).deleteGroup(1).get());
            Await.until(() -> state(cluster, 1, 1) == GroupStatus.State.DELETED);
        }
    }

    @Test
    void errorsAndCheckedExceptionsOfAGroupDoNotHaltItsHost() throws Exception {
        List<Long> one = List.of(1L);
        try (HostCluster cluster = new HostCluster(
                home, 1, HostOptions.DEFAULT, id -> id == 4 ? new CounterMachine() : new BrokenMachine(id))) {
            cluster.createGroups(4, one);
            RaftHost host = cluster.host(1);
            assertEquals(
                    new ReadOutcome.Failed(Reason.QUERY_FAILED, 0),
                    host.group(1).readLocal(new byte[0]).get());
            for (long id = 2; id <= 3; id++) {
                cluster.propose(id, CounterMachine.bytes(1));
                assertEquals(OptionalLong.empty(), host.group(id).takeSnapshot().get());
            }
            assertEquals(2, host.status().get().halted());
            cluster.countTo(4, 3);
        }
    }

    /** Its queries throw an error, and its snapshots an error in group 2 and a checked exception in the others. */
    private record BrokenMachine(long groupId) implements StateMachine {
        @Override
        public byte[] apply(long index, long timeNanos, byte[] command) {
            return command;
        }

        @Override
        public byte[] query(byte[] query) {
            throw new ServiceConfigurationError("no provider");
        }

        @Override
        public SnapshotView snapshot() {
            return out -> {
                if (groupId == 2) {
                    throw new ServiceConfigurationError("no provider");
                }
                throw new NotSerializableException("the state");
            };
        }

        @Override
        public void restore(InputStream in) {}
    }

    @Test
    void hostThatReturnsAtAnotherAddressIsFoundThere() throws Exception {
        try (HostCluster cluster = new HostCluster(home, 3, HostOptions.DEFAULT)) {
            cluster.createGroups(1, THREE);
            cluster.detach(3).stopNow();
            RaftHost moved = cluster.startUnannounced(3);
            Await.until(() -> moved.status().get().reachable().equals(List.of(1L, 2L)));
        }
    }

    @Test
    void invalidRequestsAreRefusedWithTheirCause() throws Exception {
        try (HostCluster cluster = new HostCluster(home, 1, HostOptions.DEFAULT.withGroupsPerHostMax(2))) {
            List<Long> one = List.of(1L);
            cluster.createGroups(2, one);
            RaftHost host = cluster.host(1);
            assertEquals(Cause.DUPLICATE_GROUP, refusal(host.createGroup(2, one)));
            assertEquals(Cause.TOO_MANY_GROUPS, refusal(host.createGroup(3, one)));
            assertEquals(Cause.UNKNOWN_HOST, refusal(host.moveGroup(1, List.of(1L, 9L))));
            assertEquals(Cause.UNKNOWN_GROUP, refusal(host.moveGroup(3, one)));
            assertEquals(Cause.UNKNOWN_GROUP, refusal(host.deleteGroup(0)));
            for (long id : new long[] {0, 3, -1}) {
                assertEquals(
                        new ProposalOutcome.Refused(Reason.UNKNOWN_GROUP, 0),
                        host.group(id).propose(CounterMachine.bytes(1)).get());
            }
            assertThrows(IllegalArgumentException.class, () -> host.createGroup(0, one));
            assertThrows(IllegalArgumentException.class, () -> host.createGroup(3, List.of(1L, 1L)));
        }
    }

    @Test
    void directoriesOfHostsAndOfSingleMembersAreNotConfused() {
        Member self = HostCluster.member(1);
        Configuration alone = Configuration.ofVoters(List.of(self));
        RaftHost.format(home.resolve("host"), 1, self, alone);
        RaftNode.format(home.resolve("member"), 1, self, alone);
        StoreException asNode = assertThrows(
                StoreException.class,
                () -> RaftNode.builder()
                        .directory(home.resolve("host"))
                        .identity(1, self)
                        .stateMachine(new CounterMachine())
                        .start());
        assertTrue(asNode.getMessage().contains("belongs to a host of many groups"), asNode.getMessage());
        StoreException asHost = assertThrows(
                StoreException.class,
                () -> RaftHost.builder()
                        .directory(home.resolve("member"))
                        .identity(1, self)
                        .stateMachines(id -> new CounterMachine())
                        .start());
        assertTrue(asHost.getMessage().contains("belongs to the single member"), asHost.getMessage());
    }

    private static GroupStatus.State state(HostCluster cluster, long nodeId, long groupId) {
        return cluster.host(nodeId).group(groupId).status().join().state();
    }

    private static long snapshotFiles(HostCluster cluster, long nodeId) throws Exception {
        try (Stream<Path> files = Files.list(cluster.directory(nodeId).resolve("snapshots"))) {
            return files.filter(file -> file.getFileName().toString().startsWith("1-"))
                    .count();
        }
    }
}

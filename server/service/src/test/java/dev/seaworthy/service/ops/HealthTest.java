package dev.seaworthy.service.ops;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.condition.ReplicaCondition;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.DiskCondition;
import dev.seaworthy.engine.core.HaltCode;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.core.RoleName;
import dev.seaworthy.engine.core.Status;
import dev.seaworthy.engine.group.HostHealth;
import dev.seaworthy.engine.group.HostStatus;
import dev.seaworthy.engine.health.Health;
import dev.seaworthy.engine.health.HealthCheckResult;
import dev.seaworthy.engine.health.HealthReport;
import dev.seaworthy.engine.health.MemberHealth.Promotion;
import dev.seaworthy.engine.host.ReadOutcome;
import dev.seaworthy.engine.trace.Counters;
import dev.seaworthy.node.NodeHalt;
import dev.seaworthy.node.NodeStatus;
import dev.seaworthy.node.transport.TransportStatus;
import dev.seaworthy.storage.thread.StorageStatistics;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Tests each condition for a member to be ready. */
class HealthTest {
    private static final Member SELF = new Member(1, 11);
    private static final Configuration ALONE = Configuration.ofVoters(List.of(SELF));

    @Test
    void aMemberWithALeaderAndADiskThatWorksIsReady() {
        assertEquals("", troubles(status(ALONE, 1, false, DiskCondition.OK, null)));
        assertEquals("", troubles(status(ALONE, 1, false, DiskCondition.BUSY, null)));
    }

    @Test
    void eachProblemIsReportedSeparately() {
        assertEquals("leader: no leader is known in term 7", troubles(status(ALONE, 0, false, DiskCondition.OK, null)));
        assertEquals("disk: it is full", troubles(status(ALONE, 1, false, DiskCondition.FULL, null)));
        assertEquals("disk: it is stalled", troubles(status(ALONE, 1, false, DiskCondition.STALLED, null)));
        assertEquals(
                "member: its disk has lost entries that it is being given back",
                troubles(status(ALONE, 1, true, DiskCondition.OK, null)));
        assertEquals(
                "member: node 1 on disk 11 is no member, as far as it knows",
                troubles(status(Configuration.ofVoters(List.of(new Member(1, 12))), 1, false, DiskCondition.OK, null)));
        assertEquals(
                "replica: it has halted: STORAGE_FAILED",
                troubles(status(ALONE, 1, false, DiskCondition.OK, new NodeHalt(HaltCode.STORAGE_FAILED, "it broke"))));
    }

    @Test
    void learnerIsReadyOnlyIfItIsToStayOne() {
        Configuration members =
                Configuration.ofVoters(List.of(new Member(2, 22))).withLearner(SELF);
        NodeStatus learner = status(members, 2, false, DiskCondition.OK, null);

        assertEquals("", troubles(learner));
        assertEquals(
                "member: it is a learner that has yet to be promoted",
                troubles(MonitoredMember.judge(learner, false, false, false, Promotion.PENDING)));
        assertEquals(
                "",
                troubles(MonitoredMember.judge(
                        status(ALONE, 1, false, DiskCondition.OK, null), false, false, false, Promotion.PENDING)));
    }

    @Test
    void permanentLearnerStaysReadyDuringAChangeOfMembers() {
        Configuration members =
                Configuration.ofVoters(List.of(new Member(2, 22))).withLearner(SELF);
        NodeStatus learner = status(replica(members, false, 2, false, DiskCondition.OK), null);

        assertEquals("", troubles(MonitoredMember.judge(learner, false, false, false, Promotion.NONE)));
        assertEquals(
                "member: it is a learner that is being added",
                troubles(MonitoredMember.judge(learner, false, false, false, Promotion.UNKNOWN)));
    }

    @Test
    void memberIsNotReadyWhileItRejectsSerializableReads() {
        assertEquals(
                "linearizable_read: it has not caught up since its start",
                troubles(MonitoredMember.judge(
                        status(ALONE, 1, false, DiskCondition.OK, null), false, false, true, Promotion.NONE)));
    }

    @Test
    void damagedDatabaseIsReportedWithoutTakingTheMemberOutOfService() {
        HealthReport report = MonitoredMember.judge(
                status(ALONE, 1, false, DiskCondition.OK, null), false, true, false, Promotion.NONE);

        assertTrue(report.checks()
                .contains(new HealthCheckResult("data_corruption", "its database, or a checkpoint of it, is damaged")));
        assertEquals("", troubles(report));
    }

    @Test
    void hostNamesTheGroupsWithDamagedDatabasesAndStaysInService() {
        HostStatus status = new HostStatus(SELF, ALONE, List.of(), 0, 4, 0, 0, 0, 0, 0, 0);
        HealthReport report =
                Health.ofHost(new HostHealth(status, 0, 0, 0, new TreeMap<>(), List.of(7L), 1, DiskCondition.OK, 0, 0));

        assertEquals(
                "the databases of groups [7] are damaged",
                report.check("data_corruption").trouble());
        assertEquals("", report.troubleWithoutRead());
    }

    @Test
    void hostIsReadyWhileMostOfItsReplicasWorkEvenWithoutTheCatalog() {
        assertEquals("", ofHost(1, 2, 0, DiskCondition.OK));
        assertEquals("groups: 3 of 4 replicas have halted or lost data", ofHost(0, 3, 0, DiskCondition.OK));
        assertEquals("groups: replicas that have not caught up since its start: 1", ofHost(1, 0, 1, DiskCondition.OK));
        assertEquals("leader: no replica knows a leader", ofHost(4, 0, 0, DiskCondition.OK));
        assertEquals("disk: it is full", ofHost(0, 0, 0, DiskCondition.FULL));
    }

    private static String ofHost(int leaderless, int halted, int opening, DiskCondition disk) {
        return troubles(Health.ofHost(new HostHealth(
                new HostStatus(SELF, ALONE, List.of(), 0, 4, 0, leaderless, 0, halted, 0, 0),
                opening,
                0,
                0,
                new TreeMap<>(),
                List.of(),
                0,
                disk,
                0,
                0)));
    }

    @Test
    void readCheckPassesOnlyIfTheReadIsAnswered() {
        assertTrue(Health.read(new ReadOutcome.Answered(1, new byte[0])).isPassed());
        assertFalse(Health.read(null).isPassed());
        HealthCheckResult failed = Health.read(new ReadOutcome.Failed(Reason.READ_TIMED_OUT, 2));
        assertEquals(Reason.READ_TIMED_OUT.sentence(), failed.trouble());
    }

    @Test
    void failedChecksAreListedEvenWithoutVerbose() {
        List<HealthCheckResult> checks = List.of(HealthCheckResult.passed("a"), new HealthCheckResult("b", "broken"));
        OpsResponse reply = OpsResponse.of("readyz", checks, false);
        assertEquals(503, reply.status());
        assertEquals("[+]a ok\n[-]b failed: broken\nreadyz check failed\n", text(reply));
        assertEquals("ok\n", text(OpsResponse.of("readyz", List.of(HealthCheckResult.passed("a")), false)));
    }

    private static String text(OpsResponse reply) {
        return new String(reply.body(), StandardCharsets.UTF_8);
    }

    private static String troubles(NodeStatus now) {
        return troubles(MonitoredMember.judge(now, false, false, false, Promotion.NONE));
    }

    private static String troubles(HealthReport report) {
        return report.checks().stream()
                .filter(it -> Health.READINESS.contains(it.name()))
                .filter(it -> !it.isPassed())
                .map(it -> it.name() + ": " + it.trouble())
                .collect(Collectors.joining("; "));
    }

    private static NodeStatus status(
            Configuration configuration, long leaderId, boolean recovering, DiskCondition disk, NodeHalt halt) {
        return status(replica(configuration, true, leaderId, recovering, disk), halt);
    }

    private static Status replica(
            Configuration configuration, boolean committed, long leaderId, boolean recovering, DiskCondition disk) {
        return new Status(
                SELF,
                RoleName.FOLLOWER,
                7,
                leaderId,
                1,
                0,
                0,
                0,
                0,
                0,
                configuration,
                committed,
                0,
                recovering,
                disk,
                0,
                0,
                null,
                List.of(),
                0);
    }

    private static NodeStatus status(Status replica, NodeHalt halt) {
        StorageStatistics storage = new StorageStatistics(replica.disk(), 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);
        TransportStatus network = new TransportStatus(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, List.of(), List.of());
        return new NodeStatus(
                replica, 0, 0, 0, 0, network, storage, new Counters(), halt == null, halt, ReplicaCondition.NORMAL);
    }
}

package dev.seaworthy.cli.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.seaworthy.cli.common.Json;
import dev.seaworthy.etcd.ReplicaDetails;
import dev.seaworthy.etcd.ReplicaDetails.ServiceLog;
import dev.seaworthy.etcd.ResponseHeader;
import dev.seaworthy.etcd.StatusResponse;
import dev.seaworthy.etcd.groups.HostStatusResponse;
import dev.seaworthy.etcd.groups.ListGroupsResponse;
import dev.seaworthy.etcd.groups.ReplicaStatusResponse;
import dev.seaworthy.node.transport.HostPort;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ClusterSurveyTest {
    private final ClusterSurvey survey = new ClusterSurvey(OptionalLong.empty(), List.of());
    private final ObjectNode json = Json.object();

    private static ReplicaDetails.Id id(long node) {
        return ReplicaDetails.Id.newBuilder().setNode(node).setDisk(10 + node).build();
    }

    private static ReplicaDetails.Builder log(long node, int voters) {
        return ReplicaDetails.newBuilder()
                .setSelf(id(node))
                .setLastTerm(2)
                .setLastIndex(28)
                .addAllVoters(LongStream.rangeClosed(1, voters)
                        .mapToObj(ClusterSurveyTest::id)
                        .toList());
    }

    private static StatusResponse.Builder member(ReplicaDetails.Builder log, long leader) {
        return StatusResponse.newBuilder()
                .setHeader(ResponseHeader.newBuilder().setMemberId(log.getSelf().getNode()))
                .setLeader(leader)
                .setReplica(log);
    }

    private String report(int silent, StatusResponse.Builder... members) {
        Stream.of(members).forEach(it -> survey.addMember(it.build()));
        for (int port = 1; port <= silent; port++) {
            survey.addSilent(new HostPort("127.0.0.1", port));
        }
        StringWriter text = new StringWriter();
        survey.report(json, new PrintWriter(text));
        return text.toString().replace("\r", "");
    }

    private void assertQuorum(String expected) {
        assertEquals(expected, json.at("/quorum/state").asText() + " " + json.at("/quorum/toleratedFailures"));
    }

    private static void assertInManual(String text) throws IOException {
        assertTrue(
                Files.readString(Path.of(System.getProperty("seaworthy.home"), "docs/operators/status.md"))
                        .contains(text),
                text);
    }

    @Test
    void silentVoterIsNamedWithItsRemedy() throws IOException {
        assertInManual(report(1, member(log(1, 3), 1), member(log(2, 3), 1)));
        assertQuorum("degraded 0");
    }

    @Test
    void clusterWithCommandsGetsAdviceAndIsHealthy() throws IOException {
        assertInManual(report(
                0,
                member(log(1, 3), 1),
                member(log(2, 3).setServiceLog(ServiceLog.COMMANDS), 1),
                member(log(3, 3).setServiceLog(ServiceLog.UNDECIDED), 1)));
        assertEquals("commands", json.path("serviceLog").asText());
        assertQuorum("healthy 1");
        assertTrue(survey.report(json, new PrintWriter(new StringWriter())));
    }

    @Test
    void laggingMemberDoesNotHideTheSwitchToOutcomes() {
        String text = report(
                0,
                member(log(1, 2).setServiceLog(ServiceLog.COMMANDS), 2),
                member(log(2, 2).setServiceLog(ServiceLog.OUTCOMES), 2));
        assertTrue(text.endsWith("The log has outcomes: only the leader runs the rules.\n"), text);
    }

    @Test
    void membersThatReportNoKnownServiceLogGetNoLine() {
        String text = report(0, member(log(1, 2), 1), member(log(2, 2).setServiceLogValue(99), 1));
        assertFalse(text.contains("The log") || json.has("serviceLog"), text);
    }

    @Test
    void groupsAreCountedByTheirServiceLog() {
        HostStatusResponse host = HostStatusResponse.newBuilder().setNode(1).build();
        survey.addHost(host);
        long group = 0;
        for (ServiceLog log : List.of(
                ServiceLog.OUTCOMES,
                ServiceLog.COMMANDS,
                ServiceLog.NOT_REPORTED,
                ServiceLog.COMMANDS,
                ServiceLog.UNDECIDED)) {
            survey.addReplica(
                    host,
                    ReplicaStatusResponse.newBuilder()
                            .setGroup(++group)
                            .setState(ReplicaStatusResponse.State.ACTIVE)
                            .setReplica(log(1, 1).setServiceLog(log))
                            .build());
        }
        String text = report(0);
        assertTrue(text.contains("commands in 2 groups") && text.contains("one of the upgraded hosts leads"), text);
        assertEquals(
                "{\"outcomes\":1,\"commands\":2,\"undecided\":1,\"groupsWithCommands\":[2,4]}",
                json.path("serviceLogs").toString());
    }

    @Test
    void voterThatKnowsItsLeaderButMakesNoProgressDoesNotWork() {
        String text = report(
                0,
                member(log(1, 5).addUnresponsive(id(2)), 1),
                member(log(2, 5), 1),
                member(log(3, 5).setStalled(true), 1),
                member(log(4, 5), 1),
                member(log(5, 5), 1));
        assertQuorum("degraded 0");
        assertTrue(
                text.contains("member 2 does not answer its leader") && text.contains("member 3 does not apply"), text);
        assertFalse(survey.report(json, new PrintWriter(new StringWriter())));
    }

    @Test
    void lostMajorityLeadsToRecovery() throws IOException {
        assertInManual(report(2, member(log(1, 3), 0)));
        assertQuorum("no_quorum 0");
    }

    @Test
    void bestSurvivorHasTheHighestTermAndOfEqualLogsAnIntactOne() {
        report(
                2,
                member(log(1, 5).setLastIndex(99), 0),
                member(log(2, 5).setLastTerm(3).setRecovering(true), 0),
                member(log(3, 5).setLastTerm(3), 0));
        assertQuorum("no_quorum 0");
        assertEquals(3, json.at("/quorum/bestSurvivor").asInt());
    }

    @Test
    void damagedMajorityIsNotLeftToWaitForALeader() {
        String text = report(0, member(log(1, 2).setRecovering(true), 0), member(log(2, 2), 0));
        assertFalse(text.contains("wait until") || text.contains("only if") || text.contains("--accept-damage"), text);
        assertTrue(text.contains("stop member 2"), text);
    }

    /** Assesses a group on three hosts, whose replicas know these leaders. */
    private GroupAssessment assessGroup(ReplicaDetails.Builder first, long... leaders) {
        for (int node = 1; node <= leaders.length; node++) {
            HostStatusResponse host = HostStatusResponse.newBuilder()
                    .setNode(node)
                    .addAllReachable(List.of(1L, 2L, 3L))
                    .build();
            survey.addHost(host);
            survey.addReplica(
                    host,
                    ReplicaStatusResponse.newBuilder()
                            .setGroup(7)
                            .setState(ReplicaStatusResponse.State.ACTIVE)
                            .setLeader(leaders[node - 1])
                            .setReplica(node == 1 ? first : log(node, 3))
                            .build());
        }
        return survey.assess(ListGroupsResponse.Group.newBuilder()
                .setGroup(7)
                .addAllHosts(List.of(1L, 2L, 3L))
                .build());
    }

    @Test
    void groupWhoseVotersRunButKnowNoLeaderIsNotPlaced() {
        assertEquals(
                GroupAssessment.State.NO_LEADER, assessGroup(log(1, 3), 0, 0).state());
    }

    @Test
    void replicaThatHasYetToHearOfItsLeaderIsNoFault() {
        assertTrue(assessGroup(log(1, 3), 1, 1, 0).isHealthy());
    }

    @Test
    void replicaThatStaysCutOffImpairsItsGroup() {
        assertEquals(
                GroupAssessment.State.IMPAIRED,
                assessGroup(log(1, 3).addUnresponsive(id(3)), 1, 1, 0).state());
    }

    @Test
    void hostsOfAnEarlierReleaseReportNoLoad() {
        assertTrue(assessGroup(log(1, 3), 1, 1, 1).isHealthy());
        assertTrue(survey.loadOf(7).isEmpty());
    }

    @Test
    void votersThatWereNotAskedAreNotCalledFailed() {
        assertFalse(report(1, member(log(1, 3), 0)).contains("recover"));
        assertQuorum("unknown null");
    }

    @Test
    void recoveryIsNotSuggestedWhileThereIsALeader() {
        assertFalse(report(2, member(log(1, 3), 1)).contains("recover"));
        assertQuorum("unknown null");
    }

    @Test
    void recoveryIsNotSuggestedForFullDisks() {
        assertFalse(report(1, member(log(1, 3), 0), member(log(2, 3), 0).setDiskCondition("full"))
                .contains("recover"));
        assertQuorum("no_quorum 0");
    }

    @Test
    void majorityWithoutALeaderToleratesNothing() {
        report(0, member(log(1, 3), 0), member(log(2, 3), 0), member(log(3, 3), 0));
        assertQuorum("no_leader 0");
    }

    @Test
    void jointConfigurationNeedsBothMajorities() {
        report(0, member(log(1, 3).setLastIndex(29).addOutgoing(id(1)), 1), member(log(2, 3), 1), member(log(3, 3), 1));
        assertQuorum("healthy 0");
    }

    @Test
    void nodeOnAnotherDiskIsNoVoter() {
        report(
                0,
                member(log(1, 3), 1),
                member(log(2, 3), 1),
                member(log(3, 0).setSelf(id(3).toBuilder().setDisk(7)), 1));
        assertQuorum("degraded 0");
    }

    @Test
    void earlierReleaseIsNotAssessed() {
        report(0, member(log(1, 2), 1), member(log(2, 2), 1).clearReplica());
        assertQuorum("unknown null");
    }

    @Test
    void membersOfDifferentClustersFormNoQuorum() {
        StatusResponse.Builder other = member(log(2, 2), 1);
        other.getHeaderBuilder().setClusterId(5);
        assertTrue(report(0, member(log(1, 2), 1), other).contains("different clusters [0, 5]"));
        assertQuorum("unknown null");
    }
}

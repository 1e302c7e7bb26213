package dev.seaworthy.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.kv.members.MemberDirectory;
import dev.seaworthy.kv.members.MemberRecord;
import dev.seaworthy.node.transport.HostPort;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which of several addresses of a member counts. */
class MemberAddressesTest {
    private static final Member SELF = new Member(1, 1);
    private static final Member OTHER = new Member(2, 2);
    private static final HostPort SELF_AT = new HostPort("127.0.0.1", 7003);
    private static final HostPort WRONG = new HostPort("127.0.0.1", 7001);
    private static final HostPort RIGHT = new HostPort("127.0.0.1", 7002);

    @TempDir
    Path data;

    @Test
    void anAddressCorrectedInTheConfigurationFileCountsUntilTheMemberHasARecord() {
        assertEquals(WRONG, started(WRONG).peerAddresses().get(2L));
        assertEquals(RIGHT, started(RIGHT).peerAddresses().get(2L));
    }

    @Test
    void anAddressFromAMembersRecordOutlivesARestart() {
        MemberRecord record = new MemberRecord(OTHER, "two", List.of(MemberUrls.of(RIGHT, false)), List.of(), false);
        started(WRONG).onConfiguration(MemberDirectory.NONE.with(record));
        assertEquals(RIGHT, started(WRONG).peerAddresses().get(2L));
    }

    @Test
    void addressesThatCouldNotBeSavedAreSavedLater() throws Exception {
        Path obstacle = Files.createDirectory(data.resolve("addresses.draft"));
        MemberRecord record = new MemberRecord(OTHER, "two", List.of(MemberUrls.of(RIGHT, false)), List.of(), false);
        MemberAddresses addresses = started(WRONG);
        addresses.onConfiguration(MemberDirectory.NONE.with(record));
        Files.delete(obstacle);
        addresses.save();
        assertEquals(RIGHT, started(WRONG).peerAddresses().get(2L));
    }

    @Test
    void unresponsiveMemberIsAlsoTriedAtItsConfiguredAddressUnlessItHasARoute() {
        MemberRecord record = new MemberRecord(OTHER, "two", List.of(MemberUrls.of(WRONG, false)), List.of(), false);
        MemberAddresses addresses = started(RIGHT);
        addresses.onConfiguration(MemberDirectory.NONE.with(record));
        assertEquals(Map.of(2L, WRONG), addresses.peerAddresses());
        assertEquals(Map.of(2L, RIGHT), addresses.fallbackAddresses());

        MemberAddresses routed = started(SELF_AT, RIGHT, Map.of(2L, WRONG));
        assertEquals(Map.of(2L, WRONG), routed.peerAddresses());
        assertEquals(Map.of(), routed.fallbackAddresses());
    }

    @Test
    void aRouteCountsForANodeThatHasJoinedWhileThisMemberWasAway() {
        MemberAddresses routed = started(SELF_AT, RIGHT, Map.of(1L, WRONG, 4L, WRONG));
        assertEquals(Map.of(2L, RIGHT, 4L, WRONG), routed.peerAddresses());
    }

    @Test
    void memberWithANewConfiguredAddressCountsAsMovedUntilItIsAnnounced() {
        assertFalse(started(SELF_AT, WRONG, Map.of()).hasMoved(), "the first run");
        HostPort next = new HostPort("127.0.0.1", 7004);
        assertTrue(started(next, WRONG, Map.of()).hasMoved());
        MemberAddresses moved = started(next, WRONG, Map.of());
        assertTrue(moved.hasMoved(), "the cluster has not heard of it yet");
        assertEquals(List.of("http://" + next), moved.configuredUrls());
        moved.onConfiguration(
                MemberDirectory.NONE.with(new MemberRecord(SELF, "one", List.of("http://" + next), List.of(), false)));
        assertTrue(moved.hasMoved(), "it may have been there before, and go through its log");
        moved.announced();
        assertFalse(moved.hasMoved());
        assertFalse(started(next, WRONG, Map.of()).hasMoved());
    }

    @Test
    void copyAtAnotherAddressNeverCallsThePeersOfTheOriginal() {
        MemberDirectory original = MemberDirectory.NONE.with(
                new MemberRecord(OTHER, "two", List.of(MemberUrls.of(WRONG, false)), List.of(), false));
        started(WRONG).onConfiguration(original);
        HostPort next = new HostPort("127.0.0.1", 7004);

        for (int start = 1; start <= 2; start++) {
            MemberAddresses copy = started(next, RIGHT, Map.of());
            copy.onConfiguration(original);
            copy.announced();
            assertEquals(Map.of(2L, RIGHT), copy.peerAddresses());
            assertEquals(Map.of(2L, RIGHT), copy.fallbackAddresses());
        }
        assertEquals(Map.of(2L, WRONG), started(next, WRONG, Map.of()).peerAddresses());
    }

    private MemberAddresses started(HostPort other) {
        return started(SELF_AT, other, Map.of());
    }

    private MemberAddresses started(HostPort self, HostPort other, Map<Long, HostPort> routes) {
        ServerSettings settings = Servers.alone(data);
        settings.peers = Map.of(1L, self, 2L, other);
        settings.peerRoutes = routes;
        MemberAddresses addresses = new MemberAddresses(1, settings, Runnable::run);
        addresses.setListener(Configuration.ofVoters(List.of(SELF, OTHER)), (now, otherwise) -> {});
        return addresses;
    }
}

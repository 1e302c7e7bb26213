package dev.seaworthy.server.watch;

import static dev.seaworthy.server.watch.WatchFixture.LIMITS;
import static dev.seaworthy.server.watch.WatchFixture.bytes;
import static dev.seaworthy.server.watch.WatchFixture.watch;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.kv.AuthCommand;
import dev.seaworthy.kv.Compact;
import dev.seaworthy.kv.DeleteRange;
import dev.seaworthy.kv.Identity;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.Permission;
import dev.seaworthy.kv.Put;
import dev.seaworthy.kv.User;
import dev.seaworthy.kv.UserCommand;
import dev.seaworthy.kv.store.KvStateMachine;
import dev.seaworthy.server.api.Credentials.Verified;
import dev.seaworthy.server.watch.WatchCommand.Cancel;
import dev.seaworthy.server.watch.WatchCommand.Create;
import dev.seaworthy.server.watch.WatchCommand.Options;
import dev.seaworthy.server.watch.WatchCommand.RequestProgress;
import dev.seaworthy.server.watch.WatchFixture.Client;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.util.List;
import org.junit.jupiter.api.Test;

class WatchCoreTest {
    private static final Options PROGRESS = new Options(true, true, false, true, false);

    private final WatchFixture member = new WatchFixture(new KvStateMachine());
    private final WatchCore core = member.core;

    private static void assertReceived(Client client, String... replies) {
        assertEquals(List.of(replies), client.take());
    }

    /** Opens a stream with these watches, and discards the replies. */
    private Client watching(WatchCommand... creates) {
        Client client = member.open().request(creates);
        client.take();
        return client;
    }

    private static Create withId(long id) {
        return new Create(id, KeyRange.all(), 0, Options.DEFAULT);
    }

    @Test
    void generatedIdsSkipThoseOfTheClient() {
        Client client = member.open().request(withId(1), withId(0), withId(0), withId(1));
        assertReceived(client, "Created[1, 1]", "Created[0, 1]", "Created[2, 1]", "Rejected[1, DUPLICATE_ID]");
    }

    @Test
    void invalidWatchesAreRejectedAndUnknownRequestsIgnored() {
        Client client = member.open()
                .request(
                        new WatchCommand.Unknown(),
                        new Cancel(7),
                        watch("k", -1, Options.DEFAULT),
                        new Create(0, new KeyRange(bytes("k"), bytes("k")), 0, Options.DEFAULT));
        assertReceived(client, "Rejected[1, NEGATIVE_REVISION]", "Rejected[1, EMPTY_RANGE]");
        Client expired = member.open("", new Verified(null, null, true)).request(watch("k"));
        assertReceived(expired, "Rejected[1, INVALID_TOKEN]");
        assertEquals(0, core.watches());
    }

    @Test
    void requestsSeeWritesOfWhichTheCoreWasNotYetNotified() {
        Client client = watching(watch("k"));
        member.put("k");
        client.request(watch("k"));
        member.put("k");
        client.request(new RequestProgress());
        assertReceived(client, "Created[1, 2]", "0: k2", "0: k3", "1: k3", "Progress[-1, 3]");
    }

    @Test
    void watchThatKeepsUpSeesEventsThatAreCompactedBeforeTheCoreRuns() {
        Client client = watching(watch("k"));
        member.put("k", "k");
        member.apply(new Compact(3));
        member.run();
        assertReceived(client, "0: k2 k3");
    }

    @Test
    void watchThatOverflowsItsBufferReadsTheHistoryUnlessThatIsCompacted() {
        Client lagging = watching(watch("k"));
        Client compacted = watching(watch("k"));
        lagging.credit = 0;
        compacted.credit = 0;
        member.put("k", "k", "k", "k", "k");
        member.run();
        lagging.grant(10);
        member.run();
        assertEquals("k2 k3 k4 k5 k6", String.join(" ", lagging.take()).replace("0: ", ""));
        member.apply(new Compact(4));
        member.run();
        compacted.grant(10);
        assertReceived(compacted, "Compacted[0, 6, 4]");
    }

    @Test
    void nextRequestIsReadOnlyWithCreditButAlsoIfEventsNeverEnd() {
        Client client = member.open();
        client.credit = 1;
        client.request(watch("k"));
        member.put("k", "k", "k", "k");
        member.run();
        assertFalse(client.readable);
        client.grant(1);
        client.request(new Cancel(0));
        client.grant(10);
        assertReceived(client, "Created[0, 1]", "0: k2 k3 k4", "Cancelled[0, 5]");
    }

    @Test
    void watchesAndStreamsTakeTurns() {
        member.open("a", Verified.ANONYMOUS).request(watch("k"), watch("k"));
        member.open("b", Verified.ANONYMOUS).request(watch("k"));
        member.wire.clear();
        member.put("k", "k", "k", "k");
        member.run();
        assertEquals(
                List.of("a0: k2 k3 k4", "a1: k2 k3 k4", "b0: k2 k3 k4", "b0: k5", "a0: k5", "a1: k5"), member.wire);
    }

    @Test
    void batchIsSplitOnlyIfTheWatchAsksForFragments() {
        Client client = watching(watch("k"), watch("k", 0, new Options(true, true, false, false, true)));
        Client previous = watching(watch("k", 0, new Options(true, true, true, false, true)));
        member.put("k", "k", "k");
        member.run();
        assertReceived(client, "0: k2 k3 k4", "1: k2 k3 ...", "1: k4");
        assertReceived(previous, "0: k2 ...", "0: k3 ...", "0: k4");
    }

    @Test
    void requestedProgressWaitsForTheEventsBeforeIt() {
        Client client = watching(watch("k"));
        member.put("k", "k", "k", "k");
        client.credit = 1;
        client.request(new RequestProgress());
        assertReceived(client, "0: k2 k3 k4");
        client.grant(10);
        assertReceived(client, "0: k5", "Progress[-1, 5]");
    }

    @Test
    void progressDoesNotSetBackAWatchThatStartsInTheFuture() {
        Client client = watching(watch("idle", 3, PROGRESS));
        client.request(new RequestProgress());
        member.advance(LIMITS.progressIntervalNanos());
        assertReceived(client);
        member.put("k");
        client.request(new RequestProgress());
        member.advance(LIMITS.progressIntervalNanos());
        assertReceived(client, "Progress[-1, 2]", "Progress[0, 2]");
    }

    @Test
    void onlyIdleWatchesThatAskForItAreNotifiedOfProgress() {
        Client client = watching(watch("idle"), watch("k", 0, PROGRESS), watch("idle", 0, PROGRESS));
        Client blocked = watching(watch("idle", 0, PROGRESS));
        blocked.credit = 0;
        member.put("k");
        member.advance(LIMITS.progressIntervalNanos() - 1);
        assertReceived(client, "1: k2");
        member.advance(1);
        assertReceived(client, "Progress[2, 2]");
        member.advance(LIMITS.progressIntervalNanos());
        assertReceived(client, "Progress[1, 2]", "Progress[2, 2]");
        assertReceived(blocked);
    }

    @Test
    void periodicProgressDoesNotOvertakeEvents() {
        Client client = watching(watch("k", 0, PROGRESS));
        client.credit = 0;
        member.put("k");
        member.run();
        client.credit = 10; // the core has not been notified of it yet
        member.advance(LIMITS.progressIntervalNanos());
        assertReceived(client);
    }

    @Test
    void halfClosedStreamIsCompletedSomeTimeAfterItsLastWatch() {
        Client client = watching(watch("k"));
        core.onHalfClose(member.nowNanos, client);
        member.advance(LIMITS.lingerNanos());
        client.credit = 0;
        member.put("k", "k", "k", "k", "k");
        member.apply(new Compact(6));
        member.run();
        client.grant(1);
        assertReceived(client, "Compacted[0, 6, 6]");
        member.advance(LIMITS.lingerNanos() - 1);
        assertFalse(client.completed);
        member.advance(1);
        assertTrue(client.completed);
        assertTrue(core.isIdle());
    }

    @Test
    void endedStreamsLeaveNothingBehind() {
        Client busy = watching(watch("k"), watch("k"), watch("k"));
        Client empty = watching();
        core.onHalfClose(0, empty);
        member.put("k");
        core.onStoreChanged(0);
        assertEquals(List.of(2, 3), List.of(core.streams(), core.watches()));
        core.removeStream(busy);
        core.removeStream(empty);
        busy.request(watch("k"));
        assertTrue(core.isIdle());
        member.notified = false;
        member.put("k");
        assertFalse(member.notified);
    }

    @Test
    void permissionThatIsRevokedAndGrantedAgainBeforeTheCoreRunsEndsTheWatch() {
        Permission read = new Permission(KeyRange.single(bytes("k")), Permission.Access.READ);
        member.apply(new AuthCommand.AddUser(User.ROOT, ""));
        member.apply(new AuthCommand.GrantRole(User.ROOT, User.ROOT));
        member.apply(new AuthCommand.AddUser("ann", ""));
        member.apply(new AuthCommand.AddRole("reader"));
        member.apply(new AuthCommand.GrantRole("ann", "reader"));
        member.apply(new AuthCommand.GrantPermission("reader", read));
        Client anonymous = watching(watch("k"));
        member.apply(new AuthCommand.Enable(bytes("secret")));
        member.run();
        assertReceived(anonymous, "Denied[0, 1, NOT_AUTHENTICATED]");

        Client ann = member.open("", new Verified(identity("ann"), null, false));
        ann.request(watch("k"), watch("other"));
        assertReceived(ann, "Created[0, 1]", "Rejected[1, PERMISSION_DENIED]");
        Identity root = identity(User.ROOT);
        member.apply(new UserCommand(root, new AuthCommand.RevokePermission("reader", read.keys())));
        member.apply(new UserCommand(root, new Put(bytes("k"), bytes("secret"), false)));
        member.apply(new UserCommand(root, new AuthCommand.GrantPermission("reader", read)));
        member.run();
        assertReceived(ann, "Denied[0, 2, PERMISSION_DENIED]");
        assertEquals(0, core.watches());
    }

    private Identity identity(String user) {
        return new Identity(user, member.machine.view().auth().user(user).since());
    }

    @Test
    void restoredMemberThatLacksTheDeletesOfARevisionReportsItAsCompacted() throws Exception {
        member.put("k", "o");
        member.apply(new DeleteRange(KeyRange.single(bytes("k")), false));
        member.put("o");
        member.apply(new Compact(4));
        ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
        member.machine.snapshot().writeTo(snapshot);
        KvStateMachine restored = new KvStateMachine();
        restored.restore(new ByteArrayInputStream(snapshot.toByteArray()));
        assertEquals("Compacted[0, 5, 4]", firstReply(3, member.machine));
        assertEquals("0: k4 o5", firstReply(4, member.machine));
        assertEquals("Compacted[0, 5, 5]", firstReply(4, restored));
        assertEquals("0: o5", firstReply(5, restored));
    }

    private static String firstReply(long startRevision, KvStateMachine machine) {
        Create all = new Create(0, KeyRange.all(), startRevision, Options.DEFAULT);
        return new WatchFixture(machine).open().request(all).take().get(1);
    }
}

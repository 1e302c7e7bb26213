package dev.seaworthy.torture.workload;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.etcd.Member;
import dev.seaworthy.etcd.ResponseHeader;
import dev.seaworthy.etcd.WatchResponse;
import dev.seaworthy.etcd.groups.ListGroupsResponse;
import dev.seaworthy.etcd.mvccpb.Event;
import dev.seaworthy.etcd.mvccpb.KeyValue;
import dev.seaworthy.torture.workload.AccessOracle.Result;
import dev.seaworthy.torture.workload.LockOracle.Hold;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Gives each oracle observations that it must accept, and then one that breaks each of its rules. */
class WorkloadOraclesTest {
    private static final long SECOND = 1_000_000_000;

    private final List<String> reported = new ArrayList<>();
    private final ViolationCollector findings = new ViolationCollector(Set.of(), reported::add);
    private final WriteOracle writes = new WriteOracle(findings);
    private final WatchOracle watches = new WatchOracle(writes, findings);

    /** Asserts the violations since the last call. */
    private void assertReported(String... violations) {
        assertEquals(List.of(violations), reported);
        reported.clear();
    }

    @Test
    void leaseLastsFromTheStartOfItsLastAcknowledgedRenewal() {
        LeaseOracle punctual = new LeaseOracle(1, 0, 2, findings);
        punctual.renewed(SECOND, 2);
        punctual.ended(3 * SECOND);
        assertReported();
        new LeaseOracle(2, 0, 2, findings).ended(SECOND);
        assertReported("lease 2 ended at least 1000 ms before the time that was acknowledged");
        LeaseOracle early = new LeaseOracle(3, 0, 2, findings);
        early.renewed(SECOND, 2);
        early.ended(3 * SECOND - 1_000_000);
        assertReported("lease 3 ended at least 1 ms before the time that was acknowledged");
        punctual.renewed(4 * SECOND, 2);
        assertReported("lease 1 ended at least 3000 ms before the time that was acknowledged");
    }

    @Test
    void holdersOfALockExcludeEachOtherAndWriteInTheOrderOfTheirTokens() {
        LockOracle locks = new LockOracle(findings);
        locks.held(new Hold(20, 21, 20, 200, 300));
        locks.held(new Hold(10, 11, 10, 250, 200)); // its response arrived after its lease could have ended
        assertReported();
        locks.held(new Hold(40, 41, 40, 299, 400));
        assertReported("the lock was granted to token 40 before token 20 released it or could have expired");
        locks.held(new Hold(5, 12, 5, 0, 100));
        assertReported("fencing token 5 wrote at revision 12, after the higher token 10");
        locks.held(new Hold(50, 51, 45, 500, 600));
        assertReported("the lock was granted to token 50, although token 45 is ahead of it in the queue");
        locks.held(new Hold(50, 52, 50, 700, 800));
        assertReported("two holders of the lock have the fencing token 50");
    }

    private static Event put(String key, long revision) {
        KeyValue.Builder pair = KeyValue.newBuilder().setKey(copyFromUtf8(key)).setModRevision(revision);
        return Event.newBuilder().setKv(pair.setValue(copyFromUtf8("v"))).build();
    }

    private static WatchResponse response(long revision, Event... events) {
        return WatchResponse.newBuilder()
                .setHeader(ResponseHeader.newBuilder().setRevision(revision))
                .addAllEvents(List.of(events))
                .build();
    }

    @Test
    void watchGetsEachRevisionOnceAndProgressOnlyForWhatItHasReceived() {
        assertEquals(4, watches.received(1, 2, response(9, put("a", 2), put("b", 2), put("c", 3))));
        assertEquals(4, watches.received(1, 4, response(3)));
        assertReported();
        String prefix = "a watch at node 1 that expected revision 4 ";
        watches.received(1, 4, response(9, put("d", 5)));
        assertReported(prefix + "got revision 5");
        watches.received(1, 4, response(9, put("c", 3)));
        assertReported(prefix + "got revision 3");
        watches.received(1, 4, response(4));
        assertReported(prefix + "got a progress notification for revision 4");
        watches.received(1, 4, response(2));
        assertReported(prefix + "got a progress notification for revision 2");
        watches.received(
                1,
                4,
                response(3).toBuilder().setCanceled(true).setCancelReason("no").build());
        assertReported(prefix + "was cancelled: no");
    }

    @Test
    void eventsAgreeBetweenWatchersAndWithTheStore() {
        watches.received(1, 2, response(2, put("a", 2), put("b", 2)));
        watches.received(2, 2, response(2, put("a", 2), put("b", 2)));
        watches.read(List.of(put("a", 2).getKv(), put("b", 2).getKv()));
        assertReported();
        watches.received(3, 2, response(2, put("a", 2)));
        assertReported("a watch at node 3 that expected revision 2 got other events than an earlier watcher");
        watches.read(List.of(put("a", 2).getKv()));
        assertReported("the events up to revision 2 do not add up to the keys that are read");
        watches.received(1, 3, response(3, put("a", 3)));
        assertReported("a watch at node 1 that expected revision 3 got a previous pair of a that no event wrote");
    }

    @Test
    void acknowledgedWriteIsExecutedOnceAndRejectedWriteNever() {
        watches.received(1, 2, response(3, put("a", 2), put("unknown", 3)));
        writes.outcome("a", "v", true);
        writes.outcome("b", "v", false);
        writes.check();
        assertReported();
        writes.outcome("c", "v", true);
        writes.check();
        assertReported("the acknowledged write c=v was executed 0 times");
        writes.event("a", "v");
        writes.check();
        assertReported("the acknowledged write a=v was executed 2 times");
        writes.event("b", "v");
        writes.check();
        assertReported("the rejected write b=v was executed once");
    }

    @Test
    void requestsFollowTheAcknowledgedPermissions() {
        AccessOracle access = new AccessOracle(findings);
        for (Result result : Result.values()) {
            access.observed("a", true, result);
            access.observed("b", false, result);
        }
        assertReported("b succeeded without permission", "a was denied after the permission was granted");
    }

    private static Member member(long id, boolean learner) {
        return Member.newBuilder().setID(id).setIsLearner(learner).build();
    }

    @Test
    void acknowledgedMembershipChangesHold() {
        MemberOracle members = new MemberOracle(Set.of(1L), findings);
        List<Member> without = List.of(member(1, false));
        List<Member> with = List.of(member(1, false), member(2, true));
        members.added(2);
        members.listed(with);
        assertReported();
        members.listed(without);
        assertReported("member 2 is not listed after its addition was acknowledged");
        members.removing(2);
        members.listed(with);
        members.listed(without);
        assertReported();
        members.removed(2);
        members.listed(with);
        assertReported("member 2 is listed after its removal was acknowledged");
        members.listed(List.of(member(1, false), member(3, false)));
        assertReported("the voters are [1, 3] instead of [1]");
        members.added(2);
        assertReported("the member id 2 was assigned twice");
    }

    @Test
    void memberMayVoteOnceItsPromotionIsRequestedAndMustOnceItIsAcknowledged() {
        MemberOracle members = new MemberOracle(Set.of(1L), findings);
        List<Member> learner = List.of(member(1, false), member(2, true));
        members.promoting(2);
        members.listed(learner);
        members.listed(List.of(member(1, false), member(2, false)));
        assertReported();
        members.promoted(2);
        members.listed(learner);
        assertReported("member 2 is a learner after its promotion was acknowledged");
    }

    @Test
    void groupsStayWhereTheyWerePlaced() {
        MoveWorkload moves = new MoveWorkload(null, List.of(1L), 1, findings);
        ListGroupsResponse.Group.Builder group =
                ListGroupsResponse.Group.newBuilder().setGroup(1).addHosts(1);
        moves.check(List.of(group.build()));
        assertReported();
        moves.check(List.of(group.addHosts(2).build()));
        assertReported("group 1 is placed on [1, 2] instead of [1]");
        moves.check(List.of());
        assertReported("the catalog lists 0 of 1 groups");
    }
}

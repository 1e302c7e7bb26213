package dev.seaworthy.kv.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.kv.AuthCommand;
import dev.seaworthy.kv.Compact;
import dev.seaworthy.kv.Compare;
import dev.seaworthy.kv.DeleteRange;
import dev.seaworthy.kv.HashAt;
import dev.seaworthy.kv.Identity;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.KvCommand;
import dev.seaworthy.kv.KvQuery;
import dev.seaworthy.kv.KvReply;
import dev.seaworthy.kv.KvReply.Reason;
import dev.seaworthy.kv.KvReply.Refusal;
import dev.seaworthy.kv.Lease;
import dev.seaworthy.kv.LeaseCommand;
import dev.seaworthy.kv.Permission;
import dev.seaworthy.kv.Permission.Access;
import dev.seaworthy.kv.Put;
import dev.seaworthy.kv.Range;
import dev.seaworthy.kv.Transaction;
import dev.seaworthy.kv.UserCommand;
import dev.seaworthy.kv.UserQuery;
import dev.seaworthy.kv.codec.KvCodec;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the permissions of a user who may read r*, write w*, and do both with b*; and the creation and deletion of
 * users.
 */
class PermissionsTest {
    private static final Identity ROOT = new Identity("root", 2);

    private final KvStateMachine machine = new KvStateMachine();
    private Identity ann;

    @BeforeEach
    void begin() {
        done(new AuthCommand.AddUser("root", ""));
        done(new AuthCommand.GrantRole("root", "root"));
        done(new AuthCommand.AddUser("ann", "$2a$"));
        done(new AuthCommand.AddRole("some"));
        done(new AuthCommand.GrantPermission("some", new Permission(prefix("r"), Access.READ)));
        done(new AuthCommand.GrantPermission("some", new Permission(prefix("w"), Access.WRITE)));
        done(new AuthCommand.GrantPermission("some", new Permission(prefix("b"), Access.READWRITE)));
        done(new AuthCommand.GrantRole("ann", "some"));
        done(new LeaseCommand.Enable());
        done(new AuthCommand.Enable(bytes("secret")));
        ann = new Identity("ann", 4);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static KeyRange key(String key) {
        return KeyRange.single(bytes(key));
    }

    private static KeyRange prefix(String prefix) {
        return KeyRange.prefix(bytes(prefix));
    }

    private static Put put(String key) {
        return new Put(bytes(key), bytes("v"), false);
    }

    private KvReply apply(KvCommand command) {
        return KvCodec.decodeReply(machine.apply(machine.lastApplied() + 1, 0, KvCodec.encode(command)));
    }

    private void done(KvCommand command) {
        assertFalse(apply(command) instanceof Refusal, command.toString());
    }

    private void refused(Reason reason, KvCommand command) {
        assertEquals(
                reason,
                assertInstanceOf(Refusal.class, apply(command), command.toString())
                        .reason());
    }

    private void may(boolean allowed, KvCommand command) {
        if (allowed) {
            done(new UserCommand(ann, command));
        } else {
            refused(Reason.PERMISSION_DENIED, new UserCommand(ann, command));
        }
    }

    private void mayAsk(boolean allowed, KvQuery query) {
        KvReply reply = KvCodec.decodeReply(machine.query(KvCodec.encodeQuery(new UserQuery(ann, query))));
        assertEquals(allowed, !(reply instanceof Refusal), query.toString());
        assertEquals(reply, machine.view().answer(ann, query));
    }

    @Test
    void oneForbiddenKeyAmongManyOfALeaseIsFound() {
        done(new UserCommand(ROOT, new LeaseCommand.Grant(7, 60)));
        for (int i = 0; i < 50; i++) {
            done(new UserCommand(ROOT, new Put(bytes("b" + i), bytes("v"), false, 7, false)));
            done(new UserCommand(ROOT, new Put(bytes("w" + i), bytes("v"), false, 7, false)));
        }
        Put onLease = new Put(bytes("w"), bytes("v"), false, 7, false);
        may(true, onLease);
        for (String forbidden : List.of("a", "c", "x")) {
            done(new UserCommand(ROOT, new Put(bytes(forbidden), bytes("v"), false, 7, false)));
            may(false, onLease);
            done(new UserCommand(ROOT, new DeleteRange(key(forbidden), false)));
        }
    }

    @Test
    void keysAreReadAndWrittenAsFarAsPermitted() {
        may(true, put("w"));
        may(true, put("b1"));
        may(false, put("r"));
        may(false, put("x"));
        mayAsk(true, Range.of(key("r1")));
        mayAsk(true, Range.of(prefix("b")));
        mayAsk(false, Range.of(key("w")));
        mayAsk(false, Range.of(KeyRange.all()));
        may(true, new DeleteRange(prefix("w"), false));
        may(false, new DeleteRange(prefix("r"), false));
        mayAsk(false, new HashAt(0));
        may(true, new Compact(2));
    }

    @Test
    void pairsThatAWriteReturnsRequireReadPermission() {
        may(true, new Put(bytes("b"), bytes("v"), true));
        may(false, new Put(bytes("w"), bytes("v"), true));
        may(true, new DeleteRange(key("b"), true));
        may(false, new DeleteRange(key("w"), true));
    }

    @Test
    void everyBranchOfATransactionRequiresPermission() {
        Compare readable = Compare.number(key("r"), Compare.Target.VERSION, Compare.Relation.EQUAL, 0);
        Compare secret = Compare.number(key("w"), Compare.Target.VERSION, Compare.Relation.EQUAL, 0);
        may(true, new Transaction(List.of(readable), List.of(put("w")), List.of(put("b"))));
        may(false, new Transaction(List.of(secret), List.of(put("w")), List.of()));
        may(false, new Transaction(List.of(readable), List.of(put("x")), List.of()));
        may(false, new Transaction(List.of(readable), List.of(), List.of(put("x"))));
        Transaction inner = new Transaction(List.of(), List.of(), List.of(Range.of(key("w"))));
        mayAsk(false, new Transaction(List.of(), List.of(inner), List.of()));
    }

    @Test
    void userCannotDeleteOthersKeysThroughTheirLease() {
        may(true, new LeaseCommand.Grant(1, 10));
        done(new UserCommand(ROOT, new Put(bytes("x"), bytes("v"), false, 1, false)));
        may(false, new LeaseCommand.Revoke(1));
        may(false, new Put(bytes("w"), bytes("v"), false, 1, false));
        done(new LeaseCommand.Renew(List.of(1L)));
        done(new UserCommand(ROOT, new LeaseCommand.Revoke(1)));
    }

    @Test
    void onlyRootBeginsAndEndsAStandbyInWhichNoLeaseExpires() {
        may(false, new LeaseCommand.Grant(Lease.STANDBY, 10));
        done(new UserCommand(ROOT, new LeaseCommand.Grant(Lease.STANDBY, 10)));
        may(false, new LeaseCommand.Revoke(Lease.STANDBY));
        done(new UserCommand(ROOT, new LeaseCommand.Revoke(Lease.STANDBY)));
    }

    @Test
    void adjacentPermissionRangesAreCombined() {
        KeyRange all = new KeyRange(bytes("c"), bytes("f"));
        done(grant(new KeyRange(bytes("e"), bytes("g"))));
        done(grant(new KeyRange(bytes("c"), bytes("d"))));
        mayAsk(false, Range.of(all));
        done(grant(key("d")));
        mayAsk(false, Range.of(all));
        done(grant(new KeyRange(bytes("d\0"), bytes("e"))));
        mayAsk(true, Range.of(all));
        mayAsk(false, Range.of(KeyRange.from(bytes("c"))));
        done(grant(KeyRange.from(bytes("f"))));
        mayAsk(true, Range.of(KeyRange.from(bytes("c"))));
    }

    private static KvCommand grant(KeyRange keys) {
        return new UserCommand(ROOT, new AuthCommand.GrantPermission("some", new Permission(keys, Access.READ)));
    }

    @Test
    void onlyRootChangesUsersAndRoles() {
        may(false, new AuthCommand.AddRole("other"));
        may(false, new AuthCommand.Disable());
        refused(Reason.NOT_AUTHENTICATED, new AuthCommand.Disable());
        refused(Reason.NOT_AUTHENTICATED, put("w"));
        refused(Reason.ROOT_PROTECTED, new UserCommand(ROOT, new AuthCommand.DeleteUser("root")));
        refused(Reason.ROOT_PROTECTED, new UserCommand(ROOT, new AuthCommand.RevokeRole("root", "root")));
        done(new UserCommand(ROOT, new AuthCommand.Disable()));
        done(put("x"));
    }

    @Test
    void newPasswordOrRecreatedUserInvalidatesTheOldIdentity() {
        done(new UserCommand(ROOT, new AuthCommand.ChangePassword("ann", "$2b$")));
        refused(Reason.IDENTITY_OUTDATED, new UserCommand(ann, put("w")));
        ann = new Identity("ann", machine.view().auth().user("ann").since());
        may(true, put("w"));
        done(new UserCommand(ROOT, new AuthCommand.DeleteUser("ann")));
        may(false, put("w"));
        done(new UserCommand(ROOT, new AuthCommand.AddUser("ann", "$2b$")));
        refused(Reason.IDENTITY_OUTDATED, new UserCommand(ann, put("w")));
    }

    @Test
    void aRoleThatIsDeletedIsTakenFromItsUsers() {
        done(new UserCommand(ROOT, new AuthCommand.DeleteRole("some")));
        may(false, put("w"));
        done(new UserCommand(ROOT, new AuthCommand.AddRole("some")));
        assertTrue(machine.view().auth().user("ann").roles().isEmpty());
    }
}

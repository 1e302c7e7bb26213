package dev.seaworthy.server.state;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.kv.Compact;
import dev.seaworthy.kv.DeleteRange;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.KvCommand;
import dev.seaworthy.kv.KvOperation;
import dev.seaworthy.kv.LeaseCommand;
import dev.seaworthy.kv.Put;
import dev.seaworthy.kv.Transaction;
import dev.seaworthy.kv.codec.KvCodec;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.kv.members.MemberCodec;
import dev.seaworthy.kv.members.MemberCommand;
import java.util.List;
import org.junit.jupiter.api.Test;

class SpaceFreeingCommandsTest {
    private static final byte[] KEY = {'k'};
    private static final DeleteRange DELETE = new DeleteRange(KeyRange.single(KEY), false);
    private static final Put PUT = new Put(KEY, KEY, false);

    private final SpaceFreeingCommands commands = new SpaceFreeingCommands();

    @Test
    void removalsAndMemberRecordsAreAccepted() {
        for (KvCommand command : List.of(DELETE, deleteOr(DELETE), new Compact(2), new LeaseCommand.Revoke(1))) {
            assertTrue(commands.freesSpace(KvCodec.encode(command)), command::toString);
        }
        assertTrue(commands.freesSpace(MemberCodec.encode(new MemberCommand.Forget(1))));
    }

    @Test
    void putsAtAnyDepthExpiriesAndCommandsOfTheApplicationAreNot() {
        for (KvCommand command : List.of(PUT, deleteOr(deleteOr(PUT)), new LeaseCommand.Expire())) {
            assertFalse(commands.freesSpace(KvCodec.encode(command)), command::toString);
        }
        assertFalse(commands.freesSpace(CompositeStateMachine.forApplication(KEY)));
    }

    private static Transaction deleteOr(KvOperation otherwise) {
        return new Transaction(List.of(), List.of(DELETE), List.of(otherwise));
    }
}

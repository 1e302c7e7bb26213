package dev.seaworthy.server.leader;

import dev.seaworthy.kv.Compact;
import dev.seaworthy.kv.Compare;
import dev.seaworthy.kv.KvCommand;
import dev.seaworthy.kv.LeaseCommand;
import dev.seaworthy.kv.Transaction;
import dev.seaworthy.kv.UserCommand;
import dev.seaworthy.kv.codec.KvCodec;
import dev.seaworthy.server.leader.LeaderTask.Trait;

/**
 * Recognizes the commands that members send on their own: those that renew and expire leases, compact the history, and
 * delete the entry of a failed call from the queue of a lock. It goes by their form, because a member of release 0.3.0
 * cannot mark them.
 */
final class MaintenanceCommands {
    private MaintenanceCommands() {}

    static boolean includes(LeaderTask.Command task) {
        if (task.traits().contains(Trait.ADDS_DATA) || task.traits().contains(Trait.APPLICATION)) {
            return false;
        }
        KvCommand command;
        try {
            command = KvCodec.decodeCommand(task.bytes());
        } catch (IllegalArgumentException malformed) {
            // Another member's bytes must not halt this one. The state machine refuses them.
            return false;
        }
        command = command instanceof UserCommand signed ? signed.command() : command;
        return command instanceof LeaseCommand.Renew
                || command instanceof LeaseCommand.Expire
                || command instanceof Compact
                || command instanceof Transaction transaction && deletesIfUnchanged(transaction);
    }

    private static boolean deletesIfUnchanged(Transaction transaction) {
        return transaction.conditions().size() == 1
                && transaction.conditions().get(0).target() == Compare.Target.MOD_REVISION
                && transaction.otherwise().isEmpty();
    }
}

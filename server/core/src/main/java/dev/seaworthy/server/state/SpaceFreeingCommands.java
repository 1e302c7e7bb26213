package dev.seaworthy.server.state;

import dev.seaworthy.engine.host.ExtensionHost;
import dev.seaworthy.engine.host.ReplicaExtension;
import dev.seaworthy.kv.Compact;
import dev.seaworthy.kv.KvCommand;
import dev.seaworthy.kv.KvOperation;
import dev.seaworthy.kv.LeaseCommand;
import dev.seaworthy.kv.Put;
import dev.seaworthy.kv.Transaction;
import dev.seaworthy.kv.UserCommand;
import dev.seaworthy.kv.codec.KvCodec;
import dev.seaworthy.kv.members.MemberCodec;
import java.util.stream.Stream;

/**
 * Recognizes the commands that are accepted when a quorum of the disks is full: those that remove data, and those that
 * replacing a member needs. The expiry of leases is not among them, because their holders cannot renew. Stateless.
 */
public final class SpaceFreeingCommands implements ReplicaExtension {
    @Override
    public void start(ExtensionHost host) {}

    @Override
    public boolean freesSpace(byte[] command) {
        try {
            return MemberCodec.isMeant(command) || onlyRemoves(KvCodec.decodeCommand(command));
        } catch (IllegalArgumentException notOfTheStore) {
            return false;
        }
    }

    private static boolean onlyRemoves(KvCommand command) {
        if (command instanceof UserCommand signed) {
            return onlyRemoves(signed.command());
        }
        return command instanceof Compact
                || command instanceof LeaseCommand.Revoke
                || command instanceof KvOperation operation && !mayPut(operation);
    }

    private static boolean mayPut(KvOperation operation) {
        return operation instanceof Transaction transaction
                ? Stream.concat(transaction.then().stream(), transaction.otherwise().stream())
                        .anyMatch(SpaceFreeingCommands::mayPut)
                : operation instanceof Put;
    }
}

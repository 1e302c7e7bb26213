package dev.seaworthy.server.leader;

import dev.seaworthy.kv.AuthCommand;
import dev.seaworthy.kv.AuthState;
import dev.seaworthy.kv.Compact;
import dev.seaworthy.kv.Identity;
import dev.seaworthy.kv.KvCommand;
import dev.seaworthy.kv.LeaseCommand;
import dev.seaworthy.kv.Put;
import dev.seaworthy.kv.Transaction;
import dev.seaworthy.kv.UserCommand;
import dev.seaworthy.kv.codec.KvCodec;
import dev.seaworthy.kv.mvcc.KeptValues;
import dev.seaworthy.server.access.AccessRules;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.MemberRequest;
import java.util.EnumSet;
import java.util.Set;

/** A write in the form in which the leader executes it, and in which followers forward it. */
public sealed interface LeaderTask {
    /** The user who requested the task; null if anonymous. */
    Identity user();

    /** Why the user may not have this task executed, beyond what the state machine checks; null if it may. */
    Cause rejectionCause(AuthState auth);

    /** A command for the log. Its result is that of the state machine. */
    record Command(byte[] bytes, Identity user, Set<Trait> traits) implements LeaderTask {
        @Override
        public Cause rejectionCause(AuthState auth) {
            if (traits.contains(Trait.ROOT_ONLY)) {
                return AccessRules.requireRoot(auth, user);
            }
            return traits.contains(Trait.APPLICATION) ? AccessRules.requireApplicationRole(auth, user) : null;
        }
    }

    /** A change of the members. Its result is an encoded list of them. */
    record MemberChange(MemberRequest.Change change, Identity user) implements LeaderTask {
        @Override
        public Cause rejectionCause(AuthState auth) {
            return AccessRules.requireRoot(auth, user);
        }
    }

    /** What the leader has to know of a command without decoding it. Frames carry the ordinals: only append. */
    enum Trait {
        /** May make the store larger. */
        ADDS_DATA,
        /** Needs leases to be enabled. */
        MENTIONS_LEASES,
        /** Is a {@link LeaseCommand}. */
        LEASE_COMMAND,
        /** Needs large transactions to be enabled. */
        LARGE_TRANSACTION,
        /** Is an {@link AuthCommand}. */
        AUTH_COMMAND,
        /** Is for the application. */
        APPLICATION,
        /** Is for root only, which the state machine does not check. */
        ROOT_ONLY,
        /** Has a put that keeps the value of its key. */
        KEEPS_VALUES
    }

    /** The task for a command of the store, which names its user unless it renews leases. */
    static Command of(KvCommand command, Identity user) {
        Set<Trait> traits = EnumSet.noneOf(Trait.class);
        if (addsData(command)) {
            traits.add(Trait.ADDS_DATA);
        }
        if (KeptValues.occurIn(command)) {
            traits.add(Trait.KEEPS_VALUES);
        }
        if (LeaseCommand.isMentionedIn(command)) {
            traits.add(Trait.MENTIONS_LEASES);
        }
        if (command instanceof LeaseCommand) {
            traits.add(Trait.LEASE_COMMAND);
        } else if (command instanceof AuthCommand) {
            traits.add(Trait.AUTH_COMMAND);
        } else if (command instanceof Compact) {
            // The state machine lets every user compact, and must go on doing so: logs of release 0.2.0 rely on it.
            traits.add(Trait.ROOT_ONLY);
        } else if (command instanceof Transaction transaction && transaction.isLarge()) {
            traits.add(Trait.LARGE_TRANSACTION);
        }
        // One entry renews the leases of many users, whose permissions their members have checked.
        boolean unsigned = user == null || command instanceof LeaseCommand.Renew;
        return new Command(KvCodec.encode(unsigned ? command : new UserCommand(user, command)), user, traits);
    }

    /** Whether a command or an operation may make the store larger. */
    static boolean addsData(Object command) {
        return command instanceof Put
                || command instanceof LeaseCommand.Grant
                || command instanceof Transaction transaction
                        && (transaction.then().stream().anyMatch(LeaderTask::addsData)
                                || transaction.otherwise().stream().anyMatch(LeaderTask::addsData));
    }
}

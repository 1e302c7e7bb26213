package dev.seaworthy.server.leader;

import dev.seaworthy.engine.application.ApplicationCommand;
import dev.seaworthy.kv.KvCommand;
import dev.seaworthy.kv.KvReply;
import dev.seaworthy.kv.LeaseCommand;
import dev.seaworthy.kv.UserCommand;
import dev.seaworthy.kv.codec.KvCodec;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.kv.mvcc.KeptValues;
import dev.seaworthy.server.access.AccessRules;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.leader.LeaderTask.Trait;
import dev.seaworthy.server.read.ReplicaRead;
import dev.seaworthy.server.state.ServerContext;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * One command on the leader, from its checks to its outcome.
 *
 * <p>The store refuses leases and large transactions until a command has enabled them, because its log may be from a
 * release that did so. That command precedes the first of its kind.
 *
 * <p>{@link TaskExecutor#execute} describes the last three components.
 */
public record CommandExecution(
        ServerContext server,
        Proposer proposer,
        LeaderTask.Command command,
        long term,
        BooleanSupplier abandoned,
        Consumer<Outcome<byte[]>> listener) {

    /** Starts the execution. */
    public void start() {
        check(server.isCurrentLeader() && server.leads(term));
    }

    private void check(boolean isCurrent) {
        Cause rejectionCause = rejectionCause();
        if (rejectionCause != null && !isCurrent) {
            ReplicaRead.detachedBarrier(server, read -> {
                if (read.cause() == null) {
                    check(true);
                } else {
                    listener.accept(read);
                }
            });
        } else if (rejectionCause != null) {
            listener.accept(new Outcome.Rejected<>(rejectionCause));
        } else if (has(Trait.LARGE_TRANSACTION) && !server.store().hasLargeTransactions()) {
            enable(KvCodec.encodeEnableLargeTransactions());
        } else if (has(Trait.MENTIONS_LEASES) && !server.view().hasLeases()) {
            enable(KvCodec.encode(new LeaseCommand.Enable()));
        } else if (has(Trait.APPLICATION) && !server.store().hasApplicationState()) {
            new ApplicationCheck(server, term, this::propose, listener).start();
        } else if (has(Trait.KEEPS_VALUES) && server.leads(term)) {
            proposeWithReservation();
        } else {
            propose();
        }
    }

    private void proposeWithReservation() {
        if (!server.view().hasPairs()) {
            // Elected while it loads a snapshot. The write is retried as it is during an election.
            listener.accept(new Outcome.Rejected<>(Cause.NO_LEADER));
            return;
        }
        QuotaReservations reservations = proposer.reservations();
        if (reservations.mayFillStore()) {
            reservations.await(this::start);
            return;
        }
        long bytes = keptBytes();
        reservations.reserve(bytes);
        proposer.propose(command.bytes(), term, outcome -> {
            listener.accept(outcome);
            reservations.release(bytes);
        });
    }

    private long keptBytes() {
        try {
            return KeptValues.footprint(
                    KvCodec.decodeCommand(command.bytes()), server.view(), proposer.pendingBytesMax());
        } catch (IllegalArgumentException malformed) {
            // Another member's bytes must not halt this one. The state machine refuses them.
            return 0;
        }
    }

    private boolean has(Trait trait) {
        return command.traits().contains(trait);
    }

    private Cause rejectionCause() {
        if (has(Trait.ADDS_DATA) && server.isStoreFull()) {
            return Cause.NO_SPACE;
        }
        if (has(Trait.APPLICATION) && !server.store().hasApplication()) {
            return Cause.NO_STATE_MACHINE;
        }
        return command.rejectionCause(server.view().auth());
    }

    private void enable(byte[] enabling) {
        proposer.propose(enabling, term, outcome -> {
            if (outcome instanceof Outcome.Done) {
                start();
            } else {
                // Whatever has happened to the enabling command, the client's was not proposed.
                listener.accept(
                        outcome instanceof Outcome.Rejected ? outcome : new Outcome.Rejected<>(Cause.NO_LEADER));
            }
        });
    }

    private void propose() {
        Consumer<Outcome<byte[]>> ended = has(Trait.LEASE_COMMAND) ? this::onLeaseOutcome : listener;
        if (MaintenanceCommands.includes(command)) {
            proposer.proposeWithPriority(command.bytes(), term, ended);
        } else {
            proposer.propose(withCaller(), term, abandoned, ended);
        }
    }

    private byte[] withCaller() {
        if (!has(Trait.APPLICATION)
                || command.user() == null
                || server.store().application().evaluator() == null) {
            return command.bytes();
        }
        byte[] submit = CompositeStateMachine.APPLICATION.remove(command.bytes());
        return ApplicationCommand.decode(submit).execute() == null
                ? command.bytes()
                : CompositeStateMachine.forApplication(server.store()
                        .application()
                        .authenticate(AccessRules.principalOf(server.view().auth(), command.user()), submit));
    }

    private void onLeaseOutcome(Outcome<byte[]> outcome) {
        if (outcome instanceof Outcome.Done<byte[]> done
                && KvCodec.decodeReply(done.value()) instanceof KvReply.LeaseReply reply) {
            KvCommand decoded = KvCodec.decodeCommand(command.bytes());
            KvCommand unsigned = decoded instanceof UserCommand signed ? signed.command() : decoded;
            server.observer().onLeaseCommand((LeaseCommand) unsigned, reply);
        }
        listener.accept(outcome);
    }
}

package dev.seaworthy.server.write;

import dev.seaworthy.kv.Identity;
import dev.seaworthy.kv.KvCommand;
import dev.seaworthy.kv.KvReply;
import dev.seaworthy.kv.LeaseCommand;
import dev.seaworthy.kv.codec.KvCodec;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.KvRequest;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.api.Request;
import dev.seaworthy.server.call.ActiveCall;
import dev.seaworthy.server.forward.Forwarding;
import dev.seaworthy.server.leader.LeaderTask;
import dev.seaworthy.server.port.Relay;
import java.util.function.Function;

/**
 * A write, in the forms that the ways to the leader need.
 *
 * @param task for this member or for {@link Forwarding}
 * @param request for a {@link Relay}
 * @param decode converts the result of the task
 * @param readsOwn whether this member must have applied the write before it answers, so that a client that reads from
 *     the same member afterwards sees it
 * @param relayed whether another member has relayed the write, so that it must not be sent on
 * @param <R> the value of a successful outcome
 */
public record Write<R>(LeaderTask task, Request<R> request, Decoder<R> decode, boolean readsOwn, boolean relayed) {
    /** Converts the result of a task. */
    @FunctionalInterface
    public interface Decoder<R> {
        /** @param leaderId the member that has executed the task */
        Outcome<R> decode(Outcome.Done<byte[]> result, long leaderId);
    }

    /**
     * A write of this member that executes a command of the store.
     *
     * @param value converts a reply that is no refusal
     */
    public static <R> Write<R> of(KvCommand command, Identity user, Request<R> request, Function<KvReply, R> value) {
        Decoder<R> decode = (result, leaderId) -> {
            KvReply reply = KvCodec.decodeReply(result.value());
            return reply instanceof KvReply.Refusal refusal
                    ? new Outcome.Rejected<>(Cause.of(refusal.reason()))
                    : new Outcome.Done<>(value.apply(reply), reply.revision(), result.index());
        };
        // A renewal changes nothing that is read locally, and must succeed even if this member applies nothing.
        return new Write<>(
                LeaderTask.of(command, user), request, decode, !(command instanceof LeaseCommand.Renew), false);
    }

    /** A write of this member that changes keys. */
    public static Write<KvReply> of(KvRequest.Write request, Identity user) {
        return of(request.command(), user, request, reply -> reply);
    }

    /** This write as that of a client's call. */
    public Write<R> forCall(ActiveCall<?> call) {
        return call.call().relayed() ? new Write<>(task, request, decode, readsOwn, true) : this;
    }
}

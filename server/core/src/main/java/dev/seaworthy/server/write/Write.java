package dev.seaworthy.server.write;

import dev.seaworthy.kv.Identity;
import dev.seaworthy.kv.KvCommand;
import dev.seaworthy.kv.KvReply;
import dev.seaworthy.kv.LeaseCommand;
import dev.seaworthy.kv.codec.KvCodec;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.KvRequest;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.forward.Forwarding;
import dev.seaworthy.server.leader.LeaderTask;
import java.util.function.Function;

/**
 * A write, and how its result is read.
 *
 * @param task for this member or for {@link Forwarding}
 * @param decode converts the result of the task
 * @param readsOwn whether this member must have applied the write before it answers, so that a client that reads from
 *     the same member afterwards sees it
 * @param <R> the value of a successful outcome
 */
public record Write<R>(LeaderTask task, Decoder<R> decode, boolean readsOwn) {
    /** Converts the result of a task. */
    @FunctionalInterface
    public interface Decoder<R> {
        /** @param leaderId the member that has executed the task */
        Outcome<R> decode(Outcome.Done<byte[]> result, long leaderId);
    }

    /**
     * A write that executes a command of the store.
     *
     * @param value converts a reply that is no refusal
     */
    public static <R> Write<R> of(KvCommand command, Identity user, Function<KvReply, R> value) {
        Decoder<R> decode = (result, leaderId) -> {
            KvReply reply = KvCodec.decodeReply(result.value());
            return reply instanceof KvReply.Refusal refusal
                    ? new Outcome.Rejected<>(Cause.of(refusal.reason()))
                    : new Outcome.Done<>(value.apply(reply), reply.revision(), result.index());
        };
        // A renewal changes nothing that is read locally, and must succeed even if this member applies nothing.
        return new Write<>(LeaderTask.of(command, user), decode, !(command instanceof LeaseCommand.Renew));
    }

    /** A write that changes keys. */
    public static Write<KvReply> of(KvRequest.Write request, Identity user) {
        return of(request.command(), user, reply -> reply);
    }
}

package dev.seaworthy.junit.typed;

import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.engine.evaluation.AuthenticatedRequest;
import dev.seaworthy.sim.testing.Call;
import dev.seaworthy.sim.testing.Turn;
import dev.seaworthy.typed.Declaration;
import dev.seaworthy.typed.GroupOutbox;
import dev.seaworthy.typed.outbox.Delivery;
import dev.seaworthy.typed.runtime.Invocation;
import dev.seaworthy.typed.runtime.OutboxAdministration;
import dev.seaworthy.typed.runtime.Reply;
import dev.seaworthy.typed.runtime.ServiceMethod;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Function;

/**
 * Lets simulated clients act as relays, with the steps of production's {@link Delivery}. Several do so at once, and a
 * pass stops at a call without an answer, as it does when a leader fails. A call for another group goes to the group
 * that has sent it. Stateless.
 */
final class RelayCalls {
    private static final int HANDLER_FAILURE_PERCENT = 10;

    /** The first assignment may get lost. */
    private static final int ASSIGNMENT_TURNS = 50;

    /** Decodes the answer of a call, and keeps it for the rest of its pass. */
    private static final class Step implements Function<byte[], Object> {
        private final long number;

        /** Null while the channels are listed. */
        private final Delivery delivery;

        private final Invocation call;
        private Reply reply;

        Step(long number, Delivery delivery) {
            this.number = number;
            this.delivery = delivery;
            call = delivery == null ? Delivery.LIST_CHANNELS : delivery.call();
        }

        @Override
        public Object apply(byte[] bytes) {
            reply = Reply.decode(call.method(), bytes);
            return CallFormatter.format(reply);
        }
    }

    private RelayCalls() {}

    /** The next call of a pass, or sometimes the first of a new one; null if the client is to run a script. */
    static Call next(Turn turn, List<Declaration> outboxes) {
        if (turn.number() % ASSIGNMENT_TURNS == 0 && outboxes.stream().anyMatch(GroupOutbox.class::isInstance)) {
            // As the only group, it owns the key of every message.
            byte[] assign = "[\"$assign\",[1,1]]".getBytes(StandardCharsets.UTF_8);
            return new Call(true, "$assign(1, 1)", null, null, assign, _ -> "done", 1);
        }
        if (turn.lastCall() != null && turn.lastCall().answer() instanceof Step last) {
            return last.number + 1 == turn.number() ? continued(last, turn) : null;
        }
        // A draw would also be the first one of the script.
        return Digest.mix(turn.unique()) % 2 == 0 ? callOf(new Step(turn.number(), null)) : null;
    }

    private static Call continued(Step last, Turn turn) {
        Delivery delivery;
        if (last.delivery != null) {
            delivery =
                    last.reply.failure() == null ? last.delivery.after(last.reply.result()) : last.delivery.abandoned();
        } else if (last.reply.result() instanceof List<?> channels && !channels.isEmpty()) {
            OutboxAdministration.Channel channel = (OutboxAdministration.Channel) turn.oneOf(channels);
            // Each target stands for a sender of its own, so that their messages have no common order.
            delivery = Delivery.of(channel.group(), channel);
        } else {
            return null;
        }
        while (delivery.needsHandler()) {
            delivery = turn.chance(HANDLER_FAILURE_PERCENT) ? delivery.abandoned() : delivery.after(true);
        }
        return delivery.phase() == Delivery.Phase.DONE ? null : callOf(new Step(turn.number(), delivery));
    }

    private static Call callOf(Step step) {
        return new Call(
                step.call.method().kind() == ServiceMethod.Kind.COMMAND,
                CallFormatter.format(step.call),
                null,
                null,
                new AuthenticatedRequest(OutboxAdministration.RELAY, Delivery.encode(step.call)).encode(),
                step,
                step.delivery == null ? 1 : step.delivery.version());
    }
}

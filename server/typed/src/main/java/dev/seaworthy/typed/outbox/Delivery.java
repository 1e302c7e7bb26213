package dev.seaworthy.typed.outbox;

import dev.seaworthy.typed.runtime.Contract;
import dev.seaworthy.typed.runtime.Invocation;
import dev.seaworthy.typed.runtime.OutboxAdministration;
import dev.seaworthy.typed.runtime.OutboxAdministration.Channel;
import dev.seaworthy.typed.runtime.OutboxAdministration.Message;
import dev.seaworthy.typed.runtime.Request;
import java.util.List;
import java.util.Map;

/**
 * One pass over a channel: reads its first messages, delivers them one after the other, and acknowledges them together.
 * Any number of passes may run at once, also with stale reads, and may stop at any step.
 *
 * <p>A pass ends at a rejected message, so that the sender has its callback before any later message is delivered.
 * Immutable.
 *
 * @param sender the id by which other groups know this one
 * @param delivered how many of the messages have been delivered
 */
public record Delivery(long sender, Channel channel, Phase phase, List<Message> messages, int delivered) {
    private static final Contract CONTRACT = Contract.of(OutboxAdministration.class);

    /** The call that finds the channels which need a pass. */
    public static final Invocation LIST_CHANNELS = call("$channels");

    public enum Phase {
        /** The sender is to answer the {@link #call}. */
        READ,
        /** The channel's group is to execute the {@link #call}, or a handler is to get the {@link #message}. */
        DELIVER,
        /** The sender is to execute the {@link #call}. */
        ACKNOWLEDGE,
        /** The same, after a message that has had no effect. */
        REJECT,
        DONE
    }

    public static Delivery of(long sender, Channel channel) {
        return new Delivery(sender, channel, Phase.READ, List.of(), 0);
    }

    /** Whether the next step is that of a handler. */
    public boolean needsHandler() {
        return phase == Phase.DELIVER && channel.group() == 0;
    }

    /** The message that is to be delivered. */
    public Message message() {
        return messages.get(delivered);
    }

    /** The group that gets the next call. */
    public long target() {
        return phase == Phase.DELIVER ? channel.group() : sender;
    }

    /** The version that this group must have. */
    public int version() {
        return phase == Phase.DELIVER ? message().version() : 1;
    }

    public Invocation call() {
        return switch (phase) {
            case READ -> call("$messages", channel);
            case DELIVER -> call("$receive", new Channel(channel.outbox(), sender), message());
            case ACKNOWLEDGE, REJECT ->
                call("$acknowledge", channel, messages.get(delivered - 1).id(), phase == Phase.REJECT);
            case DONE -> throw new IllegalStateException("the pass has ended");
        };
    }

    private static Invocation call(String method, Object... arguments) {
        return new Invocation(CONTRACT.methods().get(method), List.of(arguments));
    }

    public static byte[] encode(Invocation call) {
        return encode(call, Request.ANY_TERM);
    }

    /** A call without an effect on the channel, in which the sender notices that its hold has expired. */
    Invocation emptyAcknowledgement() {
        return call("$acknowledge", channel, 0L, false);
    }

    static byte[] encode(Invocation call, long term) {
        return new Request(call, term, 0, null, Map.of()).encode(CONTRACT).bytes();
    }

    /** Whether the call must be made in the term of the pass: a restore may have undone what it acknowledges. */
    boolean needsFencing() {
        return channel.group() > 0 && (phase == Phase.ACKNOWLEDGE || phase == Phase.REJECT);
    }

    /** @param result that of the call; true for a handler that has returned, and false for a deleted group */
    public Delivery after(Object result) {
        if (phase == Phase.READ) {
            List<Message> read =
                    ((List<?>) result).stream().map(Message.class::cast).toList();
            return new Delivery(sender, channel, read.isEmpty() ? Phase.DONE : Phase.DELIVER, read, 0);
        } else if (phase != Phase.DELIVER) {
            return in(Phase.DONE, delivered);
        } else if (!(Boolean) result) {
            return in(Phase.REJECT, delivered + 1);
        }
        return in(delivered + 1 < messages.size() ? Phase.DELIVER : Phase.ACKNOWLEDGE, delivered + 1);
    }

    /** Gives up the next step, but still acknowledges what was delivered before. */
    public Delivery abandoned() {
        return in(phase == Phase.DELIVER && delivered > 0 ? Phase.ACKNOWLEDGE : Phase.DONE, delivered);
    }

    private Delivery in(Phase next, int count) {
        return new Delivery(sender, channel, next, messages, count);
    }
}

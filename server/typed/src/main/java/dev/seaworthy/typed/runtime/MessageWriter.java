package dev.seaworthy.typed.runtime;

import dev.seaworthy.typed.Declaration;
import dev.seaworthy.typed.GroupOutbox;
import dev.seaworthy.typed.Outbox;
import dev.seaworthy.typed.RejectedException;
import dev.seaworthy.typed.ServiceAction;
import dev.seaworthy.typed.codec.Json;
import java.util.OptionalLong;

/** Turns what the rules send into the messages of their outboxes. */
record MessageWriter(Definition definition, OpenTransaction tx) {
    <M> void send(Outbox<M> outbox, M message) {
        OutboxFormat format = requireAdded(outbox);
        tx.guard.run(() -> {
            @SuppressWarnings("unchecked") // the format was made for this outbox
            byte[] json = tx.encode((ValueFormat<M>) format.payloads, message);
            String key = tx.keys.keyOfCall();
            byte[] ofKey = key == null ? new byte[0] : Json.of(key).bytes();
            return add(format, 0, new Request.Encoded(json, tx.version()), ofKey);
        });
    }

    /** @param chosen empty for the group of the call's key */
    <S> void send(GroupOutbox<S> outbox, OptionalLong chosen, ServiceAction<S> call, ServiceAction<S> ifRejected) {
        OutboxFormat format = requireAdded(outbox);
        Invocation command = InvocationRecorder.recordAction(outbox.service(), call);
        Invocation callback = InvocationRecorder.recordAction(outbox.service(), ifRejected);
        if (chosen.isEmpty() && !tx.isReplicated && tx.guard.run(tx.keys::shard) == null) {
            throw tx.temporary(new RejectedException("the outbox " + outbox.name() + " cannot route by key, because no"
                    + " client for shards has sent this group a command yet"));
        }
        tx.guard.run(() -> {
            if (chosen.orElse(1) < 1) {
                throw new IllegalArgumentException("the ids of groups begin at 1, not at " + chosen.getAsLong());
            } else if (command.method().kind() != ServiceMethod.Kind.COMMAND) {
                throw new IllegalArgumentException(command.method().name() + " is no command of this service");
            }
            Route route = chosen.isPresent() ? Route.NONE : routeOf(command.requireKey());
            Request.Encoded request = tx.encode(command, route);
            int needed = Math.max(request.version(), Math.max(outbox.since(), definition.contract.minimumVersion()));
            return add(
                    format,
                    route.shard() == null ? chosen.orElse(1) : route.shard().groupId(),
                    new Request.Encoded(request.bytes(), needed),
                    tx.requestOfTimer(outbox.service(), callback));
        });
    }

    /** A unit test has one group, and no shard. */
    private Route routeOf(String key) {
        Shard own = tx.keys.shard();
        return own == null ? Route.NONE : Route.confirmed(new Shard(own.groupOf(key), own.groups()), key);
    }

    private OutboxFormat requireAdded(Declaration outbox) {
        OutboxFormat format = tx.inCommand("send", () -> definition.formatOfOutbox(outbox));
        if (outbox.since() > tx.version()) {
            throw tx.untilUpgrade("the outbox " + outbox.name() + " needs version " + outbox.since()
                    + ": try again when all members are upgraded");
        }
        return format;
    }

    private Void add(OutboxFormat outbox, long groupId, Request.Encoded payload, byte[] ifRejected) {
        new Outboxes(definition, tx).add(outbox, groupId, tx.nextMessageId(), payload, ifRejected);
        return null;
    }
}

package dev.seaworthy.typed.runtime;

import dev.seaworthy.engine.evaluation.AuthenticatedRequest;
import dev.seaworthy.typed.codec.Decoder;
import dev.seaworthy.typed.codec.Encoder;
import dev.seaworthy.typed.codec.InvalidValueException;
import dev.seaworthy.typed.codec.LimitExceededException;
import dev.seaworthy.typed.runtime.OutboxAdministration.Channel;
import dev.seaworthy.typed.runtime.OutboxAdministration.Message;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The arguments of {@link OutboxAdministration#$receive}. */
record IncomingMessage(Channel from, Message message) {
    private static final Contract CONTRACT = Contract.of(OutboxAdministration.class);
    private static final ServiceMethod RECEIVE = CONTRACT.methods().get("$receive");

    /** Null unless the request is such a call, for an outbox of the service. Hosts without TLS are anonymous. */
    static IncomingMessage in(AuthenticatedRequest authenticated, Definition definition) {
        byte[] request = authenticated.bytes();
        boolean mayRelay =
                authenticated.caller().isEmpty() || authenticated.caller().equals(OutboxAdministration.RELAY);
        if (definition.outboxes.isEmpty()
                || !mayRelay
                || !Decoder.firstStringOf(request).equals(RECEIVE.name())) {
            return null;
        }
        try {
            Request decoded = Request.decode(CONTRACT, ServiceMethod.Kind.COMMAND, request, 1);
            List<Object> arguments = decoded.invocation().arguments();
            IncomingMessage incoming = new IncomingMessage((Channel) arguments.get(0), (Message) arguments.get(1));
            return decoded.onBehalfOf() == null && definition.outboxes.containsKey(incoming.from.outbox())
                    ? incoming
                    : null;
        } catch (InvalidValueException | LimitExceededException malformed) {
            // It is refused like any other malformed request.
            return null;
        }
    }

    byte[] request() {
        return message.json().getBytes(StandardCharsets.UTF_8);
    }

    static byte[] reply(long position, boolean hadEffect) {
        return Reply.ofResult(position, new Encoder(1), RECEIVE, hadEffect);
    }
}

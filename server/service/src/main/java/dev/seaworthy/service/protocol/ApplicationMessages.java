package dev.seaworthy.service.protocol;

import com.google.protobuf.ByteString;
import dev.seaworthy.engine.application.EventLog;
import dev.seaworthy.engine.session.SessionCommand;
import dev.seaworthy.etcd.ResponseHeader;
import dev.seaworthy.etcd.machine.AwaitEventsRequest;
import dev.seaworthy.etcd.machine.AwaitEventsResponse;
import dev.seaworthy.etcd.machine.CloseRequest;
import dev.seaworthy.etcd.machine.ExecuteRequest;
import dev.seaworthy.etcd.machine.ExecuteResponse;
import dev.seaworthy.etcd.machine.OpenResponse;
import dev.seaworthy.server.api.ApplicationRequest;
import dev.seaworthy.server.api.ApplicationRequest.Submit;
import dev.seaworthy.server.api.ApplicationRequest.Submitted;
import java.util.concurrent.TimeUnit;

/** Converts the messages for a user's state machine, for members and hosts. Stateless. */
public final class ApplicationMessages {
    private ApplicationMessages() {}

    /** A command or query exceeds the limit. */
    public static final class TooLargeException extends IllegalArgumentException {
        private static final long serialVersionUID = 1;

        TooLargeException(int bytes, int bytesMax) {
            super("a request has at most " + bytesMax + " bytes, not " + bytes
                    + ": send less, or raise maxRequestBytes on all servers");
        }
    }

    /** The bytes of a command or query. Throws {@link TooLargeException} if they exceed the limit. */
    public static byte[] bounded(ByteString bytes, int bytesMax) {
        if (bytes.size() > bytesMax) {
            throw new TooLargeException(bytes.size(), bytesMax);
        }
        return bytes.toByteArray();
    }

    /** @throws IllegalArgumentException if a number is out of range */
    public static Submit execute(ExecuteRequest request, byte[] command, int version) {
        return Submit.execute(
                        request.getClusterId(),
                        request.getSession(),
                        request.getSequence(),
                        request.getFirstUnanswered(),
                        command)
                .withVersion(version);
    }

    /** @throws IllegalArgumentException if the session is out of range */
    public static Submit close(CloseRequest request) {
        return new Submit(new SessionCommand.Close(request.getSession()), request.getClusterId());
    }

    /** @throws IllegalArgumentException if the topic is too long, or a number is negative */
    public static ApplicationRequest.AwaitEvents awaitEvents(AwaitEventsRequest request) {
        return new ApplicationRequest.AwaitEvents(
                request.getTopic(), request.getFromSequence(), TimeUnit.MILLISECONDS.toNanos(request.getWaitMillis()));
    }

    /** The response for a session that was opened. */
    public static OpenResponse opened(Submitted opened, ResponseHeader header, long leaderId) {
        return OpenResponse.newBuilder()
                .setHeader(header)
                .setSession(opened.reply().clientId())
                .setLeader(leaderId)
                .build();
    }

    /** Does not copy the result. */
    public static ExecuteResponse executed(Submitted executed, ResponseHeader header, long leaderId) {
        return ExecuteResponse.newBuilder()
                .setHeader(header)
                .setOutcome(ExecuteResponse.Outcome.valueOf(executed.status().name()))
                .setResult(ToEtcd.bytes(executed.result()))
                .setLeader(leaderId)
                .build();
    }

    /** Does not copy the payloads. */
    public static AwaitEventsResponse events(EventLog.Page page, ResponseHeader header) {
        AwaitEventsResponse.Builder response =
                AwaitEventsResponse.newBuilder().setHeader(header).setNextSequence(page.next());
        for (EventLog.Event event : page.events()) {
            response.addEventsBuilder().setSequence(event.sequence()).setPayload(ToEtcd.bytes(event.payload()));
        }
        return response.build();
    }
}

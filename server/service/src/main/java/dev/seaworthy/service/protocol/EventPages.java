package dev.seaworthy.service.protocol;

import dev.seaworthy.engine.application.EventLog;
import dev.seaworthy.etcd.ResponseHeader;
import dev.seaworthy.etcd.machine.AwaitEventsRequest;
import dev.seaworthy.etcd.machine.AwaitEventsResponse;
import dev.seaworthy.server.api.ApplicationRequest;
import java.util.concurrent.TimeUnit;

/** Converts the messages of a subscription, for members and hosts. Stateless. */
public final class EventPages {
    private EventPages() {}

    /** @throws IllegalArgumentException if the topic is too long, or a number is negative */
    public static ApplicationRequest.AwaitEvents parse(AwaitEventsRequest request) {
        return new ApplicationRequest.AwaitEvents(
                request.getTopic(), request.getFromSequence(), TimeUnit.MILLISECONDS.toNanos(request.getWaitMillis()));
    }

    /** Does not copy the payloads. */
    public static AwaitEventsResponse response(EventLog.Page page, ResponseHeader header) {
        AwaitEventsResponse.Builder response =
                AwaitEventsResponse.newBuilder().setHeader(header).setNextSequence(page.next());
        for (EventLog.Event event : page.events()) {
            response.addEventsBuilder().setSequence(event.sequence()).setPayload(ToEtcd.bytes(event.payload()));
        }
        return response.build();
    }
}

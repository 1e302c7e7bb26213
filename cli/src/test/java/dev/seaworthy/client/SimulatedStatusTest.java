package dev.seaworthy.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.retry.MemberCall;
import dev.seaworthy.retry.MemberReply;
import dev.seaworthy.retry.StoreCall;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.group.GroupReply;
import dev.seaworthy.service.group.HostCalls;
import dev.seaworthy.service.protocol.EtcdErrors;
import dev.seaworthy.sim.group.served.ReplyTable;
import dev.seaworthy.sim.server.client.CauseTable;
import io.grpc.Status;
import org.junit.jupiter.api.Test;

/** The simulator has no gRPC statuses. Only this module sees both its table and those of the server and the client. */
class SimulatedStatusTest {
    @Test
    void simulatorClassifiesEveryCauseAsTheClientClassifiesItsStatus() {
        for (Cause cause : Cause.values()) {
            assertEquals(StatusTable.classify(EtcdErrors.of(cause, 1)), CauseTable.classify(cause), cause.name());
        }
    }

    @Test
    void simulatedClientOfGroupsGetsTheSameReplyForEveryFailure() {
        for (GroupReply.Failure failure : GroupReply.Failure.values()) {
            GroupReply.Failed<Void> failed = new GroupReply.Failed<>(failure, "events: why");
            Status status = HostCalls.statusOf(failed);
            MemberReply simulated = ReplyTable.replyTo(new GroupReply.Failed<>(failure, "host: events: why"));
            GroupProtocol protocol = new GroupProtocol(1);

            assertEquals(
                    protocol.replyToFailed(
                            new StoreCall.AwaitEvents("topic", 1, 0), "host", status, failed.notExecuted()),
                    simulated);
            // Only a subscription fails in that way.
            if (failure != GroupReply.Failure.EVENTS_UNAVAILABLE) {
                assertEquals(
                        protocol.replyToFailed(new MemberCall.Open(), "host", status, failed.notExecuted()), simulated);
                assertEquals(
                        protocol.replyToFailed(new StoreCall.Unary("call"), "host", status, failed.notExecuted()),
                        simulated);
            }
        }
    }
}

package dev.seaworthy.service.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.node.transport.HostPort;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.net.UnknownHostException;
import java.util.Map;
import org.junit.jupiter.api.Test;

class KvClientExceptionTest {
    @Test
    void nameThatDoesNotResolveIsGivenAsTheCause() {
        StatusRuntimeException failure = Status.UNAVAILABLE
                .withCause(new RuntimeException(new UnknownHostException("n1")))
                .asRuntimeException();
        assertEquals(
                "no member answers at n1:2379: the name does not resolve (check its spelling, and DNS)",
                KvClientException.of(Map.of(new HostPort("n1", 2379), failure), failure, true, false)
                        .getMessage());
    }
}

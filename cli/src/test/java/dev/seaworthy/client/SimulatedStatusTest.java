package dev.seaworthy.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.server.api.Cause;
import dev.seaworthy.service.protocol.EtcdErrors;
import dev.seaworthy.sim.server.client.CauseTable;
import org.junit.jupiter.api.Test;

/** The simulator has no gRPC statuses. Only this module sees both its table and those of the server and the client. */
class SimulatedStatusTest {
    @Test
    void simulatorClassifiesEveryCauseAsTheClientClassifiesItsStatus() {
        for (Cause cause : Cause.values()) {
            assertEquals(StatusTable.classify(EtcdErrors.of(cause, 1)), CauseTable.classify(cause), cause.name());
        }
    }
}

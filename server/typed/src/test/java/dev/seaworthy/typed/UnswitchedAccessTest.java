package dev.seaworthy.typed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.seaworthy.engine.evaluation.AuthenticatedRequest;
import dev.seaworthy.engine.evaluation.Evaluator;
import dev.seaworthy.engine.evaluation.Principal;
import dev.seaworthy.engine.machine.InMemoryStateMachine;
import java.lang.reflect.Proxy;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Who may read as an operator while the log still has commands, and no evaluator answers the queries. */
class UnswitchedAccessTest {
    interface Empty {
        void nothing();
    }

    private final InMemoryStateMachine machine =
            Service.of(Empty.class, tx -> () -> {}).inMemory();

    private List<ParkedTimer> parkedTimersFor(Principal sender) {
        Object server = Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {InMemoryStateMachine.class},
                (proxy, method, arguments) ->
                        machine.query(new AuthenticatedRequest(sender, (byte[]) arguments[0]).encode()));
        return ServiceClient.of(Empty.class, new Driver((InMemoryStateMachine) server))
                .parkedTimers();
    }

    @Test
    void administratorMayReadAndOthersMayNot() {
        var _ = Evaluator.of(machine);

        assertEquals(List.of(), parkedTimersFor(Principal.ROOT));
        assertThrows(RejectedException.class, () -> parkedTimersFor(new Principal("ann", true)));
    }

    @Test
    void clientCannotNameItselfIfAWrapperHidesTheServiceFromTheServer() {
        assertThrows(RejectedException.class, () -> parkedTimersFor(Principal.ROOT));
    }
}

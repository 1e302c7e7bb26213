package dev.seaworthy.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.seaworthy.junit.SimulationTest;
import dev.seaworthy.junit.Trial;
import dev.seaworthy.junit.typed.ServiceSimulation;
import dev.seaworthy.junit.typed.ServiceTest;
import dev.seaworthy.typed.RejectedException;
import dev.seaworthy.typed.Service;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Rules that get their settings from Spring are tested without it. */
class ClinicRulesTest {
    Service<Clinic> service = new ClinicApplication().service(new Clinic.Settings(1));

    @Test
    void unitTestUsesTheSettings() {
        Clinic clinic = ServiceTest.of(service).service();
        assertEquals(1, clinic.book("ann"));
        assertThrows(RejectedException.class, () -> clinic.book("ann"));
    }

    @Tag("slow")
    @SimulationTest(seeds = 2)
    void simulationUsesTheSettings(Trial trial) {
        trial.run(ServiceSimulation.of(service)
                .strict()
                .calls((clinic, turn) -> clinic.book(turn.oneOf(List.of("ann", "bob"))))
                .calls((clinic, turn) -> clinic.visitsOf("ann"))
                .invariant("each patient has one visit at most", tx -> tx.size(Clinic.Rules.VISITS) <= 2));
    }
}

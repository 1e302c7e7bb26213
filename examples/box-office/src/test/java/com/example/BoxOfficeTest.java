package com.example;

import dev.seaworthy.junit.SimulationTest;
import dev.seaworthy.junit.Trial;
import dev.seaworthy.junit.typed.ServiceSimulation;
import dev.seaworthy.typed.Transaction;
import java.util.List;

class BoxOfficeTest {
    private static final List<String> SHOWS = List.of("hamlet", "faust");

    @SimulationTest(seeds = 50)
    void noSeatIsLostOrSoldTwice(Trial trial) {
        trial.run(ServiceSimulation.of(BoxOfficeRules.SERVICE)
                .calls((office, turn) -> office.buy(turn.oneOf(SHOWS), (int) turn.below(9)))
                .calls((office, turn) -> office.refund(turn.below(50)))
                .calls((office, turn) -> office.freeSeats(turn.oneOf(SHOWS)))
                .invariant("every seat is free or on one ticket", BoxOfficeTest::seatsAddUp));
    }

    private static boolean seatsAddUp(Transaction tx) {
        int free = SHOWS.stream().mapToInt(new BoxOfficeRules(tx)::freeSeats).sum();
        int sold = tx.scan(BoxOfficeRules.TICKETS).values().mapToInt(BoxOffice.Ticket::seats).sum();
        return free + sold == SHOWS.size() * BoxOfficeRules.SEATS;
    }
}

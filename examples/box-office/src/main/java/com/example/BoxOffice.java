package com.example;

import dev.seaworthy.typed.Query;
import java.time.Instant;

/** Sells the seats of shows. Clients need only this interface. */
public interface BoxOffice {
    record Ticket(long id, String show, int seats, Instant sold) {}

    class SoldOutException extends Exception {
        SoldOutException(String show) {
            super(show + " has too few seats left");
        }
    }

    Ticket buy(String show, int seats) throws SoldOutException;

    void refund(long ticketId);

    @Query
    int freeSeats(String show);
}

package com.example;

import dev.seaworthy.typed.RejectedException;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.Table;
import dev.seaworthy.typed.Transaction;

/** What each call does. The leader runs these rules, with a new instance for each call. */
record BoxOfficeRules(Transaction tx) implements BoxOffice {
    static final int SEATS = 200;
    static final Table<String, Integer> FREE = Table.of("free", String.class, Integer.class);
    static final Table<Long, Ticket> TICKETS = Table.of("tickets", Long.class, Ticket.class);
    static final Service<BoxOffice> SERVICE = Service.of(BoxOffice.class, BoxOfficeRules::new);

    @Override
    public Ticket buy(String show, int seats) throws SoldOutException {
        if (seats < 1) {
            throw new RejectedException("buy at least one seat");
        }
        if (tx.put(FREE, show, freeSeats(show) - seats) < 0) {
            throw new SoldOutException(show); // undoes the put
        }
        long id = tx.nextId("ticket");
        return tx.put(TICKETS, id, new Ticket(id, show, seats, tx.now()));
    }

    @Override
    public void refund(long ticketId) {
        Ticket ticket = tx.get(TICKETS, ticketId).orElseThrow(() -> new RejectedException("no such ticket"));
        tx.remove(TICKETS, ticketId);
        tx.put(FREE, ticket.show(), freeSeats(ticket.show()) + ticket.seats());
    }

    @Override
    public int freeSeats(String show) {
        return tx.get(FREE, show).orElse(SEATS);
    }
}

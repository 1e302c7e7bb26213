package com.example;

import dev.seaworthy.client.ConnectOptions;
import dev.seaworthy.client.StateMachineClient;
import dev.seaworthy.typed.RejectedException;
import dev.seaworthy.typed.ServiceClient;
import dev.seaworthy.typed.CallFailedException;
import java.time.Duration;

/** Buys seats for a show, and prints how many are left. */
public final class BoxOfficeClient {
    public static void main(String[] args) {
        if (args.length != 2 && !(args.length == 3 && args[2].matches("\\d{1,9}"))) {
            System.err.println("usage: BoxOfficeClient HOST:PORT,... SHOW [SEATS]");
            System.exit(2);
        }
        ConnectOptions options = ConnectOptions.of(args[0].split(",")).withTimeout(Duration.ofSeconds(60));
        try (StateMachineClient client = new StateMachineClient(options)) {
            BoxOffice office = ServiceClient.of(BoxOffice.class, client).blocking();
            if (args.length == 3) {
                BoxOffice.Ticket ticket = office.buy(args[1], Integer.parseInt(args[2]));
                System.out.print("ticket " + ticket.id() + ", ");
            }
            System.out.println(office.freeSeats(args[1]) + " left");
        } catch (BoxOffice.SoldOutException | RejectedException | CallFailedException e) {
            System.err.println(e.getMessage());
            System.exit(1);
        }
    }
}

package com.example;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.seaworthy.client.ConnectOptions;
import dev.seaworthy.client.StateMachineClient;
import dev.seaworthy.client.Subscription;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.function.Predicate;

/** Adds a job, or works on the jobs that the queue pushes. */
public final class JobQueueClient {
    private JobQueueClient() {}

    public static void main(String[] args) {
        boolean adds = args.length == 3 && args[1].equals("add");
        if (!adds && !(args.length == 2 && args[1].equals("work"))) {
            System.err.println("usage: JobQueueClient ADDRESSES (add BODY | work)");
            System.exit(2);
        }
        try (StateMachineClient client = new StateMachineClient(ConnectOptions.of(args[0].split(",")))) {
            if (adds) {
                System.out.println("added job " + execute(client, "add 30000 " + args[2]));
            } else {
                work(client, JobQueueClient::print).end().join();
            }
        } catch (CompletionException e) {
            System.err.println(e.getCause().getMessage());
            System.exit(1);
        }
    }

    private static boolean print(String body) {
        System.out.println("working on " + body);
        return true;
    }

    /** Passes one job at a time to a handler, which returns whether it has succeeded. */
    static Subscription work(StateMachineClient client, Predicate<String> handler) {
        String worker = UUID.randomUUID().toString();
        Subscription jobs = client.subscribe(worker, event -> {
            String[] job = new String(event.payload(), UTF_8).split(" ", 3);
            if (handler.test(job[2])) {
                execute(client, "ack " + job[0] + " " + job[1]);
            }
            execute(client, "ready " + worker);
        });
        jobs.started().join();
        execute(client, "ready " + worker);
        return jobs;
    }

    static String execute(StateMachineClient client, String command) {
        return new String(client.execute(command.getBytes(UTF_8)).join(), UTF_8);
    }
}

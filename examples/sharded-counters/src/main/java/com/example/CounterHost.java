package com.example;

import dev.seaworthy.service.GroupServer;
import dev.seaworthy.service.GroupServerBuilder;
import dev.seaworthy.storage.StoreException;
import java.io.IOException;
import java.nio.file.Path;

/** One host. It runs a replica of every shard that is placed on it. */
public final class CounterHost {
    public static void main(String[] args) throws Exception {
        if (args.length != 4 && !(args.length == 5 && args[4].equals("join"))) {
            System.err.println("usage: CounterHost ID DATA HOSTS CLIENT-ADDRESS [join]");
            System.exit(2);
        }
        try {
            run(args);
        } catch (IllegalArgumentException | IllegalStateException | StoreException | IOException e) {
            System.err.println(e.getMessage());
            System.exit(2);
        }
    }

    private static void run(String[] args) throws IOException, InterruptedException {
        GroupServerBuilder builder = GroupServer.builder()
                .nodeId(Long.parseLong(args[0]))
                .directory(Path.of(args[1]))
                .hosts(args[2])
                .clientAddress(args[3])
                .stateMachines(groupId -> Counters.Rules.SERVICE.inMemory());
        GroupServer server = (args.length == 5 ? builder.join() : builder).start();
        Runtime.getRuntime().addShutdownHook(new Thread(server::close));
        System.err.println("halted: " + server.awaitHalt());
        System.exit(1);
    }
}

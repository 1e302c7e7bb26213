package com.example;

import dev.seaworthy.service.GroupServer;
import java.nio.file.Path;

/** One host. It runs a replica of every shard that is placed on it. */
public final class CounterHost {
    public static void main(String[] args) throws Exception {
        if (args.length != 4) {
            System.err.println("usage: CounterHost ID DATA HOSTS CLIENT-ADDRESS");
            System.exit(2);
        }
        GroupServer server = GroupServer.builder()
                .nodeId(Long.parseLong(args[0]))
                .directory(Path.of(args[1]))
                .hosts(args[2])
                .clientAddress(args[3])
                .stateMachines(groupId -> new Counters())
                .start();
        Runtime.getRuntime().addShutdownHook(new Thread(server::close));
        System.err.println("halted: " + server.awaitHalt());
        System.exit(1);
    }
}

package com.example;

import dev.seaworthy.service.RaftServer;
import java.nio.file.Path;

/** One member of the queue's cluster. */
public final class JobQueueServer {
    private JobQueueServer() {}

    public static void main(String[] args) throws Exception {
        if (args.length != 4) {
            System.err.println("usage: JobQueueServer DIRECTORY ID MEMBERS CLIENT_ADDRESS");
            System.exit(2);
        }
        RaftServer server = RaftServer.builder()
                .directory(Path.of(args[0]))
                .nodeId(Long.parseLong(args[1]))
                .members(args[2])
                .clientAddress(args[3])
                .durableStateMachine(JobQueue::new)
                .start();
        Runtime.getRuntime().addShutdownHook(new Thread(server::close));
        System.err.println("halted: " + server.awaitHalt());
        System.exit(1);
    }
}

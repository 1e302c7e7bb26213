package com.example;

import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.service.RaftServer;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.nio.file.Path;

/** A member within your own process. If it does nothing else, {@code seaworthy node --state-machine} is enough. */
public final class BoxOfficeServer {
    /** For tables on the heap, use {@code inMemory()} and the builder's {@code stateMachine} instead. */
    static DurableStateMachine.Factory machine() {
        return BoxOfficeRules.SERVICE.onDisk();
    }

    public static void main(String[] args) throws Exception {
        if (args.length != 4) {
            System.err.println("usage: BoxOfficeServer ID DATA PEERS CLIENT-ADDRESS");
            System.exit(2);
        }
        RaftServer server = RaftServer.builder()
                .nodeId(Long.parseLong(args[0]))
                .directory(Path.of(args[1]))
                .members(args[2])
                .clientAddress(args[3])
                .durableStateMachine(machine())
                .start();
        PrometheusRegistry.defaultRegistry.register(server.metrics());
        Runtime.getRuntime().addShutdownHook(new Thread(server::close));
        System.err.println("halted: " + server.awaitHalt());
        System.exit(1);
    }
}

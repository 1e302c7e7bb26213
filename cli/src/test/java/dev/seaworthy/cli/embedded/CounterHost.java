package dev.seaworthy.cli.embedded;

import dev.seaworthy.service.GroupServer;
import java.nio.file.Path;

/**
 * A host of durable counters as a process. Its arguments are the node id, the directory, the hosts and its client
 * address.
 */
public final class CounterHost {
    private CounterHost() {}

    public static void main(String[] arguments) throws Exception {
        GroupServer.builder()
                .nodeId(Long.parseLong(arguments[0]))
                .directory(Path.of(arguments[1]))
                .hosts(arguments[2])
                .clientAddress(arguments[3])
                .durableStateMachines(group -> LevelDbCounter::new)
                .start()
                .awaitHalt();
    }
}

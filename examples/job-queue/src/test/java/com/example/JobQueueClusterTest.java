package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.client.StateMachineClient;
import dev.seaworthy.service.EmbeddedCluster;
import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The queue with real servers, a client and a clock. */
@Timeout(120)
class JobQueueClusterTest {
    @TempDir
    Path directory;

    @Test
    void jobThatIsNotAcknowledgedIsPushedAgainByTheNextLeader() throws Exception {
        try (EmbeddedCluster cluster =
                EmbeddedCluster.start(directory, 3, (id, server) -> server.durableStateMachine(JobQueue::new));
                StateMachineClient client = new StateMachineClient(cluster.connectOptions())) {
            JobQueueClient.execute(client, "ready lost-worker");
            BlockingQueue<String> done = new LinkedBlockingQueue<>();
            JobQueueClient.work(client, done::add);
            long leader = cluster.server(1).leaderId();
            JobQueueClient.execute(client, "add 2000 paint the fence");
            cluster.stop(Math.max(1, leader));
            assertEquals("paint the fence", done.take());
        }
    }
}

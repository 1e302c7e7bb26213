package dev.seaworthy.service;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.util.concurrent.EventExecutor;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ServerThreadsTest {
    @Test
    void taskReturnsToTheThreadOfItsConnectionUntilThatHasStopped() throws Exception {
        ServerThreads threads = new ServerThreads(1);
        EventExecutor connection = threads.clients().next();
        Executor back = connection.submit(threads::returnToCaller).get();
        try {
            assertEquals(connection.submit(Thread::currentThread).get(), threadOf(back));
            assertEquals(Thread.currentThread(), threadOf(threads.returnToCaller()));
        } finally {
            threads.shutdown();
        }
        connection.terminationFuture().await();
        assertEquals(Thread.currentThread(), threadOf(back));
    }

    private static Thread threadOf(Executor executor) {
        return CompletableFuture.supplyAsync(Thread::currentThread, executor).join();
    }
}

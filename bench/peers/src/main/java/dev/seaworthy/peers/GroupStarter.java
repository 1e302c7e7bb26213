package dev.seaworthy.peers;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

/** Starts the replicas of a process, several at a time, because each waits for syncs of its own files. */
final class GroupStarter {
    private static final int THREADS = 4;

    /** Starts this process's replica of a group. */
    interface Start<R> {
        R start(int group) throws IOException;
    }

    private GroupStarter() {}

    /** Returns the replicas in the order of their groups. */
    static <R> List<R> startAll(int groups, Start<R> start) throws InterruptedException, ExecutionException {
        ExecutorService threads = Executors.newFixedThreadPool(THREADS);
        try {
            List<Future<R>> pending = IntStream.rangeClosed(1, groups)
                    .mapToObj(group -> threads.submit(() -> start.start(group)))
                    .toList();
            List<R> replicas = new ArrayList<>();
            for (Future<R> replica : pending) {
                replicas.add(replica.get());
            }
            return replicas;
        } finally {
            threads.shutdownNow();
        }
    }
}

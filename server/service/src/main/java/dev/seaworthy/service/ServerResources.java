package dev.seaworthy.service;

import java.util.ArrayDeque;
import java.util.Deque;

/** What a server has opened, to be closed when its start fails or it stops. Thread-safe. */
final class ServerResources {
    private final Deque<Runnable> closers = new ArrayDeque<>();

    synchronized void add(Runnable closer) {
        closers.push(closer);
    }

    /** Closes the newest first. A failure stops that: the directory must stay locked while its disk may still write. */
    synchronized void close() {
        while (!closers.isEmpty()) {
            closers.pop().run();
        }
    }
}

package dev.seaworthy.example;

import dev.seaworthy.typed.OnTimer;
import dev.seaworthy.typed.Query;
import dev.seaworthy.typed.Topic;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/**
 * The namespace of a file system. A new entry has a lease, and disappears with all below it unless it is sealed in
 * time.
 */
public interface Names {
    Topic<Change> CHANGES = Topic.of("changes", Change.class);

    record Change(String kind, long id) {}

    record Link(long parent, String name) {}

    record Inode(long id, Link link, String disk, Instant created) {}

    class NotFoundException extends Exception {
        NotFoundException(String path) {
            super("no such path: " + path);
        }
    }

    Inode create(String path, Set<String> disks, Duration lease) throws NotFoundException;

    void renew(long id, Duration lease);

    void seal(long id);

    Inode rename(String from, String to) throws NotFoundException;

    void delete(String path) throws NotFoundException;

    @Query
    List<Inode> tree(String path) throws NotFoundException;

    @OnTimer
    void expire(long id);
}

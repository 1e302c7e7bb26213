package dev.seaworthy.example;

import dev.seaworthy.typed.RejectedException;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.Table;
import dev.seaworthy.typed.Transaction;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The rules of {@link Names}. The root has the id 0 and the empty path. */
public record NameRules(Transaction tx) implements Names {
    static final Table<Long, Inode> INODES = Table.of("inodes", Long.class, Inode.class);
    static final Table<Link, Long> LINKS = Table.of("links", Link.class, Long.class);
    public static final Service<Names> SERVICE = Service.of(Names.class, NameRules::new);

    @Override
    public Inode create(String path, Set<String> disks, Duration lease) throws NotFoundException {
        require(!disks.isEmpty(), "offer at least one disk");
        long id = tx.nextId("inode");
        tx.schedule("lease/" + id, lease, Names.class, names -> names.expire(id));
        return link("created", new Inode(id, freeLink(path), tx.oneOf(disks), tx.now()));
    }

    @Override
    public void renew(long id, Duration lease) {
        seal(id);
        tx.schedule("lease/" + id, lease, Names.class, names -> names.expire(id));
    }

    @Override
    public void seal(long id) {
        require(tx.cancel("lease/" + id), id + " has no lease");
    }

    @Override
    public Inode rename(String from, String to) throws NotFoundException {
        Inode inode = tx.get(INODES, find(from)).orElseThrow(() -> new NotFoundException(from));
        tx.remove(LINKS, inode.link());
        return link("renamed", new Inode(inode.id(), freeLink(to), inode.disk(), inode.created()));
    }

    @Override
    public void delete(String path) throws NotFoundException {
        require(!path.isEmpty(), "the root cannot be deleted");
        expire(find(path));
    }

    @Override
    public void expire(long id) {
        tx.scan(LINKS).prefix(id).values().forEach(this::expire);
        tx.remove(LINKS, tx.get(INODES, id).orElseThrow().link());
        tx.remove(INODES, id);
        tx.cancel("lease/" + id);
        tx.publish(CHANGES, new Change("deleted", id));
    }

    @Override
    public List<Inode> tree(String path) throws NotFoundException {
        return subtree(find(path)).toList();
    }

    Stream<Inode> subtree(long id) {
        Stream<Long> children = tx.scan(LINKS).prefix(id).values();
        return Stream.concat(tx.get(INODES, id).stream(), children.flatMap(this::subtree));
    }

    private Inode link(String change, Inode inode) {
        tx.put(LINKS, inode.link(), inode.id());
        tx.publish(CHANGES, new Change(change, inode.id()));
        return tx.put(INODES, inode.id(), inode);
    }

    private long find(String path) throws NotFoundException {
        return path.isEmpty() ? 0 : tx.get(LINKS, linkOf(path)).orElseThrow(() -> new NotFoundException(path));
    }

    private Link freeLink(String path) throws NotFoundException {
        require(!tx.contains(LINKS, linkOf(path)), path + " exists");
        return linkOf(path);
    }

    private Link linkOf(String path) throws NotFoundException {
        require(path.matches("(/[^/]+){1,32}"), path + " is no valid path");
        int slash = path.lastIndexOf('/');
        return new Link(find(path.substring(0, slash)), path.substring(slash + 1));
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new RejectedException(problem);
        }
    }
}

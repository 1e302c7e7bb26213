package dev.seaworthy.sim.group.served;

import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.group.GroupHost;
import dev.seaworthy.engine.group.GroupRecovery;
import dev.seaworthy.engine.group.GroupStatus;
import dev.seaworthy.engine.group.HostStatus;
import dev.seaworthy.engine.group.RecoveryFence;
import dev.seaworthy.engine.group.ReplicaImage;
import dev.seaworthy.server.group.BackupCalls;
import dev.seaworthy.server.group.GroupReply;
import dev.seaworthy.server.repair.HostBackups;
import dev.seaworthy.server.repair.HostCallException;
import dev.seaworthy.server.repair.HostConnection;
import dev.seaworthy.storage.StoreException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Carries the calls of a repair to a host in this process, as gRPC does to a real one. Not thread safe. */
public record DirectConnection(Host host) implements HostConnection {
    /** One host, through all its processes. */
    public interface Host {
        long clusterId();

        /** For inspection; null while it is down. */
        GroupHost running();

        HostBackups files();

        /** Starts a call on the host's thread, and lets time pass until it ends. Empty if the process ends first. */
        <T> Optional<T> await(BiConsumer<BackupCalls, Consumer<T>> call);

        ReplicaImage load(long groupId, boolean acceptsDamagedDatabase, InputStream backup) throws IOException;

        /** Called before a fence is sent. */
        default void onFencing(long groupId, RecoveryFence fence) {}

        default Optional<GroupReply<Void>> restore(BackupCalls.Target target, ReplicaImage image) {
            return await((calls, done) -> calls.restore(target, image, done));
        }
    }

    private GroupHost running() {
        if (host.running() == null) {
            throw new HostCallException(HostCallException.Kind.UNAVAILABLE, "the host is down", null);
        }
        return host.running();
    }

    private <T> T call(BiConsumer<BackupCalls, Consumer<GroupReply<T>>> call) {
        running();
        return valueOf(orUnknown(host.await(call)));
    }

    private static <T> GroupReply<T> orUnknown(Optional<GroupReply<T>> reply) {
        return reply.orElse(new GroupReply.Failed<>(GroupReply.Failure.UNKNOWN, "the host has not answered"));
    }

    private static <T> T valueOf(GroupReply<T> reply) {
        if (reply instanceof GroupReply.Failed<T> failed) {
            HostCallException.Kind kind = switch (failed.failure()) {
                case UNKNOWN -> HostCallException.Kind.UNKNOWN;
                case REFUSED, NO_GROUP -> HostCallException.Kind.REFUSED;
                default -> HostCallException.Kind.UNAVAILABLE;
            };
            throw new HostCallException(kind, failed.message(), null);
        }
        return ((GroupReply.Done<T>) reply).value();
    }

    @Override
    public List<Long> heard() {
        HostStatus status = running().status();
        return status.hosts().members().stream()
                .map(Member::nodeId)
                .filter(status.reachable()::contains)
                .toList();
    }

    @Override
    public ReplicaInfo replica(long groupId) {
        GroupRecovery found = running().recovery();
        return new ReplicaInfo(
                host.clusterId(),
                running().status().self().nodeId(),
                found.storedReplicaId(groupId),
                found.position(groupId));
    }

    @Override
    public Optional<String> whyHalted(long groupId) {
        return Optional.of(running().status(groupId))
                .filter(it -> it.state() == GroupStatus.State.HALTED)
                .map(GroupStatus::detail);
    }

    @Override
    public void save(long groupId, boolean allowStale, OutputStream out) {
        BackupCalls.Captured captured = call((calls, done) -> calls.capture(groupId, allowStale, done));
        try {
            host.files()
                    .write(
                            captured,
                            index -> host.<List<LogEntry>>await((calls, done) -> calls.readLog(captured, index, done))
                                    .orElse(List.of()),
                            out);
        } catch (IOException | StoreException e) {
            throw new HostCallException(HostCallException.Kind.UNAVAILABLE, e.getMessage(), null);
        } finally {
            captured.release().run();
        }
    }

    @Override
    public void fence(long groupId, RecoveryFence fence, EntryId saved) {
        host.onFencing(groupId, fence);
        this.<Void>call((calls, done) -> calls.fence(groupId, fence, saved, done));
    }

    @Override
    public void unfenceCatalog(List<Member> hosts) {
        this.<Void>call((calls, done) -> calls.unfenceCatalog(hosts, done));
    }

    @Override
    public void restore(BackupCalls.Target target, boolean acceptsDamagedDatabase, InputStream backup)
            throws IOException {
        running();
        HostBackups.Loader loader = in -> host.load(target.groupId(), acceptsDamagedDatabase, in);
        valueOf(host.files().restore(target, backup, loader, image -> orUnknown(host.restore(target, image))));
    }
}

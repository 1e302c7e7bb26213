package dev.seaworthy.service.repair;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.seaworthy.client.GroupClient;
import dev.seaworthy.server.repair.HostCallException;
import dev.seaworthy.server.repair.ServiceCommands;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Gatherers;

/** Asks the hosts which groups run a typed service, and sends commands to those. Not thread safe. */
final class GrpcServiceCommands implements ServiceCommands {
    private static final int PENDING_MAX = 256;
    private static final long RETRY_NANOS = 50_000_000;

    private final List<GrpcHostConnection> hosts;
    private final GroupClient client;
    private final Duration timeout;
    private final Set<Long> services = new TreeSet<>();
    private List<GrpcHostConnection> answering;

    GrpcServiceCommands(List<GrpcHostConnection> hosts, GroupClient client, Duration timeout) {
        this.timeout = timeout;
        this.hosts = hosts;
        this.client = client;
    }

    @Override
    public Map<Long, String> execute(Collection<Long> groupIds, String request) {
        answering = new ArrayList<>(hosts);
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        Map<Long, String> replies = new TreeMap<>();
        groupIds.stream().gather(Gatherers.windowFixed(PENDING_MAX)).forEach(window -> {
            Map<Long, CompletableFuture<byte[]>> pending = new TreeMap<>();
            window.forEach(id -> awaitKind(id, deadlineNanos)
                    .ifPresent(isService -> pending.put(
                            id,
                            isService
                                    ? client.group(id).execute(request.getBytes(UTF_8))
                                    : CompletableFuture.completedFuture(NO_SERVICE.getBytes(UTF_8)))));
            pending.forEach((id, reply) -> Optional.ofNullable(
                            reply.exceptionally(_ -> null).join())
                    .ifPresent(it -> replies.put(id, new String(it, UTF_8))));
        });
        return replies;
    }

    /** A group that has just been restored or restarted needs an election first. */
    private Optional<Boolean> awaitKind(long groupId, long deadlineNanos) {
        Optional<Boolean> known = hasOutcomes(groupId);
        while (known.isEmpty() && !answering.isEmpty() && System.nanoTime() - deadlineNanos < 0) {
            LockSupport.parkNanos(RETRY_NANOS);
            known = hasOutcomes(groupId);
        }
        return known;
    }

    /** Empty if no host that answers can tell. A new replica may be wrong, so any other can overrule it. */
    private Optional<Boolean> hasOutcomes(long groupId) {
        Optional<Boolean> known = services.contains(groupId) ? Optional.of(true) : Optional.empty();
        for (Iterator<GrpcHostConnection> left = answering.iterator(); left.hasNext() && !known.orElse(false); ) {
            try {
                Optional<Boolean> reported = left.next().hasOutcomes(groupId);
                known = reported.isPresent() ? reported : known;
            } catch (HostCallException e) {
                // It would use up the timeout for every group.
                left.remove();
            }
        }
        if (known.orElse(false)) {
            services.add(groupId);
        }
        return known;
    }
}

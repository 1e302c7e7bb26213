package dev.seaworthy.client;

import dev.seaworthy.etcd.groups.GroupsGrpc;
import dev.seaworthy.etcd.groups.HostsRequest;
import dev.seaworthy.etcd.groups.HostsResponse;
import dev.seaworthy.retry.ClusterChoice;
import dev.seaworthy.retry.HostAddressBook;
import io.grpc.ClientInterceptor;
import io.grpc.ManagedChannel;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jetbrains.annotations.ApiStatus;

/**
 * The channels to the hosts of a cluster, which follow a {@link HostAddressBook} from the first request on. Public for
 * the service, not for applications. Thread-safe.
 */
@ApiStatus.Internal
public final class HostChannels {
    private static final long REFRESH_NANOS_MAX = TimeUnit.SECONDS.toNanos(3);

    /**
     * The channels at one moment, by position. Never changed.
     *
     * @param channels null at some of the unused positions
     */
    record View(List<MemberChannel> channels, BitSet unused) {}

    private final long originNanos = System.nanoTime();
    private final ScheduledExecutorService thread = ClientLoop.newThread();
    private final List<MemberChannel> given;
    private final Function<String, ManagedChannel> connector;
    private final long refreshNanos;
    private final ClientInterceptor guard;

    // Guarded by this object's lock.
    private final HostAddressBook book;
    private final Map<String, MemberChannel> learned = new HashMap<>();

    /** No longer in use, but their calls may finish. */
    private final List<MemberChannel> closing = new ArrayList<>();

    private final List<CompletableFuture<List<String>>> waiting = new ArrayList<>();
    private ScheduledFuture<?> alarm;
    private long alarmNanos = Long.MAX_VALUE;
    private boolean isClosed;

    private volatile View view;
    private volatile boolean isStarted;

    /**
     * @param given the nearest one first; {@link #close} closes them
     * @param connector creates the channel to a {@code host:port}, with the same security as the given ones
     * @param timeout that of the client's requests
     */
    public HostChannels(List<MemberChannel> given, Function<String, ManagedChannel> connector, Duration timeout) {
        this(given, connector, timeout, ClusterChoice.UNKNOWN);
    }

    /** The same for a host's own client, which uses no other cluster than that of its host. */
    public HostChannels(
            List<MemberChannel> given, Function<String, ManagedChannel> connector, Duration timeout, long clusterId) {
        this.given = List.copyOf(given);
        this.connector = connector;
        refreshNanos = Math.min(REFRESH_NANOS_MAX, TimeUnit.NANOSECONDS.convert(timeout));
        book = new HostAddressBook(given.stream().map(MemberChannel::address).toList());
        view = new View(this.given, new BitSet());
        guard = clusterId == ClusterChoice.UNKNOWN
                ? new ClusterGuard(
                        () -> view.channels().stream().filter(Objects::nonNull).toList(), thread)
                : ClusterGuard.naming(clusterId);
        given.forEach(it -> it.guardWith(guard));
    }

    /** The thread for the loops that use these channels. */
    ScheduledExecutorService thread() {
        return thread;
    }

    View view() {
        return view;
    }

    /** @param isStruggling whether the request has had more attempts than one redirect takes */
    void onAttempt(boolean isStruggling) {
        if (isStruggling || !isStarted) {
            onDoubt(isStruggling);
        }
    }

    private synchronized void onDoubt(boolean hasDoubt) {
        isStarted = true;
        if (hasDoubt) {
            book.onDoubt();
        }
        setAlarm();
    }

    /** Where to call a host that another has named; negative if the book does not know yet. */
    synchronized int positionOf(long nodeId) {
        return book.positionOf(nodeId);
    }

    /** Looks for a named host that has no position. Returns what to add to the failure that has named it. */
    synchronized String onUnknown(long nodeId) {
        onDoubt(true);
        return book.hasRefreshed()
                ? "; the client address of host " + nodeId + " is unknown: add it to the client's addresses, to"
                        + " --endpoints, or to clientAddresses(...) of the hosts' builder"
                : "";
    }

    /** Waits for a refresh, and returns the addresses of the hosts that no given address reaches. */
    public List<String> unlisted() {
        CompletableFuture<List<String>> refreshed = new CompletableFuture<>();
        synchronized (this) {
            if (isClosed) {
                return List.of();
            }
            waiting.add(refreshed);
            onDoubt(true);
        }
        return refreshed.join();
    }

    private void setAlarm() {
        if (!isClosed && book.nextDeadlineNanos() < alarmNanos) {
            if (alarm != null) {
                alarm.cancel(false);
            }
            alarmNanos = book.nextDeadlineNanos();
            alarm = thread.schedule(this::refresh, alarmNanos - now(), TimeUnit.NANOSECONDS);
        }
    }

    private synchronized void refresh() {
        alarmNanos = Long.MAX_VALUE;
        // An alarm that was cancelled too late still gets here.
        if (isClosed || book.nextDeadlineNanos() > now()) {
            setAlarm();
            return;
        }
        HostsRequest request = HostsRequest.newBuilder().setStale(true).build();
        for (int position : book.beginRefresh()) {
            CompletableFuture<Void> _ = view.channels()
                    .get(position)
                    .call(GroupsGrpc.getHostsMethod(), request, refreshNanos)
                    .exceptionally(failure -> HostsResponse.getDefaultInstance())
                    .thenAcceptAsync(response -> onAnswer(position, response), thread);
        }
    }

    private synchronized void onAnswer(int position, HostsResponse response) {
        if (isClosed) {
            return;
        }
        List<HostAddressBook.Host> hosts = response.getHostsList().stream()
                .map(it -> new HostAddressBook.Host(
                        it.getNode(),
                        isUsable(it.getClientAddress()) ? it.getClientAddress() : "",
                        it.getVoter(),
                        it.getReachable()))
                .toList();
        book.onAnswer(now(), position, response.getNode(), hosts);
        List<String> inUse = updateChannels();
        if (book.nextDeadlineNanos() != Long.MAX_VALUE) {
            waiting.forEach(it -> it.complete(inUse));
            waiting.clear();
            setAlarm();
        }
    }

    /** gRPC refuses to create a channel to some names, such as those with an underscore. */
    private static boolean isUsable(String address) {
        try {
            return ConnectOptions.isAddress(address) && new URI("//" + address).getHost() != null;
        } catch (URISyntaxException malformed) {
            return false;
        }
    }

    /** Returns the learned addresses that are in use. */
    private List<String> updateChannels() {
        List<String> addresses = book.addresses();
        BitSet unused = book.unused();
        List<MemberChannel> channels = new ArrayList<>(given);
        List<String> inUse = new ArrayList<>();
        for (int position = given.size(); position < addresses.size(); position++) {
            String address = addresses.get(position);
            if (unused.get(position)) {
                channels.add(null);
            } else {
                inUse.add(address);
                channels.add(learned.computeIfAbsent(
                        address, it -> new MemberChannel(it, connector.apply(it)).guardWith(guard)));
            }
        }
        closing.removeIf(it -> it.channel().isTerminated());
        for (MemberChannel member : List.copyOf(learned.values())) {
            if (!channels.contains(member)) {
                closing.add(learned.remove(member.address()));
                member.channel().shutdown();
            }
        }
        View next = new View(channels, unused);
        if (!next.equals(view)) {
            view = next;
        }
        return inUse;
    }

    private long now() {
        return System.nanoTime() - originNanos;
    }

    /** Ends the connections and the thread. The caller has closed the loops. */
    public synchronized void close() {
        isClosed = true;
        thread.shutdownNow();
        given.forEach(MemberChannel::close);
        learned.values().forEach(MemberChannel::close);
        closing.forEach(MemberChannel::close);
        waiting.forEach(it -> it.complete(List.of()));
    }
}

package dev.seaworthy.node.transport;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.link.OutboundFrame;
import dev.seaworthy.engine.link.SendQueue;
import io.netty.channel.Channel;
import io.netty.channel.socket.SocketChannel;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The link to one peer: a queue and a connection. A failed connection is re-established when there is something to
 * send, or immediately if the peer is a member. An attempt tries the peer's candidate addresses
 * ({@link PeerAddressBook}) one after the other, and all IP addresses of each host name.
 *
 * <p>Whatever an attempt fails of, also a lack of memory or of file descriptors, it ends in {@link #onFailed}, and
 * another one follows.
 *
 * <p>Any thread may add frames; everything else happens on the transport's thread.
 */
// Failed writes and closes are reported by events of the channel.
@SuppressWarnings("FutureReturnValueIgnored")
final class PeerLink {
    private static final Logger LOG = LoggerFactory.getLogger(PeerLink.class);

    /** How long an attempt may take beyond its handshake, before it counts as lost. */
    private static final long STUCK_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** How long a connection may take to be made if there are other addresses to try. */
    private static final int CONNECT_MILLIS = 1_000;

    private enum State {
        /** No connection, and no attempt in progress. */
        IDLE,
        /** Resolving a name, connecting, or shaking hands. */
        CONNECTING,
        /** Ready to send frames. */
        OPEN,
        /** The last attempt failed; the next one starts after a pause. */
        BACKING_OFF,
        /** Closed permanently. */
        CLOSED
    }

    private final TransportContext transportContext;
    private final Member peer;
    private final SharedSendQueue queue;

    private volatile State state = State.IDLE;
    private volatile String trouble = "";
    private boolean isMember;
    /** Where the peer may be, the most probable place first. */
    private List<HostPort> sought = List.of();
    /** Where it is looked for, or has been found. */
    private HostPort address;
    /** Where else to look for it in this attempt. */
    private final ArrayDeque<HostPort> places = new ArrayDeque<>();
    /** The number of the latest attempt. What is found out for an earlier one comes too late. */
    private long attempt;

    private long attemptSinceNanos;
    private final ArrayDeque<InetSocketAddress> untried = new ArrayDeque<>();
    /** Why the addresses tried in this attempt have failed; sorted, so that the same failures give the same words. */
    private final TreeMap<String, String> troubles = new TreeMap<>();
    /** The address of the last connection that was open, which is tried first. */
    private InetSocketAddress proven;

    private HostPort provenPlace;

    /** The IP addresses of the host name that is being tried; empty if there is no such name. */
    private Set<InetAddress> lookedUp = Set.of();

    private InetSocketAddress tried;
    private boolean retryInPlaintext;
    private Channel channel;
    private OutboundConnection connection;
    /** What the peer has announced on this connection. */
    private int capabilities;

    private int failures;
    private long retryNanos;
    private String lastWarning = "";
    private long lastUsedNanos = System.nanoTime();

    PeerLink(TransportContext transportContext, Member peer) {
        this.transportContext = transportContext;
        this.peer = peer;
        queue = new SharedSendQueue(transportContext.options(), transportContext.counters().framesDropped);
    }

    /** Adds to the queue. May be called from any thread; never blocks. */
    void send(Consumer<SendQueue> addition) {
        if (queue.add(addition)) {
            transportContext.onLoop(this::advance);
        }
    }

    /** Whether to stay connected even if there is nothing to send. */
    void setKeepConnected(boolean member) {
        isMember = member;
        advance();
    }

    /** A connection that was given up may linger while it closes, and must leave the queue to its successor. */
    boolean uses(OutboundConnection candidate) {
        return candidate.equals(connection);
    }

    TransportStatus.Peer status() {
        return new TransportStatus.Peer(
                peer, transportContext.addressBook().of(peer.nodeId()), state == State.OPEN, queue.bytes(), trouble);
    }

    /** Whether the peer is not a member, there is no connection, and nothing has been sent since the given time. */
    boolean isUnusedSince(long nanos) {
        return !isMember && state != State.OPEN && queue.isEmpty() && lastUsedNanos - nanos < 0;
    }

    /**
     * Called when addresses may have changed or the peer has connected: closes a connection to another address, begins
     * an attempt anew and ends a pause.
     */
    void onAddressesChanged() {
        List<HostPort> now = transportContext.addressBook().allOf(peer.nodeId());
        InetAddress source = transportContext.addressBook().sourceOf(peer.nodeId());
        boolean hasNewSource = source != null && !lookedUp.isEmpty() && !lookedUp.contains(source);
        if (state == State.CONNECTING && (hasNewSource || !now.equals(sought))) {
            disconnect();
            state = State.IDLE;
        } else if (state == State.OPEN && !Objects.equals(first(now), first(sought))) {
            sought = now;
            if (!Objects.equals(first(now), address)) {
                provenPlace = null;
                onFailed("it has another address now");
            }
        }
        if (state == State.BACKING_OFF) {
            failures = 0;
            state = State.IDLE;
        }
        advance();
    }

    private static HostPort first(List<HostPort> places) {
        return places.isEmpty() ? null : places.get(0);
    }

    void close() {
        state = State.CLOSED;
        queue.clear();
        disconnect();
    }

    /**
     * Called every now and then: makes up for a task that could not be queued for lack of memory, without which the
     * link would wait forever.
     */
    void maintain() {
        long now = System.nanoTime();
        long stuck = transportContext.options().handshakeTimeout().toNanos() + STUCK_NANOS;
        if (state == State.BACKING_OFF && now - retryNanos > 0) {
            retry();
        } else if (state == State.CONNECTING && now - attemptSinceNanos > stuck) {
            onFailed("the attempt did not end");
        } else {
            advance();
        }
    }

    /** Makes progress: connects, or writes as much as the connection accepts. */
    void advance() {
        if (state == State.IDLE && (isMember || !queue.isEmpty())) {
            startConnecting();
        } else if (state == State.OPEN) {
            write();
        }
    }

    private void write() {
        if (!transportContext.isCompatible(capabilities)) {
            onFailed(HelloReply.OLDER_RELEASE.description());
            return;
        }
        try {
            writeQueued();
        } catch (RuntimeException | Error e) {
            // For example, out of memory. The frames behind this one would otherwise never be sent.
            onFailed("a frame could not be written: " + e);
        }
    }

    private void writeQueued() {
        boolean wrote = false;
        while (channel.isWritable()) {
            OutboundFrame frame = queue.poll();
            if (frame == null) {
                break;
            }
            wrote = true;
            connection.write(frame);
        }
        if (wrote) {
            lastUsedNanos = System.nanoTime();
            channel.flush();
        }
    }

    private void startConnecting() {
        sought = transportContext.addressBook().allOf(peer.nodeId());
        if (sought.isEmpty()) {
            backOff();
            logFailure("its address is unknown");
            return;
        }
        state = State.CONNECTING;
        attempt++;
        untried.clear();
        troubles.clear();
        places.clear();
        places.addAll(sought);
        if (places.remove(provenPlace)) {
            places.addFirst(provenPlace);
        }
        tryNextAddress();
    }

    /** Looks for the peer at the next place. */
    private void tryNextAddress() {
        address = places.poll();
        lookedUp = Set.of();
        attemptSinceNanos = System.nanoTime();
        try {
            InetAddress literal = NetUtil.createInetAddressFromIpAddressString(address.host());
            if (literal == null) {
                resolve(address.host(), attempt);
            } else {
                onResolved(literal);
            }
        } catch (RuntimeException | Error e) {
            notThere(Diagnosis.wordsOf(e));
        }
    }

    private void resolve(String host, long wanted) {
        transportContext.resolverExecutor().execute(() -> {
            Runnable next;
            try {
                InetAddress[] all = InetAddress.getAllByName(host);
                next = () -> onLookedUp(host, all);
            } catch (UnknownHostException e) {
                next = () -> onLookedUp(host);
            } catch (RuntimeException | Error e) {
                next = () -> notThere("the name " + host + " could not be looked up: " + e);
            }
            Runnable callback = next;
            transportContext.onLoop(() -> {
                if (state == State.CONNECTING && wanted == attempt) {
                    callback.run();
                }
            });
        });
    }

    /** DNS may be down or stale, so the last connection and the peer's own connection give further addresses. */
    private void onLookedUp(String host, InetAddress... found) {
        Set<InetAddress> all = new LinkedHashSet<>(List.of(found));
        if (all.isEmpty() && provenPlace != null && provenPlace.host().equals(host)) {
            all.add(proven.getAddress());
        }
        all.add(transportContext.addressBook().sourceOf(peer.nodeId()));
        all.remove(null);
        lookedUp = all;
        if (all.isEmpty()) {
            notThere("no host has the name " + host);
        } else {
            onResolved(all.toArray(InetAddress[]::new));
        }
    }

    private void notThere(String why) {
        troubles.put(address.toString(), why);
        connectToNext();
    }

    private void onResolved(InetAddress... all) {
        boolean anywhere = transportContext.security() != null || transportContext.plaintextAnywhere();
        for (InetAddress one : all) {
            InetSocketAddress resolved = new InetSocketAddress(one, address.port());
            if (!anywhere && !one.isLoopbackAddress()) {
                troubles.put(
                        resolved.toString(),
                        "plaintext does not leave the loopback interface unless that is asked for");
            } else if (resolved.equals(proven)) {
                untried.addFirst(resolved);
            } else {
                untried.add(resolved);
            }
        }
        connectToNext();
    }

    private void connectToNext() {
        tried = untried.poll();
        if (tried == null && !places.isEmpty()) {
            tryNextAddress();
            return;
        }
        if (tried == null) {
            onFailed(failureReasons());
            return;
        }
        connect(transportContext.security() != null);
    }

    private void connect(boolean encrypted) {
        attemptSinceNanos = System.nanoTime();
        retryInPlaintext = false;
        try {
            // Made here, because Netty would report a failure to do so on a thread of its own.
            SocketChannel made = Sockets.connecting();
            channel = made;
            new OutboundConnection(transportContext, peer, this, queue)
                    .connect(made, tried, encrypted ? address : null, connectMillis())
                    .addListener(done -> {
                        if (done.isSuccess()) {
                            retryInPlaintext =
                                    encrypted && transportContext.security().isOptional();
                        } else {
                            onClosed(made, Diagnosis.wordsOf(done.cause()));
                        }
                    });
        } catch (RuntimeException | Error e) {
            // For example, no more file descriptors.
            onClosed(channel, Diagnosis.wordsOf(e.getCause() == null ? e : e.getCause()));
        }
    }

    private String failureReasons() {
        return troubles.size() == 1
                ? troubles.firstEntry().getValue()
                : troubles.entrySet().stream()
                        .map(it -> it.getKey() + ": " + it.getValue())
                        .collect(Collectors.joining("; "));
    }

    /** An address that does not answer must not hold up the others for long. */
    private int connectMillis() {
        int most = (int) transportContext.options().handshakeTimeout().toMillis();
        return untried.isEmpty() && places.isEmpty() ? most : Math.min(most, CONNECT_MILLIS);
    }

    /** The handshake has succeeded: frames can be sent. */
    void onOpened(Channel openedChannel, OutboundConnection made, int announced) {
        if (!openedChannel.equals(channel) || state != State.CONNECTING) {
            openedChannel.close();
            return;
        }
        state = State.OPEN;
        connection = made;
        capabilities = announced;
        proven = tried;
        provenPlace = address;
        failures = 0;
        trouble = "";
        lastWarning = "";
        transportContext.counters().connected.increment();
        boolean hasMoved = !troubles.isEmpty() && !address.equals(first(sought));
        String moved = hasMoved ? ", and not at " + first(sought) + ": " + failureReasons() : "";
        LOG.info("{}: connected to {} at {}{}", transportContext.name(), TransportContext.name(peer), address, moved);
        if (transportContext.security() != null && !made.isEncrypted()) {
            LOG.warn("{}: using plaintext with node {}: {}", transportContext.name(), peer.nodeId(), failureReasons());
        }
        write();
    }

    /** A connection has ended, or could not be made. */
    void onClosed(Channel closedChannel, String why) {
        if (!Objects.equals(closedChannel, channel)) {
            return;
        }
        if (state == State.CONNECTING) {
            disconnect();
            troubles.putIfAbsent(String.valueOf(tried), why);
            if (retryInPlaintext) {
                connect(false);
            } else {
                connectToNext();
            }
        } else {
            onFailed(why);
        }
    }

    private void onFailed(String why) {
        if (state == State.CLOSED) {
            return;
        }
        boolean wasOpen = state == State.OPEN;
        backOff();
        disconnect();
        if (wasOpen) {
            lastWarning = why;
            LOG.info("{}: the connection to {} ended: {}", transportContext.name(), TransportContext.name(peer), why);
        } else {
            transportContext.counters().connectFailed.increment();
        }
        logFailure(why);
    }

    private void disconnect() {
        Channel last = channel;
        channel = null;
        connection = null;
        if (last != null && last.isRegistered()) {
            last.close();
        } else if (last != null) {
            last.unsafe().closeForcibly();
        }
    }

    /** Clears the queue as well: after a failed attempt, the protocol no longer waits for the frames in it. */
    private void backOff() {
        long pause = pauseNanos();
        state = State.BACKING_OFF;
        retryNanos = System.nanoTime() + pause;
        failures++;
        if (isMember) {
            transportContext.counters().observer.onSendFailed(peer.nodeId());
        }
        queue.clear();
        transportContext.loop().schedule(this::retry, pause, TimeUnit.NANOSECONDS);
    }

    private void logFailure(String why) {
        trouble = why;
        if (!why.equals(lastWarning)) {
            lastWarning = why;
            String where = sought.stream().map(HostPort::toString).collect(Collectors.joining(" or "));
            LOG.warn(
                    "{}: no connection to {}{}: {}",
                    transportContext.name(),
                    TransportContext.name(peer),
                    where.isEmpty() ? "" : " at " + where,
                    why);
        }
    }

    private void retry() {
        if (state == State.BACKING_OFF) {
            state = State.IDLE;
            advance();
        }
    }

    /**
     * The pause doubles with every failure. Half of it is random, so that nodes do not all reconnect at the same time.
     */
    private long pauseNanos() {
        long min = transportContext.options().backOffMin().toNanos();
        long max = transportContext.options().backOffMax().toNanos();
        long whole = Math.min(max, min << Math.min(failures, 20));
        return whole / 2 + ThreadLocalRandom.current().nextLong(whole / 2 + 1);
    }
}

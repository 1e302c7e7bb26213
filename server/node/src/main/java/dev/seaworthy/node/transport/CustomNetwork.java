package dev.seaworthy.node.transport;

import dev.seaworthy.engine.core.Capabilities;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.host.InitialMembersDigest;
import dev.seaworthy.engine.host.PeerTransport;
import dev.seaworthy.engine.wire.FrameException;
import dev.seaworthy.engine.wire.FrameHead;
import io.netty.util.concurrent.DefaultEventExecutor;
import io.netty.util.concurrent.EventExecutor;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a node on a user's {@link PeerTransport}, and refuses the same peers as the handshake on TCP does, except by
 * certificate. Not part of the supported API. Thread-safe.
 */
@ApiStatus.Internal
public final class CustomNetwork implements PeerNetwork {
    private static final Logger LOG = LoggerFactory.getLogger(CustomNetwork.class);
    private static final long CLOSE_SECONDS = 5;

    private final PeerTransport transport;
    private final Identity self;
    private final Founding founding;
    private final IntSupplier required;
    private final Optional<PeerNetwork> bootstrap;
    private final EventExecutor thread;
    private final TransportCounters counters = new TransportCounters();

    // This object's lock guards everything below.
    private final Complaints complaints = new Complaints(System::nanoTime, LOG::warn);
    private final Map<Long, Long> foundersByNode = new TreeMap<>();
    private boolean paused;

    /**
     * Creates a network that does not receive yet.
     *
     * @param required the capabilities that a peer must have now
     * @param bootstrap answers members that form or join a cluster over TCP; closed with this network
     */
    public CustomNetwork(
            PeerTransport transport,
            Identity self,
            Founding founding,
            IntSupplier required,
            Optional<PeerNetwork> bootstrap) {
        this.transport = transport;
        this.self = self;
        this.founding = founding;
        this.required = required;
        this.bootstrap = bootstrap;
        ThreadFactory threads =
                work -> new Thread(work, "seaworthy-node-" + self.member().nodeId());
        thread = new DefaultEventExecutor(threads);
    }

    /** Starts the transport, or closes this network if that fails. */
    public void start(FrameSink sink) throws IOException {
        try {
            transport.start(message -> receive(message, sink));
        } catch (IOException | RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    private void receive(byte[] message, FrameSink sink) {
        Envelope envelope = Envelope.of(message);
        if (envelope == null) {
            onDamaged("its header is invalid");
            return;
        }
        ByteBuffer frame = ByteBuffer.wrap(message).position(Envelope.BYTES).slice();
        try {
            onFrame(envelope, FrameHead.decode(frame), frame, sink);
        } catch (FrameException e) {
            onDamaged(e.getMessage());
        }
    }

    private synchronized void onFrame(Envelope envelope, FrameHead head, ByteBuffer frame, FrameSink sink) {
        HelloReply verdict = validate(envelope, head);
        if (verdict != HelloReply.WELCOME) {
            String refusal = TransportContext.name(head.from()) + " of cluster " + envelope.clusterId() + ": "
                    + verdict.description();
            counters.refused.increment();
            warn(refusal, "refused " + refusal);
            if (verdict == HelloReply.OTHER_FOUNDERS && envelope.leads()) {
                founding.contradicted("the leader " + refusal);
            }
        } else if (paused) {
            counters.framesDropped.increment();
        } else {
            if (founding.digest() == InitialMembersDigest.UNKNOWN) {
                foundersByNode.put(head.from().nodeId(), envelope.founders());
            }
            counters.framesReceived.increment();
            counters.bytesReceived.add(frame.remaining());
            paused = !sink.accept(frame);
        }
    }

    private HelloReply validate(Envelope envelope, FrameHead head) {
        if (envelope.clusterId() != self.clusterId()) {
            return HelloReply.OTHER_CLUSTER;
        } else if (!head.to().equals(self.member())) {
            return head.to().nodeId() == self.member().nodeId() ? HelloReply.OTHER_DISK : HelloReply.OTHER_NODE;
        } else if (head.from().nodeId() == self.member().nodeId()) {
            return HelloReply.SELF;
        } else if (!Capabilities.areCompatible(
                self.capabilities(), required.getAsInt(), head.capabilities(), envelope.required())) {
            return HelloReply.OLDER_RELEASE;
        }
        return InitialMembersDigest.differ(envelope.founders(), founding.digest())
                ? HelloReply.OTHER_FOUNDERS
                : HelloReply.WELCOME;
    }

    private synchronized void onDamaged(String why) {
        counters.hostile.increment();
        warn("damaged", "the transport has delivered a damaged message: " + why);
    }

    private void warn(String subject, String text) {
        complaints.say(subject, TransportContext.name(self.member()) + ": " + text);
    }

    @Override
    public void send(Member to, ByteBuffer[] frame) {
        byte[] message =
                new Envelope(self.clusterId(), founding.digest(), required.getAsInt(), founding.leads()).wrap(frame);
        counters.framesSent.increment();
        counters.bytesSent.add(message.length - Envelope.BYTES);
        transport.send(to.nodeId(), message);
    }

    @Override
    public void follows(long leaderId) {
        // Writes to the disk only once, when a new member finds its first leader.
        founding.learn(foundersOf(leaderId));
    }

    private synchronized long foundersOf(long nodeId) {
        return foundersByNode.getOrDefault(nodeId, InitialMembersDigest.UNKNOWN);
    }

    @Override
    public synchronized void resume() {
        paused = false;
    }

    @Override
    public EventExecutor thread() {
        return thread;
    }

    @Override
    public HostPort listening() {
        return bootstrap
                .orElseThrow(() -> new IllegalStateException("a node with a custom transport has no port"))
                .listening();
    }

    @Override
    public void serveJoins(JoinHandler handler) {
        bootstrap.ifPresent(it -> it.serveJoins(handler));
    }

    @Override
    public void addresses(Map<Long, HostPort> now, Map<Long, HostPort> otherwise) {
        // The transport finds nodes by their ids.
    }

    @Override
    public void stayConnected(Collection<Member> members) {
        // The transport manages its connections, if it has any.
    }

    @Override
    public void discoverMembers() {
        // The ids of the members come from the configuration only.
    }

    @Override
    public TransportStatus status() {
        return counters.toStatus(List.of(), List.of());
    }

    @Override
    public void close() {
        thread.shutdownGracefully(0, CLOSE_SECONDS, TimeUnit.SECONDS)
                .awaitUninterruptibly(CLOSE_SECONDS, TimeUnit.SECONDS);
        bootstrap.ifPresent(PeerNetwork::close);
        transport.close();
    }
}

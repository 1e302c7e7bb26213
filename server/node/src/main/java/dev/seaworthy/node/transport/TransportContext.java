package dev.seaworthy.node.transport;

import dev.seaworthy.engine.core.Capabilities;
import dev.seaworthy.engine.core.Member;
import io.netty.channel.EventLoop;
import java.net.InetAddress;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What the parts of one transport share.
 *
 * @param self this node's identity
 * @param founding what this node knows of the members that its cluster began with
 * @param required says which capabilities a peer must have now
 * @param options the limits
 * @param security the certificates, or null for plaintext
 * @param plaintextAnywhere whether plaintext may leave the loopback interface
 * @param loop the thread that serves all connections
 * @param resolverExecutor resolves host names, so that lookups block no connection
 * @param advertised the address at which other members reach this node
 * @param listenIp the IP address that this node announces; see {@link Sockets#ipToAnnounce}
 * @param addressBook the addresses of the other nodes
 * @param counters the counters
 * @param complaints logs warnings that may repeat
 */
record TransportContext(
        Identity self,
        Founding founding,
        AtomicReference<IntSupplier> required,
        TransportOptions options,
        PeerTls security,
        boolean plaintextAnywhere,
        EventLoop loop,
        Executor resolverExecutor,
        AtomicReference<HostPort> advertised,
        InetAddress listenIp,
        PeerAddressBook addressBook,
        TransportCounters counters,
        Complaints complaints) {
    private static final Logger LOG = LoggerFactory.getLogger(TransportContext.class);

    /** Runs a task on the transport's thread; does nothing if the transport is closed. */
    void onLoop(Runnable work) {
        try {
            loop.execute(work);
        } catch (RejectedExecutionException e) {
            LOG.debug("{}: the transport is closed", name(), e);
        }
    }

    /** Whether frames may be exchanged with a peer that has these capabilities. */
    boolean isCompatible(int capabilities) {
        return Capabilities.have(capabilities, required.get().getAsInt());
    }

    /** This node's name in the log. */
    String name() {
        return name(self.member());
    }

    /** A member's name in the log. */
    static String name(Member member) {
        return "node " + member.nodeId() + " (disk " + member.diskId() + ")";
    }
}

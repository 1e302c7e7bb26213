package dev.seaworthy.node.transport;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.host.Transport;
import io.netty.util.concurrent.EventExecutor;
import java.util.Collection;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus;

/** What a node needs of its network; {@link NettyTransport} describes the methods. Not part of the supported API. */
@ApiStatus.Internal
public interface PeerNetwork extends Transport, AutoCloseable {
    EventExecutor thread();

    HostPort listening();

    void serveJoins(JoinHandler handler);

    void addresses(Map<Long, HostPort> now, Map<Long, HostPort> otherwise);

    void stayConnected(Collection<Member> members);

    /** This node and these others are now the members. */
    default void onMemberWith(Collection<Member> others) {}

    void discoverMembers();

    void follows(long leaderId);

    void resume();

    TransportStatus status();

    @Override
    void close();
}

package dev.seaworthy.node.formation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.seaworthy.engine.core.Capabilities;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.formation.MemberList;
import dev.seaworthy.node.Await;
import dev.seaworthy.node.transport.Certificates;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.node.transport.Identity;
import dev.seaworthy.node.transport.JoinReply;
import dev.seaworthy.node.transport.NettyTransport;
import dev.seaworthy.node.transport.TlsFiles;
import dev.seaworthy.node.transport.TransportOptions;
import dev.seaworthy.node.transport.TransportSecurity;
import dev.seaworthy.storage.DataDirectory;
import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.storage.StoreIdentity;
import dev.seaworthy.storage.files.Directories;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Two nodes form a cluster with real directories and sockets. */
@Timeout(180)
@Tag("e2e")
class ClusterFormationTest {
    @TempDir
    Path home;

    private final Logger logger = (Logger) LoggerFactory.getLogger("dev.seaworthy.node");
    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();
    private final TreeMap<Long, HostPort> addresses = new TreeMap<>();
    private final List<NettyTransport> running = new CopyOnWriteArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();

    @BeforeEach
    void setUp() throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (ServerSocket one = new ServerSocket(0, 1, loopback);
                ServerSocket two = new ServerSocket(0, 1, loopback)) {
            addresses.put(1L, new HostPort(loopback.getHostAddress(), one.getLocalPort()));
            addresses.put(2L, new HostPort(loopback.getHostAddress(), two.getLocalPort()));
        }
        lines.list = new CopyOnWriteArrayList<>();
        lines.start();
        logger.setLevel(Level.WARN);
        logger.setAdditive(false);
        logger.addAppender(lines);
    }

    @AfterEach
    void tearDown() throws InterruptedException {
        threads.shutdownNow();
        assertTrue(threads.awaitTermination(1, TimeUnit.MINUTES));
        running.forEach(NettyTransport::close);
        logger.detachAppender(lines);
        logger.setAdditive(true);
        logger.setLevel(null);
    }

    private Path data(long node) {
        return home.resolve("node-" + node);
    }

    /** Forms the cluster, and then opens the peer port of a running member. */
    private Future<StoreIdentity> start(long node, String token, TlsFiles tls) {
        FormationOptions options = new FormationOptions(
                data(node),
                MemberList.of(node, addresses, token),
                addresses.get(node),
                addresses,
                Optional.ofNullable(tls),
                false);
        return threads.submit(() -> {
            StoreIdentity identity = ClusterFormation.run(
                    options, (path, self, initial) -> DataDirectory.init(path, self, initial, LogStoreKind.SEGMENTS));
            running.add(new NettyTransport(
                    new Identity(identity.clusterId(), identity.member(), Capabilities.NONE),
                    addresses.get(node),
                    new TransportSecurity(tls, false),
                    TransportOptions.DEFAULT,
                    frame -> true));
            return identity;
        });
    }

    private void awaitLog(long node, long peer, String reason) throws Exception {
        Await.until(() -> lines.list.stream()
                .map(ILoggingEvent::getFormattedMessage)
                .anyMatch(line -> line.startsWith("node " + node + ":")
                        && line.contains("waiting for the member at " + addresses.get(peer))
                        && line.contains(reason)));
    }

    @Test
    void soleFounderDoesNotFormASecondClusterWhileALaterMemberCallsIt() throws Exception {
        NettyTransport survivor = new NettyTransport(
                new Identity(42, new Member(2, 200), Capabilities.NONE),
                addresses.remove(2L),
                TransportSecurity.LOOPBACK,
                TransportOptions.DEFAULT,
                frame -> true);
        running.add(survivor);
        survivor.addresses(addresses);
        survivor.stayConnected(List.of(new Member(1, 100)));

        Throwable refusal =
                assertThrows(ExecutionException.class, start(1, "", null)::get).getCause();
        assertTrue(refusal.getMessage().contains("has called it, already runs in cluster 42"), refusal::getMessage);

        survivor.close();
        assertEquals(
                refusal.getMessage(),
                assertThrows(ExecutionException.class, start(1, "", null)::get)
                        .getCause()
                        .getMessage());
        Directories.delete(data(1));
        assertEquals(1, start(1, "", null).get().member().nodeId());
    }

    @Test
    void nodesFormAClusterOverTlsAndRefuseAWipedMember() throws Exception {
        Certificates authority = new Certificates(Files.createDirectory(home.resolve("tls")));
        TlsFiles first = authority.certificate("one", "uri:seaworthy:node:1").withNodeNames();
        TlsFiles second = authority.certificate("two", "uri:seaworthy:node:2").withNodeNames();
        Future<StoreIdentity> one = start(1, "", first);
        awaitLog(1, 2, "");
        StoreIdentity two = start(2, "", second).get();
        assertEquals(one.get().clusterId(), two.clusterId());
        assertEquals(two, DataDirectory.identityOf(data(2)));

        running.stream().filter(it -> it.listening().equals(addresses.get(2L))).forEach(NettyTransport::close);
        Directories.delete(data(2));
        Throwable refusal = assertThrows(ExecutionException.class, start(2, "", second)::get)
                .getCause();
        assertInstanceOf(ClusterExistsException.class, refusal);
        assertTrue(refusal.getMessage().contains("already runs in cluster " + two.clusterId()), refusal::getMessage);
        assertTrue(Directories.isEmpty(data(2)));

        FormationOptions joining = new FormationOptions(
                data(2), MemberList.of(2, addresses, ""), addresses.get(2L), addresses, Optional.of(second), false);
        List<List<Long>> certified = new CopyOnWriteArrayList<>();
        running.forEach(it -> it.serveJoins((address, disk, nodeIds, reply) -> {
            certified.add(nodeIds);
            reply.accept(certified.size() == 1 ? new JoinReply.Failed("no leader") : JoinReply.Refused.HAS_RUN);
        }));
        assertEquals(
                Optional.of(JoinReply.Refused.HAS_RUN),
                ClusterJoin.run(joining, addresses.get(2L), (data, identity, initial) -> fail("it was admitted")));
        assertEquals(List.of(List.of(2L), List.of(2L)), certified);
    }

    @Test
    void nodesWithDifferentListsWaitAndSayWhy() throws Exception {
        Future<StoreIdentity> one = start(1, "one", null);
        Future<StoreIdentity> two = start(2, "two", null);
        awaitLog(1, 2, "another member list or token");
        awaitLog(2, 1, "another member list or token");
        assertFalse(one.isDone() || two.isDone());
    }
}

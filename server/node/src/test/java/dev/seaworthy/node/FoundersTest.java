package dev.seaworthy.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.HaltCode;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.host.InitialMembersDigest;
import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.engine.host.ReadOutcome;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.storage.DataDirectory;
import dev.seaworthy.storage.StoreIdentity;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Nodes that were formatted with different initial members never work together, and say why. */
@Timeout(180)
@Tag("e2e")
class FoundersTest {
    private static final String CAUSE = "formatted with different initial members";

    @TempDir
    Path home;

    private final Logger logger = (Logger) LoggerFactory.getLogger("dev.seaworthy.node");
    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();
    private Cluster cluster;

    @BeforeEach
    void make() {
        cluster = new Cluster(home);
        lines.list = new CopyOnWriteArrayList<>();
        lines.start();
        logger.setLevel(Level.WARN);
        logger.addAppender(lines);
    }

    @AfterEach
    void stop() throws Exception {
        cluster.close();
        logger.detachAppender(lines);
        logger.setLevel(null);
    }

    private static Configuration of(long... nodes) {
        return Configuration.ofVoters(
                LongStream.of(nodes).mapToObj(Cluster::member).toList());
    }

    private boolean isSaid(String... parts) {
        return lines.list.stream()
                .map(ILoggingEvent::getFormattedMessage)
                .anyMatch(line -> List.of(parts).stream().allMatch(line::contains));
    }

    @Test
    void nodeThatCommittedAloneStopsServingWhenTheClusterConnects() throws Exception {
        cluster.format(Cluster.member(1), of(1, 2, 3));
        cluster.format(Cluster.member(2), of(1, 2, 3));
        cluster.format(Cluster.member(3), of(3));
        RaftNode alone = cluster.start(3);
        assertEquals(5, cluster.add(5));
        cluster.start(1);
        cluster.start(2);
        Await.until(() -> alone.status().get().halt() != null);
        assertEquals(HaltCode.SPLIT_BRAIN, alone.status().get().halt().code());
        assertInstanceOf(ReadOutcome.Failed.class, alone.read(new byte[0]).get());
        Await.until(() -> isSaid("node 3 ", "refused", CAUSE) && isSaid("no connection to node 3", CAUSE));
        cluster.kill(3);
        assertEquals(7, cluster.add(7));
        assertEquals(7, cluster.count(1));
        assertEquals(7, cluster.count(2));
    }

    @Test
    void nodeWithOtherFoundersIsRefusedAndTheClusterContinues() throws Exception {
        cluster.startAll(3);
        assertEquals(1, cluster.add(1));
        cluster.format(Cluster.member(4), of(1, 2, 3, 4));
        cluster.start(4);
        Await.until(() -> isSaid("refused node 4", CAUSE) && isSaid("node 4", "no connection to node 1", CAUSE));
        cluster.kill(4);
        assertEquals(2, cluster.add(1));
        for (long node = 1; node <= 3; node++) {
            assertNull(cluster.node(node).status().get().halt());
        }
    }

    @Test
    void soleLeaderWarnsAboutAddressesOfNonMembers() throws Exception {
        cluster.format(Cluster.member(1), of(1));
        cluster.with(builder -> builder.addresses(Map.of(
                        1L, HostPort.anyLoopback(),
                        2L, HostPort.anyLoopback())))
                .start(1);
        Await.until(() -> isSaid("node 1 leads a cluster of the nodes 1, but has addresses of others too: 2."));
    }

    @Test
    void joiningNodeLearnsTheFoundersFromItsLeader() throws Exception {
        cluster.startAll(3);
        assertEquals(1, cluster.add(1));
        Member fourth = Cluster.member(4);
        cluster.format(fourth, Configuration.NONE);
        cluster.start(4);
        Await.until(() -> cluster.node(cluster.leader())
                        .changeMembership(members -> members.withLearner(fourth))
                        .get()
                instanceof ProposalOutcome.Committed);
        Path file = cluster.directory(4).resolve("founders");
        Await.until(() -> Files.exists(file));
        cluster.kill(4);
        try (DataDirectory joined =
                DataDirectory.open(cluster.directory(4), new StoreIdentity(cluster.clusterId(), fourth))) {
            assertEquals(InitialMembersDigest.of(of(1, 2, 3)), joined.founders());
        }
    }

    @Test
    void aDirectoryOfAnEarlierReleaseTakesTheFoundersFromItsLog() throws Exception {
        cluster.startAll(1);
        assertEquals(1, cluster.add(1));
        cluster.kill(1);
        Files.delete(cluster.directory(1).resolve("founders"));
        StoreIdentity identity = new StoreIdentity(cluster.clusterId(), Cluster.member(1));
        try (DataDirectory opened = DataDirectory.open(cluster.directory(1), identity)) {
            assertEquals(InitialMembersDigest.of(of(1)), opened.founders());
            assertNotEquals(InitialMembersDigest.UNKNOWN, opened.founders());
        }
        assertTrue(Files.exists(cluster.directory(1).resolve("founders")));
    }
}

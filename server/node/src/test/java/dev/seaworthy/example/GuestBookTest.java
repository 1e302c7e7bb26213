package dev.seaworthy.example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.node.Await;
import dev.seaworthy.node.RaftNode;
import dev.seaworthy.node.transport.HostPort;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the guide's guest book on three nodes. */
class GuestBookTest {
    private final Map<Long, RaftNode> nodes = new TreeMap<>();
    private final Map<Long, HostPort> addresses = new TreeMap<>();

    @TempDir
    Path home;

    @AfterEach
    void stop() {
        nodes.values().forEach(RaftNode::close);
    }

    @Test
    void theBookComesBackFromASnapshotAsItWas() throws Exception {
        GuestBook book = new GuestBook();
        assertEquals("0", answer(book, 1, ""));
        GuestBook empty = restored(book);
        assertEquals("1", answer(empty, 2, "Ada"));
        assertEquals("0", answer(empty, 3, "Ada\nGrace"));
        GuestBook again = restored(empty);
        assertEquals("2", answer(again, 4, "Grace"));
        assertEquals("Ada\nGrace", new String(again.query(new byte[0]), StandardCharsets.UTF_8));
    }

    private static String answer(GuestBook book, long index, String name) {
        return new String(book.apply(index, 0, name.getBytes(StandardCharsets.UTF_8)), StandardCharsets.UTF_8);
    }

    private static GuestBook restored(GuestBook book) throws Exception {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        book.snapshot().writeTo(out);
        GuestBook restored = new GuestBook();
        restored.restore(new ByteArrayInputStream(out.toByteArray()));
        return restored;
    }

    @Test
    void anEmptyBookHasAnEmptySnapshot() throws Exception {
        assertEquals("1", answer(restored(new GuestBook()), 1, "Ada"));
    }

    @Test
    @Timeout(180)
    void everybodyWhoSignedIsFoundOnEveryNode() throws Exception {
        startThree();
        sign("Ada");
        sign("Grace");
        for (RaftNode node : nodes.values()) {
            assertEquals(List.of("Ada", "Grace"), names(node));
        }
    }

    @Tag("slow")
    @Test
    @Timeout(180)
    void aNewNodeJoinsAndAnOldOneLeaves() throws Exception {
        startThree();
        sign("Ada");
        Member fourth = new Member(4, 41);
        start(fourth, Configuration.NONE);
        change(members -> members.withLearner(fourth));
        change(members -> members.withVoter(fourth));
        Member first = nodes.get(1L).self();
        change(members -> members.without(first));
        nodes.remove(1L).close();
        sign("Grace");
        assertEquals(List.of("Ada", "Grace"), names(nodes.get(4L)));
    }

    /** Asks the leader until the wish is fulfilled. A new voter is refused until it has caught up as a learner. */
    private void change(UnaryOperator<Configuration> wish) throws Exception {
        Await.until(() -> {
            ProposalOutcome outcome = leader().changeMembership(wish).get();
            return outcome instanceof ProposalOutcome.Committed
                    || outcome instanceof ProposalOutcome.Refused refused
                            && refused.reason() == Reason.NOTHING_TO_CHANGE;
        });
    }

    private void startThree() throws IOException {
        List<Member> members = List.of(new Member(1, 11), new Member(2, 21), new Member(3, 31));
        for (Member member : members) {
            start(member, Configuration.ofVoters(members));
        }
    }

    private void start(Member member, Configuration initial) throws IOException {
        Path directory = home.resolve("node-" + member.nodeId());
        RaftNode.format(directory, GuestBook.CLUSTER, member, initial);
        RaftNode node = GuestBook.open(member, directory, HostPort.anyLoopback(), addresses);
        nodes.put(member.nodeId(), node);
        addresses.put(member.nodeId(), node.listening());
        nodes.values().forEach(it -> it.addresses(addresses));
    }

    /** Signs at whoever leads, until the name is entered: on a busy machine, leaders change. */
    private void sign(String name) throws Exception {
        Await.until(() -> GuestBook.sign(leader(), name).get().startsWith(name + " is number "));
    }

    /** The names in the book, each once: a name whose outcome was unknown may have been entered twice. */
    private static List<String> names(RaftNode node) throws Exception {
        List<String> all = new ArrayList<>();
        Await.until(() -> all.addAll(GuestBook.names(node).get()));
        return all.stream().distinct().toList();
    }

    /** A node that leads as far as it knows. */
    private RaftNode leader() throws Exception {
        AtomicReference<RaftNode> leader = new AtomicReference<>();
        Await.until(() -> {
            nodes.values().stream().filter(GuestBookTest::leads).forEach(leader::set);
            return leader.get() != null;
        });
        return leader.get();
    }

    private static boolean leads(RaftNode node) {
        return node.leaderId() == node.self().nodeId();
    }
}

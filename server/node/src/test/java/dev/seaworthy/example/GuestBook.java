package dev.seaworthy.example;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.engine.host.ReadOutcome;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.node.RaftNode;
import dev.seaworthy.node.transport.HostPort;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * A replicated guest book. A command is a name of one line, answered by its number, or 0 if it was not accepted. A
 * query is answered by all names.
 */
final class GuestBook implements StateMachine {
    static final long CLUSTER = 2026;

    private final List<String> names = new ArrayList<>();

    /** Starts one node of the guest book, whose directory was created by {@link RaftNode#format}. */
    static RaftNode open(Member self, Path directory, HostPort listen, Map<Long, HostPort> others) throws IOException {
        return RaftNode.builder()
                .identity(CLUSTER, self)
                .directory(directory)
                .stateMachine(new GuestBook())
                .listen(listen)
                .addresses(others)
                .start();
    }

    /** Enters a name and describes the outcome. */
    static CompletableFuture<String> sign(RaftNode node, String name) {
        return node.propose(name.getBytes(StandardCharsets.UTF_8)).thenApply(outcome -> {
            if (outcome instanceof ProposalOutcome.Committed committed) {
                return name + " is number " + text(committed.result());
            } else if (outcome instanceof ProposalOutcome.Refused refused) {
                return name + " is not entered: " + refused.sentence()
                        + (refused.leaderId() == 0 ? "" : "; node " + refused.leaderId() + " leads");
            }
            return name + " may be entered or not: look before you sign again";
        });
    }

    /** All names, including every one whose entry has been acknowledged; empty if this node knows no leader. */
    static CompletableFuture<List<String>> names(RaftNode node) {
        return node.read(new byte[0])
                .thenApply(outcome -> outcome instanceof ReadOutcome.Answered answered
                        ? text(answered.result()).lines().toList()
                        : List.of());
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    @Override
    public byte[] apply(long index, long timeNanos, byte[] command) {
        String name = text(command);
        boolean entered = name.lines().toList().equals(List.of(name)) && names.add(name);
        return Integer.toString(entered ? names.size() : 0).getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public byte[] query(byte[] query) {
        return String.join("\n", names).getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public SnapshotView snapshot() {
        String all = String.join("\n", names);
        return out -> out.write(all.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void restore(InputStream in) throws IOException {
        List<String> all = text(in.readAllBytes()).lines().toList();
        names.clear();
        names.addAll(all);
    }
}

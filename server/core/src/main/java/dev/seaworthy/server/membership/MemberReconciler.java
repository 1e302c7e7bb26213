package dev.seaworthy.server.membership;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.PeerStatus;
import dev.seaworthy.engine.health.MemberHealth.Promotion;
import dev.seaworthy.kv.members.MemberDirectory;
import dev.seaworthy.kv.members.MemberRecord;
import dev.seaworthy.server.access.AccessRules;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.MemberRequest;
import dev.seaworthy.server.state.ServerContext;
import dev.seaworthy.server.write.Writer;
import java.util.List;
import java.util.function.Consumer;

/**
 * Keeps this member's name and client URL in its record up to date, and its peer URL if it has moved. While it leads,
 * it promotes the learners that are to vote as soon as they have caught up. One change at a time; each may safely be
 * made twice, and a failed one is tried again.
 */
public final class MemberReconciler {
    private final ServerContext server;
    private final Writer writer;
    private final MemberDescriptions descriptions;
    private boolean changing;
    private boolean moved;
    private long nextMoveNanos;

    /** Creates an instance that does nothing until {@link #check} is called. */
    public MemberReconciler(ServerContext server, Writer writer) {
        this.server = server;
        this.writer = writer;
        descriptions = new MemberDescriptions(server.options());
        moved = server.options().moved();
    }

    /** Called periodically. */
    public void check() {
        if (changing || !server.hasLeader()) {
            return;
        }
        Member self = server.raft().self();
        MemberDirectory records = server.store().directory();
        MemberRecord own = descriptions.ownRecord(records, self);
        if (server.raft().configuration().contains(self) && !own.equals(records.of(self.nodeId()))) {
            // Without the peer URLs, which an operator may be changing at the same time.
            change(new MemberRequest.Update(self.nodeId(), own.name(), List.of(), own.clientUrls()), failure -> {});
        } else if (moved && server.timers().now() >= nextMoveNanos) {
            announcePeerUrl();
        } else if (server.isLeader()
                && !server.raft().configuration().learners().isEmpty()) {
            promoteLearner(records);
        }
    }

    /** Rejected as long as another member is known by this URL, which may have moved, too. */
    private void announcePeerUrl() {
        nextMoveNanos = server.timers().now() + server.limits().calls().timeoutNanos();
        List<String> urls = MemberDescriptions.urls(server.options().peerUrls(), server.nodeId());
        change(new MemberRequest.Update(server.nodeId(), "", urls, List.of()), failure -> {
            moved = failure != null;
            server.observer().onPeerUrlAnnounced(failure);
        });
    }

    private void promoteLearner(MemberDirectory records) {
        List<Member> learners = server.raft().configuration().learners();
        for (PeerStatus peer : server.raft().status().peers()) {
            if (peer.caughtUp()
                    && learners.contains(peer.member())
                    && records.promotionOf(peer.member()) == Promotion.PENDING) {
                server.observer().onPromoting(peer.member().nodeId());
                change(new MemberRequest.Promote(peer.member().nodeId(), 0), failure -> {});
                return;
            }
        }
    }

    private void change(MemberRequest.Change change, Consumer<Cause> ended) {
        changing = true;
        writer.writeDetached(
                MemberHandler.write(change, AccessRules.root(server.view().auth())), outcome -> {
                    changing = false;
                    ended.accept(outcome.cause());
                });
    }
}

package dev.seaworthy.server.forward;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.host.Transport;
import dev.seaworthy.engine.wire.FrameException;
import dev.seaworthy.engine.wire.ServiceFrame;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.forward.ForwardMessage.Batch;
import dev.seaworthy.server.leader.LeaderTask;
import dev.seaworthy.server.leader.TaskExecutor;
import dev.seaworthy.server.state.ServedStore;
import dev.seaworthy.server.state.ServerContext;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** Both ends of forwarding in one member: it sends tasks to leaders, and executes those of followers. */
public final class Forwarding implements ServedStore.Listener {
    /** The term of a notice to a node that is no member. No leader has it. */
    private static final long NOTICE_TERM = 0;

    private final ServerContext server;
    private final LongConsumer notices;
    private final FrameSender sender;
    private final TaskExecutor executor;

    /** By term, the links to its leader: that of the current term, and earlier ones with tasks in doubt. */
    private final TreeMap<Long, LeaderLink> leaders = new TreeMap<>();

    /** The followers' processes that have forwarded something in {@link #ledTerm}. */
    private final Map<FollowerLink.Id, FollowerLink> followers = new LinkedHashMap<>();

    /** The links to followers with replies to send, which may be of an earlier term. */
    private final Set<FollowerLink> replying = new LinkedHashSet<>();

    /** The last term that this process has led; 0 if there is none. */
    private long ledTerm;

    /**
     * Creates an instance without tasks.
     *
     * @param capabilities what the frames announce
     * @param executor executes the tasks of followers
     * @param notices receives the index of each {@linkplain #sendAbsenceNotice notice}
     */
    public Forwarding(
            ServerContext server, Transport transport, int capabilities, TaskExecutor executor, LongConsumer notices) {
        this.notices = notices;
        this.server = server;
        this.executor = executor;
        sender = new FrameSender(server, transport, capabilities);
    }

    /**
     * Forwards a task, which requires a known leader.
     *
     * @param listener as for {@link TaskExecutor#execute}; not called after the task is abandoned
     */
    public ForwardedTask forward(LeaderTask task, Consumer<Outcome<byte[]>> listener) {
        return leaders.computeIfAbsent(
                        server.raft().term(),
                        term -> new LeaderLink(server, sender, server.raft().leader(), term))
                .add(task, listener);
    }

    /**
     * Notifies a node that the configuration at a committed index lacks it. The notice is an empty batch of replies
     * with the index in place of the boot, which release 0.3.0 ignores.
     */
    public void sendAbsenceNotice(Member to, long index) {
        sender.send(to, NOTICE_TERM, new Batch(index, 0, List.of()));
    }

    /** Handles a frame; false if it is damaged. A frame for an earlier process, disk or term is ignored. */
    public boolean onFrame(ByteBuffer bytes) {
        ServiceFrame frame;
        Batch batch;
        try {
            frame = ServiceFrame.decode(bytes);
            batch = ForwardCodec.decode(frame.body());
        } catch (FrameException | IllegalArgumentException damaged) {
            return false;
        }
        if (!frame.to().equals(server.raft().self())) {
            return true;
        }
        if (batch.isForLeader()) {
            onRequests(frame, batch);
        } else if (frame.term() == NOTICE_TERM) {
            notices.accept(batch.boot());
        } else if (batch.boot() == server.options().seed() && leaders.containsKey(frame.term())) {
            batch.messages().forEach(leaders.get(frame.term())::onReply);
        }
        return true;
    }

    private void onRequests(ServiceFrame frame, Batch batch) {
        FollowerLink.Id id = new FollowerLink.Id(frame.from(), batch.boot(), ledTerm);
        // A member that has just been removed, maybe by its own request, still gets its outcomes.
        boolean known =
                followers.containsKey(id) || server.raft().configuration().contains(frame.from());
        if (frame.term() == ledTerm && known) {
            followers
                    .computeIfAbsent(id, first -> new FollowerLink(server, id, executor, replying::add))
                    .onRequests(batch);
        }
    }

    @Override
    public void onApplied(byte[] command, byte[] result) {
        for (LeaderLink link : leaders.values()) {
            link.onApplied(command);
        }
    }

    @Override
    public void onRestored() {
        leaders.values().forEach(LeaderLink::onRestored);
    }

    /** Called after the replica has run: settles tasks of past terms. */
    public void afterRun() {
        long term = server.raft().term();
        if (server.isLeader() && term != ledTerm) {
            ledTerm = term;
            followers.clear();
        }
        if (!leaders.isEmpty() && leaders.firstKey() < term) {
            long appliedTerm = server.replica().lastApplied().term();
            List.copyOf(leaders.headMap(term).values()).forEach(link -> link.onLaterTerm(appliedTerm));
            leaders.headMap(term).values().removeIf(link -> link.count() == 0);
        }
    }

    /** Sends what has been collected, in one frame for each member unless that would be large. */
    public void flush() {
        for (LeaderLink link : leaders.values()) {
            link.flush();
        }
        for (FollowerLink link : replying) {
            link.flush(sender);
        }
        replying.clear();
    }

    /** How many tasks this member has forwarded, or is about to, that have no outcome. */
    public int forwardedCount() {
        return leaders.values().stream().mapToInt(LeaderLink::count).sum();
    }

    /** How many tasks of followers this member executes or remembers. */
    public int rememberedCount() {
        return followers.values().stream().mapToInt(FollowerLink::count).sum();
    }
}

package dev.seaworthy.node.formation;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.formation.Formation;
import dev.seaworthy.engine.formation.FormationEffect;
import dev.seaworthy.engine.formation.FounderIds;
import dev.seaworthy.engine.formation.Obstacle;
import dev.seaworthy.node.transport.FormationTransport;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.storage.StoreIdentity;
import dev.seaworthy.storage.directory.FormationDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Forms a new cluster with the other nodes of a member list, on the calling thread, and creates this member's data. */
public final class ClusterFormation {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterFormation.class);

    /** Holds the replies of two rounds of the largest cluster. Further replies are dropped, as by the network. */
    private static final int REPLIES_MAX = 2 * Configuration.MEMBERS_MAX;

    /** Creates the data directory of a member. */
    public interface Formatter {
        /** @param directory does not exist yet */
        void format(Path directory, StoreIdentity identity, Configuration initial);
    }

    private final FormationOptions options;
    private final FormationDirectory directory;
    private final FormationTransport transport;
    private final Formation formation;
    /** Replies and calls, as functions of the time. */
    private final BlockingQueue<LongFunction<List<FormationEffect>>> events = new ArrayBlockingQueue<>(REPLIES_MAX);

    /** The address of the member whose call has ended the formation; otherwise null. */
    private HostPort caller;

    private ClusterFormation(FormationOptions options, FormationDirectory directory, FormationTransport transport) {
        this.options = options;
        this.directory = directory;
        this.transport = transport;
        long diskId = FounderIds.draw(System.currentTimeMillis(), new SecureRandom().nextLong());
        formation = new Formation(options.members(), directory.read(), diskId, options.listens());
        transport.onCall(call -> events.offer(_ -> onCall(call)));
    }

    /**
     * Blocks until all members have agreed, without a timeout, and logs whom it waits for. On return, the data
     * directory is complete and the peer port is free again. The process may be killed at any time; the next call
     * continues.
     *
     * @throws ClusterExistsException if this node must not start, usually because it has lost its disk
     * @throws IOException if it cannot listen, or cannot use the certificates
     * @throws IllegalArgumentException if the options contradict a promise that is stored in the directory
     * @throws dev.seaworthy.storage.StoreException if the directory is not {@linkplain FormationDirectory#isUnformed
     *     unformed}, is in use, or cannot be written
     */
    public static StoreIdentity run(FormationOptions options, Formatter formatter)
            throws ClusterExistsException, IOException, InterruptedException {
        try (FormationTransport transport =
                        options.openTransport(options.members().self());
                FormationDirectory directory = FormationDirectory.open(options.data())) {
            return new ClusterFormation(options, directory, transport).loop(formatter);
        }
    }

    private StoreIdentity loop(Formatter formatter) throws ClusterExistsException, InterruptedException {
        Optional<String> recorded = directory.refusal().filter(_ -> options.listens());
        if (recorded.isPresent()) {
            throw refusal(recorded.get(), true);
        }
        LOG.info(
                "node {}: {} holds no data; forming a new cluster of the nodes {}",
                options.members().self(),
                options.data(),
                options.members().nodeIds());
        Queue<FormationEffect> effects = new ArrayDeque<>(formation.onStart(System.nanoTime()));
        while (true) {
            FormationEffect effect = effects.poll();
            switch (effect) {
                case FormationEffect.Persist persist -> {
                    directory.write(persist.state());
                    effects.addAll(formation.onPersisted(System.nanoTime()));
                }
                case FormationEffect.Publish publish -> transport.publish(publish.reply());
                case FormationEffect.Query query -> send(query);
                case FormationEffect.Report report -> log(report);
                case FormationEffect.Refuse refuse -> throw refuse(refuse);
                case null -> effects.addAll(awaitEvent());
                case FormationEffect.Form form -> {
                    return form(form, formatter);
                }
            }
        }
    }

    private List<FormationEffect> awaitEvent() throws InterruptedException {
        var next = events.poll(formation.nextDeadlineNanos() - System.nanoTime(), TimeUnit.NANOSECONDS);
        long now = System.nanoTime();
        return next == null ? formation.onTick(now) : next.apply(now);
    }

    private List<FormationEffect> onCall(FormationTransport.Call call) {
        List<FormationEffect> effects = formation.onCalled(call.callerId(), call.clusterId(), call.called());
        if (!effects.isEmpty()) {
            caller = call.address();
            LOG.error(
                    "node {}: forming no new cluster, because node {} of cluster {} at {} expects this node's lost"
                            + " data. Replace this member, or stop all members of that cluster",
                    options.members().self(),
                    call.callerId(),
                    call.clusterId(),
                    caller);
        }
        return effects;
    }

    // The future never fails, and the round has its own timeout.
    @SuppressWarnings("FutureReturnValueIgnored")
    private void send(FormationEffect.Query query) {
        transport
                .query(query.nodeId(), options.routes().get(query.nodeId()))
                .thenAccept(reply -> events.offer(now -> formation.onReply(now, query.nodeId(), query.round(), reply)));
    }

    private void log(FormationEffect.Report report) {
        long self = options.members().self();
        String peers = report.obstacles().stream()
                .map(it -> describe(it.nodeId()) + " (" + it.reason() + ")")
                .collect(Collectors.joining(" and for "));
        if (report.deadlocked()) {
            LOG.error(
                    "node {}: the cluster cannot form, because a disk was lost or a member list was changed during"
                            + " the formation; waiting for {}. No member holds data. If this message repeats, stop all"
                            + " members, empty their data directories, and start them again",
                    self,
                    peers);
        } else if (report.obstacles().stream().allMatch(it -> it.kind() == Obstacle.Kind.NO_PROMISE)) {
            LOG.info("node {}: waiting for {}", self, peers);
        } else {
            LOG.warn("node {}: a new cluster needs all its members; waiting for {}", self, peers);
        }
    }

    private ClusterExistsException refuse(FormationEffect.Refuse refuse) {
        String member =
                caller == null ? describe(refuse.nodeId()) : "the member at " + caller + ", which has called it,";
        String reason =
                member + " already runs in cluster " + refuse.clusterId() + ", which did not begin with this disk";
        if (caller != null) {
            // The calls end when the operator removes the member, and a supervisor then restarts it.
            directory.refuse(reason);
        }
        if (refuse.discardState()) {
            directory.discard();
        }
        return refusal(reason, caller != null);
    }

    private ClusterExistsException refusal(String reason, boolean isRecorded) {
        return new ClusterExistsException(options.data() + " holds no data, but " + reason
                + (isRecorded
                        ? ". To join that cluster, list its members. For a new cluster, stop them,"
                                + " and empty the directory"
                        : ""));
    }

    private StoreIdentity form(FormationEffect.Form form, Formatter formatter) {
        StoreIdentity identity = new StoreIdentity(form.promise().clusterId(), form.self());
        directory.complete(
                path -> formatter.format(path, identity, form.promise().configuration()));
        LOG.info("node {}: formed cluster {}", form.self().nodeId(), identity.clusterId());
        return identity;
    }

    private String describe(long nodeId) {
        return "the member at " + options.routes().get(nodeId);
    }
}

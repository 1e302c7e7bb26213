package dev.seaworthy.node;

import dev.seaworthy.engine.catalog.CatalogCommand;
import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.catalog.GroupOutcome;
import dev.seaworthy.engine.catalog.GroupPlacement;
import dev.seaworthy.engine.core.Capabilities;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.MembershipChange;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.group.GroupApplication;
import dev.seaworthy.engine.group.GroupHost;
import dev.seaworthy.engine.group.HostHealth;
import dev.seaworthy.engine.group.HostPorts;
import dev.seaworthy.engine.group.HostRemoval;
import dev.seaworthy.engine.group.HostStatus;
import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.node.PendingRequests.FailureOutcomes;
import dev.seaworthy.node.runtime.Inbox;
import dev.seaworthy.node.runtime.NodeRuntime;
import dev.seaworthy.node.runtime.ServerDrain;
import dev.seaworthy.node.transport.Founding;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.node.transport.Identity;
import dev.seaworthy.node.transport.JoinHandler;
import dev.seaworthy.node.transport.NettyTransport;
import dev.seaworthy.node.transport.PeerNetwork;
import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.storage.StoreIdentity;
import dev.seaworthy.storage.directory.HostDirectory;
import dev.seaworthy.storage.group.SharedLog;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One process of a cluster that runs many Raft groups. The groups share its port, its connections, a fixed number of
 * threads, a memory budget and one sync of the log. A catalog, which all hosts replicate, records where each group is
 * placed; groups are created, moved and deleted through any host.
 *
 * <p>Outcomes are exact, and every future is completed, as for a {@link RaftNode}. A group whose state machine throws
 * halts alone. If the disk fails, the host notifies its listener and stops by itself.
 *
 * <p>All methods may be called from any thread. They return immediately, except {@link #close} and {@link #stopNow}.
 */
public final class RaftHost implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RaftHost.class);
    private static final long INBOX_BYTES_MAX = 16L << 20;

    /** The most groups that {@link #groups} yields at a time. */
    private static final int PAGE_MAX = 10_000;

    private final Member self;
    private final Inbox<GroupHost> inbox = new Inbox<>(INBOX_BYTES_MAX, Runnable::run);
    private final HostDisk disk;
    private final PeerNetwork transport;
    private final NodeRuntime<GroupHost> runtime;
    private final HostEvents events;
    private final HostRequests requests;
    private final GroupApplication.Factory applications;
    private final HostDriver driver;

    /** Returns a builder, which configures and starts a host. */
    public static RaftHostBuilder builder() {
        return new RaftHostBuilder();
    }

    /**
     * Creates the data directory of a host that has never run. The parameters, the errors and the rule against
     * recreating a lost directory are those of {@link RaftNode#format(Path, long, Member, Configuration)}.
     *
     * @param hosts the initial hosts of the cluster; {@link Configuration#NONE} for a host that {@link #changeHosts}
     *     will add
     */
    public static void format(Path directory, long clusterId, Member self, Configuration hosts) {
        format(directory, clusterId, self, hosts, LogStoreKind.LEVELDB);
    }

    /** The same with a choice of the store for the log. The hosts of a cluster need not agree on it. */
    public static void format(Path directory, long clusterId, Member self, Configuration hosts, LogStoreKind logStore) {
        Objects.requireNonNull(logStore, "logStore");
        Objects.requireNonNull(directory, "directory");
        Objects.requireNonNull(self, "self");
        Objects.requireNonNull(hosts, "hosts");
        HostDirectory.init(
                directory,
                new StoreIdentity(clusterId, self),
                hosts,
                logStore,
                (store, slots) -> SharedLog.init(store, slots, self, hosts));
    }

    RaftHost(RaftHostBuilder wanted) throws IOException {
        self = wanted.member;
        runtime = new NodeRuntime<>(
                new NodeRuntime.Options(LOG, "host", self.nodeId(), wanted.callbacks, wanted.closeTimeout), inbox);
        // More than the host's own budget, so that it is the host that refuses a request.
        requests = new HostRequests(inbox, runtime.callbacks(), 2 * wanted.options.memoryPartBytes());
        disk = new HostDisk(wanted, inbox);
        NettyTransport opened = null;
        try {
            opened = listen(wanted);
            transport = opened;
            events = new HostEvents(wanted, runtime.callbacks(), transport);
            applications = wanted.applications.apply(this::execute);
            HostPorts ports = new HostPorts(disk.storage(), opened.bundles(), applications, events);
            driver = new HostDriver(
                    new GroupHost(self, new SecureRandom().nextLong(), wanted.options, wanted.digests, ports), events);
            runtime.start(transport, driver, new Shutdown());
        } catch (IOException | RuntimeException | Error e) {
            if (opened != null) {
                opened.close();
            }
            disk.close(true);
            throw e;
        }
    }

    private NettyTransport listen(RaftHostBuilder wanted) throws IOException {
        long founders = disk.storage().founders();
        NettyTransport tcp = new NettyTransport(
                new Identity(wanted.clusterId, self, Capabilities.NONE),
                wanted.listen,
                wanted.advertised,
                wanted.security,
                wanted.transport,
                frame -> inbox.addFrame(frame, whole -> driver.target().receive(whole)),
                new Founding() {
                    @Override
                    public long digest() {
                        return founders;
                    }
                });
        tcp.addresses(wanted.addresses, wanted.addresses);
        return tcp;
    }

    private void execute(Runnable task) {
        inbox.add(host -> task.run());
    }

    /** This host. */
    public Member self() {
        return self;
    }

    /** The address on which this host listens for the others. */
    public HostPort listening() {
        return transport.listening();
    }

    /**
     * Replaces the addresses on which the hosts listen, by node id. A host that does not answer at its address is tried
     * at the one that it advertises when it connects.
     */
    public void addresses(Map<Long, HostPort> ofNodes) {
        addresses(ofNodes, ofNodes);
    }

    /** The same with a second address for each host, which is tried if it does not answer at the first. */
    public void addresses(Map<Long, HostPort> ofNodes, Map<Long, HostPort> otherwise) {
        Objects.requireNonNull(ofNodes, "ofNodes");
        Objects.requireNonNull(otherwise, "otherwise");
        transport.addresses(ofNodes, otherwise);
    }

    /** The group with this id, whether or not it exists. */
    public RaftGroup group(long groupId) {
        return new RaftGroup(groupId, this, requests, driver.turns());
    }

    long leaderId(long groupId) {
        return events.leaderId(groupId);
    }

    /**
     * Creates a group with one voter on each of these hosts, which need not include this one. The future completes when
     * the catalog has committed the group; it elects its first leader about an election timeout later.
     *
     * @param groupId at least 1, and never used before in this cluster
     * @param nodeIds 1 to {@value GroupPlacement#HOSTS_MAX} different hosts
     * @throws IllegalArgumentException if the id or the number of hosts is out of range, or a host is repeated
     */
    public CompletableFuture<GroupOutcome> createGroup(long groupId, List<Long> nodeIds) {
        List<Long> hosts = List.copyOf(nodeIds);
        CatalogCommand.requireValid(groupId, hosts);
        return changeCatalog(groupId, (it, done) -> it.createGroup(groupId, hosts, done));
    }

    /**
     * Moves a group, while it serves, so that it has one voter on each of these hosts and no other replica. Replaces a
     * move in progress. The future completes when the catalog has committed the move; {@link GroupPlacement#moving}
     * shows when it has ended. A move needs a majority of the group's present voters.
     *
     * @throws IllegalArgumentException as {@link #createGroup} does
     */
    public CompletableFuture<GroupOutcome> moveGroup(long groupId, List<Long> nodeIds) {
        List<Long> hosts = List.copyOf(nodeIds);
        CatalogCommand.requireValid(groupId, hosts);
        return changeCatalog(groupId, (it, done) -> it.moveGroup(groupId, hosts, done));
    }

    /**
     * Deletes a group and its data; the id cannot be used again. The future completes when the catalog has committed
     * the deletion. Each host stops its replica when it learns of that, which a host that is cut off does later.
     */
    public CompletableFuture<GroupOutcome> deleteGroup(long groupId) {
        return changeCatalog(groupId, (it, done) -> it.deleteGroup(groupId, done));
    }

    private CompletableFuture<GroupOutcome> changeCatalog(
            long groupId, BiConsumer<GroupHost, Consumer<GroupOutcome>> change) {
        FailureOutcomes<GroupOutcome> ends = new FailureOutcomes<>(
                reason -> new GroupOutcome.Refused(
                        groupId,
                        reason == Reason.OVERLOADED ? GroupOutcome.Cause.OVERLOADED : GroupOutcome.Cause.STOPPED),
                GroupOutcome.Unknown::new);
        return requests.submit(GroupCatalog.GROUP_ID, 0, ends, change);
    }

    /**
     * Adds or removes hosts, which are the members of the catalog, as {@link RaftNode#changeMembership(UnaryOperator)}
     * does. Only the catalog's leader can do this. A learner can hold groups like any host. Removing a host neither
     * moves its groups nor checks that they keep a majority: prefer {@link #removeHost}.
     */
    public CompletableFuture<ProposalOutcome> changeHosts(UnaryOperator<Configuration> change) {
        Objects.requireNonNull(change, "change");
        return ask(it -> Optional.ofNullable(it.status(GroupCatalog.GROUP_ID).replica()))
                .thenCompose(known -> {
                    if (known.isPresent()) {
                        return new RelativeChange(change).submit(known.get(), this::submitChange);
                    }
                    Reason reason = runtime.isClosing() ? Reason.STOPPED : Reason.OVERLOADED;
                    return CompletableFuture.completedFuture(new ProposalOutcome.Refused(reason, 0));
                });
    }

    /**
     * Removes a host as {@link #changeHosts} does, but is refused with {@link Reason#VOTERS_MISSING} if the host runs
     * and has replicas, or if a group may have no reachable majority without it.
     */
    public CompletableFuture<ProposalOutcome> removeHost(Member leaving) {
        Objects.requireNonNull(leaving, "leaving");
        return proposeToCatalog((it, done) -> HostRemoval.remove(it, leaving, done::accept));
    }

    private CompletableFuture<ProposalOutcome> submitChange(MembershipChange wanted) {
        return proposeToCatalog((it, done) -> it.requests().changeHosts(wanted, done::accept));
    }

    private CompletableFuture<ProposalOutcome> proposeToCatalog(BiConsumer<GroupHost, Consumer<ProposalOutcome>> call) {
        return requests.submit(GroupCatalog.GROUP_ID, 0, RaftGroup.PROPOSAL_FAILURES, call);
    }

    /**
     * A page of the groups in this host's copy of the catalog, in ascending order of id. Fails as {@link #status} does.
     *
     * @param afterGroupId 0 for the first page, then the last id of the previous one
     * @param limit 1 to 10,000
     * @throws IllegalArgumentException if the limit is out of range
     */
    public CompletableFuture<List<GroupPlacement>> groups(long afterGroupId, int limit) {
        if (limit < 1 || limit > PAGE_MAX) {
            throw new IllegalArgumentException("a page has 1 to " + PAGE_MAX + " groups, not " + limit);
        }
        return inspect(it -> it.placementsAfter(afterGroupId, limit));
    }

    /**
     * The state of the host. The future fails with {@link IllegalStateException} if it has stopped or is overloaded.
     */
    public CompletableFuture<HostStatus> status() {
        return inspect(GroupHost::status);
    }

    /** The same with more detail. Internal: not part of the supported API. */
    public CompletableFuture<HostHealth> health() {
        return inspect(GroupHost::health);
    }

    <V> CompletableFuture<V> inspect(Function<GroupHost, V> question) {
        return ask(it -> Optional.of(question.apply(it)))
                .thenApply(answer -> answer.orElseThrow(() -> new IllegalStateException("host " + self.nodeId()
                        + halt().map(why -> " has halted: " + why.evidence())
                                .orElse(runtime.isClosing() ? " has stopped" : " is overloaded"))));
    }

    /** Asks on the host's thread. The answer is also empty if the host has stopped or is overloaded. */
    private <V> CompletableFuture<Optional<V>> ask(Function<GroupHost, Optional<V>> question) {
        FailureOutcomes<Optional<V>> ends = FailureOutcomes.always(Optional::empty);
        return requests.submit(GroupCatalog.GROUP_ID, 0, ends, (it, done) -> done.accept(question.apply(it)));
    }

    /** Why the host has halted by itself, if it has. */
    public Optional<NodeHalt> halt() {
        return Optional.ofNullable(events.halt());
    }

    /**
     * Runs a task on the host's thread, and the host after it. Internal: not part of the supported API.
     *
     * @return false if the host has stopped. A task that was accepted just before may be dropped, too
     */
    public boolean onHostThread(Consumer<GroupHost> task) {
        return inbox.add(task);
    }

    /**
     * Runs a request on the host's thread, within the group's share of the memory. Internal: not part of the supported
     * API.
     *
     * @param failure gives the outcome if the request is refused by this class, or its outcome is lost in a stop
     * @param request passes the outcome to its second argument, once
     */
    public <O> CompletableFuture<O> submit(
            long groupId, int bytes, Function<ProposalOutcome, O> failure, BiConsumer<GroupHost, Consumer<O>> request) {
        FailureOutcomes<ProposalOutcome> causes = RaftGroup.PROPOSAL_FAILURES;
        FailureOutcomes<O> ends = new FailureOutcomes<>(
                causes.refused().andThen(failure),
                () -> failure.apply(causes.lost().get()));
        return requests.submit(groupId, bytes, ends, request);
    }

    /** Sets the handler of hosts without data that ask to join. Internal: not part of the supported API. */
    public void serveJoins(JoinHandler handler) {
        transport.serveJoins(handler);
    }

    /** Stops the host in an orderly way, as {@link RaftNode#close} does. It transfers all its leaderships first. */
    @Override
    public void close() {
        runtime.close(ServerDrain.NONE);
    }

    /** Stops the host immediately, as a crash would. Returns when it has stopped. */
    public void stopNow() {
        runtime.stopNow();
    }

    private final class Shutdown implements NodeRuntime.Shutdown<GroupHost> {
        @Override
        public void awaitRequests(long nanos) throws InterruptedException {
            requests.closeAndAwait(nanos);
        }

        @Override
        public void transferLeadership(GroupHost target, Runnable done) {
            target.drain(done);
        }

        @Override
        public void endRequests() {
            inbox.close();
            requests.endAll();
            runtime.runShutdownStep("stop its groups", driver.target()::stop);
        }

        @Override
        public void closeStorage() {
            applications.close();
            disk.close(events.halt() == null);
        }
    }
}

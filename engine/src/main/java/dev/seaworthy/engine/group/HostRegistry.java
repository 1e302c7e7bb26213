package dev.seaworthy.engine.group;

import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.catalog.HostCommand;
import dev.seaworthy.engine.catalog.HostRecord;
import dev.seaworthy.engine.catalog.HostTable;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.placement.Planner;
import dev.seaworthy.engine.placement.Topology;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jetbrains.annotations.ApiStatus;

/**
 * Keeps this host's record in the catalog current, and says what the catalog knows about all hosts. Not part of the
 * supported API.
 */
@ApiStatus.Internal
public final class HostRegistry {
    /**
     * One host of the cluster.
     *
     * @param record null if the catalog has none
     * @param isReachable whether this host hears from it, or is that host
     * @param isDegraded whether it runs, but its disk is full or stalled, or it is about to stop
     */
    public record Host(
            Member member,
            boolean isVoter,
            HostRecord record,
            boolean isReachable,
            boolean isDegraded,
            boolean isDrained,
            int replicas) {
        /** Whether its zone is known. */
        public boolean isRegistered() {
            return record != null && record.isRegistered();
        }
    }

    private final HostContext host;
    private final GroupCatalog catalog;
    private final CatalogClient client;
    private Consumer<List<HostRecord>> listener = records -> {};
    private Consumer<Bundle.Applicant> applicants = applicant -> {};

    /** Null unless this host is to be registered. */
    private HostRecord own;

    private boolean isSubmitting;
    private long reportedVersion;
    private Configuration reportedHosts;

    HostRegistry(HostContext host, GroupCatalog catalog, CatalogClient client) {
        this.host = host;
        this.catalog = catalog;
        this.client = client;
    }

    /**
     * Lets this host register.
     *
     * @param changes gets the records of the cluster's hosts whenever they may have changed
     */
    public void describe(HostRecord record, Consumer<List<HostRecord>> changes) {
        own = record;
        listener = changes;
    }

    void tick() {
        HostTable table = catalog.hosts();
        host.isDrained = table.drainOf(host.self) != null;
        Group group = host.groups.get(GroupCatalog.GROUP_ID);
        // A copy that is being replayed has outdated records.
        if (own == null
                || !group.isRunning()
                || group.leaderId() == 0
                || group.appliedIndex() < group.core().commitIndex()) {
            return;
        }
        if (table.version() > 0
                && (table.version() != reportedVersion || !members().equals(reportedHosts))) {
            reportedVersion = table.version();
            reportedHosts = members();
            listener.accept(members().members().stream()
                    .map(table::recordOf)
                    .filter(Objects::nonNull)
                    .toList());
        }
        if (!isSubmitting && !own.equals(table.recordOf(host.self)) && members().contains(host.self)) {
            isSubmitting = true;
            client.submit(new HostCommand.Register(own), outcome -> isSubmitting = false);
        }
    }

    Configuration members() {
        return host.groups.get(GroupCatalog.GROUP_ID).core().configuration();
    }

    /** Why the zones of the hosts that run are not known yet; empty if they are. */
    public Optional<String> requireRecords() {
        return hosts().stream()
                .filter(it -> it.isReachable() && !it.isRegistered())
                .map(it -> "host " + it.member().nodeId() + " has not registered its zone yet: try again")
                .findFirst();
    }

    /** Whether the cluster has records, or is about to have zones. */
    boolean isInUse() {
        return catalog.hosts().version() > 0 || own != null && !own.zone().isEmpty();
    }

    /** Stores the address of a host that is being added, so that any leader of the catalog can reach it. */
    public void introduce(Member added, String peerAddress) {
        if (own != null) {
            client.submit(new HostCommand.Register(new HostRecord(added, peerAddress, "", "")), outcome -> {});
        }
    }

    /** Sets the listener for the requests to join that other hosts have received. */
    public void onApplicant(Consumer<Bundle.Applicant> forwarded) {
        applicants = forwarded;
    }

    /** Passes a request to join on to the catalog's leader, whose address the applicant may not know. */
    public void forward(Bundle.Applicant applicant) {
        long leaderId = host.groups.get(GroupCatalog.GROUP_ID).leaderId();
        for (PeerProcess peer : host.peers.all()) {
            if (own != null && peer.nodeId() == leaderId) {
                peer.add(applicant);
            }
        }
    }

    void deliver(Bundle.Applicant applicant) {
        applicants.accept(applicant);
    }

    /** The hosts in this host's copy of the catalog, by their ids. */
    public List<Host> hosts() {
        HostTable table = catalog.hosts();
        Configuration all = members();
        return all.members().stream()
                .sorted()
                .map(it -> new Host(
                        it,
                        all.isVoter(it),
                        table.recordOf(it),
                        isUp(it),
                        isUp(it) && !isUsable(it),
                        table.drainOf(it) != null,
                        catalog.replicasOn(it)))
                .toList();
    }

    boolean isUp(Member other) {
        return other.equals(host.self) || host.peers.isHostUp(other);
    }

    /** Whether a new replica could start there now. */
    boolean isUsable(Member other) {
        return other.equals(host.self) ? host.acceptsLeaders() : host.peers.acceptsLeaders(other);
    }

    /** The hosts as a {@link Planner} sees them. */
    public Topology topology() {
        return topologyWith(null);
    }

    /** @param added a drain that the catalog does not have yet; null for none */
    Topology topologyWith(HostTable.Drain added) {
        HostTable table = catalog.hosts();
        List<Topology.Host> all = new ArrayList<>();
        for (Host it : hosts()) {
            HostTable.Drain drain =
                    added != null && added.host().equals(it.member()) ? added : table.drainOf(it.member());
            boolean isKnown = table.version() == 0 || it.isRegistered();
            all.add(new Topology.Host(
                    it.member(),
                    table.zoneOf(it.member()),
                    isKnown && drain == null,
                    isUsable(it.member()),
                    drain != null,
                    drain == null ? 0 : drain.successorId()));
        }
        return new Topology(all, host.options.groupsPerHostMax());
    }
}

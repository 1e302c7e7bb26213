package dev.seaworthy.server.group;

import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.MembershipChange;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.core.RoleName;
import dev.seaworthy.engine.core.Status;
import dev.seaworthy.engine.group.Bundle;
import dev.seaworthy.engine.group.GroupHost;
import dev.seaworthy.engine.group.HostRemoval;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Changes the hosts of the cluster, which are the members of the catalog. See {@link GroupServerCore} for the thread
 * rule.
 *
 * <p>A new host stores a random disk id, and keeps asking the hosts that it knows to join, with that id and its
 * address. Each remembers the request, and passes it on to the catalog's leader. When an operator adds the host at that
 * address, the catalog's leader makes that disk a learner, and any host that sees the committed change admits it. A
 * host that has lost its disk has another disk id, so it is never taken for the old one.
 */
public final class HostMembership {
    /** Beyond so many, the oldest request to join is forgotten. Its host repeats it. */
    private static final int APPLICANTS_MAX = 64;

    private static final long CATALOG = GroupCatalog.GROUP_ID;

    /**
     * A host without data that asks to join.
     *
     * @param address its peer address
     * @param certifiedNodeIds the only node ids that its certificate allows; empty if it allows all
     */
    public record Applicant(String address, long diskId, List<Long> certifiedNodeIds) {}

    private final GroupHost host;
    private final CatalogReads catalog;
    private final BiConsumer<Long, String> addressBook;
    private final RequestObserver observer;

    /** By address, the most recent one last. */
    private final Map<String, Applicant> applicants = new LinkedHashMap<>();

    HostMembership(
            GroupHost host, CatalogReads catalog, BiConsumer<Long, String> addressBook, RequestObserver observer) {
        this.host = host;
        this.catalog = catalog;
        this.addressBook = addressBook;
        this.observer = observer;
        host.registry().onApplicant(it -> remember(new Applicant(it.address(), it.diskId(), it.certifiedNodeIds())));
    }

    private void remember(Applicant applicant) {
        applicants.remove(applicant.address());
        applicants.put(applicant.address(), applicant);
        if (applicants.size() > APPLICANTS_MAX) {
            applicants.remove(applicants.keySet().iterator().next());
        }
    }

    /** Takes a request to join. Returns the applicant's node id; empty if it has not been added yet. */
    public OptionalLong onJoinRequest(Applicant applicant) {
        remember(applicant);
        Status status = host.status(CATALOG).replica();
        if (status == null || !status.configurationCommitted()) {
            return OptionalLong.empty();
        }
        OptionalLong added = status.configuration().members().stream()
                .filter(it -> it.diskId() == applicant.diskId() && isCertified(applicant, it.nodeId()))
                .mapToLong(Member::nodeId)
                .findAny();
        added.ifPresentOrElse(
                nodeId -> addressBook.accept(nodeId, applicant.address()),
                () -> host.registry()
                        .forward(new Bundle.Applicant(
                                applicant.address(), applicant.diskId(), applicant.certifiedNodeIds())));
        return added;
    }

    private static boolean isCertified(Applicant applicant, long nodeId) {
        return applicant.certifiedNodeIds().isEmpty()
                || applicant.certifiedNodeIds().contains(nodeId);
    }

    /** Yields the hosts. */
    public void list(Consumer<GroupReply<Configuration>> done) {
        catalog.withHosts(done, hosts -> done.accept(new GroupReply.Done<>(hosts)));
    }

    /** Adds the applicant at this peer address as a learner, and yields the hosts. May be repeated. */
    public void add(long nodeId, String address, Consumer<GroupReply<Configuration>> done) {
        atLeader(done, status -> {
            Applicant applicant = applicants.get(address);
            Optional<Member> existing = find(status, nodeId);
            if (nodeId < 1) {
                refuse(done, "node ids begin at 1, not at " + nodeId);
            } else if (existing.isPresent()
                    && (applicant == null || existing.get().diskId() != applicant.diskId())) {
                refuse(
                        done,
                        "node " + nodeId + " is a host already: choose another id, or remove it if its disk is lost");
            } else if (existing.isPresent()) {
                change(status, status.configuration(), done);
            } else if (applicant == null
                    || hasDisk(status, applicant.diskId())
                    || host.placement().table().hasRegistered(applicant.diskId())) {
                done.accept(new GroupReply.Failed<>(
                        GroupReply.Failure.UNAVAILABLE,
                        "start the host " + address + " with join() and an empty directory: its request to join has not"
                                + " arrived"));
            } else if (status.configuration().members().size() >= Configuration.MEMBERS_MAX) {
                refuse(done, "a cluster has at most " + Configuration.MEMBERS_MAX + " hosts: remove one first");
            } else if (!isCertified(applicant, nodeId)) {
                refuse(done, "the certificate of the host at " + address + " needs URI:seaworthy:node:" + nodeId);
            } else {
                addressBook.accept(nodeId, address);
                host.registry().introduce(new Member(nodeId, applicant.diskId()), address);
                change(status, status.configuration().withLearner(new Member(nodeId, applicant.diskId())), done);
            }
        });
    }

    /** Makes a host a voter of the catalog, if it has caught up, and yields the hosts. May be repeated. */
    public void promote(long nodeId, Consumer<GroupReply<Configuration>> done) {
        withHost(
                nodeId,
                done,
                (status, member) -> change(status, status.configuration().withVoter(member), done));
    }

    /**
     * Removes a host that has no groups or is unreachable, and yields the hosts.
     *
     * @param force whether groups may lose their majority by it
     */
    public void remove(long nodeId, boolean force, Consumer<GroupReply<Configuration>> done) {
        withHost(nodeId, done, (status, member) -> {
            Optional<String> objection = HostRemoval.objection(host, member, force);
            if (objection.isPresent()) {
                refuse(done, objection.get());
            } else {
                applicants.values().removeIf(applicant -> applicant.diskId() == member.diskId());
                change(status, status.configuration().without(member), done);
            }
        });
    }

    private void withHost(long nodeId, Consumer<GroupReply<Configuration>> done, BiConsumer<Status, Member> call) {
        atLeader(
                done,
                status -> find(status, nodeId)
                        .ifPresentOrElse(
                                member -> call.accept(status, member),
                                () -> refuse(done, "node " + nodeId + " is not a host of this cluster: check the id")));
    }

    private void atLeader(Consumer<GroupReply<Configuration>> done, Consumer<Status> call) {
        catalog.whenCurrent(done, () -> {
            Status status = host.status(CATALOG).replica();
            if (status.role() != RoleName.LEADER) {
                done.accept(GroupReply.refusal(CATALOG, Reason.NOT_LEADER, status.leaderId()));
            } else if (!status.configurationCommitted()
                    || status.configuration().isJoint()) {
                done.accept(GroupReply.refusal(CATALOG, Reason.CHANGE_PENDING, 0));
            } else {
                call.accept(status);
            }
        });
    }

    private void change(Status status, Configuration next, Consumer<GroupReply<Configuration>> done) {
        if (next.equals(status.configuration())) {
            done.accept(new GroupReply.Done<>(next));
        } else {
            MembershipChange change = new MembershipChange(status.configurationIndex(), next);
            observer.onHostChangeProposed(change);
            host.requests().changeHosts(change, outcome -> {
                observer.onHostChangeEnded(change, outcome);
                done.accept(GroupReply.of(CATALOG, outcome, result -> next));
            });
        }
    }

    private static Optional<Member> find(Status status, long nodeId) {
        return status.configuration().members().stream()
                .filter(it -> it.nodeId() == nodeId)
                .findAny();
    }

    private static boolean hasDisk(Status status, long diskId) {
        return status.configuration().members().stream().anyMatch(it -> it.diskId() == diskId);
    }

    private static void refuse(Consumer<GroupReply<Configuration>> done, String message) {
        done.accept(GroupReply.refused(message));
    }
}

package dev.seaworthy.sim.group.served;

import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.catalog.GroupOutcome;
import dev.seaworthy.engine.catalog.GroupPlacement;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.group.GroupHost;
import dev.seaworthy.server.group.CatalogCalls;
import dev.seaworthy.server.group.GroupReply;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.world.World;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A change of a group that the operator requests. Its call checks that a refusal is true.
 *
 * @param nodeIds in ascending order: the hosts of the placement, or the member to add or remove
 */
public record CatalogChange(Verb verb, long groupId, List<Long> nodeIds) {
    /** The kinds of changes. */
    public enum Verb {
        CREATE,
        MOVE,
        DELETE,
        ADD_MEMBER,
        REMOVE_MEMBER
    }

    /** Follows the attempts at changes. */
    public interface Monitor {
        /** An attempt has reached a host. Returns the listener for its reply. */
        Consumer<GroupReply<Void>> onSubmitted(int node, CatalogChange change);
    }

    /** Whether a refusal says that a node is not a host. */
    public static boolean namesNoHost(String refusal) {
        return refusal.contains("is not a host");
    }

    /** @param direct whether it goes straight to the host, as on a {@code RaftHost}, if that has such a method */
    public HostCall<Void> toCall(ClientNetwork network, Monitor monitor, boolean direct) {
        return new HostCall<>(groupId, true, toString(), (port, done) -> {
            network.cluster.onActivity(GroupCatalog.GROUP_ID);
            Consumer<GroupReply<Void>> listener =
                    monitor.onSubmitted(port.node(), this).andThen(done);
            if (direct && !changesMembers()) {
                start(port.host(), outcome -> listener.accept(GroupReply.of(outcome)));
            } else {
                CatalogHistory.Period period = network.catalog().begin();
                AdminOracle oracle = new AdminOracle(network, port.node(), toString());
                start(
                        port.core().catalog(),
                        listener.andThen(reply -> oracle.check(
                                reply, GroupCatalog.GROUP_ID, message -> isTrue(message, period, network.world))));
            }
        });
    }

    /** Whether the new hosts depend on the present ones. */
    public boolean changesMembers() {
        return verb == Verb.ADD_MEMBER || verb == Verb.REMOVE_MEMBER;
    }

    private void start(GroupHost host, Consumer<GroupOutcome> done) {
        switch (verb) {
            case CREATE -> host.createGroup(groupId, nodeIds, done);
            case MOVE -> host.moveGroup(groupId, nodeIds, done);
            default -> host.deleteGroup(groupId, done);
        }
    }

    private void start(CatalogCalls catalog, Consumer<GroupReply<Void>> done) {
        switch (verb) {
            case CREATE -> catalog.create(groupId, nodeIds, done);
            case MOVE -> catalog.move(groupId, nodeIds, done);
            case DELETE -> catalog.delete(groupId, done);
            case ADD_MEMBER -> catalog.changeMembers(groupId, 0, nodeIds.get(0), done);
            case REMOVE_MEMBER -> catalog.changeMembers(groupId, nodeIds.get(0), 0, done);
        }
    }

    private boolean isTrue(String message, CatalogHistory.Period period, World world) {
        if (namesNoHost(message) || message.equals(sentence(GroupOutcome.Cause.UNKNOWN_HOST))) {
            return period.hadHosts(hosts ->
                    !hosts.members().stream().map(Member::nodeId).toList().containsAll(nodeIds));
        } else if (message.equals(sentence(GroupOutcome.Cause.TOO_MANY_GROUPS))) {
            return period.hadGroups(
                    all -> all.size() >= world.scenario().hosts().groupsPerHostMax());
        }
        return period.hadPlacement(
                groupId, placement -> placement.isPresent() && isTrue(message, placement.get(), period));
    }

    private boolean isTrue(String message, GroupPlacement placement, CatalogHistory.Period period) {
        if (message.equals(sentence(GroupOutcome.Cause.PLACEMENT_CHANGED))) {
            return changesMembers() && period.hadPlacement(groupId, other -> !other.equals(Optional.of(placement)));
        }
        boolean hasMember = placement.hosts().containsAll(nodeIds);
        return switch (verb) {
            case CREATE -> message.equals(sentence(GroupOutcome.Cause.DUPLICATE_GROUP));
            case MOVE, DELETE -> false;
            case ADD_MEMBER -> hasMember && message.contains("is already a member");
            case REMOVE_MEMBER ->
                hasMember
                        ? message.contains("needs a member")
                                && period.hadHosts(hosts -> placement.hosts().size()
                                                - placement.lostHosts(hosts).size()
                                        <= 1)
                        : message.contains("is not a member");
        };
    }

    private String sentence(GroupOutcome.Cause cause) {
        return new GroupOutcome.Refused(groupId, cause).sentence();
    }

    @Override
    public String toString() {
        return Sentence.spaced(verb) + (nodeIds.isEmpty() ? "" : " " + nodeIds);
    }
}

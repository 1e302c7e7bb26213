package dev.seaworthy.sim.group.served;

import dev.seaworthy.engine.catalog.GroupPlacement;
import dev.seaworthy.engine.core.Configuration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Every state that the catalog has had. A linearizable answer must be true of one that it had between the call and the
 * reply.
 */
public final class CatalogHistory {
    private final Supplier<Configuration> committedHosts;
    private final List<List<GroupPlacement>> groups = new ArrayList<>(List.of(List.of()));
    private final List<Configuration> hosts = new ArrayList<>();

    /** The time from some moment until now. */
    public final class Period {
        private final int firstGroups;
        private final int firstHosts;

        private Period(int firstGroups, int firstHosts) {
            this.firstGroups = firstGroups;
            this.firstHosts = firstHosts;
        }

        /** Whether the groups, in ascending order, were like this at some time. */
        public boolean hadGroups(Predicate<List<GroupPlacement>> condition) {
            return groups.subList(firstGroups, groups.size()).stream().anyMatch(condition);
        }

        /** The same for one group, whose placement is empty while it does not exist. */
        public boolean hadPlacement(long groupId, Predicate<Optional<GroupPlacement>> condition) {
            return hadGroups(all -> condition.test(
                    all.stream().filter(it -> it.groupId() == groupId).findAny()));
        }

        /** The same for the committed hosts. */
        public boolean hadHosts(Predicate<Configuration> condition) {
            pollHosts();
            return hosts.subList(firstHosts, hosts.size()).stream().anyMatch(condition);
        }
    }

    CatalogHistory(Supplier<Configuration> committedHosts) {
        this.committedHosts = committedHosts;
    }

    /** A replica is the first to have applied a batch, with these groups as the result. */
    public void onGroups(List<GroupPlacement> placements) {
        groups.add(placements);
    }

    /** Records the committed hosts. To be called after each run of a host. */
    public void pollHosts() {
        Configuration committed = committedHosts.get();
        if (hosts.isEmpty() || !hosts.get(hosts.size() - 1).equals(committed)) {
            hosts.add(committed);
        }
    }

    /** The period that begins now. */
    public Period begin() {
        pollHosts();
        return new Period(groups.size() - 1, hosts.size() - 1);
    }

    /** The period that began with the run. */
    Period whole() {
        return new Period(0, 0);
    }
}

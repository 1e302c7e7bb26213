package dev.seaworthy.torture.workload;

import dev.seaworthy.etcd.groups.GroupsGrpc;
import dev.seaworthy.etcd.groups.ListGroupsRequest;
import dev.seaworthy.etcd.groups.ListGroupsResponse;
import dev.seaworthy.etcd.groups.PlaceGroupRequest;
import dev.seaworthy.service.remote.KvClientException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;

/** Moves groups to random hosts, and checks the catalog's placements. All groups begin and end on all hosts. */
final class MoveWorkload implements Workload {
    private static final long PAUSE_MILLIS = 1_000;
    private static final int REDIRECT_ONE_IN = 4;

    private final Connections cluster;
    private final List<Long> hosts;
    private final int groups;
    private final ViolationCollector findings;
    private final Map<Long, List<Long>> acknowledged = new TreeMap<>();
    /** The moves that may be executed at any time. */
    private final Set<PlaceGroupRequest> unknown = new HashSet<>();

    private final Set<Long> moving = new TreeSet<>();

    MoveWorkload(Connections cluster, List<Long> hosts, int groups, ViolationCollector findings) {
        this.cluster = cluster;
        this.hosts = hosts;
        this.groups = groups;
        this.findings = findings;
    }

    /** Creates the groups that do not exist yet. */
    void createGroups() {
        for (long group = fetch().size() + 1L; group <= groups; group++) {
            cluster.write(GroupsGrpc.getCreateMethod(), placement(group, hosts));
        }
    }

    @Override
    public void runOnce(BooleanSupplier stopping) {
        CommonRequests.pause(PAUSE_MILLIS);
        ThreadLocalRandom random = ThreadLocalRandom.current();
        List<Long> shuffled = new ArrayList<>(hosts);
        Collections.shuffle(shuffled);
        List<Long> target = shuffled.stream()
                .limit(random.nextInt(Math.min(3, hosts.size() - 1), hosts.size() + 1))
                .sorted()
                .toList();
        long chosen = 1 + random.nextLong(groups);
        for (ListGroupsResponse.Group group : list()) {
            if (group.getGroup() == chosen
                    && !group.getHostsList().equals(target)
                    && (!group.getMoving() || random.nextInt(REDIRECT_ONE_IN) == 0)) {
                move(chosen, target);
            }
        }
    }

    private void move(long group, List<Long> target) {
        try {
            cluster.write(GroupsGrpc.getMoveMethod(), placement(group, target));
        } catch (KvClientException e) {
            if (e.kind() == KvClientException.Kind.UNKNOWN) {
                unknown.add(placement(group, target));
            }
            throw e;
        }
        acknowledged.put(group, target);
        moving.add(group);
    }

    private static PlaceGroupRequest placement(long group, List<Long> target) {
        return PlaceGroupRequest.newBuilder()
                .setGroup(group)
                .addAllHosts(target)
                .build();
    }

    private List<ListGroupsResponse.Group> fetch() {
        ListGroupsRequest all = ListGroupsRequest.newBuilder().setLimit(groups).build();
        return cluster.read(GroupsGrpc.getListMethod(), all).getGroupsList();
    }

    private List<ListGroupsResponse.Group> list() {
        List<ListGroupsResponse.Group> listed = fetch();
        check(listed);
        return listed;
    }

    void check(List<ListGroupsResponse.Group> listed) {
        if (listed.size() != groups) {
            findings.violation("the catalog lists " + listed.size() + " of " + groups + " groups");
        }
        for (ListGroupsResponse.Group group : listed) {
            long id = group.getGroup();
            List<Long> expected = acknowledged.getOrDefault(id, hosts);
            if (!group.getHostsList().equals(expected) && !unknown.contains(placement(id, group.getHostsList()))) {
                findings.violation("group " + id + " is placed on " + group.getHostsList() + " instead of " + expected);
            }
            if (!group.getMoving() && moving.remove(id)) {
                findings.count(WorkloadKind.MOVES, 1);
            }
        }
    }

    @Override
    public String finish() {
        String missing = null;
        for (ListGroupsResponse.Group group : list()) {
            if (group.getMoving() || !group.getHostsList().equals(hosts)) {
                missing = "the move of group " + group.getGroup() + " does not end";
                // A new move could hide that the last one is stuck.
                if (!group.getMoving()) {
                    move(group.getGroup(), hosts);
                }
            }
        }
        return missing;
    }
}

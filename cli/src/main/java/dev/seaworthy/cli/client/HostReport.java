package dev.seaworthy.cli.client;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.seaworthy.cli.common.ClientOptions;
import dev.seaworthy.cli.common.Json;
import dev.seaworthy.cli.common.Table;
import dev.seaworthy.cli.common.TerminalEscaper;
import dev.seaworthy.etcd.groups.GroupsGrpc;
import dev.seaworthy.etcd.groups.HostsRequest;
import dev.seaworthy.etcd.groups.HostsResponse;
import dev.seaworthy.service.remote.KvClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What the catalog knows about the hosts and their plan, as {@code seaworthy host list} prints it. */
record HostReport(HostsResponse response) {
    private static final int NAMED_GROUPS_MAX = 10;

    static HostReport of(KvClient client) {
        return new HostReport(client.callIdempotent(GroupsGrpc.getHostsMethod(), HostsRequest.getDefaultInstance()));
    }

    Optional<HostsResponse.Host> find(long nodeId) {
        return response.getHostsList().stream()
                .filter(it -> it.getNode() == nodeId)
                .findAny();
    }

    /** Requires a plan. */
    String progress() {
        HostsResponse.Progress plan = response.getPlan();
        List<Long> moving = plan.getMovingGroupsList();
        List<Long> down = response.getHostsList().stream()
                .filter(it -> !it.getReachable() || it.getDegraded())
                .map(HostsResponse.Host::getNode)
                .toList();
        return plan.getMovesDone() + " of " + plan.getMovesPlanned() + " moves are done, and " + moving.size()
                + " under way"
                + (moving.isEmpty() || moving.size() > NAMED_GROUPS_MAX
                        ? ""
                        : " (groups " + GroupCommand.joined(moving) + ")")
                + "." + (down.isEmpty() ? "" : " Hosts that are down or degraded: " + GroupCommand.joined(down) + ".");
    }

    void print(ClientOptions options) {
        ObjectNode json = Json.object();
        ArrayNode hosts = json.putArray("hosts");
        Table table = new Table(">host", "role", "state", ">replicas", "zone", "peers", "clients");
        List<String> lines = new ArrayList<>();
        for (HostsResponse.Host host : response.getHostsList()) {
            String role = host.getVoter() ? "voter" : "learner";
            hosts.addObject()
                    .put("node", host.getNode())
                    .put("role", role)
                    .put("reachable", host.getReachable())
                    .put("degraded", host.getDegraded())
                    .put("drained", host.getDrained())
                    .put("replicas", host.getReplicas())
                    .put("zone", host.getZone())
                    .put("peerAddress", host.getPeerAddress())
                    .put("clientAddress", host.getClientAddress());
            String state = (host.getDegraded() ? "degraded" : host.getReachable() ? "up" : "down")
                    + (host.getDrained() ? ", drained" : "");
            table.row(
                    host.getNode(),
                    role,
                    state,
                    host.getReplicas(),
                    host.getZone(),
                    host.getPeerAddress(),
                    host.getClientAddress());
        }
        json.put("criticalZone", response.getCriticalZone().isEmpty() ? null : response.getCriticalZone());
        if (!response.getCriticalZone().isEmpty()) {
            lines.add("Without zone " + response.getCriticalZone()
                    + ", the catalog has no majority: give it voters in three zones.");
        }
        if (response.hasPlan()) {
            ArrayNode moving = json.putObject("plan")
                    .put("movesPlanned", response.getPlan().getMovesPlanned())
                    .put("movesDone", response.getPlan().getMovesDone())
                    .putArray("movingGroups");
            response.getPlan().getMovingGroupsList().forEach(moving::add);
            lines.add("A plan is in progress: " + progress());
        }
        options.print(json, Stream.concat(table.lines(), lines.stream().map(TerminalEscaper.onOutput()::line)));
    }
}

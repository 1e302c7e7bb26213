package dev.seaworthy.cli.client;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.seaworthy.cli.common.ClientOptions;
import dev.seaworthy.cli.common.Json;
import dev.seaworthy.cli.common.NumberFormats;
import dev.seaworthy.cli.common.Table;
import dev.seaworthy.etcd.groups.GroupsGrpc;
import dev.seaworthy.etcd.groups.HostStatusRequest;
import dev.seaworthy.etcd.groups.HostStatusResponse;
import dev.seaworthy.etcd.groups.ListGroupsRequest;
import dev.seaworthy.etcd.groups.ListGroupsResponse;
import dev.seaworthy.etcd.groups.ReplicaLoad;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.service.remote.KvClient;
import dev.seaworthy.service.remote.KvClientException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.function.LongFunction;
import java.util.function.ToDoubleFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code seaworthy group list}: prints the placement, the health and the load of each group. */
@Command(name = "list", description = "Print all groups, their hosts, and the replicas that do not work.")
final class GroupListCommand implements Callable<Integer> {
    private static final int PAGE = 10_000;

    @Spec
    private CommandSpec spec;

    @Mixin
    private ClientOptions options;

    @Option(names = "--load", description = "Also print the commands and queries per second, and the size.")
    private boolean load;

    @Option(
            names = "--sort",
            paramLabel = "ORDER",
            description = "Print the busiest or the largest groups first, with their load; default: by id.")
    private String sort;

    @Option(names = "--limit", paramLabel = "N", description = "Print only the first N groups; default: all.")
    private long limit = Long.MAX_VALUE;

    @Option(names = "--unhealthy", description = "Print only the groups that have a fault or no leader.")
    private boolean unhealthy;

    private record Row(ListGroupsResponse.Group group, GroupAssessment health, Optional<ReplicaLoad> load) {}

    @Override
    public Integer call() {
        if (limit < 1) {
            throw new ParameterException(spec.commandLine(), "--limit must be at least 1, not " + limit);
        }
        Comparator<Row> order = order();
        return options.perform(client -> {
            List<ListGroupsResponse.Group> groups = allGroups(client);
            ClusterSurvey survey = survey(client);
            List<Row> rows = groups.stream()
                    .map(it -> new Row(it, survey.assess(it), survey.loadOf(it.getGroup())))
                    .filter(it -> !unhealthy || !it.health().isHealthy())
                    .sorted(order)
                    .limit(limit)
                    .toList();
            ObjectNode json = Json.object();
            ArrayNode all = json.putArray("groups");
            Table table = withLoad()
                    ? new Table(">group", "state", ">commands/s", ">queries/s", ">size", "hosts", "")
                    : new Table(">group", "state", "hosts", "");
            for (Row row : rows) {
                describe(row, all.addObject());
                table.row(cellsOf(row).toArray());
            }
            options.print(json, table.lines());
        });
    }

    private boolean withLoad() {
        return load || sort != null;
    }

    private Comparator<Row> order() {
        if (sort == null) {
            return Comparator.comparingLong(it -> it.group().getGroup());
        }
        ToDoubleFunction<ReplicaLoad> key = switch (sort) {
            case "busiest" -> it -> it.getCommandsPerSecond() + it.getQueriesPerSecond();
            case "largest" -> ReplicaLoad::getBytes;
            default ->
                throw new ParameterException(
                        spec.commandLine(), "--sort must be busiest or largest, not '" + sort + "'");
        };
        return Comparator.<Row>comparingDouble(
                        it -> it.load().map(key::applyAsDouble).orElse(-1.0))
                .reversed();
    }

    private static List<ListGroupsResponse.Group> allGroups(KvClient client) {
        List<ListGroupsResponse.Group> groups = new ArrayList<>();
        ListGroupsRequest.Builder request = ListGroupsRequest.newBuilder().setLimit(PAGE);
        while (true) {
            ListGroupsResponse page = client.callIdempotent(GroupsGrpc.getListMethod(), request.build());
            groups.addAll(page.getGroupsList());
            if (page.getGroupsCount() < PAGE) {
                return groups;
            }
            request.setAfter(page.getGroups(PAGE - 1).getGroup());
        }
    }

    /** The catalog has only the placements, so each host is asked about its replicas. */
    private ClusterSurvey survey(KvClient client) {
        ClusterSurvey survey = new ClusterSurvey(OptionalLong.empty(), List.of());
        HostStatusRequest.Builder request =
                HostStatusRequest.newBuilder().setWithReplicas(true).setWithLoad(withLoad());
        for (HostPort endpoint : options.allHosts(client)) {
            try {
                LongFunction<HostStatusResponse> pageAfter = after -> client.askAt(
                        endpoint,
                        GroupsGrpc.getHostStatusMethod(),
                        request.setAfter(after).build());
                survey.addHostWithReplicas(pageAfter.apply(0), pageAfter);
            } catch (KvClientException e) {
                // The other hosts say whether it is down.
                survey.addSilent(endpoint);
            }
        }
        if (!survey.unaskedHosts().isEmpty()) {
            options.err()
                    .println("The replicas on hosts " + GroupCommand.joined(survey.unaskedHosts())
                            + " were not checked: add their addresses to --endpoints.");
        }
        return survey;
    }

    private void describe(Row row, ObjectNode json) {
        ListGroupsResponse.Group group = row.group();
        ArrayNode faults = GroupCommand.describe(json, group.getGroup(), group.getHostsList())
                .put("moving", group.getMoving())
                .put("degraded", group.getLostHostsCount() > 0)
                .put("state", word(row.health().state()))
                .put("criticalZone", group.getCriticalZone().isEmpty() ? null : group.getCriticalZone())
                .putArray("faults");
        row.health()
                .faults()
                .forEach((node, fault) -> faults.addObject().put("node", node).put("fault", word(fault)));
        if (withLoad()) {
            json.put(
                            "commandsPerSecond",
                            row.load().map(ReplicaLoad::getCommandsPerSecond).orElse(null))
                    .put(
                            "queriesPerSecond",
                            row.load().map(ReplicaLoad::getQueriesPerSecond).orElse(null))
                    .put("bytes", bytesOf(row).orElse(null));
        }
    }

    private List<Object> cellsOf(Row row) {
        ListGroupsResponse.Group group = row.group();
        List<String> notes = new ArrayList<>();
        row.health().faults().forEach((node, fault) -> notes.add("host " + node + " " + fault.description()));
        if (row.health().differs()) {
            notes.add("the states of its replicas differ");
        }
        if (group.getMoving() && row.health().state() != GroupAssessment.State.MOVING) {
            notes.add("it is still moving");
        }
        if (!group.getCriticalZone().isEmpty()) {
            notes.add("the loss of zone " + group.getCriticalZone() + " would stop it");
        }
        List<Object> cells =
                new ArrayList<>(List.of(group.getGroup(), word(row.health().state())));
        if (withLoad()) {
            cells.add(row.load()
                    .map(it -> NumberFormats.rate(it.getCommandsPerSecond()))
                    .orElse(""));
            cells.add(row.load()
                    .map(it -> NumberFormats.rate(it.getQueriesPerSecond()))
                    .orElse(""));
            cells.add(bytesOf(row).map(StatusTable::size).orElse(""));
        }
        cells.add(GroupCommand.joined(group.getHostsList()));
        cells.add(String.join(";  ", notes));
        return cells;
    }

    private static Optional<Long> bytesOf(Row row) {
        return row.load().map(ReplicaLoad::getBytes).filter(it -> it >= 0);
    }

    private static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}

package dev.seaworthy.cli.client;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.seaworthy.cli.common.NumberFormats;
import dev.seaworthy.etcd.ReplicaDetails;
import dev.seaworthy.etcd.ReplicaDetails.ServiceLog;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Says whether the logs of typed services carry outcomes or commands. Says nothing unless a replica has reported it.
 */
final class ServiceLogSummary {
    private static final String FIELD = "serviceLog";
    private static final String OUTCOMES = "only the leader runs the rules.";
    private static final String COMMANDS = "every replica runs the rules, and halts at a bug in them.";

    private ServiceLogSummary() {}

    /** Adds what a replica has reported to its row. */
    static void addToRow(ReplicaDetails replica, ObjectNode row) {
        if (isReported(replica.getServiceLog())) {
            row.put(FIELD, word(replica.getServiceLog()));
        }
    }

    /** Reports on the members of a cluster, or on the replicas of one group. */
    static void reportOne(List<ReplicaReport> replicas, boolean onHosts, ObjectNode json, PrintWriter text) {
        latest(replicas).ifPresent(log -> {
            json.put(FIELD, word(log));
            text.println(
                    switch (log) {
                        case OUTCOMES -> "The log has outcomes: " + OUTCOMES;
                        case COMMANDS ->
                            "The log has commands: " + COMMANDS + advice("It", onHosts ? "hosts" : "members");
                        default -> "The log has neither commands nor outcomes yet.";
                    });
        });
    }

    /** Reports on all groups of hosts. */
    static void reportGroups(Map<Long, List<ReplicaReport>> groups, ObjectNode json, PrintWriter text) {
        Map<ServiceLog, List<Long>> byLog = new EnumMap<>(ServiceLog.class);
        groups.forEach((group, replicas) -> latest(replicas)
                .ifPresent(log ->
                        byLog.computeIfAbsent(log, key -> new ArrayList<>()).add(group)));
        if (byLog.isEmpty()) {
            return;
        }
        List<Long> commands = byLog.getOrDefault(ServiceLog.COMMANDS, List.of());
        int outcomes = byLog.getOrDefault(ServiceLog.OUTCOMES, List.of()).size();
        int undecided = byLog.getOrDefault(ServiceLog.UNDECIDED, List.of()).size();
        ArrayNode ids = json.putObject("serviceLogs")
                .put("outcomes", outcomes)
                .put("commands", commands.size())
                .put("undecided", undecided)
                .putArray("groupsWithCommands");
        commands.forEach(ids::add);
        if (outcomes > 0) {
            text.println("The log has outcomes in " + NumberFormats.count(outcomes, "group") + ": " + OUTCOMES);
        }
        if (!commands.isEmpty()) {
            text.println("The log has commands in " + NumberFormats.count(commands.size(), "group") + ": " + COMMANDS
                    + advice("A group", "hosts"));
        }
        if (undecided > 0) {
            text.println("The log has neither commands nor outcomes yet in " + NumberFormats.count(undecided, "group")
                    + ".");
        }
    }

    private static String advice(String subject, String processes) {
        return " " + subject + " switches to outcomes as soon as one of the upgraded " + processes + " leads.";
    }

    /** A replica that lags reports an earlier stage, so the highest one is that of the group. */
    private static Optional<ServiceLog> latest(List<ReplicaReport> replicas) {
        return replicas.stream()
                .map(it -> it.details().getServiceLog())
                .filter(ServiceLogSummary::isReported)
                .max(Comparator.comparingInt(ServiceLog::getNumber));
    }

    private static boolean isReported(ServiceLog log) {
        return log != ServiceLog.NOT_REPORTED && log != ServiceLog.UNRECOGNIZED;
    }

    private static String word(ServiceLog log) {
        return log.name().toLowerCase(Locale.ROOT);
    }
}

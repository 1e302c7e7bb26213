package dev.seaworthy.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.seaworthy.cli.common.Table;
import dev.seaworthy.etcd.ReplicaDetails;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The members that {@code seaworthy status} has asked, as a table. */
final class StatusTable {
    /** The columns for the members of a cluster with one group. */
    static final String MEMBERS = ">member endpoint role >term >commit >applied >lag disk >size version";

    /** The columns for the replicas of one group of many. */
    static final String REPLICAS = ">member endpoint role >term >commit >applied >lag state";

    /** The columns for hosts of many groups. */
    static final String HOSTS = ">host endpoint role >groups >leaders >leaderless >quiet >halted";

    private static final String NOTHING = "-";
    private static final String[] UNITS = {"B", "KiB", "MiB", "GiB", "TiB"};
    private static final double UNIT = 1024;

    private final ArrayNode members;
    private final String[] heads;

    /** @param members each as the command's JSON has it */
    StatusTable(ArrayNode members, String columns) {
        // The last column has no head, and holds the errors.
        heads = (columns + " ").split(" ", -1);
        this.members = members;
    }

    /** Says of each member that answered how far it is behind the furthest. */
    void addLag() {
        long committed = 0;
        for (JsonNode member : members) {
            committed = Math.max(committed, member.path("commitIndex").asLong());
        }
        for (JsonNode member : members) {
            if (member.hasNonNull("appliedIndex")) {
                ((ObjectNode) member)
                        .put(
                                "lag",
                                Math.max(
                                        0,
                                        committed - member.path("appliedIndex").asLong()));
            }
        }
    }

    /** Adds the last entry of a replica's log to its row, if it has reported that. */
    static void addLogEnd(ReplicaDetails replica, ObjectNode row) {
        if (replica.hasSelf()) {
            row.put("lastTerm", replica.getLastTerm()).put("lastIndex", replica.getLastIndex());
        }
    }

    /** What is wrong with how many, in one line; empty where nothing is. */
    String problemSummary() {
        int silent = 0;
        int complaining = 0;
        for (JsonNode member : members) {
            if (!isReachable(member)) {
                silent++;
            } else if (!member.path("errors").isEmpty()) {
                complaining++;
            }
        }
        List<String> parts = new ArrayList<>();
        if (silent > 0) {
            parts.add(silent + " of " + members.size() + (silent == 1 ? " does not answer" : " do not answer"));
        }
        if (complaining > 0) {
            parts.add(complaining + " of " + members.size()
                    + (complaining == 1 ? " reports a problem" : " report a problem"));
        }
        return String.join(", ", parts);
    }

    Stream<String> lines() {
        Table table = new Table(heads);
        members.forEach(member -> table.row(
                Stream.of(heads).map(it -> cell(member, it.replace(">", ""))).toArray()));
        return table.lines();
    }

    private static String cell(JsonNode member, String column) {
        return switch (column) {
            case "" -> errors(member);
            case "member", "host" -> member.path("node").asText(NOTHING);
            case "role" -> isReachable(member) ? member.path("role").asText(NOTHING) : "unreachable";
            case "commit", "applied" -> member.path(column + "Index").asText(NOTHING);
            case "size" ->
                member.has("bytesOnDisk") ? size(member.path("bytesOnDisk").asLong()) : NOTHING;
            default -> member.path(column).asText(NOTHING);
        };
    }

    private static String errors(JsonNode member) {
        List<String> errors = new ArrayList<>();
        member.path("errors").forEach(error -> errors.add(error.asText()));
        if (member.has("lastIndex") && member.path("leader").asLong() == 0) {
            errors.add("its log ends in term " + member.get("lastTerm") + " at index " + member.get("lastIndex"));
        }
        return String.join("; ", errors);
    }

    private static boolean isReachable(JsonNode member) {
        return member.path("reachable").asBoolean();
    }

    static String size(long bytes) {
        double left = (double) bytes;
        int unit = 0;
        while (left >= UNIT && unit < UNITS.length - 1) {
            left /= UNIT;
            unit++;
        }
        return String.format(Locale.ROOT, unit == 0 ? "%.0f %s" : "%.1f %s", left, UNITS[unit]);
    }
}

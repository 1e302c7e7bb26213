package dev.seaworthy.cli.client;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.ClientOptions;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.common.Json;
import dev.seaworthy.cli.common.TerminalEscaper;
import dev.seaworthy.etcd.groups.GroupsGrpc;
import dev.seaworthy.etcd.groups.PlanRequest;
import dev.seaworthy.etcd.groups.PlanResponse;
import dev.seaworthy.server.group.PlanCalls;
import dev.seaworthy.service.remote.KvClient;
import dev.seaworthy.service.remote.KvClientException;
import java.io.PrintWriter;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Option;

/** The options of the commands that begin a plan. Shows the plan, begins it, and follows it to its end. */
final class PlanOptions {
    static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private static final long PROGRESS_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final String ROW = "%6s  %8s  %8s%n";

    @Option(names = "--dry-run", description = "Print the plan and its first 1,000 moves, and change nothing.")
    private boolean isDryRun;

    @Option(names = "--no-wait", description = "Return when the plan has begun. 'host list' shows its progress.")
    private boolean returnsEarly;

    @Option(
            names = "--moves",
            paramLabel = "N",
            description = "How many groups move at a time, from 1 to 1,000; default: 32.")
    private Integer movesMax;

    /** @throws BadInputException with this explanation, if one of the options is given */
    void reject(String why) {
        if (isDryRun || returnsEarly || movesMax != null) {
            throw new BadInputException(why + ": leave out --dry-run, --no-wait and --moves");
        }
    }

    /** Returns the exit code. */
    int run(PlanRequest.Builder goal, ClientOptions options) {
        if (movesMax != null && (movesMax < 1 || movesMax > PlanCalls.MOVES_MAX)) {
            throw new BadInputException("--moves must be from 1 to " + PlanCalls.MOVES_MAX + ", not " + movesMax);
        }
        PlanRequest request = goal.setMovesMax(movesMax == null ? 0 : movesMax)
                .setDryRun(isDryRun)
                .build();
        return options.run(client -> {
            PlanResponse plan = client.callIdempotent(GroupsGrpc.getPlanMethod(), request);
            if (!options.json()) {
                print(plan, options.out());
            }
            String state = isDryRun ? "planned" : "begun";
            String message = isDryRun ? "Nothing was changed." : "The plan has begun. See 'seaworthy host list'.";
            if (!isDryRun && !returnsEarly) {
                try {
                    Optional<String> missed = follow(client, request, options);
                    state = missed.isEmpty() ? "done" : "incomplete";
                    message = missed.map(it -> "The plan has ended, but " + it + ". Repeat this command.")
                            .orElse("Done.");
                } catch (KvClientException e) {
                    state = "unknown";
                    message = "The plan goes on, but its progress is unknown: "
                            + TerminalEscaper.inMessages().text(e.getMessage()) + ". See 'seaworthy host list'.";
                }
            }
            options.print(describe(plan).put("state", state), message);
            return switch (state) {
                case "incomplete" -> ExitCode.UNAVAILABLE;
                case "unknown" -> ExitCode.UNKNOWN;
                default -> ExitCode.CLEAN;
            };
        });
    }

    /** Waits for the end of the plan, which may have been cancelled. Returns what it has missed of its goal. */
    private static Optional<String> follow(KvClient client, PlanRequest request, ClientOptions options) {
        String printed = "";
        long printedNanos = System.nanoTime();
        HostReport hosts = HostReport.of(client);
        for (; hosts.response().hasPlan(); hosts = HostReport.of(client)) {
            if (!options.json()
                    && !hosts.progress().equals(printed)
                    && System.nanoTime() - printedNanos > PROGRESS_NANOS) {
                printed = hosts.progress();
                printedNanos = System.nanoTime();
                options.out().println(printed);
                options.out().flush();
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
        if (request.getGoal() == PlanRequest.Goal.REBALANCE) {
            int left = client.callIdempotent(
                            GroupsGrpc.getPlanMethod(),
                            request.toBuilder().setDryRun(true).build())
                    .getMoves();
            return left == 0 ? Optional.empty() : Optional.of("groups (" + left + ") should still move");
        }
        return hosts.find(request.getNode())
                .filter(it -> it.getReplicas() > 0 || request.getGoal() == PlanRequest.Goal.REPLACE)
                .map(it -> "host " + it.getNode()
                        + (it.getReplicas() > 0
                                ? " still has replicas (" + it.getReplicas() + ")"
                                : " was not removed"));
    }

    private void print(PlanResponse plan, PrintWriter out) {
        out.println("Groups to move: " + plan.getMoves());
        out.printf(Locale.ROOT, ROW, "host", "replicas", "planned");
        plan.getLoadsList().forEach(it -> out.printf(Locale.ROOT, ROW, it.getNode(), it.getBefore(), it.getAfter()));
        if (isDryRun) {
            plan.getFirstMovesList()
                    .forEach(it -> out.println(
                            "Group " + it.getGroup() + " moves from " + GroupCommand.joined(it.getFromList()) + " to "
                                    + GroupCommand.joined(it.getToList()) + "."));
        }
        if (plan.getCriticalGroups() > 0) {
            out.println("Groups that the loss of one zone would stop afterwards: " + plan.getCriticalGroups()
                    + ". Each needs replicas in three zones.");
        }
        out.flush();
    }

    private static ObjectNode describe(PlanResponse plan) {
        ObjectNode json = Json.object().put("moves", plan.getMoves()).put("criticalGroups", plan.getCriticalGroups());
        ArrayNode hosts = json.putArray("hosts");
        plan.getLoadsList()
                .forEach(it -> hosts.addObject()
                        .put("node", it.getNode())
                        .put("before", it.getBefore())
                        .put("after", it.getAfter()));
        ArrayNode moves = json.putArray("firstMoves");
        for (PlanResponse.Move move : plan.getFirstMovesList()) {
            ObjectNode one = moves.addObject().put("group", move.getGroup());
            move.getFromList().forEach(one.putArray("from")::add);
            move.getToList().forEach(one.putArray("to")::add);
        }
        return json;
    }
}

package dev.seaworthy.sim.server.client;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.server.api.ApplicationRequest;
import dev.seaworthy.server.api.MaintenanceRequest;
import dev.seaworthy.server.api.MemberList;
import dev.seaworthy.server.api.MemberRequest;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.watch.WatchCommand;
import dev.seaworthy.server.watch.WatchReply;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.oracle.ghost.MemberName;
import dev.seaworthy.sim.scenario.Variation;
import dev.seaworthy.sim.server.SimServer;
import dev.seaworthy.sim.server.oracle.CallFormatter;
import java.util.List;

/** Operations on the members, and on a single member. Stateless. */
final class AdminWorkload {
    private AdminWorkload() {}

    static void changeMembers(Operation operation, ClientLibrary library) {
        DrawSequence draws = operation.draws;
        Configuration configuration = operation.world.configuration();
        long any = draws.percent(10) ? 99 : draws.oneOf(configuration.members()).nodeId();
        long learner = configuration.learners().isEmpty()
                ? any
                : draws.oneOf(configuration.learners()).nodeId();
        switch (draws.below(12)) {
            case 0, 1 -> operation.perform(library, new MemberRequest.ListMembers(draws.percent(50)));
            case 2, 3, 4 -> add(operation, library);
            case 5 -> operation.perform(library, new MemberRequest.Remove(learner));
            case 6 -> operation.perform(library, new MemberRequest.Promote(learner, draws.percent(50) ? 0 : any));
            case 7 -> operation.perform(library, new MemberRequest.Promote(learner, 0));
            case 8 -> operation.perform(library, bind(operation, learner, SimServer.url(learner, 2380)));
            case 9 -> operation.perform(library, new MaintenanceRequest.MoveLeader(any));
            default -> {
                String name = draws.oneOf(List.of("", "", "renamed", "line\nbreak"));
                operation.perform(library, new MemberRequest.Update(any, name, urls(operation), urls(operation)));
            }
        }
    }

    /** Adds a member, and gives it the disk of the machine with its node id. Without such a machine, removes it. */
    private static void add(Operation operation, ClientLibrary library) {
        MemberRequest.Add add = new MemberRequest.Add(urls(operation), operation.draws.percent(40));
        operation.begin(() -> CallFormatter.of(add));
        library.call(operation, add, outcome -> {
            if (!(outcome instanceof Outcome.Done<MemberList> done) || operation.draws.percent(20)) {
                operation.end(outcome);
                return;
            }
            long node = done.value().addedNodeId();
            library.call(
                    operation,
                    node > operation.world.scenario().nodes()
                            ? new MemberRequest.Remove(node)
                            : bind(operation, node, add.peerUrls().get(0)),
                    operation::end);
        });
    }

    /** Asks for a machine's disk to become a member: as {@code init --join} does, or as a node without data does. */
    private static MemberRequest bind(Operation operation, long node, String peerUrl) {
        long diskId = diskOf(operation, node);
        return operation.number % 2 == 0
                ? new MemberRequest.Rebind(node, diskId)
                : new MemberRequest.Join(
                        peerUrl, diskId, operation.world.spec().stress() == null ? List.of() : List.of(node));
    }

    private static long diskOf(Operation operation, long node) {
        return node > operation.world.scenario().nodes()
                ? MemberName.first((int) node).diskId()
                : operation.world.member((int) node).diskId();
    }

    private static List<String> urls(Operation operation) {
        return switch (operation.draws.below(10)) {
            case 0, 1 -> List.of();
            case 2 -> List.of("no URL");
            case 3 -> List.of(SimServer.url(1, 2380));
            default -> List.of(SimServer.url(100L + operation.client, (int) operation.number));
        };
    }

    /** Takes several backups, or one that it often cancels while its checkpoint is written. */
    static void backUp(Operation operation, ClientLibrary library) {
        if (operation.world.scenario().replica().has(Variation.OVERLAPPING_BACKUPS) && operation.draws.percent(50)) {
            StressWorkload.burst(operation.withLongTimeout(), library, new MaintenanceRequest.Capture());
            return;
        }
        long cancelNanos =
                operation.draws.between(1, operation.world.scenario().limits().electionTimeoutMinNanos()) / 3 + 1;
        (operation.draws.percent(40) ? operation.withCancellation(cancelNanos) : operation)
                .perform(library, new MaintenanceRequest.Capture());
    }

    static void maintain(Operation operation, ClientLibrary library) {
        int kind = operation.draws.below(9);
        if (kind >= 7) {
            probeWatchStream(operation, library.channel());
            return;
        }
        operation.perform(
                library,
                switch (kind) {
                    case 0 -> new MaintenanceRequest.GetStatus();
                    case 1 -> new MaintenanceRequest.Alarm(operation.draws.percent(50));
                    case 2 -> new MaintenanceRequest.CheckRoot();
                    case 3 -> new MaintenanceRequest.TakeSnapshot();
                    case 4 -> new ApplicationRequest.Query(new byte[] {1}, operation.draws.percent(50));
                    default -> new MaintenanceRequest.Capture(operation.number % 2 == 0);
                });
    }

    /** Sends arbitrary requests on a watch stream, also invalid ones. The member's replies are judged at the member. */
    private static void probeWatchStream(Operation operation, Channel channel) {
        DrawSequence draws = operation.draws;
        operation.begin(() -> "probe a watch stream");
        Channel.StreamListener listener = new Channel.StreamListener() {
            @Override
            public void onReply(WatchReply reply) {}

            @Override
            public void onOutcome(Outcome<Void> outcome) {
                operation.end(outcome);
            }

            @Override
            public void onConnectionLost(boolean sent) {
                operation.end("connection lost");
            }
        };
        int node = 1 + draws.below(operation.world.scenario().nodes());
        Channel.Attempt attempt = channel.watch(operation, node, draws.percent(50), listener, stream -> {
            for (int left = draws.below(6); left > 0; left--) {
                stream.send(watchCommand(operation));
            }
            if (draws.percent(50)) {
                stream.halfClose();
            }
        });
        operation.after(draws.between(1, operation.units(4)), () -> {
            attempt.cancel();
            operation.end("closed");
        });
    }

    private static WatchCommand watchCommand(Operation operation) {
        DrawSequence draws = operation.draws;
        KeyRange empty = new KeyRange(new byte[] {'z'}, new byte[] {'a'});
        return switch (draws.below(8)) {
            case 0 -> new WatchCommand.Unknown();
            case 1 -> new WatchCommand.RequestProgress();
            case 2, 3 -> new WatchCommand.Cancel(draws.below(3));
            default ->
                new WatchCommand.Create(
                        draws.below(3),
                        draws.percent(10) ? empty : KeyWorkload.keys(operation).range(),
                        draws.oneOf(List.of(-1L, 0L, 1L, operation.store().revision() + 5)),
                        new WatchCommand.Options(true, true, draws.percent(50), true, draws.percent(50)));
        };
    }
}

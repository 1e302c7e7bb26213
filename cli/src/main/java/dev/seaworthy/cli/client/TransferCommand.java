package dev.seaworthy.cli.client;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.ClientOptions;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.common.HostPortConverter;
import dev.seaworthy.cli.common.Json;
import dev.seaworthy.etcd.ClusterGrpc;
import dev.seaworthy.etcd.MaintenanceGrpc;
import dev.seaworthy.etcd.Member;
import dev.seaworthy.etcd.MemberListRequest;
import dev.seaworthy.etcd.MoveLeaderRequest;
import dev.seaworthy.etcd.StatusRequest;
import dev.seaworthy.etcd.groups.GroupTransferRequest;
import dev.seaworthy.etcd.groups.GroupTransferResponse;
import dev.seaworthy.etcd.groups.GroupsGrpc;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.service.remote.KvClient;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code seaworthy transfer}: another member leads. */
@Command(
        name = "transfer",
        description = "Transfer the leadership of a running cluster to another voter.",
        footer = "0 success, 2 refused, 4 no member can be reached, none leads, or the target did not "
                + "take over in time.")
public final class TransferCommand implements Callable<Integer> {
    @Parameters(
            paramLabel = "ID",
            arity = "0..1",
            description = "The node that takes over; default: the first voter that does not lead; "
                    + "with --group, the best placed one.")
    private Long target;

    @Mixin
    private GroupOption group;

    @Mixin
    private ClientOptions options;

    /** Where the leadership is, and where it is to go. */
    private record Plan(long leader, HostPort leaderAt, long target) {}

    @Override
    public Integer call() {
        if (group.isGiven()) {
            return options.perform(this::transferGroup);
        }
        Plan[] plan = new Plan[1];
        int code = options.perform(client -> plan[0] = plan(client));
        if (code != ExitCode.CLEAN) {
            return code;
        }
        Plan wanted = plan[0];
        if (wanted.leader() == wanted.target()) {
            printResult(wanted.leader(), wanted.target());
            return ExitCode.CLEAN;
        }
        return options.runAt(List.of(wanted.leaderAt()), client -> {
            MoveLeaderRequest request =
                    MoveLeaderRequest.newBuilder().setTargetID(wanted.target()).build();
            var _ = client.askAt(wanted.leaderAt(), MaintenanceGrpc.getMoveLeaderMethod(), request);
            printResult(wanted.leader(), wanted.target());
            return ExitCode.CLEAN;
        });
    }

    private void transferGroup(KvClient client) {
        if (target != null && target < 1) {
            throw new BadInputException("node ids begin at 1, not at " + target);
        }
        GroupTransferRequest request = GroupTransferRequest.newBuilder()
                .setGroup(group.id())
                .setTarget(target == null ? 0 : target)
                .build();
        GroupTransferResponse done = client.callIdempotent(GroupsGrpc.getTransferMethod(), request);
        printResult(done.getFrom(), done.getTo());
    }

    private Plan plan(KvClient client) {
        MemberListRequest linearizable =
                MemberListRequest.newBuilder().setLinearizable(true).build();
        List<Member> members = client.callIdempotent(ClusterGrpc.getMemberListMethod(), linearizable)
                .getMembersList();
        long leader = client.callIdempotent(MaintenanceGrpc.getStatusMethod(), StatusRequest.getDefaultInstance())
                .getLeader();
        HostPort leaderAt = members.stream()
                .filter(it -> it.getID() == leader && it.getClientURLsCount() > 0)
                .map(it -> new HostPortConverter().convert(it.getClientURLs(0)))
                .findFirst()
                .orElseThrow(
                        () -> new BadInputException("the client address of the leader is unknown: node " + leader));
        long to = target != null
                ? voter(members)
                : members.stream()
                        .filter(it -> !it.getIsLearner() && it.getID() != leader)
                        .mapToLong(Member::getID)
                        .findFirst()
                        .orElseThrow(() -> new BadInputException("node " + leader + " is the only voter"));
        return new Plan(leader, leaderAt, to);
    }

    private long voter(List<Member> members) {
        for (Member member : members) {
            if (member.getID() == target && !member.getIsLearner()) {
                return target;
            }
            if (member.getID() == target) {
                throw new BadInputException("node " + target
                        + " is a learner and cannot lead: promote it first, with 'seaworthy member promote " + target
                        + "'");
            }
        }
        throw new BadInputException("node " + target + " is not a member; see 'seaworthy member list'");
    }

    private void printResult(long from, long to) {
        String did = from == to ? " is already the leader." : " has handed over to node " + to + ".";
        options.print(Json.object().put("from", from).put("to", to), "Node " + from + did);
    }
}

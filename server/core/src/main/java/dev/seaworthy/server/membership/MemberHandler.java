package dev.seaworthy.server.membership;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.kv.Identity;
import dev.seaworthy.kv.members.MemberDirectory;
import dev.seaworthy.kv.members.MemberRecord;
import dev.seaworthy.server.access.AccessRules;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.MemberList;
import dev.seaworthy.server.api.MemberRequest;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.call.ActiveCall;
import dev.seaworthy.server.call.RetryPolicy;
import dev.seaworthy.server.forward.MemberListCodec;
import dev.seaworthy.server.leader.LeaderTask;
import dev.seaworthy.server.read.ReplicaRead;
import dev.seaworthy.server.state.ServerContext;
import dev.seaworthy.server.write.Write;
import dev.seaworthy.server.write.Writer;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Serves the {@link MemberRequest}s. */
public record MemberHandler(ServerContext server, Writer writer) {

    /** The write for a change. This member does not wait to apply it: a removed member never would. */
    static Write<MemberList> write(MemberRequest.Change change, Identity user) {
        return new Write<>(
                new LeaderTask.MemberChange(change, user),
                (result, leaderId) -> result.map(MemberListCodec::decode),
                false);
    }

    /** Lists the members. */
    public void list(MemberRequest.ListMembers request, ActiveCall<MemberList> call) {
        Runnable answer = () -> call.end(server.done(new MemberDescriptions(server.options())
                .list(server.raft().configuration(), server.store().directory(), 0)));
        if (request.serializable()) {
            answer.run();
        } else {
            ReplicaRead.barrier(server, call, answer);
        }
    }

    /** Changes the members, through the leader. */
    public void change(MemberRequest.Change request, ActiveCall<MemberList> call) {
        writer.write(call, write(request, call.user()));
    }

    /**
     * Binds the disk of a joining node to its member. This member only finds the node id, after a barrier, so that it
     * knows every member that was added before. The leader decides whether that member has run, also if it has this
     * disk already: the caller's directory may be an old copy.
     */
    public void join(MemberRequest.Join request, ActiveCall<MemberList> call) {
        ReplicaRead.barrier(server, call, () -> {
            Optional<Long> nodeId = nodeAt(request.peerUrl());
            List<Long> certified = request.certifiedNodeIds();
            if (nodeId.isEmpty()) {
                call.reject(Cause.MEMBER_NOT_FOUND);
            } else if (!certified.isEmpty() && !certified.contains(nodeId.get())) {
                call.reject(Cause.PERMISSION_DENIED);
            } else {
                bind(request, new Member(nodeId.get(), request.diskId()), call);
            }
        });
    }

    private Optional<Long> nodeAt(String peerUrl) {
        UnaryOperator<String> parseUrl = server.ports().parseUrl();
        String address = parseUrl.apply(peerUrl);
        return server.raft().configuration().members().stream()
                .filter(member -> address != null
                        && peerUrls(member).stream().map(parseUrl).anyMatch(address::equals))
                .map(Member::nodeId)
                .findFirst();
    }

    private List<String> peerUrls(Member member) {
        MemberDirectory records = server.store().directory();
        MemberRecord record = records.of(member.nodeId());
        // After an interrupted attempt, the record has another disk id than the configuration.
        return new MemberDescriptions(server.options())
                .describe(records, record == null ? member : record.member())
                .peerUrls();
    }

    private void bind(MemberRequest.Join request, Member joining, ActiveCall<MemberList> call) {
        MemberRequest.Rebind rebind = new MemberRequest.Rebind(joining.nodeId(), joining.diskId());
        writer.write(call.scope(), write(rebind, AccessRules.root(server.view().auth())), outcome -> {
            if (RetryPolicy.isRootStale(outcome)) {
                join(request, call);
                return;
            }
            Outcome<MemberList> own = outcome.map(list -> new MemberList(
                    list.members().stream()
                            .filter(it -> it.member().equals(joining))
                            .toList(),
                    0));
            // Another change of this member may have followed at once.
            boolean superseded = own instanceof Outcome.Done<MemberList> done
                    && done.value().members().isEmpty();
            call.end(superseded ? new Outcome.Unknown<>(Cause.TIMED_OUT) : own);
        });
    }
}

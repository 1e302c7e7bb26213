package dev.seaworthy.server.membership;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.MembershipChange;
import dev.seaworthy.engine.core.Status;
import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.kv.members.MemberCodec;
import dev.seaworthy.kv.members.MemberCommand;
import dev.seaworthy.kv.members.MemberRecord;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.MemberList;
import dev.seaworthy.server.api.MemberRequest;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.call.SeededIds;
import dev.seaworthy.server.forward.MemberListCodec;
import dev.seaworthy.server.leader.LeaderTask;
import dev.seaworthy.server.leader.Proposer;
import dev.seaworthy.server.leader.TaskExecutor;
import dev.seaworthy.server.read.ReplicaRead;
import dev.seaworthy.server.state.ServerContext;
import java.util.function.Consumer;

/**
 * One change of the members on the leader: a barrier, the checks, and then up to three steps in the log. The change is
 * computed from one configuration, and the engine refuses it if that is no longer in force.
 */
public final class MemberChangeExecution {
    private final ServerContext server;
    private final Proposer proposer;
    private final LeaderTask.MemberChange task;
    private final long term;
    private final Consumer<Outcome<byte[]>> listener;
    private final MemberDescriptions descriptions;

    /** Null until the barrier is passed. */
    private MembershipRules rules;

    /** Prepares an execution as {@link TaskExecutor#execute} describes it. */
    public MemberChangeExecution(
            ServerContext server,
            Proposer proposer,
            LeaderTask.MemberChange task,
            long term,
            Consumer<Outcome<byte[]>> listener) {
        this.server = server;
        this.proposer = proposer;
        this.task = task;
        this.term = term;
        this.listener = listener;
        descriptions = new MemberDescriptions(server.options());
    }

    /** Starts the execution, which takes the disk id of a new member from {@code ids}. */
    public void start(SeededIds ids) {
        Status replica = server.raft().status();
        // No change can be computed from a configuration that is about to change.
        if (replica.configuration().isJoint() || !replica.configurationCommitted()) {
            reject(Cause.NO_LEADER);
            return;
        }
        // A new leader may not yet have applied the latest records, or that the caller has lost the role root.
        ReplicaRead.detachedBarrier(server, read -> {
            if (read.cause() != null || !server.leads(term)) {
                reject(read.cause() == null ? Cause.NO_LEADER : read.cause());
                return;
            }
            rules = new MembershipRules(
                    replica,
                    server.store().directory(),
                    descriptions,
                    server.ports().parseUrl());
            Cause denied = task.rejectionCause(server.view().auth());
            Cause objection = denied == null ? rules.rejectionCause(task.change()) : denied;
            if (objection == null) {
                execute(task.change(), ids);
            } else {
                reject(objection);
            }
        });
    }

    private void execute(MemberRequest.Change change, SeededIds ids) {
        switch (change) {
            case MemberRequest.Add add -> add(add, ids.next());
            case MemberRequest.Remove remove -> remove(rules.member(remove.nodeId()));
            case MemberRequest.Promote promote ->
                promote(rules.member(promote.nodeId()), rules.member(promote.replaces()));
            case MemberRequest.Update update -> update(update);
            case MemberRequest.Rebind rebind ->
                rebind(rules.member(rebind.nodeId()), new Member(rebind.nodeId(), rebind.diskId()));
        }
    }

    /** A new member is always a learner at first: until it runs, a voter would only make a quorum harder to reach. */
    private void add(MemberRequest.Add add, long diskId) {
        write(new MemberCommand.Enroll(rules.highestNodeId(), diskId, add.peerUrls(), !add.staysLearner()), record -> {
            long nodeId = record.member().nodeId();
            configure(
                    rules.configuration().withLearner(record.member()),
                    new MemberCommand.Forget(nodeId),
                    () -> succeed(nodeId));
        });
    }

    private void remove(Member member) {
        configureWithout(member, rules.withoutNode(member.nodeId()));
    }

    private void configureWithout(Member leaving, Configuration target) {
        // A node id counts as used only once it has had a record.
        introduce(rules.evidenceOf(leaving), () -> configure(target, null, this::finishRemoval));
    }

    /** @param replaced null if the voters are to be one more */
    private void promote(Member learner, Member replaced) {
        if (replaced == null) {
            configure(rules.configuration().withVoter(learner), null, () -> succeed(0));
        } else {
            configureWithout(replaced, rules.configuration().replacing(replaced, learner));
        }
    }

    private void update(MemberRequest.Update update) {
        Member member = rules.member(update.nodeId());
        MemberRecord changed = new MemberRecord(member, update.name(), update.peerUrls(), update.clientUrls(), false);
        introduce(rules.introduction(member), () -> write(new MemberCommand.Describe(changed), record -> succeed(0)));
    }

    /** Every data directory is created with a new disk id, so no two of them ever belong to the same member. */
    private void rebind(Member old, Member fresh) {
        if (old.equals(fresh)) {
            succeed(0);
            return;
        }
        MemberRecord before =
                MemberRecord.unnamed(rules.records().of(old.nodeId()).member());
        write(
                new MemberCommand.Describe(MemberRecord.unnamed(fresh)),
                record -> configure(
                        rules.configuration().without(old).withLearner(fresh),
                        new MemberCommand.Describe(before),
                        () -> succeed(0)));
    }

    /** Completes a record from the configuration file, unless {@code introduction} is null. Overwrites nothing. */
    private void introduce(MemberRecord introduction, Runnable next) {
        if (introduction == null) {
            next.run();
        } else {
            write(new MemberCommand.Introduce(introduction), record -> next.run());
        }
    }

    private void write(MemberCommand command, Consumer<MemberRecord> next) {
        byte[] bytes;
        try {
            bytes = MemberCodec.encode(command);
        } catch (IllegalArgumentException tooLarge) {
            reject(Cause.BAD_MEMBER_URLS);
            return;
        }
        proposer.proposeWithPriority(bytes, term, outcome -> {
            MemberRecord record =
                    outcome instanceof Outcome.Done<byte[]> done ? MemberCodec.decodeAnswer(done.value()) : null;
            if (record != null) {
                next.accept(record);
            } else if (outcome.cause() == null) {
                reject(Cause.TOO_MANY_LEARNERS);
            } else {
                listener.accept(outcome);
            }
        });
    }

    /** @param undo the command that takes back the change of a record if the engine refuses; null if there is none */
    private void configure(Configuration target, MemberCommand undo, Runnable next) {
        MembershipChange change = new MembershipChange(rules.replica().configurationIndex(), target);
        server.observer().onChangingMembership(change);
        proposer.changeMembership(change, term, outcome -> {
            server.observer().onMembershipOutcome(change, outcome);
            if (outcome instanceof ProposalOutcome.Committed) {
                next.run();
                return;
            }
            if (undo != null && outcome instanceof ProposalOutcome.Refused) {
                proposer.proposeWithPriority(MemberCodec.encode(undo), term, ignored -> {});
            }
            listener.accept(proposer.convert(outcome));
        });
    }

    /** The outcomes do not matter, because a record without a member is never shown. */
    private void finishRemoval() {
        rules.expiredRecords()
                .forEach(node -> proposer.proposeWithPriority(
                        MemberCodec.encode(new MemberCommand.Forget(node)), term, ignored -> {}));
        succeed(0);
    }

    private void succeed(long addedNodeId) {
        MemberList list =
                descriptions.list(server.raft().configuration(), server.store().directory(), addedNodeId);
        listener.accept(server.done(MemberListCodec.encode(list)));
    }

    private void reject(Cause cause) {
        listener.accept(new Outcome.Rejected<>(cause));
    }
}

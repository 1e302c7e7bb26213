package dev.seaworthy.service;

import com.google.protobuf.Message;
import dev.seaworthy.client.Certainty;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.MembershipChange;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.etcd.MemberAddRequest;
import dev.seaworthy.etcd.MemberAddResponse;
import dev.seaworthy.etcd.MemberPromoteRequest;
import dev.seaworthy.etcd.MemberPromoteResponse;
import dev.seaworthy.etcd.MemberRemoveRequest;
import dev.seaworthy.etcd.MemberRemoveResponse;
import dev.seaworthy.etcd.MemberUpdateRequest;
import dev.seaworthy.etcd.MemberUpdateResponse;
import dev.seaworthy.kv.members.MemberCodec;
import dev.seaworthy.kv.members.MemberCommand;
import dev.seaworthy.kv.members.MemberRecord;
import dev.seaworthy.node.RaftNode;
import java.security.SecureRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Executes membership changes on the leader. Each method's outcome is exact, and its result contains the serialized
 * response. A refusal with an etcd error fails the future.
 *
 * <p>A member's record is written before the member joins the configuration, so that all members know its address by
 * then, and deleted after the member has left. An interruption in between leaves an unused record. Each change is
 * computed from one configuration, and the engine refuses it if that is no longer in force.
 *
 * <p>Thread-safe.
 */
final class MembershipChanges {
    /** Characters that would steer a terminal or forge lines where a name is shown. */
    private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");

    private final RaftNode node;
    private final Requests requests;
    private final MemberAddresses addresses;
    private final MemberLists lists;
    private final SecureRandom random = new SecureRandom();

    MembershipChanges(RaftNode node, Requests requests, MemberAddresses addresses, MemberLists lists) {
        this.node = node;
        this.requests = requests;
        this.addresses = addresses;
        this.lists = lists;
    }

    /**
     * A new member always starts as a learner, even if it is to vote. It is promoted once it has caught up: until it
     * has been started, a voter would only make a quorum harder to reach.
     */
    CompletableFuture<ProposalOutcome> add(MemberAddRequest request) {
        return attempt(now -> {
            now.checkAdd(request.getPeerURLsList());
            MemberCommand enroll = new MemberCommand.Enroll(
                    now.highestNodeId(),
                    1 + (random.nextLong() >>> 2),
                    request.getPeerURLsList(),
                    !request.getIsLearner());
            return record(enroll).thenCompose(record -> {
                Member fresh = record.member();
                return change(now, now.configuration().withLearner(fresh))
                        .thenApply(outcome -> {
                            if (outcome instanceof ProposalOutcome.Refused) {
                                CompletableFuture<ProposalOutcome> unused = forget(fresh.nodeId());
                            }
                            return committed(outcome);
                        })
                        .thenCompose(done -> made(list -> MemberAddResponse.newBuilder()
                                .setHeader(list.header())
                                .setMember(list.member(fresh.nodeId()))
                                .addAllMembers(list.members())
                                .build()));
            });
        });
    }

    CompletableFuture<ProposalOutcome> remove(MemberRemoveRequest request) {
        return attempt(now -> {
            Configuration target = now.removing(request.getID());
            // A number counts as used only once it has had a record.
            boolean known = now.directory().of(request.getID()) != null;
            return introduce(known ? null : now.introduction(now.member(request.getID())))
                    .thenCompose(done -> change(now, target).thenApply(MembershipChanges::committed))
                    .thenCompose(done -> forget(request.getID()))
                    .thenCompose(done -> made(list -> MemberRemoveResponse.newBuilder()
                            .setHeader(list.header())
                            .addAllMembers(list.members())
                            .build()));
        });
    }

    CompletableFuture<ProposalOutcome> promote(MemberPromoteRequest request) {
        return attempt(now -> change(now, now.promoting(request.getID(), request.getReplaces()))
                .thenApply(MembershipChanges::committed)
                .thenCompose(done -> request.getReplaces() == 0
                        ? CompletableFuture.completedFuture(null)
                        : forget(request.getReplaces()))
                .thenCompose(done -> made(list -> MemberPromoteResponse.newBuilder()
                        .setHeader(list.header())
                        .addAllMembers(list.members())
                        .build())));
    }

    CompletableFuture<ProposalOutcome> update(MemberUpdateRequest request) {
        return attempt(now -> {
            if (request.getDiskID() != 0) {
                return rebind(now, request.getID(), request.getDiskID());
            }
            if (INVISIBLE.matcher(request.getName()).find()) {
                throw Certainty.notExecuted(EtcdErrors.BAD_MEMBER_NAME);
            }
            Member member = now.member(request.getID());
            boolean nothingElse = request.getName().isEmpty() && request.getClientURLsCount() == 0;
            if (request.getPeerURLsCount() > 0 || nothingElse) {
                now.checkUrls(request.getPeerURLsList(), request.getID());
            }
            if (request.getClientURLsCount() > 0) {
                MemberUrls.parse(request.getClientURLsList());
            }
            MemberRecord said = new MemberRecord(
                    member, request.getName(), request.getPeerURLsList(), request.getClientURLsList(), false);
            // First completes the record from the configuration files. This never overwrites a concurrent change.
            return introduce(now.introduction(member))
                    .thenCompose(done -> record(new MemberCommand.Describe(said)))
                    .thenCompose(done -> updated());
        });
    }

    /**
     * Changes a learner's disk id. Every data directory is created with a new disk id, which is registered here. So no
     * two directories ever belong to the same member, and only the latest one belongs to a member at all.
     */
    private CompletionStage<ProposalOutcome> rebind(MembershipView now, long nodeId, long diskId) {
        Configuration target = now.rebinding(nodeId, diskId);
        MemberRecord before = MemberRecord.nameless(now.directory().of(nodeId).member());
        MemberRecord fresh = MemberRecord.nameless(new Member(nodeId, diskId));
        return record(new MemberCommand.Describe(fresh))
                .thenCompose(done -> change(now, target))
                .thenApply(outcome -> {
                    if (outcome instanceof ProposalOutcome.Refused) {
                        CompletableFuture<MemberRecord> unused = record(new MemberCommand.Describe(before));
                    }
                    return committed(outcome);
                })
                .thenCompose(done -> updated());
    }

    /** @param introduction null if there is nothing to add to the member's record */
    private CompletableFuture<MemberRecord> introduce(MemberRecord introduction) {
        return introduction == null
                ? CompletableFuture.completedFuture(null)
                : record(new MemberCommand.Introduce(introduction));
    }

    /** Goes on if this member leads, once it has applied everything that was acknowledged so far. */
    CompletableFuture<ProposalOutcome> whenCurrent(Supplier<CompletionStage<ProposalOutcome>> next) {
        return attempt(now -> next.get());
    }

    /** The steps of a request, given the current membership. */
    private interface Steps {
        CompletionStage<ProposalOutcome> from(MembershipView now);
    }

    private CompletableFuture<ProposalOutcome> attempt(Steps steps) {
        CompletableFuture<ProposalOutcome> outcome = new CompletableFuture<>();
        CompletableFuture<ProposalOutcome> unused = node.status()
                .thenCompose(status -> {
                    // Fail before the linearizable read contacts a leader if this member does not lead.
                    MembershipView.of(status, addresses.directory(), addresses);
                    return requests.readMembers(false)
                            .thenCompose(records -> steps.from(MembershipView.of(status, records, addresses)));
                })
                .whenComplete((done, failure) -> {
                    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
                    if (cause instanceof Ended ended) {
                        outcome.complete(ended.outcome());
                    } else if (cause != null) {
                        outcome.completeExceptionally(cause);
                    } else {
                        outcome.complete(done);
                    }
                });
        return outcome;
    }

    private CompletableFuture<ProposalOutcome> change(MembershipView now, Configuration target) {
        return node.changeMembership(new MembershipChange(now.replica().configurationIndex(), target));
    }

    /** Executes a command that returns a record. */
    private CompletableFuture<MemberRecord> record(MemberCommand command) {
        byte[] bytes;
        try {
            bytes = MemberCodec.encode(command);
        } catch (IllegalArgumentException tooLarge) {
            throw Certainty.notExecuted(EtcdErrors.BAD_MEMBER_URLS);
        }
        return requests.propose(bytes).thenApply(outcome -> {
            MemberRecord record = MemberCodec.decodeAnswer(committed(outcome).result());
            if (record == null) {
                throw Certainty.notExecuted(EtcdErrors.TOO_MANY_LEARNERS);
            }
            return record;
        });
    }

    /** Deletes a record. The outcome does not matter, because records without a member are never shown. */
    private CompletableFuture<ProposalOutcome> forget(long nodeId) {
        return requests.propose(MemberCodec.encode(new MemberCommand.Forget(nodeId)));
    }

    private static ProposalOutcome.Committed committed(ProposalOutcome outcome) {
        if (outcome instanceof ProposalOutcome.Committed committed) {
            return committed;
        }
        throw new Ended(outcome);
    }

    private CompletableFuture<ProposalOutcome> updated() {
        return made(list -> MemberUpdateResponse.newBuilder()
                .setHeader(list.header())
                .addAllMembers(list.members())
                .build());
    }

    /** The response to a completed change. A failure to list the members must not look like a refusal of the change. */
    private CompletableFuture<ProposalOutcome> made(Function<MemberLists.MemberList, Message> response) {
        return lists.now(true)
                .handle((list, failure) -> failure == null
                        ? new ProposalOutcome.Committed(
                                null, response.apply(list).toByteArray())
                        : new ProposalOutcome.Unknown(Reason.QUERY_FAILED));
    }
}

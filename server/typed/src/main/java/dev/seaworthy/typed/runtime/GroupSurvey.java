package dev.seaworthy.typed.runtime;

import dev.seaworthy.client.StateMachineException.Kind;
import dev.seaworthy.client.StateMachineHandle;
import dev.seaworthy.typed.CallFailedException;
import dev.seaworthy.typed.CallFailedException.Reason;
import dev.seaworthy.typed.RejectedException;
import dev.seaworthy.typed.runtime.ShardAdministration.Evidence;
import dev.seaworthy.typed.runtime.ShardAdministration.Sample;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;

/**
 * One check of a client's number of groups. Group 1 usually settles it, by its stored number or by its keys. Otherwise
 * all groups are sampled, and then the following ones for as long as they run the same service. Changes nothing.
 */
final class GroupSurvey {
    static final Contract ADMINISTRATION = Contract.of(ShardAdministration.class);

    static final int CALLS_PENDING_MAX = 64;
    private static final int FURTHER_GROUPS_MAX = 16_384;

    /** The result for a number that is not refused. */
    enum Verdict {
        /** Group 1 has stored this number. */
        STORED,
        /** No number is stored, and the rows allow this one. */
        POSSIBLE,
        /** The leader of a group runs release 0.6.0, which cannot tell. */
        UNKNOWN
    }

    /** The answer of one group; the evidence is null after a failure. */
    private record Answer(int groupId, Evidence evidence, Throwable failure) {}

    private final int claimed;
    private final LongFunction<? extends StateMachineHandle> groups;
    private final List<Sample> samples = new ArrayList<>();
    private String service;

    GroupSurvey(int claimed, LongFunction<? extends StateMachineHandle> groups) {
        this.claimed = claimed;
        this.groups = groups;
    }

    /** Fails with a {@link CallFailedException} that is never {@code UNKNOWN}. */
    CompletableFuture<Verdict> run() {
        return ask(1).thenCompose(first -> {
            if (first.failure() != null) {
                requireUnknownMethod(1, first.failure());
                return CompletableFuture.completedFuture(Verdict.UNKNOWN);
            } else if (first.evidence().groups() > 0) {
                return CompletableFuture.completedFuture(accept(first.evidence().groups(), Verdict.STORED, ""));
            }
            service = first.evidence().service();
            samples.addAll(first.evidence().tables());
            int proven = GroupInference.byFirstGroup(samples, claimed);
            return proven > 0 ? CompletableFuture.completedFuture(accept(proven, Verdict.POSSIBLE, "")) : askFrom(2);
        });
    }

    /** Further groups are asked in growing batches, because usually there is none. */
    private CompletableFuture<Verdict> askFrom(int first) {
        int count = Math.min(CALLS_PENDING_MAX, first <= claimed ? claimed - first + 1 : first - claimed);
        CompletableFuture<Verdict> done = CompletableFuture.completedFuture(null);
        for (int groupId = first; groupId < first + count; groupId++) {
            CompletableFuture<Answer> answer = ask(groupId);
            done = done.thenCompose(verdict ->
                    verdict == null ? answer.thenApply(this::take) : CompletableFuture.completedFuture(verdict));
        }
        return done.thenCompose(
                verdict -> verdict == null ? askFrom(first + count) : CompletableFuture.completedFuture(verdict));
    }

    /** Returns null if the next group is needed. */
    private Verdict take(Answer answer) {
        boolean isFurther = answer.groupId() > claimed;
        if (isFurther && (isOfSomethingElse(answer) || answer.groupId() > claimed + FURTHER_GROUPS_MAX)) {
            int likely = GroupInference.byAllGroups(samples, claimed, answer.groupId() - 1);
            String remedy = likely < claimed
                    ? ". If the other groups are only still empty, write a row directly to group " + claimed
                    : ". If the further groups belong to something else, create the client with"
                            + " ServiceClient.of(type, shards.router(), shards::group)";
            return accept(likely, Verdict.POSSIBLE, remedy);
        } else if (answer.failure() == null) {
            samples.addAll(answer.evidence().tables());
        } else if (!isMissing(answer.failure())) {
            requireUnknownMethod(answer.groupId(), answer.failure());
            return Verdict.UNKNOWN;
        }
        return null;
    }

    /** A state machine of bytes refuses the query, or gives an answer that cannot be read. */
    private boolean isOfSomethingElse(Answer answer) {
        return answer.failure() == null
                ? !answer.evidence().service().equals(service)
                : !(answer.failure() instanceof CallFailedException e) || isMissing(e) || e.kind() == Kind.UNKNOWN;
    }

    /** Whether the server has refused the query before any service has seen it. */
    private static boolean isMissing(Throwable failure) {
        return failure instanceof CallFailedException e && e.kind() == Kind.REFUSED && e.getCause() != null;
    }

    private Verdict accept(int actual, Verdict verdict, String remedy) {
        if (actual != claimed) {
            String reason = KeyGuard.mismatch(new Shard(1, actual), new Shard(1, claimed));
            throw new CallFailedException(Reason.OTHER_GROUP, reason + remedy, null);
        }
        return verdict;
    }

    private CompletableFuture<Answer> ask(int groupId) {
        StateMachineHandle group;
        try {
            group = Objects.requireNonNull(groups.apply(groupId));
        } catch (RuntimeException noSuchGroup) {
            if (groupId <= claimed) {
                throw noSuchGroup;
            }
            return CompletableFuture.completedFuture(new Answer(groupId, null, noSuchGroup));
        }
        return send(group, "$evidence", (long) groupId)
                .handle((evidence, failure) -> new Answer(groupId, (Evidence) evidence, failure));
    }

    static CompletableFuture<Object> send(StateMachineHandle group, String method, Object... arguments) {
        return Caller.of(ADMINISTRATION, group)
                .send(new Invocation(ADMINISTRATION.methods().get(method), List.of(arguments)));
    }

    /** Throws the failure of a call of {@link ShardAdministration}, unless the group does not know the method. */
    static void requireUnknownMethod(long groupId, Throwable failure) {
        if (failure instanceof RejectedException) {
            throw new CallFailedException(Reason.OTHER_GROUP, failure.getMessage(), null);
        } else if (failure instanceof CallFailedException e && (e.kind() != Kind.REFUSED || isMissing(e))) {
            throw new CallFailedException(
                    e.kind() == Kind.REFUSED ? Kind.REFUSED : Kind.UNAVAILABLE,
                    "group " + groupId + " has not confirmed the number of groups: " + e.getMessage(),
                    e);
        }
    }
}

package dev.seaworthy.service;

import com.google.protobuf.Message;
import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.etcd.AuthGrpc;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.LeaseGrpc;
import io.grpc.MethodDescriptor;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A request that changes something.
 *
 * @param method the gRPC method
 * @param request the client's message
 * @param attempt executes the request on this member, which succeeds only on the leader. Called again after a transient
 *     refusal. May fail with the status for the client
 * @param answer converts the outcome's result to the response; throws if the result is a refusal
 * @param forwarded whether another member has forwarded the request
 * @param answerBytes finds out about how much memory the answer takes while it is built and sent; called once, before
 *     the first attempt
 */
record Mutation<Q extends Message, R extends Message>(
        MethodDescriptor<Q, R> method,
        Q request,
        Supplier<CompletableFuture<ProposalOutcome>> attempt,
        Function<byte[], R> answer,
        boolean forwarded,
        Supplier<CompletableFuture<Long>> answerBytes) {
    /** Services whose answers tell of the store: the member that answers must have come as far as they say. */
    private static final Set<String> OF_STORE = Set.of(KVGrpc.SERVICE_NAME, LeaseGrpc.SERVICE_NAME);

    static final Supplier<CompletableFuture<Long>> SMALL_ANSWER = () -> CompletableFuture.completedFuture(0L);

    /** The revision that a member must have applied before it passes on this answer of the leader. */
    long seenAt(R answer) {
        // A renewal changes nothing that a member reads locally, and must succeed even if that member applies nothing.
        return OF_STORE.contains(method.getServiceName()) && !is(LeaseGrpc.getSeaworthyRenewMethod())
                ? Headers.revision(answer)
                : 0;
    }

    /** Whether this changes what a member reads locally without raising the revision: users, roles or the history. */
    boolean changesStateWithoutRevision() {
        return AuthGrpc.SERVICE_NAME.equals(method.getServiceName()) || is(KVGrpc.getCompactMethod());
    }

    private boolean is(MethodDescriptor<?, ?> other) {
        return method.getFullMethodName().equals(other.getFullMethodName());
    }

    /** A mutation with a small answer. */
    Mutation(
            MethodDescriptor<Q, R> method,
            Q request,
            Supplier<CompletableFuture<ProposalOutcome>> attempt,
            Function<byte[], R> answer,
            boolean forwarded) {
        this(method, request, attempt, answer, forwarded, SMALL_ANSWER);
    }
}

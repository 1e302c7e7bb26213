package dev.seaworthy.service;

import dev.seaworthy.client.Certainty;
import io.grpc.Status;
import java.util.Base64;
import java.util.concurrent.CompletableFuture;

/** The password in a request that adds a user or changes its password: in plain text, or hashed by the client. */
final class NewPassword {
    /**
     * Forwarded as the plain text beside a hash. A leader of release 0.2.0 ignores the hash and would set the empty
     * password; it rejects this one as too long.
     */
    private static final String SEE_HASH = "-".repeat(Passwords.BYTES_MAX) + "hashedPassword";

    private final String plain;
    /** Null if the client has sent plain text. */
    private final String hash;

    private NewPassword(String plain, String hash) {
        this.plain = plain;
        this.hash = hash;
    }

    /**
     * Reads the fields of a request. As in etcd, plain text takes precedence.
     *
     * @throws io.grpc.StatusRuntimeException if the hash is malformed
     */
    static NewPassword of(String password, String hashedPassword) {
        return !hashedPassword.isEmpty() && (password.isEmpty() || password.equals(SEE_HASH))
                ? new NewPassword(SEE_HASH, Passwords.decodeHash(hashedPassword))
                : new NewPassword(password, null);
    }

    /** Replaces an empty password by a random one: in etcd, a change to the empty password prevents all logins. */
    NewPassword unusableIfEmpty() {
        return plain.isEmpty() ? new NewPassword(Base64.getEncoder().encodeToString(Tokens.secret()), null) : this;
    }

    /** The field {@code password} of the request for the leader. */
    String toForward() {
        return plain;
    }

    /** Returns the hash to store. */
    CompletableFuture<String> hash(Passwords passwords) {
        return hash == null ? passwords.hash(plain) : CompletableFuture.completedFuture(hash);
    }

    /** Fails with the true cause if a leader has rejected {@link #SEE_HASH}, and otherwise with the same failure. */
    <T> CompletableFuture<T> explain(Throwable failure) {
        boolean olderLeader =
                hash != null && EtcdErrors.says(Status.fromThrowable(failure), EtcdErrors.PASSWORD_TOO_LONG);
        return CompletableFuture.failedFuture(
                olderLeader ? Certainty.notExecuted(EtcdErrors.LEADER_LACKS_HASHED_PASSWORD) : failure);
    }
}

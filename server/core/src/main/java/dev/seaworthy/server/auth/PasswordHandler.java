package dev.seaworthy.server.auth;

import dev.seaworthy.kv.AuthCommand;
import dev.seaworthy.kv.AuthState;
import dev.seaworthy.kv.Identity;
import dev.seaworthy.kv.User;
import dev.seaworthy.server.api.AuthRequest;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.Credentials;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.call.ActiveCall;
import dev.seaworthy.server.call.JobQueue;
import dev.seaworthy.server.call.RetryPolicy;
import dev.seaworthy.server.port.Cryptography;
import dev.seaworthy.server.port.Workers;
import dev.seaworthy.server.read.ReplicaRead;
import dev.seaworthy.server.state.ServerContext;
import dev.seaworthy.server.write.Write;
import dev.seaworthy.server.write.Writer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.function.Consumer;

/**
 * Serves the requests with a password. Hashing is slow on purpose, so workers do it, and requests wait for their turn:
 * after a restart, all clients log in at once.
 */
public final class PasswordHandler {
    /** bcrypt ignores what comes after these. */
    private static final int BYTES_MAX = 72;

    private final ServerContext server;
    private final Writer writer;
    private final TokenLeases tokens;
    private final Cryptography cryptography;
    private final JobQueue jobs;

    /** Creates a handler. */
    public PasswordHandler(ServerContext server, Writer writer, TokenLeases tokens) {
        this.server = server;
        this.writer = writer;
        this.tokens = tokens;
        cryptography = server.ports().cryptography();
        jobs = new JobQueue(Workers.Kind.PASSWORD, server.limits().users().hashingMax(), server.ports());
    }

    /** How many passwords are being hashed, or wait for that. */
    public int jobCount() {
        return jobs.count();
    }

    /** Logs a user in. */
    public void authenticate(AuthRequest.Authenticate request, ActiveCall<Credentials.Token> call) {
        ReplicaRead.detachedBarrier(server, read -> {
            if (read.cause() != null) {
                call.reject(RetryPolicy.forReconnect(read.cause()));
            } else if (!server.view().auth().enabled()) {
                call.reject(Cause.AUTHENTICATION_DISABLED);
            } else if (!call.isEnded()) {
                checkPassword(request, call);
            }
        });
    }

    private void checkPassword(AuthRequest.Authenticate request, ActiveCall<Credentials.Token> call) {
        AuthState auth = server.view().auth();
        User user = auth.user(request.user());
        String hash = user == null ? "" : user.passwordHash();
        Outcome.Done<Void> read = server.done(null);
        jobs.run(
                call,
                () -> cryptography.matches(request.password(), hash),
                matches -> call.end(
                        matches
                                ? read.map(none -> tokens.issue(new Identity(user.name(), user.since()), auth))
                                : new Outcome.Rejected<>(Cause.AUTHENTICATION_FAILED)),
                call::reject);
    }

    /** Adds a user. */
    public void addUser(AuthRequest.AddUser request, ActiveCall<Void> call) {
        Consumer<String> add = hash -> write(new AuthCommand.AddUser(request.user(), hash), call);
        if (request.password() == null) {
            add.accept("");
        } else {
            hash(request.password(), call, add);
        }
    }

    /** Replaces a password. */
    public void changePassword(AuthRequest.ChangePassword request, ActiveCall<Void> call) {
        AuthRequest.Password password = request.password().text().isEmpty()
                ? new AuthRequest.Password(Base64.getEncoder().encodeToString(cryptography.secret()), false)
                : request.password();
        hash(
                password,
                call,
                hash -> ReplicaRead.barrier(server, call, () -> {
                    User user = server.view().auth().user(request.user());
                    boolean passwordless = user != null && user.passwordHash().isEmpty();
                    write(new AuthCommand.ChangePassword(request.user(), passwordless ? "" : hash), call);
                }));
    }

    private void hash(AuthRequest.Password password, ActiveCall<Void> call, Consumer<String> next) {
        if (password.hashed()) {
            next.accept(password.text());
        } else if (password.text().getBytes(StandardCharsets.UTF_8).length > BYTES_MAX) {
            call.reject(Cause.PASSWORD_TOO_LONG);
        } else {
            jobs.run(call, () -> cryptography.hash(password.text()), next, call::reject);
        }
    }

    private void write(AuthCommand command, ActiveCall<Void> call) {
        writer.write(call, Write.of(command, call.user(), reply -> null));
    }
}

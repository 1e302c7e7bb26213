package dev.seaworthy.service;

import dev.seaworthy.kv.AuthCommand;
import dev.seaworthy.kv.AuthState;
import dev.seaworthy.kv.User;
import dev.seaworthy.server.api.AuthRequest;
import dev.seaworthy.server.api.Call;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.Credentials;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.api.Request;
import dev.seaworthy.service.call.CoreCalls;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.concurrent.DaemonThreads;
import dev.seaworthy.storage.files.Directories;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the user root and enables authentication in a new cluster, with the calls of a client. A founder does so
 * before it opens its client ports. A file in its data directory says that this is still to be done, so a founder may
 * be killed at any time, and all founders may do it at once.
 *
 * <p>An existing cluster is never changed, because that would lock out its clients. Not part of the supported API.
 *
 * @param origin the name of the setting, for the log
 * @param password called only in a new cluster
 */
@ApiStatus.Internal
public record RootUser(String origin, Supplier<String> password) {
    private static final Logger LOG = LoggerFactory.getLogger(RootUser.class);
    private static final String PENDING = "root-pending";
    private static final long PAUSE_MILLIS = 200;

    /** The connections of clients are numbered from 1. */
    private static final long CONNECTION = 0;

    /**
     * Marks the data of a founder, before it is complete. The file has the revision of the users just before
     * authentication is enabled. A later one shows that this is done, even if an operator has disabled it again.
     *
     * @param initial the users with which the cluster begins
     */
    public static void markPending(Path data, AuthState initial) {
        User root = initial.user(User.ROOT);
        long revision = initial.revision() + (root == null ? 2 : root.isRoot() ? 0 : 1);
        try {
            Directories.replace(data.resolve(PENDING), Long.toString(revision).getBytes(StandardCharsets.US_ASCII));
        } catch (IOException e) {
            throw new StoreException("no data directory could be made at " + data, e);
        }
    }

    /** Removes a founder's mark: authentication has been enabled, or the founder starts without a password. */
    public static void clearPending(Path data) throws IOException {
        if (Files.deleteIfExists(data.resolve(PENDING))) {
            Directories.sync(data);
        }
    }

    /** Starts a server as {@link KvServer#start} does. A founder blocks until authentication is enabled. */
    public KvServer start(ServerSettings settings) throws IOException {
        return new KvServer(settings, calls -> prepare(calls, settings.directory));
    }

    private void prepare(CoreCalls calls, Path data) throws IOException {
        if (Files.notExists(data.resolve(PENDING))) {
            DaemonThreads.factory("seaworthy-root")
                    .newThread(() -> warnIfDisabled(calls))
                    .start();
            return;
        }

        LOG.info("enabling authentication for {} before serving clients; this needs a quorum", origin);
        AuthRequest.Password secret = new AuthRequest.Password(password.get(), false);
        Cause failure = null;
        long revision = pendingRevision(data);
        for (AuthRequest.AuthStatus status = status(calls);
                !status.enabled() && status.revision() <= revision;
                status = status(calls)) {
            if (failure != null) {
                LOG.warn("authentication is not enabled yet: {}", failure);
                pause();
            }
            // A step that another founder, or an earlier attempt, has taken is rejected.
            Cause added =
                    call(calls, new AuthRequest.AddUser(User.ROOT, secret)).cause();
            call(calls, new AuthRequest.Change(new AuthCommand.GrantRole(User.ROOT, User.ROOT)));
            Cause enabled = call(calls, new AuthRequest.Enable()).cause();
            failure = enabled == null || added == null ? enabled : added;
        }
        clearPending(data);
        warnIfDisabled(calls);
    }

    private static long pendingRevision(Path data) throws IOException {
        try {
            return Long.parseLong(Files.readString(data.resolve(PENDING), StandardCharsets.ISO_8859_1));
        } catch (NumberFormatException e) {
            throw new IOException(data.resolve(PENDING) + " is damaged: delete it, and run 'seaworthy auth enable'", e);
        }
    }

    private void warnIfDisabled(CoreCalls calls) {
        try {
            if (!status(calls).enabled()) {
                LOG.warn(
                        "authentication is DISABLED: {} enables it only in a new cluster. When all clients have"
                                + " credentials, run 'seaworthy user add root', 'seaworthy user grant-role root root'"
                                + " and 'seaworthy auth enable'",
                        origin);
            }
        } catch (IOException stopped) {
            LOG.debug("the state of authentication is unknown", stopped);
        }
    }

    /** Waits for a quorum. */
    private static AuthRequest.AuthStatus status(CoreCalls calls) throws IOException {
        while (true) {
            Outcome<AuthRequest.AuthStatus> status = call(calls, new AuthRequest.GetAuthStatus());
            if (status instanceof Outcome.Done<AuthRequest.AuthStatus> done) {
                return done.value();
            } else if (status.cause() == Cause.STOPPED) {
                throw new IOException("the node has stopped before authentication was enabled; its log says why");
            }
            pause();
        }
    }

    private static <R> Outcome<R> call(CoreCalls calls, Request<R> request) {
        CompletableFuture<Outcome<R>> result = new CompletableFuture<>();
        // These calls reserve no response budget, so they need not be closed.
        calls.submit(Call.of(request, Credentials.NONE, CONNECTION), (outcome, reserved) -> result.complete(outcome));
        return result.join();
    }

    private static void pause() throws InterruptedIOException {
        try {
            Thread.sleep(PAUSE_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for a quorum");
        }
    }
}

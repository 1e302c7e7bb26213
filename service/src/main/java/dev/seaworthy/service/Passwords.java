package dev.seaworthy.service;

import dev.seaworthy.client.Certainty;
import io.grpc.Context;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.springframework.security.crypto.bcrypt.BCrypt;

/**
 * Hashes and compares passwords, on threads of their own because it is slow on purpose. Requests wait for their turn:
 * after a restart, all clients log in at once. Thread-safe.
 */
final class Passwords {
    /** As in etcd, which reads our hashes and we read its. */
    private static final int COST = 10;
    /** bcrypt ignores what comes after these. */
    static final int BYTES_MAX = 72;

    private static final Pattern HASH = Pattern.compile("\\$2[aby]?\\$(0[4-9]|[12][0-9]|3[01])\\$[./A-Za-z0-9]{53}");

    private static final int THREADS = Math.max(2, Runtime.getRuntime().availableProcessors());
    private static final int WAITING_MAX = 16_384;
    private static final long IDLE_SECONDS = 10;

    /** That of a random password, for users who do not exist: they must not be recognizable by a quick answer. */
    private static final String NOBODYS = "$2a$10$3g9v87aiSgX26Iq9vjJkW.Hbug240YWPNlwGrAPbKMRYx9LU2Yfs.";

    private final ThreadPoolExecutor pool;

    Passwords(ThreadFactory threads) {
        pool = new ThreadPoolExecutor(
                THREADS, THREADS, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(WAITING_MAX), threads);
        pool.allowCoreThreadTimeOut(true);
    }

    /** Returns the salted hash of a password. */
    CompletableFuture<String> hash(String password) {
        byte[] bytes = password.getBytes(StandardCharsets.UTF_8);
        if (bytes.length > BYTES_MAX) {
            throw Certainty.notExecuted(EtcdErrors.PASSWORD_TOO_LONG);
        }
        return run(() -> BCrypt.hashpw(bytes, BCrypt.gensalt(COST)));
    }

    /**
     * Whether a password has this hash.
     *
     * @param hash null or empty if there is no password, which takes as long as a wrong one
     * @param call if it is cancelled before its turn, nothing is compared and the result is false
     */
    CompletableFuture<Boolean> matches(String password, String hash, Context call) {
        byte[] all = password.getBytes(StandardCharsets.UTF_8);
        // etcd 3.4 accepts longer passwords, and its users keep theirs when they are moved here.
        byte[] bytes = Arrays.copyOf(all, Math.min(all.length, BYTES_MAX));
        boolean possible = hash != null && HASH.matcher(hash).matches();
        return run(() -> !call.isCancelled() && BCrypt.checkpw(bytes, possible ? hash : NOBODYS) && possible);
    }

    /**
     * Decodes the {@code hashedPassword} of a request.
     *
     * @throws io.grpc.StatusRuntimeException unless it is a bcrypt hash in base64
     */
    static String decodeHash(String base64) {
        String hash;
        try {
            hash = new String(Base64.getDecoder().decode(base64), StandardCharsets.US_ASCII);
        } catch (IllegalArgumentException notBase64) {
            throw Certainty.notExecuted(EtcdErrors.BAD_HASHED_PASSWORD);
        }
        if (!HASH.matcher(hash).matches()) {
            throw Certainty.notExecuted(EtcdErrors.BAD_HASHED_PASSWORD);
        }
        return hash;
    }

    private <T> CompletableFuture<T> run(Supplier<T> work) {
        try {
            return CompletableFuture.supplyAsync(work, pool);
        } catch (RejectedExecutionException busy) {
            throw Certainty.notExecuted(EtcdErrors.TOO_MANY);
        }
    }

    void end() {
        pool.shutdownNow();
    }
}

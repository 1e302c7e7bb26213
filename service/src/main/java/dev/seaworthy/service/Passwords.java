package dev.seaworthy.service;

import dev.seaworthy.client.Certainty;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.springframework.security.crypto.bcrypt.BCrypt;

/**
 * Hashes and compares passwords. That is slow on purpose, so one thread does it, and refuses to be kept busy for more
 * than some seconds. Thread-safe.
 */
final class Passwords {
    /** As in etcd, which reads our hashes and we read its. */
    private static final int COST = 10;
    /** bcrypt ignores what comes after these. */
    private static final int BYTES_MAX = 72;

    private static final int WAITING_MAX = 64;
    private static final long IDLE_SECONDS = 10;

    /** That of a random password, for users who do not exist: they must not be recognizable by a quick answer. */
    private static final String NOBODYS = "$2a$10$3g9v87aiSgX26Iq9vjJkW.Hbug240YWPNlwGrAPbKMRYx9LU2Yfs.";

    private final ThreadPoolExecutor thread;

    Passwords(ThreadFactory threads) {
        thread = new ThreadPoolExecutor(
                1, 1, IDLE_SECONDS, TimeUnit.SECONDS, new ArrayBlockingQueue<>(WAITING_MAX), threads);
        thread.allowCoreThreadTimeOut(true);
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
     */
    CompletableFuture<Boolean> matches(String password, String hash) {
        byte[] bytes = password.getBytes(StandardCharsets.UTF_8);
        boolean possible = hash != null && !hash.isEmpty() && bytes.length <= BYTES_MAX;
        return run(() -> BCrypt.checkpw(possible ? bytes : new byte[0], possible ? hash : NOBODYS) && possible);
    }

    private <T> CompletableFuture<T> run(Supplier<T> work) {
        try {
            return CompletableFuture.supplyAsync(work, thread);
        } catch (RejectedExecutionException busy) {
            throw Certainty.notExecuted(EtcdErrors.TOO_MANY);
        }
    }

    void end() {
        thread.shutdownNow();
    }
}

package dev.seaworthy.service.protocol;

import dev.seaworthy.client.ExecutionTracker;
import dev.seaworthy.server.api.AuthRequest;
import dev.seaworthy.server.port.Cryptography;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.regex.Pattern;
import org.springframework.security.crypto.bcrypt.BCrypt;

/** Hashes passwords with bcrypt, and makes secrets. Thread-safe. */
public final class Passwords implements Cryptography {
    /** Also the default, as in etcd, which reads our hashes and we read its. */
    public static final int COST_MIN = 10;

    /** The highest cost that bcrypt has. */
    public static final int COST_MAX = 31;

    /** bcrypt ignores what comes after these. */
    private static final int BYTES_MAX = 72;

    private static final int SECRET_BYTES = 32;
    private static final Pattern HASH = Pattern.compile("\\$2[aby]?\\$(0[4-9]|[12][0-9]|3[01])\\$[./A-Za-z0-9]{53}");

    /** The salt and hash for users that do not exist: a fast response must not reveal them. */
    private static final String DUMMY_HASH = "3g9v87aiSgX26Iq9vjJkW.Hbug240YWPNlwGrAPbKMRYx9LU2Yfs.";

    private final SecureRandom random = new SecureRandom();
    private final int cost;

    /** Hashes with the default cost. */
    public Passwords() {
        this(COST_MIN);
    }

    /** @param cost from {@link #COST_MIN} to {@link #COST_MAX} */
    public Passwords(int cost) {
        this.cost = cost;
    }

    @Override
    public byte[] secret() {
        byte[] secret = new byte[SECRET_BYTES];
        random.nextBytes(secret);
        return secret;
    }

    @Override
    public String hash(String password) {
        return BCrypt.hashpw(password.getBytes(StandardCharsets.UTF_8), BCrypt.gensalt(cost));
    }

    @Override
    public boolean matches(String password, String hash) {
        byte[] all = password.getBytes(StandardCharsets.UTF_8);
        // etcd 3.4 accepts longer passwords, and its users keep theirs when they are moved here.
        byte[] bytes = Arrays.copyOf(all, Math.min(all.length, BYTES_MAX));
        boolean possible = HASH.matcher(hash).matches();
        return BCrypt.checkpw(bytes, possible ? hash : "$2a$" + cost + "$" + DUMMY_HASH) && possible;
    }

    /**
     * Reads the fields of a request. As in etcd, plain text takes precedence.
     *
     * @throws io.grpc.StatusRuntimeException if the hash is not a bcrypt hash in base64
     */
    public static AuthRequest.Password of(String password, String hashedPassword) {
        if (!password.isEmpty() || hashedPassword.isEmpty()) {
            return new AuthRequest.Password(password, false);
        }
        String hash;
        try {
            hash = new String(Base64.getDecoder().decode(hashedPassword), StandardCharsets.US_ASCII);
        } catch (IllegalArgumentException notBase64) {
            throw ExecutionTracker.notExecuted(EtcdErrors.BAD_HASHED_PASSWORD);
        }
        if (!HASH.matcher(hash).matches()) {
            throw ExecutionTracker.notExecuted(EtcdErrors.BAD_HASHED_PASSWORD);
        }
        return new AuthRequest.Password(hash, true);
    }
}

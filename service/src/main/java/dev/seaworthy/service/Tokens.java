package dev.seaworthy.service;

import dev.seaworthy.kv.AuthState;
import dev.seaworthy.kv.Identity;
import dev.seaworthy.kv.User;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.concurrent.TimeUnit;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The tokens by which users prove who they are after they have given their password. Members sign them with a key that
 * is part of the store, so every member knows the tokens of all others, and none has to remember any. A token consists
 * of the user's name, {@link User#since}, the second of cluster time in which it expires unless {@link TokenLeases}
 * extends it, and the signature. A new password or the deletion of the user invalidates it.
 */
final class Tokens {
    /** How long the token is valid with which a member forwards a request. */
    static final long TTL_SECONDS = 3600;

    private static final String ALGORITHM = "HmacSHA256";
    private static final int PARTS = 4;
    private static final int SECRET_BYTES = 32;

    private Tokens() {}

    /** Returns a new key for signing tokens. */
    static byte[] secret() {
        byte[] secret = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(secret);
        return secret;
    }

    /** Returns a token for a user. Permissions must matter in this state. */
    static String make(Identity user, AuthState auth, long clusterNanos, long ttlSeconds) {
        long end = TimeUnit.NANOSECONDS.toSeconds(clusterNanos) + ttlSeconds;
        String claim = text(user.user().getBytes(StandardCharsets.UTF_8)) + "." + user.since() + "." + end;
        return claim + "." + text(signature(claim, auth));
    }

    /** Returns the user whom a token names, or null if it is not valid in this state at any time. */
    static Identity verifyIgnoringExpiry(String token, AuthState auth) {
        int cut = token.lastIndexOf('.');
        String[] parts = token.split("\\.", -1);
        if (parts.length != PARTS) {
            return null;
        }
        byte[] expected = text(signature(token.substring(0, cut), auth)).getBytes(StandardCharsets.US_ASCII);
        if (!MessageDigest.isEqual(expected, parts[PARTS - 1].getBytes(StandardCharsets.UTF_8))) {
            return null;
        }
        String name = new String(Base64.getUrlDecoder().decode(parts[0]), StandardCharsets.UTF_8);
        Identity identity = new Identity(name, Long.parseLong(parts[1]));
        User user = auth.user(name);
        return user == null || user.since() != identity.since() ? null : identity;
    }

    /** The time until the expiry that is signed in a verified token; 0 or less if it has passed. */
    static long leftNanos(String token, long clusterNanos) {
        int end = token.lastIndexOf('.');
        long lastSecond = Long.parseLong(token, token.lastIndexOf('.', end - 1) + 1, end, 10);
        return TimeUnit.SECONDS.toNanos(lastSecond + 1) - clusterNanos;
    }

    /** A number that identifies a token, and that only members can compute. */
    static long fingerprint(String token, AuthState auth) {
        return ByteBuffer.wrap(signature(token, auth)).getLong();
    }

    private static String text(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    private static byte[] signature(String claim, AuthState auth) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(auth.secret(), ALGORITHM));
            return mac.doFinal(claim.getBytes(StandardCharsets.UTF_8));
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("every Java has " + ALGORITHM, impossible);
        }
    }
}

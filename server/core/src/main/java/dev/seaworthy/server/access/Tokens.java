package dev.seaworthy.server.access;

import dev.seaworthy.kv.AuthState;
import dev.seaworthy.kv.Identity;
import dev.seaworthy.kv.User;
import dev.seaworthy.server.api.Credentials;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The tokens with which users authenticate after they have logged in with their password. Members sign them with a key
 * that is part of the store, so every member can verify the tokens of all others, and none has to store any. A token
 * consists of the user's name, {@link User#since}, the second of cluster time in which it expires unless a lease
 * extends it, and the signature. A new password or the deletion of the user invalidates it.
 *
 * <p>All methods require a state in which authentication is enabled.
 */
public final class Tokens {
    private static final long SECOND_NANOS = 1_000_000_000;
    private static final String ALGORITHM = "HmacSHA256";
    private static final int PARTS = 4;

    private Tokens() {}

    /** Returns a token for a user. */
    public static Credentials.Token issue(Identity user, AuthState auth, long clusterNanos, long ttlSeconds) {
        long lastSecond = clusterNanos / SECOND_NANOS + ttlSeconds;
        String claim = base64(user.user().getBytes(StandardCharsets.UTF_8)) + "." + user.since() + "." + lastSecond;
        return new Credentials.Token(claim + "." + base64(signature(claim, auth)));
    }

    /** Returns the user whom a token names, or null if it is not valid in this state at any time. */
    public static Identity verifyIgnoringExpiry(Credentials.Token token, AuthState auth) {
        String[] parts = token.text().split("\\.", -1);
        if (parts.length != PARTS) {
            return null;
        }
        String claim = token.text().substring(0, token.text().lastIndexOf('.'));
        byte[] expected = base64(signature(claim, auth)).getBytes(StandardCharsets.US_ASCII);
        if (!MessageDigest.isEqual(expected, parts[PARTS - 1].getBytes(StandardCharsets.UTF_8))) {
            return null;
        }
        String name = new String(Base64.getUrlDecoder().decode(parts[0]), StandardCharsets.UTF_8);
        Identity identity = new Identity(name, Long.parseLong(parts[1]));
        User user = auth.user(name);
        return user == null || user.since() != identity.since() ? null : identity;
    }

    /** The time until the expiry that is signed in a verified token; 0 or less if it has passed. */
    public static long leftNanos(Credentials.Token token, long clusterNanos) {
        String text = token.text();
        int end = text.lastIndexOf('.');
        long lastSecond = Long.parseLong(text, text.lastIndexOf('.', end - 1) + 1, end, 10);
        return (lastSecond + 1) * SECOND_NANOS - clusterNanos;
    }

    /** A number that identifies a token, and that only members can compute. */
    public static long fingerprint(Credentials.Token token, AuthState auth) {
        return ByteBuffer.wrap(signature(token.text(), auth)).getLong();
    }

    private static String base64(byte[] bytes) {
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

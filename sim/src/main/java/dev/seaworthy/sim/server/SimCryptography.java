package dev.seaworthy.sim.server;

import dev.seaworthy.server.port.Cryptography;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.server.oracle.Passwords;
import java.nio.ByteBuffer;

/** Secrets from the seed, and password hashes that take no time. */
public record SimCryptography(DrawSequence draws) implements Cryptography {
    private static final int SECRET_BYTES = 32;

    @Override
    public byte[] secret() {
        ByteBuffer secret = ByteBuffer.allocate(SECRET_BYTES);
        while (secret.hasRemaining()) {
            secret.putLong(draws.between(1, Long.MAX_VALUE));
        }
        return secret.array();
    }

    @Override
    public String hash(String password) {
        return Passwords.hash(password);
    }

    @Override
    public boolean matches(String password, String hash) {
        return Passwords.matches(password, hash);
    }
}

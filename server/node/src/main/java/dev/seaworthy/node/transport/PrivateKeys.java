package dev.seaworthy.node.transport;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads private keys from PEM texts: PKCS#8, PKCS#1 (RSA) and SEC 1 (EC). The JDK reads only PKCS#8, which is one of
 * the other two plus an algorithm identifier (RFC 5208, section 5). The certificate's public key has that identifier,
 * so the key itself need not be parsed here.
 */
final class PrivateKeys {
    private static final Pattern KEY =
            Pattern.compile("-----BEGIN (RSA |EC |)PRIVATE KEY-----([^-]*)-----END \\1PRIVATE KEY-----");
    private static final int SEQUENCE = 0x30;
    private static final int OCTET_STRING = 0x04;
    private static final int LONG_FORM = 0x80;
    private static final byte[] VERSION_0 = {0x02, 0x01, 0x00};

    private PrivateKeys() {}

    /**
     * Reads the key as one of the certificate's kind: Netty would try RSA, DSA and EC, and not Ed25519.
     *
     * @throws IOException if the text has no such key
     */
    static PrivateKey read(String pem, PublicKey certified) throws GeneralSecurityException, IOException {
        Matcher key = KEY.matcher(pem);
        if (!key.find()) {
            throw new IOException("the file of the key contains no private key (BEGIN PRIVATE KEY, BEGIN RSA PRIVATE"
                    + " KEY or BEGIN EC PRIVATE KEY)");
        }
        byte[] der = Base64.getMimeDecoder().decode(key.group(2));
        byte[] pkcs8 = key.group(1).isEmpty()
                ? der
                : element(SEQUENCE, VERSION_0, algorithmIdentifier(certified), element(OCTET_STRING, der));
        try {
            return KeyFactory.getInstance(certified.getAlgorithm()).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
        } catch (InvalidKeySpecException e) {
            throw new IOException(
                    "the key is not the one of the certificate, which has one for " + certified.getAlgorithm(), e);
        }
    }

    /** The first element of the key's SubjectPublicKeyInfo, which the JDK has encoded. */
    private static byte[] algorithmIdentifier(PublicKey key) {
        byte[] info = key.getEncoded();
        int start = 2 + lengthBytes(info[1]);
        int count = lengthBytes(info[start + 1]);
        int length = count == 0 ? info[start + 1] : 0;
        for (int i = 0; i < count; i++) {
            length = (length << 8) | (info[start + 2 + i] & 0xff);
        }
        return Arrays.copyOfRange(info, start, start + 2 + count + length);
    }

    /** How many more bytes a DER length has after this first one. */
    private static int lengthBytes(byte first) {
        return (first & LONG_FORM) == 0 ? 0 : first & 0x7f;
    }

    /** Encodes a DER element. */
    private static byte[] element(int tag, byte[]... contents) {
        int length = Arrays.stream(contents).mapToInt(part -> part.length).sum();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        if (length < LONG_FORM) {
            out.write(length);
        } else {
            int count = Integer.BYTES - Integer.numberOfLeadingZeros(length) / 8;
            out.write(LONG_FORM | count);
            for (int i = count - 1; i >= 0; i--) {
                out.write(length >>> (8 * i));
            }
        }
        Arrays.stream(contents).forEach(out::writeBytes);
        return out.toByteArray();
    }
}

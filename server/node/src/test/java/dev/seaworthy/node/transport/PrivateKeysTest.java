package dev.seaworthy.node.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.util.Arrays;
import java.util.Base64;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PrivateKeysTest {
    private static KeyPair pair(String algorithm, int bits) throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
        generator.initialize(bits);
        return generator.generateKeyPair();
    }

    /** @param offset where PKCS#8 has the traditional encoding, for a key of this kind and size */
    private static String traditional(KeyPair pair, int offset) {
        byte[] pkcs8 = pair.getPrivate().getEncoded();
        String label = pair.getPrivate().getAlgorithm() + " PRIVATE KEY-----\r\n";
        return "-----BEGIN " + label
                + Base64.getMimeEncoder().encodeToString(Arrays.copyOfRange(pkcs8, offset, pkcs8.length))
                + "\r\n-----END " + label;
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"RSA,2048,26", "EC,256,28", "EC,384,25", "EC,521,25"})
    void traditionalFormatGivesTheSameKey(String algorithm, int bits, int offset) throws Exception {
        KeyPair pair = pair(algorithm, bits);
        assertEquals(pair.getPrivate(), PrivateKeys.read(traditional(pair, offset), pair.getPublic()));
    }

    @Test
    void keyOfAnotherKindThanTheCertificateIsRejected() throws Exception {
        String pem = traditional(pair("EC", 256), 28);
        KeyPair rsa = pair("RSA", 1024);
        String message = assertThrows(IOException.class, () -> PrivateKeys.read(pem, rsa.getPublic()))
                .getMessage();
        assertTrue(message.contains("not the one of the certificate, which has one for RSA"), message);
    }

    @Test
    void unknownFormatIsRejectedWithTheSupportedOnes() throws Exception {
        KeyPair pair = pair("EC", 256);
        String pem = traditional(pair, 28).replace("EC PRIVATE", "OPENSSH PRIVATE");
        String message = assertThrows(IOException.class, () -> PrivateKeys.read(pem, pair.getPublic()))
                .getMessage();
        assertTrue(message.contains("BEGIN RSA PRIVATE KEY or BEGIN EC PRIVATE KEY"), message);
    }
}

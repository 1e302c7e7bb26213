package dev.seaworthy.node.transport;

import java.util.regex.Pattern;
import org.jetbrains.annotations.ApiStatus;

/**
 * Recognizes the content of a PEM file where its path belongs, an easy slip with a secret in an environment variable.
 * It may be a private key, so it must not get into messages, as the name of a file that does not exist would.
 */
@ApiStatus.Internal
public final class PemText {
    /**
     * The begin of a PEM text, the same in Base64, and private keys without that begin, whose first bytes are the same
     * for every RSA, EC and Ed25519 key of a size.
     */
    private static final Pattern BEGIN =
            Pattern.compile("-----BEGIN|LS0tLS1CRUdJTi|MII...IBA(DA|AK)|MI[GH].AgE(AM|BB)|M[A-P].CAQ(Aw|EE)");

    private PemText() {}

    /** Whether a text contains a certificate or key, or the beginning of one. */
    public static boolean isIn(String text) {
        return BEGIN.matcher(text).find();
    }

    /**
     * Checks the text of a path.
     *
     * @param path what is taken for a path
     * @return the same text
     * @throws IllegalArgumentException if it is the content of a file; the message does not repeat it
     */
    public static String requirePath(String path) {
        if (isIn(path)) {
            throw new IllegalArgumentException("this is the text of a certificate or key (not shown here), and the path"
                    + " of a file with that text is needed");
        }
        return path;
    }
}

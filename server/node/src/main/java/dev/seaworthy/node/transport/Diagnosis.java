package dev.seaworthy.node.transport;

import io.netty.buffer.ByteBuf;
import io.netty.handler.ssl.NotSslRecordException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.nio.channels.ClosedChannelException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import org.jetbrains.annotations.ApiStatus;

/** Explains network failures in words: the probable cause, and what to do. */
@ApiStatus.Internal
public final class Diagnosis {
    /** What the JDK says of a caller without a certificate; later releases begin with the name of the alert. */
    public static final String NO_CERTIFICATE = "Empty client certificate chain";

    private static final String CERTIFICATES_FOR_ALL =
            " Give certificates to all members (tls-cert, tls-key, tls-authorities; RaftNodeBuilder.tls) or to none,"
                    + " and see that the address is that of a member's peer port";

    /** A node with TLS has connected to one without. */
    static final String HUNG_UP_ON_TLS =
            "it hung up during the TLS handshake: it probably speaks plaintext, and has been given no certificates."
                    + CERTIFICATES_FOR_ALL;

    /** A node without TLS has met one with TLS. */
    static final String SPEAKS_TLS =
            "it speaks TLS, and this node plaintext: this node has been given no certificates." + CERTIFICATES_FOR_ALL;

    /** A node with TLS has met one without. */
    static final String SPEAKS_PLAINTEXT =
            "it speaks plaintext, and this node TLS: the other side has probably been given no certificates."
                    + CERTIFICATES_FOR_ALL;

    /** A node without TLS has received no answer. */
    static final String NO_ANSWER =
            "it hung up without an answer: it may want TLS, or be no peer port, and its log says which";

    /** How the native transport introduces the system's words. */
    private static final Pattern SYSTEM_CALL = Pattern.compile("^\\w+\\(\\.\\.\\) failed with error\\(-\\d+\\): ");

    private static final int FIRST_CONTENT_TYPE = 0x14;
    private static final int LAST_CONTENT_TYPE = 0x17;
    private static final int MAJOR_VERSION = 3;

    private Diagnosis() {}

    /** The message of a network failure, without the name of the system call that failed. */
    public static String wordsOf(Throwable failure) {
        if (failure.getMessage() == null) {
            return failure instanceof ClosedChannelException ? "the connection was closed" : failure.toString();
        }
        // Netty adds the address to the system's words, and for this failure, there are none.
        String words = failure instanceof NoRouteToHostException
                ? failure.getMessage().replaceFirst("^null:", "No route to host:")
                : failure.getMessage();
        return SYSTEM_CALL.matcher(words).replaceFirst("");
    }

    /** The innermost cause of a failure, which concerns the network; the outer ones concern libraries. */
    public static Throwable rootCause(Throwable failure) {
        return failure.getCause() == null ? failure : rootCause(failure.getCause());
    }

    /** Whether a stream begins with the type and version of a TLS record. Requires at least 2 readable bytes. */
    public static boolean isTls(ByteBuf in) {
        int kind = in.getUnsignedByte(in.readerIndex());
        return kind >= FIRST_CONTENT_TYPE
                && kind <= LAST_CONTENT_TYPE
                && in.getUnsignedByte(in.readerIndex() + 1) == MAJOR_VERSION;
    }

    /**
     * Explains why the TLS handshake with a node that this one calls has failed.
     *
     * @param hungUp the explanation if the other side merely closed the connection
     */
    static String noTls(Throwable thrown, String hungUp) {
        return noTls(thrown, hungUp, innermost -> ofCertificates(innermost, "this node's certificate"));
    }

    /** Explains why the TLS handshake with a node that calls this one has failed. */
    static String noTlsWithCaller(Throwable thrown) {
        return noTls(thrown, "it hung up during the TLS handshake", Diagnosis::ofCallersCertificates);
    }

    private static String noTls(Throwable thrown, String hungUp, Function<Throwable, Optional<String>> ofCertificates) {
        Throwable innermost = thrown;
        boolean isSsl = false;
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            if (cause instanceof NotSslRecordException) {
                return SPEAKS_PLAINTEXT;
            }
            isSsl |= cause instanceof SSLException;
            innermost = cause;
        }
        String words = String.valueOf(innermost.getMessage());
        if (!isSsl || words.contains("closed while")) {
            return hungUp;
        }
        return ofCertificates.apply(innermost).orElse(words);
    }

    /**
     * Explains to a caller which certificate made a handshake fail, and why; empty if none did.
     *
     * @param innermost the root cause
     * @param own what to call the certificate presented by this side
     */
    public static Optional<String> ofCertificates(Throwable innermost, String own) {
        return ofCertificates(innermost, own, " and to be valid now");
    }

    /**
     * The same for the side that was called, whose host name the caller has checked.
     *
     * @param thrown the failure, with all its causes
     */
    public static Optional<String> ofCallersCertificates(Throwable thrown) {
        return ofCertificates(
                rootCause(thrown),
                "this node's certificate",
                ", to be valid now, and to have the host name or address that it calls among its alternative names");
    }

    private static Optional<String> ofCertificates(Throwable innermost, String own, String needs) {
        String words = String.valueOf(innermost.getMessage());
        if (innermost instanceof CertificateExpiredException || innermost instanceof CertificateNotYetValidException) {
            return Optional.of("its certificate is not valid now: " + words);
        }
        if (innermost instanceof CertPathValidatorException || innermost instanceof CertPathBuilderException) {
            return Optional.of("its certificate is not signed by one of the authorities trusted here"
                    + " (tls-authorities), or has expired: " + words);
        }
        if (words.startsWith("No name matching") || words.startsWith("No subject alternative")) {
            return Optional.of("its certificate is not valid for the host name or address used here, which has to be"
                    + " among its alternative names: " + words);
        }
        if (words.contains(NO_CERTIFICATE)) {
            return Optional.of(
                    "it shows no certificate, and needs one of the authorities trusted here" + " (tls-authorities)");
        }
        if (words.contains("fatal alert")) {
            return Optional.of("it does not accept " + own + ", which has to be signed by one of the authorities it"
                    + " trusts" + needs + ": " + words);
        }
        return Optional.empty();
    }

    /**
     * Looks up an address to listen on.
     *
     * @param purpose the kind of peer that would connect there: {@code members}, {@code clients}
     * @throws IOException if its name does not resolve
     */
    public static InetSocketAddress toListen(HostPort at, String purpose) throws IOException {
        try {
            return new InetSocketAddress(InetAddress.getByName(at.host()), at.port());
        } catch (UnknownHostException e) {
            throw cannotListen(at, purpose, e);
        }
    }

    /**
     * Explains why an address cannot be listened on, and what to do.
     *
     * @param purpose the kind of peer that would connect there: {@code members}, {@code clients}
     */
    public static IOException cannotListen(HostPort at, String purpose, Throwable cause) {
        String message = wordsOf(cause);
        Throwable innermost = rootCause(cause);
        String plain = String.valueOf(innermost.getMessage()).toLowerCase(Locale.ROOT);
        String advice;
        if (innermost instanceof UnknownHostException) {
            advice = "this name does not resolve. Name an address of this machine, or 0.0.0.0 for all of them";
        } else if (plain.contains("in use")) {
            advice = "another process listens there, perhaps this node, started twice; `ss -ltnp 'sport = :" + at.port()
                    + "'` names it. Stop that one, or name another port";
        } else if (plain.contains("cannot assign")) {
            advice = "this machine has no such address. Name one of its own, or 0.0.0.0 for all of them, and advertise"
                    + " the address that the other nodes can reach";
        } else if (plain.contains("denied")) {
            advice = "this account may not: ports below 1024 are the administrator's. Name another port";
        } else {
            advice = message;
        }
        return new IOException("cannot listen for " + purpose + " at " + at + ": " + advice, cause);
    }
}

package dev.seaworthy.node.transport;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An object made from PEM files, and made again when they change. Invalid files, including a partly replaced set, leave
 * the previous object in use. Thread-safe, except {@link #reloadIfChanged}.
 *
 * @param <T> the type of the object
 */
@ApiStatus.Internal
public final class ReloadedTls<T> {
    private static final Logger LOG = LoggerFactory.getLogger(ReloadedTls.class);

    /** Makes the object. */
    public interface Maker<T> {
        /** @throws IOException if the parts are unusable */
        T make(TlsParts parts) throws IOException;
    }

    /** Looks at changed files before they are used. */
    public interface Check {
        /** @throws IOException if they are not to be used, with the reason */
        void of(TlsParts parts) throws IOException;
    }

    /**
     * The content of the files. Validation uses the same bytes as the result, even if the files change in the meantime.
     */
    private record Content(String certificate, String key, String authorities) {
        static Content read(TlsFiles files) throws IOException {
            return new Content(text(files.certificate()), text(files.key()), text(files.authorities()));
        }

        private static String text(Path file) throws IOException {
            return file == null ? "" : new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1);
        }

        TlsParts parts(TlsFiles files) throws IOException {
            requireNoPassword(files.key());
            return TlsParts.of(certificate, key, authorities);
        }

        private void requireNoPassword(Path file) throws IOException {
            if (key.contains("-----BEGIN ENCRYPTED PRIVATE KEY-----") || key.contains("Proc-Type: 4,ENCRYPTED")) {
                throw new IOException("the key in " + file + " has a password, which cannot be prompted for; the same"
                        + " key without one: openssl pkey -in " + file + " -out " + file + ".plain");
            }
        }
    }

    private final TlsFiles files;
    private final Maker<T> maker;
    private Content content;
    /** The last warning about unusable files, which is not repeated. */
    private String lastWarning = "";

    private volatile T latest;

    /** Null if the files have no certificate. */
    private volatile X509Certificate inUse;

    private volatile Instant chainExpiry;

    private ReloadedTls(TlsFiles files, Maker<T> maker) throws IOException {
        this.files = files;
        this.maker = maker;
        content = Content.read(files);
        latest = make(content.parts(files));
    }

    private T make(TlsParts parts) throws IOException {
        T made = maker.make(parts);
        if (parts.chain().isEmpty()) {
            return made;
        }
        X509Certificate certificate = parts.chain().get(0);
        if (!isValid(certificate)) {
            LOG.warn("{}: it will be rejected", describeInvalid(certificate));
        }
        inUse = certificate;
        chainExpiry = chainExpiry(parts);
        return made;
    }

    /** During a rotation, the authorities may hold an old and a new certificate of the issuer. One suffices. */
    private static Instant chainExpiry(TlsParts parts) {
        X500Principal issuer = parts.chain().get(parts.chain().size() - 1).getIssuerX500Principal();
        Optional<Instant> ofAuthority = parts.authorities().stream()
                .filter(it -> it.getSubjectX500Principal().equals(issuer))
                .map(it -> it.getNotAfter().toInstant())
                .max(Comparator.naturalOrder());
        return Stream.concat(parts.chain().stream().map(it -> it.getNotAfter().toInstant()), ofAuthority.stream())
                .min(Comparator.naturalOrder())
                .orElseThrow();
    }

    /**
     * The files are read again and again, so a certificate that was installed early comes into use when it is valid.
     */
    private void requireNoLossOfValidity(TlsParts parts) throws IOException {
        if (inUse != null && isValid(inUse) && !isValid(parts.chain().get(0))) {
            throw new IOException(describeInvalid(parts.chain().get(0)));
        }
    }

    private static boolean isValid(X509Certificate certificate) {
        try {
            certificate.checkValidity();
            return true;
        } catch (CertificateException e) {
            return false;
        }
    }

    private String describeInvalid(X509Certificate certificate) {
        return "the certificate in " + files.certificate() + " is valid from "
                + certificate.getNotBefore().toInstant() + " until "
                + certificate.getNotAfter().toInstant() + ", and not now";
    }

    /**
     * Reads the files.
     *
     * @throws IOException if the files cannot be read, are invalid, or the key does not match the certificate
     */
    public static <T> ReloadedTls<T> load(TlsFiles files, Maker<T> maker) throws IOException {
        try {
            return new ReloadedTls<>(files, maker);
        } catch (IOException e) {
            throw new IOException(
                    "no certificate or key can be read from "
                            + (files.hasCertificate() ? files.certificate() + ", " + files.key() + ", " : "")
                            + files.authorities() + ": " + e.getMessage(),
                    e);
        }
    }

    /** The object made from the latest valid files. */
    public T latest() {
        return latest;
    }

    /** When the certificate in the latest valid files expires; null if there is none. */
    public Instant expiry() {
        return inUse == null ? null : inUse.getNotAfter().toInstant();
    }

    /** The earliest expiry of that certificate, its intermediate certificates and its authority; null without one. */
    public Instant chainExpiry() {
        return chainExpiry;
    }

    /** Reads the files again. To be called periodically, always by the same thread. */
    public void reloadIfChanged() {
        reloadIfChanged(parts -> {});
    }

    /**
     * Reads the files again. To be called periodically, always by the same thread.
     *
     * @param check may refuse changed files
     */
    public void reloadIfChanged(Check check) {
        try {
            Content now = Content.read(files);
            if (!now.equals(content)) {
                TlsParts parts = now.parts(files);
                check.of(parts);
                requireNoLossOfValidity(parts);
                latest = make(parts);
                content = now;
                LOG.info("the certificates have changed and are in use for new connections");
            }
            lastWarning = "";
        } catch (IOException | RuntimeException | Error e) {
            // Whatever it is may pass, and an exception would end the periodic checks.
            if (!lastWarning.equals(e.toString())) {
                lastWarning = e.toString();
                LOG.warn(
                        "the certificates have changed but cannot be used, those read before stay in use: {}",
                        lastWarning);
            }
        }
    }
}

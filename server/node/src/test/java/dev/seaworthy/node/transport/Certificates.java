package dev.seaworthy.node.transport;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;

/** A certificate authority for loopback nodes, based on the JDK's keytool. */
public final class Certificates {
    private static final String PASSWORD = "change it";
    /** With PKCS12, keytool spends most of its time on deriving keys from the password. */
    private static final String STORE_TYPE = "JKS";

    private final Path directory;
    private final Path store;

    /** Creates a new authority in this directory. */
    public Certificates(Path directory) throws Exception {
        this.directory = Files.createDirectories(directory);
        store = directory.resolve("store.p12");
        keytool("-genkeypair", "-alias", "authority", "-dname", "CN=authority", "-ext", "bc:c", "-keyalg", "EC");
        pem("authority.pem", "CERTIFICATE", keys().getCertificate("authority").getEncoded());
    }

    /**
     * Creates a certificate for localhost and 127.0.0.1.
     *
     * @param names further alternative names in keytool's syntax; empty for none
     */
    public TlsFiles certificate(String alias, String names) throws Exception {
        return certificate(alias, names, "EC", 0);
    }

    /** Like {@link #certificate}, without further names, and valid for two days starting this many days ago. */
    public TlsFiles certificateOfDaysAgo(String alias, int days) throws Exception {
        return certificate(alias, "", "EC", days);
    }

    /** Like {@link #certificate}, without further names, for a key of this kind. */
    public TlsFiles certificateOfKind(String alias, String algorithm) throws Exception {
        return certificate(alias, "", algorithm, 0);
    }

    /** Creates a certificate whose only name is the common name. */
    TlsFiles certificateWithCommonName(String name) throws Exception {
        return created(name, "ku=digitalSignature", "EC", 0);
    }

    private TlsFiles certificate(String alias, String names, String algorithm, int daysAgo) throws Exception {
        String alternatives = "san=dns:localhost,ip:127.0.0.1" + (names.isEmpty() ? "" : "," + names);
        return created(alias, alternatives, algorithm, daysAgo);
    }

    private TlsFiles created(String alias, String extension, String algorithm, int daysAgo) throws Exception {
        keytool(
                "-genkeypair",
                "-alias",
                alias,
                "-dname",
                "CN=" + alias,
                "-ext",
                extension,
                "-keyalg",
                algorithm,
                "-startdate",
                "-" + daysAgo + "d",
                "-signer",
                "authority");
        KeyStore keys = keys();
        return TlsFiles.of(
                pem(alias + ".pem", "CERTIFICATE", keys.getCertificate(alias).getEncoded()),
                pem(
                        alias + ".key",
                        "PRIVATE KEY",
                        keys.getKey(alias, PASSWORD.toCharArray()).getEncoded()),
                directory.resolve("authority.pem"));
    }

    private KeyStore keys() throws IOException, GeneralSecurityException {
        KeyStore keys = KeyStore.getInstance(STORE_TYPE);
        try (InputStream in = Files.newInputStream(store)) {
            keys.load(in, PASSWORD.toCharArray());
        }
        return keys;
    }

    private Path pem(String file, String kind, byte[] content) throws IOException {
        String text = "-----BEGIN " + kind + "-----\n"
                + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content) + "\n-----END " + kind
                + "-----\n";
        return Files.writeString(directory.resolve(file), text, StandardCharsets.US_ASCII);
    }

    private void keytool(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
        command.add("-J-XX:TieredStopAtLevel=1");
        command.addAll(Arrays.asList(arguments));
        command.addAll(List.of(
                "-keystore", store.toString(), "-storetype", STORE_TYPE, "-storepass", PASSWORD, "-validity", "2"));
        command.addAll(List.of("-keypass", PASSWORD));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        // A prompt must not wait for an answer.
        process.getOutputStream().close();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new IllegalStateException("keytool: " + said);
        }
    }
}

package dev.seaworthy.service;

import dev.seaworthy.node.transport.TlsFiles;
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
final class Certificates {
    private static final String PASSWORD = "change it";
    /** With PKCS12, keytool spends most of its time on deriving keys from the password. */
    private static final String STORE_TYPE = "JKS";

    private final Path directory;
    private final Path store;

    /** Creates a new authority in this directory. */
    Certificates(Path directory) throws Exception {
        this.directory = Files.createDirectories(directory);
        store = directory.resolve("store.p12");
        keytool("-genkeypair", "-alias", "authority", "-dname", "CN=authority", "-ext", "bc:c", "-keyalg", "EC");
        pem("authority.pem", "CERTIFICATE", keys().getCertificate("authority").getEncoded());
    }

    /**
     * Creates a certificate that is valid for two days.
     *
     * @param names the alternative names, in keytool's syntax; empty for none
     * @param since the start of its validity, in keytool's syntax
     */
    TlsFiles certificate(String alias, String names, String since) throws Exception {
        keytool(
                "-genkeypair",
                "-alias",
                alias,
                "-dname",
                "CN=" + alias,
                "-ext",
                names.isEmpty() ? "ku=digitalSignature" : "san=" + names,
                "-startdate",
                since,
                "-keyalg",
                "EC",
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

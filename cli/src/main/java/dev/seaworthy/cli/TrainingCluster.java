package dev.seaworthy.cli;

import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.node.transport.TlsFiles;
import dev.seaworthy.service.ApiOptions;
import dev.seaworthy.service.EmbeddedCluster;
import dev.seaworthy.service.RaftServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;

/**
 * The part of {@link StartupTraining} that a single node in plaintext does not cover: TLS, replication, forwarding, and
 * a restart from a snapshot and a log.
 */
final class TrainingCluster {
    private static final String ALIAS = "training";
    private static final String PASSWORD = "throwaway";

    private TrainingCluster() {}

    /**
     * Runs two members on the loopback interface, with a new certificate, and restarts one.
     *
     * @throws IOException if a command fails, or the Java runtime has no {@code keytool}
     */
    static void run(Path folder) throws IOException, GeneralSecurityException, InterruptedException {
        TlsFiles tls = createCertificate(folder);
        try (EmbeddedCluster cluster = EmbeddedCluster.start(
                folder,
                2,
                (id, server) ->
                        server.keyValueStore(ApiOptions.DEFAULT).tls(tls).snapshotEntries(4))) {
            for (RaftServer server : cluster.servers()) {
                putAndGet(server, tls);
            }
            putAndGet(cluster.restart(1), tls);
        }
    }

    private static void putAndGet(RaftServer server, TlsFiles tls) throws IOException {
        for (String command : List.of("put a 1", "get a")) {
            List<String> arguments = new ArrayList<>(List.of(command.split(" ")));
            arguments.addAll(List.of(
                    "--timeout=1m",
                    "--endpoints=" + server.clientAddress().orElseThrow(),
                    "--tls-cert=" + tls.certificate(),
                    "--tls-key=" + tls.key(),
                    "--tls-authorities=" + tls.authorities()));
            if (Main.execute(arguments.toArray(String[]::new)) != ExitCode.CLEAN) {
                throw new IOException("this command has failed: " + command);
            }
        }
    }

    private static TlsFiles createCertificate(Path folder)
            throws IOException, GeneralSecurityException, InterruptedException {
        Path keytool = Path.of(System.getProperty("java.home"), "bin", "keytool");
        String options = "-J-XX:TieredStopAtLevel=1 -genkeypair -keyalg EC -validity 1 -keystore keys -storetype JKS"
                + " -alias %1$s -dname CN=%1$s -storepass %2$s -keypass %2$s -ext san=ip:%3$s";
        List<String> command = new ArrayList<>(List.of(keytool.toString()));
        command.addAll(List.of(String.format(
                        Locale.ROOT,
                        options,
                        ALIAS,
                        PASSWORD,
                        HostPort.anyLoopback().host())
                .split(" ")));
        if (new ProcessBuilder(command)
                        .directory(folder.toFile())
                        .inheritIO()
                        .start()
                        .waitFor()
                != 0) {
            throw new IOException("keytool has made no certificate");
        }
        KeyStore keys = KeyStore.getInstance(folder.resolve("keys").toFile(), PASSWORD.toCharArray());
        Path certificate = writePem(
                folder.resolve("cert.pem"),
                "CERTIFICATE",
                keys.getCertificate(ALIAS).getEncoded());
        Path key = writePem(
                folder.resolve("key.pem"),
                "PRIVATE KEY",
                keys.getKey(ALIAS, PASSWORD.toCharArray()).getEncoded());
        return TlsFiles.of(certificate, key, certificate);
    }

    private static Path writePem(Path file, String label, byte[] encoded) throws IOException {
        String text = Base64.getMimeEncoder().encodeToString(encoded);
        return Files.writeString(file, "-----BEGIN " + label + "-----\n" + text + "\n-----END " + label + "-----\n");
    }
}

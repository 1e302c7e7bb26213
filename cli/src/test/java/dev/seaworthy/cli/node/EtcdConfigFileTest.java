package dev.seaworthy.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.service.ClientEndpoints;
import dev.seaworthy.service.ServerSettings;
import dev.seaworthy.service.net.ClientCertificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how etcd's YAML file becomes the settings of a node. */
class EtcdConfigFileTest {
    private static final String YAML = """
            # One member.
            name: '007'
            data-dir: HOME/data
            wal-dir:
            initial-cluster: ~
            listen-peer-urls: https://127.0.0.1:1
            listen-client-urls: [https://127.0.0.1:2, http://127.0.0.1:3]
            proxy: off
            max-txn-ops: 256
            experimental-watch-progress-notify-interval: 5000000000
            socket-options: {reuse-port: true}
            client-transport-security: &files
              cert-file: HOME/etcd.yml
              key-file: HOME/etcd.yml
              trusted-ca-file: HOME/etcd.yml
              client-cert-auth: yes
              auto-tls: False
            peer-transport-security:
              <<: *files
              allowed-cn:
                - a
                - b
            """;

    @TempDir
    Path home;

    private NodeSettings settings(String yaml, Map<String, String> environment) throws IOException {
        Path file = Files.writeString(home.resolve("etcd.yml"), yaml.replace("HOME", home.toString()));
        return TestSettings.of(environment, List.of("--config-file", file.toString()));
    }

    @Test
    void exampleOfTheManualDescribesAMember() throws IOException {
        String page = Files.readString(Path.of(System.getProperty("seaworthy.home"), "docs/operators/etcd-flags.md"));
        String yaml = page.split("```text EtcdConfigFileTest", -1)[1].split("```", -1)[0];

        ServerSettings options = settings(yaml.replaceAll("/etc/seaworthy/\\S+", "HOME/etcd.yml"), Map.of())
                .server();

        assertEquals("a", options.name);
        assertEquals(List.of("member"), options.peerPort.allowedNames().commonNames());
    }

    @Test
    void fileDescribesAMemberAndReplacesVariables() throws IOException {
        for (String yaml : List.of(YAML, "\uFEFF" + YAML.replace("\n", "\r\n"))) {
            NodeSettings settings = settings(yaml, Map.of("ETCD_NAME", "other", "ETCD_MAX_TXN_OPS", "1"));
            ServerSettings options = settings.server();
            assertEquals("007", options.name);
            assertEquals(home.resolve("data"), options.directory);
            assertEquals(List.of("a", "b"), options.peerPort.allowedNames().commonNames());
            ClientEndpoints clients = options.clientEndpoints;
            assertEquals(ClientCertificates.REQUIRED, clients.certificates());
            assertEquals(2, clients.listeners().size());
            assertEquals(256, settings.server().api.maxTxnOps());
            assertEquals(Duration.ofSeconds(5), settings.server().api.watchProgressNotifyInterval());
            assertLinesMatch(
                    List.of("ignoring .*etcd.yml:11: reuse-port: .*", "ignoring ETCD_NAME: .*"), settings.warnings());
        }
    }

    @Test
    void securitySettingOutsideTheFileIsNotDropped() {
        String message = assertThrows(
                        BadInputException.class, () -> settings(YAML, Map.of("ETCD_TLS_MIN_VERSION", "TLS1.3")))
                .getMessage();
        assertTrue(message.contains("move this setting into the file"), message);
    }

    @Test
    void nodeWithPeersDoesNotReadTheFileOfAnEtcd() {
        Path data = TestSettings.format(home.resolve("data"), 1, 1);
        NodeSettings settings = TestSettings.of(
                Map.of("ETCD_CONFIG_FILE", "missing"),
                List.of("--data=" + data, "--peers=1=127.0.0.1:1", "--clients=1=127.0.0.1:2"));
        assertLinesMatch(List.of("ignoring ETCD_CONFIG_FILE: .*"), settings.warnings());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                                            | has no settings
            ETCD_NAME=a                                   | etcd.yml:1: expected YAML lines
            name: a;b: [                                  | etcd.yml:2: invalid YAML
            name: a;name: b                               | etcd.yml:2: name: this contradicts
            name:;  data-dir: d                           | etcd.yml:2: expected a single value
            name: &a [*a]                                 | etcd.yml:1: expected a single value
            election-timeout: 1s                          | etcd.yml:1: election-timeout: expected a number
            peer-transport-security: {auto-tls: on}       | auto-tls is not supported
            peer-transport-security: {name: a}            | not a supported security setting
            peer-transport: {cert-file: a}                | not a supported security setting
            client-transport-security: {allowed-cn: [a]}  | not a supported security setting
            """)
    void badFileIsRejectedWithItsLine(String lines, String expected) {
        String message = assertThrows(RuntimeException.class, () -> settings(lines.replace(';', '\n'), Map.of()))
                .getMessage();
        assertTrue(message.contains(expected), message);
    }
}

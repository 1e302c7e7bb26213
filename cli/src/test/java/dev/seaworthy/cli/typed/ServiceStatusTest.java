package dev.seaworthy.cli.typed;

import static dev.seaworthy.cli.typed.MetricsPage.failuresOf;
import static dev.seaworthy.cli.typed.MetricsPage.metrics;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.seaworthy.cli.Shell;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.client.GroupClient;
import dev.seaworthy.kv.store.KvStateMachine;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.service.EmbeddedCluster;
import dev.seaworthy.service.EmbeddedGroupCluster;
import dev.seaworthy.service.RaftServer;
import dev.seaworthy.typed.CallFailedException;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.ServiceClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code seaworthy status} and the metrics say about a typed service. */
@Tag("e2e")
@Timeout(120)
class ServiceStatusTest {
    private static final String GAUGE = "seaworthy_application_has_outcomes";
    private static final Service<Runnable> FAILING = Service.of(Runnable.class, tx -> () -> {
        throw new IllegalStateException("a bug");
    });

    @TempDir
    Path home;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void newClusterGetsNoAdviceAndHasOutcomesFromItsFirstCommand(boolean onDisk) throws Exception {
        try (EmbeddedCluster cluster = EmbeddedCluster.start(home, 1, (id, server) -> {
            if (onDisk) {
                server.durableStateMachine(Notes.Rules.SERVICE.onDisk());
            } else {
                server.stateMachine(Notes.Rules.SERVICE.inMemory());
            }
        })) {
            RaftServer server = cluster.server(1);
            HostPort address = server.clientAddress().orElseThrow();
            Notes notes = ServiceClient.of(Notes.class, server).blocking();
            assertTrue(notes.read(1).isEmpty());
            String text = status(address).out();
            assertTrue(text.contains("neither commands nor outcomes yet") && !text.contains("@Version"), text);
            assertTrue(metrics(address).contains(GAUGE + " 0.0"));

            notes.write("tea", Duration.ofDays(1));
            JsonNode json = status(address, "--json").json();
            assertEquals(List.of("outcomes", "outcomes"), json.findValuesAsText("serviceLog"));
            assertTrue(metrics(address).contains(GAUGE + " 1.0"));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void storeAndStateMachineOfBytesReportNothing(boolean hasBytes) throws Exception {
        try (EmbeddedCluster cluster = hasBytes
                ? EmbeddedCluster.start(home, 1, (id, server) -> server.stateMachine(new KvStateMachine()))
                : EmbeddedCluster.startKeyValueStore(home, 1)) {
            HostPort address = cluster.server(1).clientAddress().orElseThrow();
            cluster.server(1).members().join();
            assertFalse(status(address).out().contains("The log"));
            assertFalse(status(address, "--json").out().contains("serviceLog"));
            assertFalse(metrics(address).contains(GAUGE));
        }
    }

    @Test
    void hostReportsItsTypedGroupsAndTheirFailedCalls() throws Exception {
        try (var hosts = EmbeddedGroupCluster.start(
                        home,
                        1,
                        (id, host) ->
                                host.stateMachines(group -> group == 3 ? new KvStateMachine() : FAILING.inMemory()));
                GroupClient client = new GroupClient(hosts.connectOptions().withTimeout(Duration.ofMinutes(1)))) {
            HostPort address = hosts.server(1).clientAddress();
            for (long group = 1; group <= 3; group++) {
                client.createGroup(group, List.of(1L)).join();
                while (hosts.server(1).leaderId(group) == 0) {
                    Thread.sleep(10);
                }
            }
            assertThrows(
                    CallFailedException.class,
                    ServiceClient.of(Runnable.class, client.group(1)).blocking()::run);

            assertEquals(
                    "{\"outcomes\":1,\"commands\":0,\"undecided\":1,\"groupsWithCommands\":[]}",
                    status(address, "--json").json().path("serviceLogs").toString());
            assertEquals(
                    List.of("outcomes", "outcomes"),
                    status(address, "--group=1", "--json").json().findValuesAsText("serviceLog"));
            assertFalse(status(address, "--group=3").out().contains("The log"));
            String metrics = metrics(address);
            assertTrue(metrics.contains(failuresOf("run") + " 1.0"), metrics);
        }
    }

    private static Shell.Outcome status(HostPort address, String... options) {
        return Shell.run(Stream.concat(Stream.of("status", "--endpoints=" + address), Stream.of(options))
                        .toArray(String[]::new))
                .expect(ExitCode.CLEAN);
    }
}

package dev.seaworthy.cli.typed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.cli.Shell;
import dev.seaworthy.cli.node.TestPorts;
import dev.seaworthy.cli.typed.Deployment.Kind;
import dev.seaworthy.client.StateMachineException;
import dev.seaworthy.client.Subscription;
import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.service.ApiOptions;
import dev.seaworthy.service.RaftServer;
import dev.seaworthy.service.RaftServerBuilder;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.ServiceClient;
import dev.seaworthy.typed.Topic;
import dev.seaworthy.typed.Transaction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** What a lost history has issued is not issued again, however often the same backup is restored. */
@Tag("e2e")
@Timeout(120)
class RestoredNumbersTest {
    interface Tickets {
        Topic<Long> SOLD = Topic.of("sold", Long.class);

        long sell(String sequence);
    }

    /** Public, because {@code recover} creates the state machine by the name of its class. */
    public static final class OnDisk implements DurableStateMachine.Factory {
        @Override
        public DurableStateMachine open(Path directory) throws Exception {
            return SERVICE.onDisk().open(directory);
        }
    }

    record Rules(Transaction tx) implements Tickets {
        @Override
        public long sell(String sequence) {
            long id = tx.nextId(sequence);
            tx.publish(SOLD, id);
            return id;
        }
    }

    private static final Service<Tickets> SERVICE = Service.of(Tickets.class, Rules::new);

    @TempDir
    Path home;

    // The highest numbers that any history has issued so far.
    private long id;
    private long nextEvent;
    private long position;
    private long revision;
    private long term;

    /** Issues numbers of each kind, and compares them with all earlier ones. */
    private void assertNewNumbers(ServiceClient<Tickets> client) throws InterruptedException {
        BlockingQueue<Long> events = new LinkedBlockingQueue<>();
        // The backup does not know the second sequence.
        long first = Math.min(client.blocking().sell("saved"), client.blocking().sell("later"));
        assertAbove(id, first, "id");
        assertAbove(position, client.position() - 1, "position");
        if (nextEvent > 0) {
            Subscription stale = client.subscribe(Tickets.SOLD, nextEvent, events::add);
            Throwable end =
                    assertThrows(CompletionException.class, stale.end()::join).getCause();
            assertTrue(assertInstanceOf(StateMachineException.class, end).hasMissedEvents(), end::toString);
        }
        try (Subscription current = client.subscribe(Tickets.SOLD, events::add)) {
            current.started().join();
            assertAbove(nextEvent, current.nextSequence(), "event");
            nextEvent = current.nextSequence() + 1;
            id = client.blocking().sell("later");
            assertEquals(List.of(first + 1, first + 1), List.of(id, events.take()));
        }
        position = client.position();
    }

    private static void assertAbove(long old, long number, String what) {
        assertTrue(number > old && number < 1L << 53, what + " " + number + " after " + old);
    }

    private void assertNewNumbers(RaftServer server) throws InterruptedException {
        assertNewNumbers(ServiceClient.of(Tickets.class, server));
        String endpoint = "--endpoints=" + server.clientAddress().orElseThrow();
        long written = run("put", "a", "b", "--json", endpoint)
                .json()
                .findValue("revision")
                .asLong();
        assertAbove(revision, written, "revision");
        if (revision > 0) {
            String error =
                    Shell.run("watch", "a", "--rev=" + (revision + 1), endpoint).err();
            assertTrue(error.contains("compacted"), error);
        }
        revision = written;
        long current = run("status", "--json", endpoint).json().findValues("term").stream()
                .mapToLong(it -> it.asLong())
                .max()
                .orElseThrow();
        assertAbove(term, current, "term");
        term = current;
    }

    private static Shell.Outcome run(Object... arguments) {
        return Shell.run(Stream.of(arguments).map(Object::toString).toArray(String[]::new))
                .expect(0);
    }

    private static RaftServerBuilder member(Path data, boolean onDisk, long nodeId, String members) {
        RaftServerBuilder builder = RaftServer.builder()
                .directory(data)
                .nodeId(nodeId)
                .members(members)
                .clientAddress("127.0.0.1:0")
                .requestTimeout(Duration.ofMinutes(1))
                .keyValueStore(ApiOptions.DEFAULT);
        return onDisk ? builder.durableStateMachine(SERVICE.onDisk()) : builder.stateMachine(SERVICE.inMemory());
    }

    private Path saveAndGoOn(boolean onDisk, boolean hasCommands, String members) throws Exception {
        Path backup = home.resolve("backup");
        try (RaftServer old = member(home.resolve("old"), onDisk, 1, members).start()) {
            if (hasCommands) {
                ServiceClient.of(Tickets.class, old).blocking().sell("saved");
            }
            old.saveBackup(backup);
            assertNewNumbers(old);
        }
        return backup;
    }

    @ParameterizedTest
    @CsvSource({"false,true", "true,true", "false,false", "true,false"})
    void everyRestoreOfMembersContinuesAboveAllBefore(boolean onDisk, boolean hasCommands) throws Exception {
        String members = "1=" + TestPorts.free(1).get(0);
        Path backup = saveAndGoOn(onDisk, hasCommands, members);

        RaftServer.restoreBackup(backup, home.resolve("first"));
        try (RaftServer first =
                member(home.resolve("first"), onDisk, 1, members).start()) {
            assertNewNumbers(first);
        }
        run("snapshot", "restore", backup, "--dir", home, "--peers", members, "--clients=1=127.0.0.1:1");
        try (RaftServer second =
                member(home.resolve("node-1/data"), onDisk, 1, members).start()) {
            assertNewNumbers(second);
        }
    }

    @Test
    void membersThatAreRestoredOneByOneAgreeOnTheirNumbers() throws Exception {
        List<HostPort> ports = TestPorts.free(2);
        Path backup = saveAndGoOn(false, true, "1=" + ports.get(0));
        String members = "1=" + ports.get(0) + ",2=" + ports.get(1);
        List<Future<RaftServer>> starts = new ArrayList<>();
        try (var threads = Executors.newCachedThreadPool()) {
            for (long node = 1; node <= 2; node++) {
                Path data = home.resolve("new-" + node);
                run("snapshot", "restore", backup, "--data-dir", data);
                starts.add(threads.submit(member(data, false, node, members)::start));
            }
        }

        try (RaftServer one = starts.get(0).get();
                RaftServer other = starts.get(1).get()) {
            assertNewNumbers(one);

            String endpoint = "--endpoints=" + other.clientAddress().orElseThrow();
            assertEquals(
                    revision,
                    run("get", "a", "--json", endpoint)
                            .json()
                            .findValue("revision")
                            .asLong());
            BlockingQueue<Long> events = new LinkedBlockingQueue<>();
            ServiceClient.of(Tickets.class, other).subscribe(Tickets.SOLD, nextEvent - 1, events::add);
            assertEquals(id, events.take());
        }
    }

    @Test
    void survivorThatLagsContinuesAboveTheLostMembers() throws Exception {
        String members = "1=" + TestPorts.free(1).get(0);
        Path data = home.resolve("data");
        Path survivor = home.resolve("survivor");
        try (RaftServer old = member(data, true, 1, members).start()) {
            ServiceClient.of(Tickets.class, old).blocking().sell("saved");
        }
        copy(data, survivor);
        try (RaftServer old = member(data, true, 1, members).start()) {
            assertNewNumbers(old);
        }

        run(
                "recover",
                "--force-new-cluster",
                "--data=" + survivor,
                "--state-machine=" + OnDisk.class.getName(),
                "--confirm=the others are permanently lost");

        try (RaftServer recovered = member(survivor, true, 1, members).start()) {
            assertNewNumbers(recovered);
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"HOSTS_IN_MEMORY", "HOSTS_ON_DISK"})
    void everyRestoreOfAGroupContinuesAboveAllBefore(Kind kind) throws Exception {
        Path backup = home.resolve("backup");
        try (Deployment hosts = new Deployment(kind, home.resolve("hosts"), 1, SERVICE)) {
            String endpoint = "--endpoints=" + hosts.endpoints();
            hosts.client(Tickets.class).blocking().sell("saved");
            run("snapshot", "save", backup, "--group=1", endpoint);

            for (int restores = 0; restores <= 2; restores++) {
                if (restores > 0) {
                    run("snapshot", "restore", backup, "--replace", endpoint);
                }
                assertNewNumbers(hosts.client(Tickets.class));
                assertAbove(term, hosts.lastTerm(), "term");
                term = hosts.lastTerm();
            }
        }
    }
}

package dev.seaworthy.cli.typed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.seaworthy.cli.Shell;
import dev.seaworthy.cli.typed.Deployment.Kind;
import dev.seaworthy.depth.DefaultCases;
import dev.seaworthy.typed.Relay;
import dev.seaworthy.typed.TableAccess;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Looks at, corrects and moves a service with {@code seaworthy service}. */
@Tag("e2e")
@Timeout(180)
class OperatedServiceTest {
    @TempDir
    Path home;

    /** The lines that a command has printed, with single quotes. */
    static List<String> lines(Shell.Outcome outcome) {
        return outcome.expect(0).out().replace('"', '\'').lines().toList();
    }

    static String json(String withSingleQuotes) {
        return withSingleQuotes.replace('\'', '"');
    }

    static void assertFails(int code, String reason, Shell.Outcome outcome) {
        assertTrue(outcome.expect(code).err().contains(reason), outcome.err());
    }

    private static JsonNode describe(Deployment cluster) {
        return cluster.operate("describe", "--json").expect(0).json();
    }

    @Test
    void operatorCorrectsTheRowOfAFailedTimerAndMovesTheServiceToDiskOnHosts() throws Exception {
        Path backup = home.resolve("backup");
        String digest;
        try (Deployment members =
                new Deployment(Kind.MEMBERS_IN_MEMORY, home.resolve("members"), 3, Library.Rules.OPEN)) {
            assertEquals(List.of("1"), lines(members.operate("call", "lend", "ann", "Emma", 0, "PT0S")));
            Deployment.await(() -> !lines(members.operate("timers")).isEmpty());
            JsonNode timer = members.operate("timers").json();
            assertEquals("remind 1 [1]", timer.get("timer").asText() + " " + timer.get("arguments"));
            assertTrue(timer.get("failure").asText().contains("ArithmeticException"), timer::toString);
            assertEquals(
                    "remind",
                    members.operate("calls", "--failed").json().get("method").asText());

            String wrong = members.operate("scan", "loans", "--key=1")
                    .json()
                    .get("value")
                    .toString();
            String right = json("{'reader':'bob','book':'Emma','days':7}");
            assertFails(1, "the row has the value " + wrong, members.operate("put", "loans", 1, right, "--if", right));
            members.operate("put", "loans", 1, right, "--if", wrong).expect(0);
            assertEquals(List.of("[]"), lines(members.operate("call", "loansOf", "ann")));
            assertEquals(List.of("[1]"), lines(members.operate("call", "loansOf", "bob")));

            members.operate("retry", "remind 1").expect(0);
            Deployment.await(
                    () -> lines(members.operate("calls", "--limit=1")).get(0).contains("'timer':'remind 1'"));
            assertEquals(
                    json("[{'table':'loans','key':1,'before':{'book':'Emma','days':7,'reader':'bob'},"
                            + "'value':{'book':'Emma','days':4,'reader':'bob'}}]"),
                    members.operate("calls", "--limit=1").json().get("rows").toString());
            assertFails(1, "no timer with the id remind 1 is parked", members.operate("retry", "remind 1"));

            members.operate("call", "lend", "cy", "Ulysses", 2, "P1D").expect(0);
            digest = describe(members).get("digest").asText();
            Shell.run("snapshot", "save", backup.toString(), "--endpoints=" + members.endpoints())
                    .expect(0);
        }
        assertEquals(
                digest,
                Shell.run("service", "describe", "--json", "--backup=" + backup)
                        .json()
                        .get("digest")
                        .asText());

        try (Deployment hosts = new Deployment(Kind.HOSTS_ON_DISK, home.resolve("hosts"), 3, Library.Rules.OPEN)) {
            Shell.run(
                            "snapshot",
                            "restore",
                            backup.toString(),
                            "--group=1",
                            "--hosts=1,2,3",
                            "--replace",
                            "--suspended",
                            "--timeout=2m",
                            "--endpoints=" + hosts.endpoints())
                    .expect(0);
            assertEquals(digest, describe(hosts).get("digest").asText());
            assertTrue(describe(hosts).get("suspended").asBoolean());
            hosts.operate("resume").expect(0);
            assertEquals(digest, describe(hosts).get("digest").asText());
            assertEquals(
                    "remind 2",
                    hosts.operate("timers", "--pending").json().get("timer").asText());
            assertTrue(hosts.operate("call", "lend", "di", "Dune", 2, "P1D")
                            .expect(0)
                            .json()
                            .asLong()
                    > 2);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"MEMBERS_IN_MEMORY", "HOSTS_ON_DISK"})
    @DefaultCases(1)
    void suspendedServiceFiresNoTimerAndListsNoMessageAcrossARestart(Kind kind) throws Exception {
        try (Deployment cluster = new Deployment(kind, home, 1, Library.Rules.OPEN)) {
            cluster.operate("suspend").expect(0);
            cluster.operate("call", "lend", "ann", "Emma", 7, "PT0S").expect(0);
            cluster.restartAll();
            // Each of these follows the timer's deadline in the log.
            for (int i = 0; i < 5; i++) {
                cluster.operate("call", "divide", 1).expect(0);
            }
            // The cluster time is still recorded, so that the delays of timers pass.
            long commitIndex = cluster.commitIndex(1);
            Deployment.await(() -> cluster.commitIndex(1) > commitIndex);
            assertEquals(1, lines(cluster.operate("timers", "--pending")).size());
            String metrics = MetricsPage.metrics(cluster.clientAddress(1));
            for (String line : List.of(
                    "seaworthy_service_suspended 1.0",
                    "seaworthy_service_parked_timers 0.0",
                    "seaworthy_service_table_rows{table=\"loans\"} 1.0",
                    "seaworthy_service_outbox_bytes{outbox=\"mails\"} 213.0",
                    "seaworthy_service_calls_total{method=\"divide\",outcome=\"ok\"} 5.0",
                    "seaworthy_service_call_duration_seconds_count{method=\"divide\"} 5")) {
                assertTrue(metrics.lines().anyMatch(line::equals), line);
            }

            BlockingQueue<String> mails = new LinkedBlockingQueue<>();
            cluster.addRelay(Relay.of(Library.Rules.OPEN).to(Library.Rules.MAILS, (id, mail) -> mails.add(mail)));
            Deployment.await(() -> MetricsPage.count(cluster.clientAddress(1), "$channels", "ok") > 0);
            assertEquals(0, MetricsPage.count(cluster.clientAddress(1), "$messages", "ok"));
            cluster.operate("resume").expect(0);
            assertEquals("welcome ann", mails.take());
            Deployment.await(() -> lines(cluster.operate("timers", "--pending")).isEmpty());
        }
    }

    @Test
    void scansAreEqualInAClusterABackupAndAStoppedDirectory() throws Exception {
        try (Deployment cluster = new Deployment(Kind.MEMBERS_ON_DISK, home.resolve("data"), 1, Library.Rules.OPEN)) {
            for (String place : List.of("'LOWER','shelf':1", "'UPPER','shelf':2", "'UPPER','shelf':-3")) {
                cluster.operate("call", "shelve", json("{'room':'a','place':{'floor':" + place + "}}"), json("'1.50'"))
                        .expect(0);
            }
            cluster.operate("call", "lend", "bob", "Emma", 7, "P1D").expect(0);
            cluster.operate("call", "lend", "ann\u001b[2J", "Dune", 7, "P1D").expect(0);
            assertScans(cluster.selection());
            assertFails(2, "no table \"books\"; it has loans, slots", cluster.operate("scan", "books"));
            assertFails(
                    2,
                    "table loans.key is no valid Long: write it like 17",
                    cluster.operate("scan", "loans", "--key=x"));
            assertEquals(
                    List.of("{'sequence':2,'event':{'book':'Dune','days':7,'reader':'ann\\u001B[2J'}}"),
                    lines(cluster.operate("follow", "lent", "--sequence=2", "--count=1")));
            assertFails(2, "no topic sold; it has lent", cluster.operate("follow", "sold"));
            assertTrue(lines(cluster.operate("describe"))
                    .contains("  slots (3 rows): {place: {floor: UPPER | LOWER, shelf: Integer},"
                            + " room: String} -> BigDecimal"));

            Path backup = home.resolve("backup");
            Shell.run("snapshot", "save", backup.toString(), "--endpoints=" + cluster.endpoints())
                    .expect(0);
            assertScans(List.of("--backup=" + backup));
            cluster.stop(1);
            assertScans(List.of("--data=" + cluster.directory(1)));
        }
    }

    private static void assertScans(List<String> source) {
        assertEquals(List.of("UPPER -3", "UPPER 2", "LOWER 1"), places(scan(source, "slots")));
        assertEquals(
                List.of("UPPER 2", "UPPER -3"),
                places(scan(
                        source,
                        "slots",
                        "--descending",
                        "--from",
                        json("{'room':'a'}"),
                        "--before",
                        json("{'room':'a','place':{'floor':'LOWER','shelf':0}}"))));
        assertEquals(List.of(), scan(source, "slots", "--prefix", json("{'room':''}")));
        assertEquals(
                List.of("{'indexKey':'Dune','table':'loans','key':2,"
                        + "'value':{'book':'Dune','days':7,'reader':'ann\\u001B[2J'}}"),
                scan(source, "loans.byBook", "--limit=1"));
        assertEquals(
                List.of("{'indexKey':'bob','table':'loans','key':1,'value':{'book':'Emma','days':7,'reader':'bob'}}"),
                scan(source, "loans.byReader", "--prefix=b"));
    }

    private static List<String> scan(List<String> source, String... arguments) {
        return lines(Shell.run(Stream.of(List.of("service", "scan"), List.of(arguments), source)
                .flatMap(List::stream)
                .toArray(String[]::new)));
    }

    private static List<String> places(List<String> rows) {
        return rows.stream()
                .map(it -> it.replaceFirst(".*'floor':'(\\w+)','shelf':(-?\\d).*'1.50'}", "$1 $2"))
                .toList();
    }

    @Test
    void correctionIsCheckedLikeAWriteOfTheRules() throws Exception {
        try (Deployment cluster = new Deployment(Kind.MEMBERS_IN_MEMORY, home, 1, Library.Rules.OPEN)) {
            cluster.operate("call", "lend", "ann", "Emma", 7, "P1D").expect(0);
            String digest = describe(cluster).get("digest").asText();
            String emma = json("{'reader':'bob','book':'Emma','days':7}");
            assertFails(
                    2,
                    "table loans.value.days is missing",
                    cluster.operate("put", "loans", 2, json("{'reader':'a','book':'b'}")));
            assertFails(2, "VALUE is not valid JSON", cluster.operate("put", "loans", 2, "{reader"));
            assertFails(1, "unique index loans.byBook", cluster.operate("put", "loans", 2, emma));
            assertFails(1, "the row has the value", cluster.operate("put", "loans", 1, emma, "--if-absent"));
            assertFails(1, "the row does not exist", cluster.operate("delete", "loans", 2, "--if", emma));
            assertFails(1, "OnLoan: 1", cluster.operate("call", "lend", "bob", "Emma", 7, "P1D"));
            assertFails(2, "lend takes 4 arguments, not 1", cluster.operate("call", "lend", "bob"));
            assertEquals(digest, describe(cluster).get("digest").asText());

            cluster.operate("delete", "loans", 1, "--if", json("{'reader':'ann','days':7,'book':'Emma'}"))
                    .expect(0);
            assertEquals(List.of(), lines(cluster.operate("scan", "loans.byBook")));
            assertFails(1, "the row does not exist", cluster.operate("delete", "loans", 1));
            assertFails(1, "no row has this key", cluster.operate("scan", "loans", "--key=1"));
            assertFails(2, "omit --group", cluster.operate("describe", "--group=1"));
            assertFails(2, "seaworthy service export: ", cluster.operate("export", home.resolve("x"), "--group=1"));
        }
    }

    @Test
    void rowThatItsRecordRefusesCanBeCorrected() throws Exception {
        try (Deployment cluster = new Deployment(Kind.MEMBERS_IN_MEMORY, home, 1, Library.Rules.OPEN)) {
            cluster.operate("call", "lend", "gone", "Emma", 7, "P1D").expect(0);
            Library.Loan.REFUSED_READERS.add("gone");
            assertEquals(1, lines(cluster.operate("scan", "loans.byReader")).size());
            cluster.operate("put", "loans", 1, json("{'reader':'bob','book':'Emma','days':7}"))
                    .expect(0);
            assertEquals(
                    "bob",
                    cluster.operate("scan", "loans.byReader")
                            .json()
                            .get("indexKey")
                            .asText());
            assertEquals(List.of("[1]"), lines(cluster.operate("call", "loansOf", "bob")));
        }
    }

    @Test
    void tablesNeedTheOwnersConsentAndRoot() throws Exception {
        try (Deployment cluster = new Deployment(Kind.MEMBERS_IN_MEMORY, home, 1, Library.Rules.CLOSED)) {
            cluster.operate("call", "lend", "ann", "Emma", 0, "PT0S").expect(0);
            Deployment.await(() -> !lines(cluster.operate("timers")).isEmpty());
            assertFalse(cluster.operate("timers").json().has("arguments"));
            assertFalse(describe(cluster).has("tables"));
            for (List<String> command :
                    List.of(List.of("scan", "loans"), List.of("calls"), List.of("timers", "--pending"))) {
                assertFails(2, "withTableAccess(TableAccess.READ)", cluster.operate(command.toArray()));
            }

            cluster.service = Library.Rules.CLOSED.withTableAccess(TableAccess.READ);
            cluster.restartAll();
            assertEquals(1, lines(cluster.operate("scan", "loans")).size());
            assertFails(2, "withTableAccess(TableAccess.WRITE)", cluster.operate("delete", "loans", 1));

            cluster.service = Library.Rules.OPEN;
            cluster.restartAll();
            cluster.enableUsers();
            assertFails(2, "SEAWORTHY_USER", cluster.operate("scan", "loans"));
            assertEquals(List.of("'ann'"), lines(cluster.operate("call", "sign", "--user=ann:secret")));
            for (String command : List.of("scan loans", "calls", "timers", "delete loans 1", "retry x", "suspend")) {
                assertFails(2, "only a user with the role root", cluster.operate((Object[])
                        (command + " --user=ann:secret").split(" ")));
            }
            cluster.operate("delete", "loans", 1, "--user=root:secret").expect(0);
        }
    }
}

package dev.seaworthy.cli.typed;

import static dev.seaworthy.cli.typed.OperatedServiceTest.assertFails;
import static dev.seaworthy.cli.typed.OperatedServiceTest.json;
import static dev.seaworthy.cli.typed.OperatedServiceTest.lines;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.seaworthy.cli.Shell;
import dev.seaworthy.cli.typed.Deployment.Kind;
import dev.seaworthy.client.KeyRouter;
import dev.seaworthy.typed.Index;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.ServiceClient;
import dev.seaworthy.typed.TableAccess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code seaworthy service export} and {@code import}. */
@Tag("e2e")
@Timeout(180)
class ServiceImportTest {
    @TempDir
    Path home;

    private Deployment start(Kind kind, Service<?> service) throws IOException {
        return new Deployment(kind, Files.createTempDirectory(home, "data"), 1, service);
    }

    private static String loan(long id, String book) {
        return json("{'table':'loans','key':" + id + ",'value':{'book':'" + book + "','days':7,'reader':'Zoë'}}");
    }

    private static List<String> loans(int count) {
        return LongStream.rangeClosed(1, count)
                .mapToObj(it -> loan(it, "book " + it))
                .collect(Collectors.toList());
    }

    private Path write(List<String> lines) throws IOException {
        return Files.write(Files.createTempFile(home, "rows", ".jsonl"), lines);
    }

    private List<String> export(Deployment cluster, String name) throws IOException {
        cluster.operate("export", home.resolve(name)).expect(0);
        assertFalse(Files.exists(home.resolve(name + ".export")));
        return Files.readAllLines(home.resolve(name));
    }

    @Test
    void importRestoresRowsIdsTimersKeysAndOutboxes() throws Exception {
        List<String> exported;
        try (Deployment old = start(Kind.MEMBERS_IN_MEMORY, Library.Rules.OPEN)) {
            old.operate("call", "lend", "ann", "Emma", 0, "PT0S").expect(0);
            old.operate("call", "lend", json("'\\ud800'"), "Dune", 7, "P1D", "--idempotency-key=k")
                    .expect(0);
            old.operate("call", "shelve", json("{'room':'','place':{'floor':'LOWER','shelf':1}}"), json("'1.50'"))
                    .expect(0);
            Deployment.await(() -> !lines(old.operate("timers")).isEmpty());
            exported = export(old, "first");
        }
        assertEquals(
                List.of(
                        "sequence",
                        "idempotencyKey",
                        "table",
                        "table",
                        "table",
                        "outbox",
                        "outbox",
                        "outbox",
                        "timer",
                        "timer",
                        "exportedIds"),
                exported.stream().map(it -> it.split("\"", 3)[1]).toList());
        try (Deployment next = start(Kind.HOSTS_ON_DISK, Library.Rules.OPEN)) {
            assertEquals(List.of("imported 10 lines"), lines(next.operate("import", home.resolve("first"))));
            assertEquals(exported, export(next, "second"));
            assertFalse(
                    next.operate("describe", "--json").json().get("suspended").asBoolean());
            assertFails(1, "the import of this file is complete", next.operate("import", home.resolve("first")));
            assertFails(
                    2,
                    "line 6: this service has used its outbox mails",
                    next.operate("import", home.resolve("first"), "--restart"));

            assertEquals(
                    List.of("2"),
                    lines(next.operate("call", "lend", json("'\\ud800'"), "Dune", 7, "P1D", "--idempotency-key=k")));
            assertEquals(List.of("3"), lines(next.operate("call", "lend", "ann", "Ada", 7, "P1D")));
            assertEquals(List.of("[1,3]"), lines(next.operate("call", "loansOf", "ann")));

            String overdue = json("{'timer':'x','due':'2020-01-01T00:00:00Z','method':'remind','arguments':[3]}");
            next.operate("import", write(List.of(overdue)), "--suspended").expect(0);
            assertTrue(
                    next.operate("describe", "--json").json().get("suspended").asBoolean());
            next.operate("resume").expect(0);
            Deployment.await(() -> next.operate("scan", "loans", "--key=3")
                            .json()
                            .at("/value/days")
                            .asInt()
                    == 4);
        }
    }

    private static String sequence(String name, long last) {
        return json("{'sequence':'" + name + "','value':" + last + "}");
    }

    private static String slot(long shelf) {
        return json("{'table':'slots','key':{'place':{'floor':'LOWER','shelf':" + shelf + "},'room':''},'value':'1'}");
    }

    private static void assertNextLoan(long id, Deployment cluster) {
        assertEquals(List.of("" + id), lines(cluster.operate("call", "lend", "ann", "new " + id, 7, "P1D")));
    }

    @Test
    void keysThatNextIdMightIssueAgainAreRefusedUntilAnOptionExplainsThem() throws Exception {
        String third = loan(3, "Emma");
        try (Deployment cluster = start(Kind.MEMBERS_IN_MEMORY, Library.Rules.OPEN)) {
            for (List<String> unsafe : List.of(
                    List.of(third),
                    List.of(sequence("loan", 2), third),
                    List.of(sequence("loan", 2), sequence("other", 9), third),
                    List.of(sequence("other", 9), third),
                    List.of(sequence("loan", 2), sequence("other", 9), third, slot(1)),
                    List.of(sequence("other", 9), third, slot(1)))) {
                assertFails(2, "loans up to 3", cluster.operate("import", write(unsafe)));
            }
            Path both = write(List.of(sequence("loan", 2), third, slot(70)));
            assertFails(2, "loans up to 3", cluster.operate("import", both, "--check", "--no-sequence=slots"));
            assertFails(2, "slots.place.shelf up to 70", cluster.operate("import", both, "--sequence=loans=loan"));
            assertEquals(List.of(), lines(cluster.operate("scan", "loans")));

            cluster.operate("import", both, "--sequence=loans=loan", "--no-sequence=slots.place.shelf")
                    .expect(0);
            assertNextLoan(4, cluster);
            cluster.operate(
                            "import",
                            write(cluster.operate("scan", "loans").out().lines().toList()))
                    .expect(0);
            cluster.operate("import", write(List.of(loan(8, "Dune"), sequence("loan", 8))))
                    .expect(0);
            assertNextLoan(9, cluster);
            cluster.operate("import", write(List.of(slot(80))), "--sequence=slots=loan")
                    .expect(0);
            assertNextLoan(81, cluster);
        }
    }

    @Test
    void rowAheadOfItsTableIsPutOnlyWithAWordAboutItsSequence() throws Exception {
        try (Deployment cluster = start(Kind.MEMBERS_ON_DISK, Library.Rules.OPEN)) {
            String emma = json("{'book':'Emma','days':7,'reader':'ann'}");
            String shelf = json("{'place':{'floor':'LOWER','shelf':70},'room':''}");
            assertFails(2, "nextId might issue 5 for loans", cluster.operate("put", "loans", 5, emma));
            assertFails(2, "70 for slots.place.shelf", cluster.operate("put", "slots", shelf, json("'1'")));
            assertEquals(List.of(), lines(cluster.operate("scan", "loans")));

            cluster.operate("put", "loans", 5, emma, "--sequence=loan").expect(0);
            cluster.operate("put", "loans", 2, emma.replace("Emma", "Dune")).expect(0);
            cluster.operate("put", "slots", shelf, json("'1'"), "--no-sequence").expect(0);
            assertNextLoan(6, cluster);
        }
    }

    @Test
    void wholeExportNeedsNoOptionUnlessItsIdsAreEdited() throws Exception {
        List<String> exported;
        try (Deployment old = start(Kind.MEMBERS_IN_MEMORY, Library.Rules.OPEN)) {
            old.operate("import", write(List.of(sequence("loan", 3), loan(3, "Emma"), slot(70))), "--no-sequence=slots")
                    .expect(0);
            exported = export(old, "whole");
        }
        try (Deployment next = start(Kind.MEMBERS_IN_MEMORY, Library.Rules.OPEN)) {
            List<String> longer = new ArrayList<>(exported);
            longer.add(2, loan(4, "Dune"));
            assertFails(2, "loans up to 4", next.operate("import", write(longer)));
            assertFails(2, "loans up to 3", next.operate("import", write(exported.subList(1, exported.size()))));

            assertEquals(List.of("imported 3 lines"), lines(next.operate("import", home.resolve("whole"))));
            assertNextLoan(4, next);
        }
    }

    @Test
    void idsThatAreRoutedToGroupsRaiseTheSequenceOfEach() throws Exception {
        try (Deployment hosts = start(Kind.HOSTS_IN_MEMORY, Library.Rules.OPEN)) {
            ServiceClient<Library> second =
                    ServiceClient.of(Library.class, hosts.createGroup(2).join());
            String command = "service import " + write(loans(9)) + " --groups=2 --endpoints=" + hosts.endpoints();
            assertFails(2, "loans up to 9", Shell.run(command.split(" ")));

            Shell.run((command + " --sequence=loans=loan").split(" ")).expect(0);

            // Each group continues at the first id that it owns.
            assertEquals(
                    List.of(2L, 2L, 2L, 2L, 1L),
                    LongStream.rangeClosed(10, 14)
                            .map(new KeyRouter(2)::groupOf)
                            .boxed()
                            .toList());
            assertNextLoan(14, hosts);
            assertEquals(10, second.blocking().lend("ann", "Ada", 7, Duration.ofDays(1)));
        }
    }

    @Test
    void badLineIsNamedBeforeAnythingIsWritten() throws Exception {
        Map<String, String> problems = Map.of(
                loan(1, "other"),
                "line 1 has the same key",
                loan(9_000, "book 2"),
                "line 2 has the same key",
                loan(9_000, "x").replace("days", "weeks"),
                "table loans.value has the unknown component weeks",
                loan(9_000, "x").replace("loans", "books"),
                "the service has no table \"books\"",
                loan(9_000, "x").replace("value", "valeu"),
                "the item has the unknown field valeu",
                loan(9_000, "x").replace("}}", "}"),
                "this is not valid JSON",
                json("{'timer':'x','due':'soon','method':'remind','arguments':[3]}"),
                "the field due is no valid Instant",
                "17",
                "an item must be a JSON object");
        try (Deployment cluster = start(Kind.MEMBERS_IN_MEMORY, Library.Rules.OPEN)) {
            for (Map.Entry<String, String> problem : problems.entrySet()) {
                List<String> lines = loans(1_600);
                lines.add(1_500, problem.getKey());
                assertFails(2, "line 1501: " + problem.getValue(), cluster.operate("import", write(lines)));
            }
            Path latin = Files.write(home.resolve("latin"), loans(2), StandardCharsets.ISO_8859_1);
            assertFails(2, "line 1: this is not UTF-8", cluster.operate("import", latin));
            cluster.operate("import", write(loans(5)), "--check", "--sequence=loans=loan")
                    .expect(0);
            assertEquals(List.of(), lines(cluster.operate("scan", "loans")));
        }
    }

    @Test
    void editedFilesAreReadLikeCleanOnes() throws Exception {
        String clean = String.join("\n", loans(2));
        try (Deployment cluster = start(Kind.MEMBERS_IN_MEMORY, Library.Rules.OPEN)) {
            for (byte[] saved : List.of(
                    ("\uFEFF" + clean.replace("\n", " \r\n\r\n")).getBytes(StandardCharsets.UTF_8),
                    ("\uFEFF" + clean).getBytes(StandardCharsets.UTF_16LE),
                    clean.replace("\n", "\r").replace(",", ",\n\t").getBytes(StandardCharsets.UTF_8),
                    ("[" + clean.replace("\n", ",") + "]").getBytes(StandardCharsets.UTF_8))) {
                cluster.operate("import", Files.write(home.resolve("saved"), saved), "--sequence=loans=loan")
                        .expect(0);
                assertEquals(
                        loans(2), cluster.operate("scan", "loans").out().lines().toList());
                cluster.operate("delete", "loans", 1).expect(0);
            }
        }
    }

    @Test
    void interruptedImportContinuesWithItsTimersSuspendedMeanwhile() throws Exception {
        // The index sees the last row once in the check, and fails when it is to be written.
        AtomicInteger seen = new AtomicInteger();
        Index<Boolean, Long, Library.Loan> faulty = Library.Rules.LOANS.index("faulty", Boolean.class, it -> {
            if (it.book().equals("book 2500") && seen.incrementAndGet() == 3) {
                throw new IllegalStateException("interrupted");
            }
            return true;
        });
        List<String> lines = loans(2_500);
        lines.add(0, json("{'timer':'x','due':'2020-01-01T00:00:00Z','method':'remind','arguments':[2500]}"));
        lines.add(sequence("loan", 2_500));
        Path file = write(lines);
        try (Deployment cluster = start(
                Kind.MEMBERS_ON_DISK,
                Service.of(Library.class, Library.Rules::new, faulty).withTableAccess(TableAccess.WRITE))) {
            assertFails(2, "stopped at lines 2001 to 2502", cluster.operate("import", file));
            cluster.restartAll();
            assertEquals(
                    sequence("loan", 2_500),
                    cluster.operate("call", "$scan", json("{'all':'sequences'}"))
                            .json()
                            .at("/items/0")
                            .toString());
            assertFails(1, "was interrupted after 2,000 lines", cluster.operate("import", write(loans(1))));
            cluster.operate("delete", "loans", 1).expect(0);
            assertTrue(cluster.operate("import", file).expect(0).err().contains("continuing after 2,000 lines"));
            assertEquals(2_499, lines(cluster.operate("scan", "loans")).size());
            Deployment.await(() -> cluster.operate("scan", "loans", "--key=2500")
                            .json()
                            .at("/value/days")
                            .asInt()
                    == 4);
            assertEquals(List.of(), lines(cluster.operate("timers")));
        }
    }

    @Test
    @Tag("release")
    void killedExportContinuesWithTheStateThatItBeganWith() throws Exception {
        String padding = "x".repeat(7_000);
        List<String> rows = LongStream.rangeClosed(1, 6_000)
                .mapToObj(it -> json("{'table':'slots','key':{'place':{'floor':'LOWER','shelf':" + it + "},'room':'"
                        + padding + "'},'value':'1'}"))
                .toList();
        Path file = home.resolve("export");
        try (Deployment cluster = start(Kind.MEMBERS_IN_MEMORY, Library.Rules.OPEN)) {
            cluster.operate("import", write(rows), "--no-sequence=slots").expect(0);
            Process first = Shell.process(
                            "service", "export", file.toString(), "--timeout=2m", "--endpoints=" + cluster.endpoints())
                    .start();
            Deployment.await(() -> Files.exists(home.resolve("export.export/position")) || !first.isAlive());
            first.destroyForcibly().waitFor();
            assumeTrue(Files.notExists(file), "the export has ended before it was killed");
            cluster.operate("call", "lend", "ann", "Emma", 7, "P1D").expect(0);
            assertTrue(cluster.operate("export", file).expect(0).err().contains("continuing after"));
            List<String> exported = Files.readAllLines(file);
            assertEquals(rows, exported.subList(0, exported.size() - 1));
            assertTrue(exported.getLast().contains("exportedIds"));
        }
        Path foreign = Files.createFile(
                Files.createDirectory(home.resolve("other.export")).resolve("notes"));
        assertFails(
                2,
                "which has other files",
                Shell.run("service", "export", home.resolve("other").toString()));
        assertTrue(Files.exists(foreign));
        assertFails(2, "exists already", Shell.run("service", "export", file.toString()));
    }
}

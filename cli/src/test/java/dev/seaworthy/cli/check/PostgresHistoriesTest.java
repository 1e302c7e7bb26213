package dev.seaworthy.cli.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.seaworthy.checker.History;
import dev.seaworthy.checker.Keyword;
import dev.seaworthy.checker.edn.EdnHistoryWriter;
import dev.seaworthy.cli.Postgres;
import dev.seaworthy.cli.Shell;
import dev.seaworthy.cli.node.TestPorts;
import dev.seaworthy.depth.DefaultCases;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Records transactions of a real PostgreSQL, and checks them at its level and at the next. One thread interleaves the
 * statements of all clients by a seed, and a statement that would wait for a lock aborts its transaction.
 */
@Tag("e2e")
@Timeout(120)
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs Debian's packages")
class PostgresHistoriesTest {
    private static final int CLIENTS = 5;
    private static final int TRANSACTIONS = 1_000;
    private static final Keyword READ = new Keyword("r");

    /** A serialization failure, and a lock that is not available. */
    private static final List<String> ABORTS = List.of("40001", "55P03");

    @TempDir
    static Path home;

    private static Path binaries;
    private static Path data;
    private static int port;

    private final History.Builder history = History.builder();
    private final SplittableRandom random = new SplittableRandom(1);
    private long values;

    @BeforeAll
    static void start() throws Exception {
        assumeTrue(Postgres.binaries().isPresent(), "there is no PostgreSQL below " + Postgres.DEBIAN);
        binaries = Postgres.binaries().get();
        data = Files.createDirectory(home.resolve("data"));
        port = TestPorts.free(1).get(0).port();
        run("initdb", "--no-sync", "-Upostgres", "-Atrust");
        String options = "-h 127.0.0.1 -p " + port + " -k '' -c fsync=off -c autovacuum=off -c lock_timeout=1";
        run("pg_ctl", "start", "-l", data.resolve("server.log").toString(), "-o", options);
    }

    @AfterAll
    static void stop() throws Exception {
        if (data != null) {
            run("pg_ctl", "stop", "-m", "immediate");
        }
    }

    private static void run(String program, String... arguments) throws Exception {
        List<String> command = Postgres.asOwnerOf(data);
        command.addAll(List.of(binaries.resolve(program).toString(), "-D", data.toString()));
        command.addAll(List.of(arguments));
        Path log = home.resolve(program + ".log");
        Process process = new ProcessBuilder(command)
                .directory(home.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        assertEquals(0, process.waitFor(), Files.readString(log));
    }

    @ParameterizedTest
    @CsvSource({
        "read committed,  append, read-committed,     snapshot-isolation",
        "read committed,  w,      read-committed,     snapshot-isolation",
        "repeatable read, append, snapshot-isolation, serializable",
        "repeatable read, w,      snapshot-isolation, serializable",
        "serializable,    append, serializable,",
        "serializable,    w,      serializable,"
    })
    @DefaultCases({1, 4, 5})
    void historyHasTheLevelOfItsTransactionsAndNotTheNext(String isolation, String write, String level, String next)
            throws Exception {
        Path file = home.resolve("history.edn");
        StringBuilder text = new StringBuilder();
        EdnHistoryWriter.write(record(isolation, new Keyword(write)), text);
        Files.writeString(file, text);

        JsonNode own = Shell.run("check", "--json", "--require-coverage", "--isolation", level, file.toString())
                .expect(0)
                .json();

        assertTrue(own.at("/outcomes/ok").asInt() > TRANSACTIONS / 3, own::toString);
        if (next != null) {
            JsonNode stronger = Shell.run("check", "--json", "--isolation", next, file.toString())
                    .expect(1)
                    .json();
            assertEquals(level, stronger.get("strongestPossibleLevel").asText());
        }
    }

    private History record(String isolation, Keyword write) throws SQLException {
        List<Client> clients = new ArrayList<>();
        try {
            for (int id = 0; id < CLIENTS; id++) {
                clients.add(new Client(id, write));
                clients.get(id).execute("set session characteristics as transaction isolation level " + isolation);
            }
            clients.get(0).execute("drop table if exists t; create table t (k bigint primary key, v bigint[])");
            while (history.size() < TRANSACTIONS) {
                clients.get(random.nextInt(CLIENTS)).step();
            }
        } finally {
            for (Client client : clients) {
                client.connection.close();
            }
        }
        return history.build();
    }

    private final class Client {
        private final Connection connection;
        private final int id;
        private final Keyword write;
        private final List<Object> answer = new ArrayList<>();
        private List<List<Object>> parts = List.of();
        private int operation;

        Client(int id, Keyword write) throws SQLException {
            this.id = id;
            this.write = write;
            connection =
                    DriverManager.getConnection("jdbc:postgresql://127.0.0.1:" + port + "/postgres", "postgres", "");
        }

        void execute(String sql) throws SQLException {
            try (Statement statement = connection.createStatement()) {
                statement.execute(sql);
            }
        }

        /** Begins a transaction, executes its next part, or commits it. */
        void step() throws SQLException {
            try {
                if (parts.isEmpty()) {
                    begin();
                } else if (answer.size() < parts.size()) {
                    answer.add(executePart(parts.get(answer.size())));
                } else {
                    execute("commit");
                    history.ok(operation, List.copyOf(answer));
                    parts = List.of();
                }
            } catch (SQLException e) {
                if (!ABORTS.contains(e.getSQLState())) {
                    throw e;
                }
                execute("rollback");
                history.fail(operation);
                parts = List.of();
            }
        }

        private void begin() throws SQLException {
            parts = new ArrayList<>();
            for (int left = 2 + random.nextInt(3); left > 0; left--) {
                long key = history.size() / 20 + random.nextLong(8);
                parts.add(random.nextInt(3) > 0 ? Arrays.asList(READ, key, null) : List.of(write, key, ++values));
            }
            answer.clear();
            operation = history.invoke(id, "txn", parts);
            execute("begin");
        }

        private List<Object> executePart(List<Object> part) throws SQLException {
            boolean appends = write.name().equals("append");
            if (part.get(0).equals(write)) {
                execute("insert into t values (" + part.get(1) + ", '{" + part.get(2) + "}') on conflict (k)"
                        + " do update set v = " + (appends ? "t.v || " : "") + "excluded.v");
                return part;
            }
            try (Statement statement = connection.createStatement();
                    ResultSet rows = statement.executeQuery("select v from t where k = " + part.get(1))) {
                List<Object> list =
                        rows.next() ? List.of((Object[]) rows.getArray(1).getArray()) : null;
                return Arrays.asList(READ, part.get(1), appends || list == null ? list : list.get(0));
            }
        }
    }
}

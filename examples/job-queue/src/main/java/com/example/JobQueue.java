package com.example;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.seaworthy.engine.machine.CommandContext;
import dev.seaworthy.engine.machine.DurableStateMachine;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;

/**
 * A job queue in SQLite. A job is pushed to one worker, and to the next one if it is not acknowledged in time.
 *
 * <pre>
 *   add MILLIS BODY   adds a job with this visibility timeout, and answers its id
 *   ready WORKER      asks for one job, which arrives on the topic WORKER as "ID ATTEMPT BODY"
 *   ack ID ATTEMPT    completes a job; answers false if that attempt has timed out
 * </pre>
 *
 * <p>A query is the id of a job, and answers "waiting", "running" or "gone".
 */
public final class JobQueue implements DurableStateMachine {
    private static final String FILE = "jobs.db";

    private final Path file;
    private final Sqlite writer;

    /** A connection of its own, so that queries never see half of a batch. A pool would run them in parallel. */
    private final Sqlite reader;

    public JobQueue(Path directory) throws SQLException {
        file = directory.resolve(FILE);
        writer = new Sqlite(file);
        writer.execute("CREATE TABLE IF NOT EXISTS records (slot INTEGER PRIMARY KEY, record BLOB)");
        writer.execute("CREATE TABLE IF NOT EXISTS workers (position INTEGER PRIMARY KEY, name TEXT)");
        writer.execute("CREATE TABLE IF NOT EXISTS jobs"
                + " (id INTEGER PRIMARY KEY AUTOINCREMENT, status TEXT, attempt INTEGER, millis INTEGER, body TEXT)");
        writer.execute("CREATE INDEX IF NOT EXISTS jobs_by_status ON jobs (status, id)");
        writer.execute("BEGIN");
        reader = new Sqlite(file);
    }

    @Override
    public byte[] apply(CommandContext context, byte[] command) throws SQLException {
        String[] words = new String(command, UTF_8).split(" ", 3);
        String answer = "invalid";
        if (words[0].equals("add") && words.length == 3 && words[1].matches("[0-9]{1,9}")) {
            String insert = "INSERT INTO jobs VALUES (NULL, 'waiting', 0, ?, ?) RETURNING id";
            answer = writer.row(insert, words[1], words[2])[0].toString();
        } else if (words[0].equals("ready") && words.length == 2) {
            writer.execute("INSERT INTO workers VALUES (?, ?)", context.index(), words[1]);
            answer = "ok";
        } else if (words[0].equals("ack") && words.length == 3) {
            answer = Boolean.toString(acknowledge(context, words[1], words[2]));
        }
        dispatch(context);
        return answer.getBytes(UTF_8);
    }

    private boolean acknowledge(CommandContext context, String id, String attempt) throws SQLException {
        Object[] job = writer.row(
                "DELETE FROM jobs WHERE id = ? AND attempt = ? AND status = 'running' RETURNING id", id, attempt);
        if (job != null) {
            context.cancel(job[0].toString());
        }
        return job != null;
    }

    @Override
    public void onTimer(CommandContext context, String id) throws SQLException {
        writer.execute("UPDATE jobs SET status = 'waiting' WHERE id = ?", id);
        dispatch(context);
    }

    /** A command or a timer adds at most one job or worker, so there is at most one new match. */
    private void dispatch(CommandContext context) throws SQLException {
        Object[] worker = writer.row("SELECT position, name FROM workers ORDER BY position LIMIT 1");
        if (worker == null) {
            return;
        }
        Object[] job = writer.row("UPDATE jobs SET status = 'running', attempt = attempt + 1"
                + " WHERE id = (SELECT min(id) FROM jobs WHERE status = 'waiting')"
                + " RETURNING id, attempt, millis, body");
        if (job != null) {
            writer.execute("DELETE FROM workers WHERE position = ?", worker[0]);
            context.schedule(job[0].toString(), Duration.ofMillis(((Number) job[2]).longValue()));
            context.publish((String) worker[1], (job[0] + " " + job[1] + " " + job[3]).getBytes(UTF_8));
        }
    }

    @Override
    public byte[] query(byte[] id) throws SQLException {
        Object[] job = reader.row("SELECT status FROM jobs WHERE id = ?", new String(id, UTF_8));
        return (job == null ? "gone" : (String) job[0]).getBytes(UTF_8);
    }

    @Override
    public void commit(int slot, byte[] record) throws SQLException {
        writer.execute("INSERT OR REPLACE INTO records VALUES (?, ?)", slot, record);
        writer.execute("COMMIT");
        writer.execute("BEGIN");
    }

    @Override
    public byte[] readRecord(int slot) throws SQLException {
        Object[] row = reader.row("SELECT record FROM records WHERE slot = ?", slot);
        return row == null ? null : (byte[]) row[0];
    }

    @Override
    public void sync() throws SQLException {
        // A synchronous commit also syncs all earlier ones in SQLite's write-ahead log.
        try (Sqlite synchronous = new Sqlite(file)) {
            synchronous.execute("PRAGMA synchronous = FULL");
            synchronous.execute("PRAGMA user_version = 1");
        }
    }

    @Override
    public CheckpointWriter checkpoint(Path directory) throws SQLException {
        // The first read of a transaction pins the state, while the writer goes on.
        Sqlite pinned = new Sqlite(file);
        pinned.execute("BEGIN");
        pinned.row("SELECT slot FROM records LIMIT 1");
        return () -> {
            try (pinned) {
                pinned.copyTo(directory.resolve(FILE));
            }
        };
    }

    @Override
    public void verifyCheckpoint(Path directory) throws SQLException {
        Sqlite.checkIntegrity(directory.resolve(FILE));
    }

    @Override
    public void close() throws SQLException {
        try (writer) {
            reader.close();
        }
    }

    /** The committed state as text, by which the simulation compares members. */
    String dump() throws SQLException {
        String jobs = "SELECT group_concat(concat_ws(' ', id, status, attempt, millis, body) ORDER BY id) FROM jobs";
        String workers = "SELECT group_concat(name ORDER BY position) FROM workers";
        return "jobs " + reader.row(jobs)[0] + "; workers " + reader.row(workers)[0];
    }
}
